// Makes a message fit a service's limit by shortening long annotations, and then by leaving out whole alerts. Cutting
// the rendered text could remove the alert that has caused the message, or break its markup.

import { LabelSet } from '../../model/labels/label-set.ts'
import { markups } from '../../model/message/markup.ts'
import { IntegrationError } from '../contract.ts'
import { forPeople } from './alert-priority.ts'
import { type Fitting, fitOutline } from './fit-outline.ts'
import { largest } from './largest.ts'
import type { Payload } from './payload.ts'
import { shortenAnnotation } from './shorten-annotation.ts'
import { truncateRunes } from './truncate.ts'

/** An annotation of up to this many characters is an ordinary one, which is not shortened to make room for others. */
const ordinaryLength = 500

/** With a small limit, an ordinary annotation takes at most this share of it. */
const ordinaryShare = 1 / 8

/** A label is never made shorter than this, because it says what the alert is about. */
const minLabelLength = 64

export interface Fitted {
  readonly message: string
  /** Whether an annotation in it may have been shortened. */
  readonly isShortened: boolean
}

/** How much of a payload is rendered: its first `count` alerts, with values of at most these lengths. */
interface Extent {
  readonly count: number
  readonly annotations: number
  readonly labels?: number
  /** How many of the first alerts keep the links that exceed the length of an annotation. */
  readonly withLinks: number
}

/**
 * Renders the message. If it is too long, renders it with as many alerts as fit, the most important first, and
 * reports which these are. Long annotations are shortened first, so that one description of 6 KB does not push out the
 * other alerts. The status and the common labels stay those of all alerts. If not even one alert fits, the result is
 * still too long.
 * @param forOutline a lower limit for the text of the readable style
 */
export function fitAlerts(all: Payload, fitting: Fitting, forOutline: Fitting = fitting): Fitted {
  const { message, payload } = fitOutline(all, forOutline)
  const whole = { message, isShortened: false }
  if (payload.alerts.length <= 1) return whole
  const { render, fits, visibleBytes } = fitting
  try {
    if (!fits(message)) return fitFirstAlerts(sorted(payload, fitting), fitting) ?? whole
    const visibleShare = visibleBytes === undefined ? 1 : visibleBytes / Buffer.byteLength(message)
    if (visibleShare >= 1) return whole
    // After 25 of 60 hosts have recovered, they must not fill all of the visible part.
    const maxEarly = Math.ceil((payload.alerts.length * visibleShare) / 2)
    const reordered = render({ ...payload, alerts: forPeople(payload.alerts, payload.hasSummary, maxEarly) })
    return fits(reordered) ? { message: reordered, isShortened: false } : whole
  } catch (error) {
    // A template with `index .Alerts 2` fails with fewer alerts. A truncated message is better than none.
    if (error instanceof IntegrationError) return whole
    throw error
  }
}

/** Returns undefined if leaving out alerts does not make the text shorter, because it does not list them. */
function fitFirstAlerts(payload: Payload, { render, fits, max }: Fitting): Fitted | undefined {
  const { alerts } = payload
  const shortest = Math.min(ordinaryLength, Math.ceil(max * ordinaryShare))
  const at = (extent: Extent): string => render(partOf(payload, extent))
  // Long links are dropped only if they leave no room for the first alert, or for a change in second place.
  const needed = alerts[1]?.isNew || alerts[1]?.status === 'resolved' ? 2 : 1
  let best: Extent = { count: 0, annotations: shortest, withLinks: 0 }
  for (const withLinks of [alerts.length, 1, 0]) {
    const count = largest(alerts.length, (count) => fits(at({ ...best, count, withLinks })))
    if (count > best.count) best = { ...best, count, withLinks }
    if (count >= needed) break
  }
  if (best.count === 0 && at({ ...best, count: 1 }).startsWith(at({ ...best, count: alerts.length }))) return undefined

  // The long annotations of the kept alerts share the room that is left.
  const kept = alerts.slice(0, Math.max(1, best.count))
  const longest = kept
    .flatMap(({ alert }) => alert.annotations.values)
    .reduce((most, { length }) => Math.max(most, length), shortest)
  const longerBy = (extra: number): string => at({ ...best, count: kept.length, annotations: shortest + extra })
  const extra = largest(longest - shortest, (extra) => fits(longerBy(extra)))
  const message = longerBy(extra)
  payload.reportFitting?.(kept.map(({ alert }) => alert.labels.fingerprint))
  return { message, isShortened: shortest + extra < longest }
}

/**
 * Like fitAlerts, but if not even one alert fits, also shortens its annotations, and then long labels. The result may
 * still be too long.
 */
export function fitAlertsAndTexts(all: Payload, fitting: Fitting): string {
  const { render, fits } = fitting
  let { message } = fitAlerts(all, fitting)
  if (fits(message)) return message
  const payload = sorted(all, fitting)
  const most = message.length
  const stages: readonly ((size: number) => Extent)[] = [
    (size) => ({ count: 1, annotations: minLabelLength + size, withLinks: 1 }),
    (size) => ({ count: 1, annotations: 1 + size, withLinks: 0 }),
    (size) => ({ count: 1, annotations: 1, labels: minLabelLength + size, withLinks: 0 }),
  ]
  for (const extentOf of stages) {
    const at = (size: number): string => render(partOf(payload, extentOf(size)))
    message = at(largest(most, (size) => fits(at(size))))
    if (fits(message)) break
  }
  return message
}

/** Returns the sign for an omission. One `…` would make an SMS take twice as many parts. */
export function ellipsisFor({ markup }: Payload): string {
  return markup === markups.sms ? '...' : '…'
}

function sorted(payload: Payload, { order = forPeople }: Fitting): Payload {
  return { ...payload, alerts: order(payload.alerts, payload.hasSummary) }
}

function partOf(payload: Payload, extent: Extent): Payload {
  const { count, annotations: length, labels: labelLength = Number.POSITIVE_INFINITY, withLinks } = extent
  const ellipsis = ellipsisFor(payload)
  const labels = (set: LabelSet): LabelSet => shortened(set, labelLength, (value) => truncateRunes(value, labelLength))
  const annotations = (set: LabelSet, index: number): LabelSet =>
    shortened(set, length, (value) => shortenAnnotation(value, { length, ellipsis, keepsLinks: index < withLinks }))
  return {
    ...payload,
    alerts: payload.alerts.slice(0, count).map(({ alert, ...rest }, index) => ({
      ...rest,
      alert: { ...alert, labels: labels(alert.labels), annotations: annotations(alert.annotations, index) },
    })),
    truncatedAlerts: payload.truncatedAlerts + payload.alerts.length - count,
    commonLabels: labels(payload.commonLabels),
    commonAnnotations: annotations(payload.commonAnnotations, 0),
  }
}

function shortened(set: LabelSet, length: number, shorten: (value: string) => string): LabelSet {
  return set.values.every((value) => value.length <= length)
    ? set
    : LabelSet.fromSorted(set.names, set.values.map(shorten))
}
