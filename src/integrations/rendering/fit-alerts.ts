// Makes a message fit a service's limit by shortening long annotations, and then by leaving out whole alerts. Cutting
// the rendered text could break its markup or its encoding, and the service would refuse all of it.

import { LabelSet } from '../../model/labels/label-set.ts'
import { type Fitting, fitOutline } from './fit-outline.ts'
import type { Payload } from './payload.ts'
import { truncateRunes } from './truncate.ts'

/** An annotation of up to this many characters is an ordinary one, which is not shortened to make room for others. */
const ordinaryLength = 500

/** With a small limit, an ordinary annotation takes at most this share of it. */
const ordinaryShare = 1 / 8

export interface Fitted {
  readonly message: string
  /** The annotations that were shortened, as they were. */
  readonly shortened: readonly string[]
}

/**
 * Renders the message with as many alerts as fit: new ones first, and resolved ones last. Long annotations are
 * shortened first, so that one description of 6 KB does not push out the other alerts. Those that are left out count as
 * `truncatedAlerts`; the status and the common labels stay those of all alerts. If not even one alert fits, returns the
 * message with one.
 */
export function fitAlerts(all: Payload, fitting: Fitting): Fitted {
  const { render, fits, max } = fitting
  const { message: whole, payload, hasText } = fitOutline(all, fitting)
  if (hasText && fits(whole)) return { message: whole, shortened: [] }
  const alerts = byPriority(payload)
  const report = (size: number): void =>
    payload.reportFitting?.(alerts.slice(0, size).map(({ alert }) => alert.labels.fingerprint))
  if (alerts.length <= 1 || fits(whole)) {
    report(alerts.length)
    return { message: whole, shortened: [] }
  }
  const shortest = Math.min(ordinaryLength, Math.ceil(max * ordinaryShare))
  const at = (count: number, annotations: number): string =>
    render(withShortTexts(firstAlertsOf({ ...payload, alerts }, count), { annotations }))
  const { size } = largestFitting(alerts.length, { fits, at: (count) => at(count, shortest) })
  report(size)
  // The long annotations of these alerts share the room that is left.
  const values = alerts.slice(0, size).flatMap(({ alert }) => alert.annotations.values)
  const longest = values.reduce((most, { length }) => Math.max(most, length), shortest)
  const { size: more, message } = largestFitting(longest - shortest + 1, {
    fits,
    at: (extra) => at(size, shortest + extra - 1),
  })
  return { message, shortened: values.filter(({ length }) => length >= shortest + more) }
}

/** A label is never made shorter than this, because it says what the alert is about. */
const minLabelLength = 64

/**
 * Like fitAlerts, but if not even one alert fits, also shortens its annotations, and then long labels. The result may
 * still be too long.
 */
export function fitAlertsAndTexts(payload: Payload, fitting: Fitting): string {
  const { render, fits } = fitting
  const { message } = fitAlerts(payload, fitting)
  if (fits(message)) return message
  const within = (lengths: Lengths): string =>
    render(withShortTexts(firstAlertsOf({ ...payload, alerts: byPriority(payload) }, 1), lengths))
  const most = message.length
  const shorter = largestFitting(most, { fits, at: (annotations) => within({ annotations, labels: most }) }).message
  if (fits(shorter)) return shorter
  return largestFitting(most, { fits, at: (more) => within({ annotations: 1, labels: minLabelLength + more - 1 }) })
    .message
}

/**
 * Returns the line that says how many alerts a message leaves out. It has no character that is markup anywhere. Returns
 * '' if the message has all alerts, or if its template has the number.
 */
export function leftOutNotice({ truncatedAlerts: count }: Pick<Payload, 'truncatedAlerts'>, template = ''): string {
  return count === 0 || template.includes('.TruncatedAlerts')
    ? ''
    : `\n… and ${count} more ${count === 1 ? 'alert' : 'alerts'}`
}

function byPriority(payload: Payload): Payload['alerts'] {
  const {
    added = [],
    firing = [],
    resolved = [],
  } = Object.groupBy(payload.alerts, ({ status, isNew }) => (isNew ? 'added' : status))
  return [...added, ...firing, ...resolved]
}

/** Keeps the first alerts of a payload whose alerts are sorted by priority. */
function firstAlertsOf({ alerts, truncatedAlerts, ...payload }: Payload, count: number): Payload {
  return { ...payload, alerts: alerts.slice(0, count), truncatedAlerts: truncatedAlerts + alerts.length - count }
}

/** The maximum lengths of values, in characters. */
interface Lengths {
  readonly labels?: number
  readonly annotations: number
}

function withShortTexts(payload: Payload, { labels = Number.POSITIVE_INFINITY, annotations }: Lengths): Payload {
  const shorten = (set: LabelSet, length: number): LabelSet =>
    set.values.every((value) => value.length <= length)
      ? set
      : LabelSet.fromSorted(
          set.names,
          set.values.map((value) => truncateRunes(value, length)),
        )
  const alerts = payload.alerts.map(({ alert, ...rest }) => ({
    ...rest,
    alert: { ...alert, labels: shorten(alert.labels, labels), annotations: shorten(alert.annotations, annotations) },
  }))
  return {
    ...payload,
    alerts,
    commonLabels: shorten(payload.commonLabels, labels),
    commonAnnotations: shorten(payload.commonAnnotations, annotations),
  }
}

/**
 * Returns the message of the largest size from 1 to `most` that fits, or else that of size 1. The search starts with
 * small sizes, so its cost depends on the limit and not on the group.
 */
function largestFitting(
  most: number,
  { fits, at }: Pick<Fitting, 'fits'> & { readonly at: (size: number) => string },
): { readonly size: number; readonly message: string } {
  let [fitting, tooLarge, best] = [1, most + 1, at(1)]
  while (fitting + 1 < tooLarge) {
    const size = Math.min(2 * fitting, Math.floor((fitting + tooLarge) / 2))
    const message = at(size)
    if (fits(message)) [fitting, best] = [size, message]
    else tooLarge = size
  }
  return { size: fitting, message: best }
}
