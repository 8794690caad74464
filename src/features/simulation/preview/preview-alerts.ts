// Chooses the alerts of a preview: a real group of the receiver if there is one, and one that is likely to break a
// template.

import type { Config } from '../../../alerting/config/config.ts'
import { receiversReachedBy } from '../../../alerting/config/receiver-references.ts'
import { groupLabelsFor, matchRoutes, type Route, walkRoutes } from '../../../alerting/routing/route.ts'
import { type Alert, withAnnotations } from '../../../model/alert.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { type Matcher, matchAll } from '../../../model/matchers/matcher.ts'
import { day, type Instant, minute, zeroTimestamp } from '../../../model/time/instant.ts'
import { parseTimestamp, timestampOf } from '../../../model/time/timestamp.ts'
import type { CurrentItem } from '../api/simulation-workers.ts'
import type { HistorySource } from '../replay/history-source.ts'
import type { WirePreview } from './schema.ts'

/** What to preview, and where real alerts come from. */
export interface PreviewRequest {
  readonly config: Config
  readonly receiver: string
  readonly matchers: readonly Matcher[]
  /** Undefined without a server. */
  readonly server: HistorySource | undefined
  readonly now: Instant
}

export interface PreviewAlerts extends Pick<WirePreview, 'source' | 'hasCopy'> {
  readonly route: Route
  readonly labels: LabelSet
  /** At least two, all firing. */
  readonly alerts: readonly Alert[]
  /** The real alerts of the receiver, in all of its groups. */
  readonly real: readonly RoutedAlert[]
}

interface RoutedAlert {
  readonly alert: Alert
  readonly route: Route
}

const maxRead = 20_000
const maxInGroup = 100

/**
 * Takes firing alerts, or else those of the last week, or else samples. With matchers, alerts need not be routed to the
 * receiver.
 */
export async function previewAlerts(request: PreviewRequest): Promise<PreviewAlerts> {
  const { config, server, now } = request
  const route = walkRoutes(config.route).find((each) => leadsTo(each, request)) ?? config.route
  const sources = {
    firing: () => server?.current?.(),
    history: () => server?.entries({ kinds: ['alert firing'], from: now - 7 * day, to: now }),
  }
  for (const source of ['firing', 'history'] as const) {
    const alerts = await matching(sources[source]() ?? [], request)
    const routed = alerts.flatMap((alert) =>
      matchRoutes(config.route, alert.labels).flatMap((route) => (leadsTo(route, request) ? { alert, route } : [])),
    )
    if (routed.length > 0) return { source, real: routed, ...mostVaried(routed) }
    if (request.matchers.length > 0 && alerts.length > 0)
      return { source, real: [], ...mostVaried(alerts.map((alert) => ({ alert, route }))) }
  }
  return { source: 'samples', real: [], ...mostVaried(samples(route, request).map((alert) => ({ alert, route }))) }
}

/** Whether a route sends to the receiver, also as a step, an instance or a fallback. */
function leadsTo(route: Route, { config, receiver }: PreviewRequest): boolean {
  const names = [route, ...route.escalate].map((each) => each.receiver)
  return receiversReachedBy(names, config.receivers).has(receiver)
}

async function matching(
  items: AsyncIterable<CurrentItem> | readonly CurrentItem[],
  { matchers, now }: PreviewRequest,
): Promise<readonly Alert[]> {
  const found = new Map<string, Alert>()
  let count = 0
  for await (const item of items) {
    const alert = alertOf(item, now)
    if (alert.labels.size > 0 && matchAll(matchers, alert.labels) && !found.has(alert.labels.fingerprint))
      found.set(alert.labels.fingerprint, alert)
    if (++count === maxRead) break
  }
  return [...found.values()]
}

function alertOf(
  { alerts: [first], annotations = {}, startsAt = '', generatorURL = '' }: CurrentItem,
  now: Instant,
): Alert {
  return {
    labels: LabelSet.fromRecord(first?.labels ?? {}),
    annotations: LabelSet.fromRecord(annotations),
    startsAt: (startsAt && parseTimestamp(startsAt)) || timestampOf(now - 25 * minute),
    endsAt: zeroTimestamp,
    updatedAt: timestampOf(now),
    generatorURL,
    timeout: false,
  }
}

/** Returns the group whose alerts have the most different annotations. */
function mostVaried(routed: readonly RoutedAlert[]): Omit<PreviewAlerts, 'source' | 'real'> {
  const groups = Map.groupBy(routed, ({ route, alert }) => `${route.id} ${groupLabelsFor(route, alert.labels)}`)
  const rated = Array.from(groups.values(), (group) => ({
    group,
    texts: new Set(group.map(({ alert }) => alert.annotations.fingerprint)).size,
  }))
  const { group } = rated.reduce((best, each) =>
    (each.texts - best.texts || each.group.length - best.group.length) > 0 ? each : best,
  )
  const [{ route, alert }] = group as [RoutedAlert] // No group is empty.
  const hasCopy = group.length === 1
  const alerts = hasCopy ? [alert, alteredCopy(alert, route)] : group.slice(0, maxInGroup).map((each) => each.alert)
  return { route, labels: groupLabelsFor(route, alert.labels), alerts, hasCopy }
}

function alteredCopy(alert: Alert, { groupBy }: Route): Alert {
  const name = ['pod', 'instance'].find((each) => alert.labels.has(each) && !groupBy.includes(each)) ?? 'copy'
  const texts = Array.from(
    alert.annotations,
    ([key, text]) => [key, /^https?:/.test(text) ? text : `${text} (copy)`] as const,
  )
  return {
    ...withAnnotations(alert, texts),
    labels: LabelSet.fromEntries([...alert.labels, [name, `${alert.labels.get(name)}-2`]]),
  }
}

/** They have the labels that the route and the matchers ask for. */
function samples(route: Route, { matchers, now }: PreviewRequest): readonly Alert[] {
  const grouped = Object.fromEntries(route.groupBy.map((name) => [name, `my-${name}`]))
  const asked = Object.fromEntries(
    [...route.matchers, ...matchers].flatMap(({ name, onlyValues: [value] = [] }) => (value ? [[name, value]] : [])),
  )
  return [97, 93, 91].map((percent, index) => {
    const instance = `db-${index + 1}:9100`
    const labels = {
      ...grouped,
      alertname: 'DiskFull',
      cluster: 'eu-1',
      job: 'node',
      severity: 'critical',
      instance,
      ...asked,
    }
    const annotations = {
      summary: `The disk of ${instance} is ${percent} % full`,
      description: `Only ${100 - percent} % of /var is free on ${instance}.`,
      runbook_url: 'https://wiki.example.org/disk-full',
    }
    return alertOf(
      { alerts: [{ fingerprint: '', labels }], annotations, generatorURL: 'https://prometheus.example.org/graph' },
      now,
    )
  })
}
