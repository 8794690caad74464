// The same load for several servers, so that their notifications can be compared. Each step waits for the notifications
// of the previous one, so the speed of a server does not matter.

import { setTimeout as sleep } from 'node:timers/promises'
import type { Instant } from '../../src/model/time/instant.ts'
import type { AlertRouter } from './processes/alert-router.ts'
import type { Arrival, WebhookSink } from './servers/webhook-sink.ts'

/** The groups begin at different steps, and have one of the lifecycles below. */
const groupCount = 40
const startOffsets = 8

/** The number of alerts in one more group, which are resent every second. */
const backgroundAlerts = 300

/** When an alert fires and resolves, in steps since the beginning of its group. */
interface Span {
  readonly instance: string
  readonly from: number
  readonly to?: number
}

/** A group that keeps firing; resolves; grows; resolves and fires again; grows while one alert resolves. */
const lifecycles: readonly (readonly Span[])[] = [
  [{ instance: '1', from: 0 }],
  [{ instance: '1', from: 0, to: 2 }],
  [1, 2, 4].map((from) => ({ instance: `${from}`, from })),
  [0, 3, 6].map((from) => ({ instance: '1', from, to: from + 1 })),
  [
    { instance: '1', from: 0, to: 3 },
    { instance: '2', from: 1, to: 5 },
    { instance: '3', from: 3 },
  ],
]

/** The number of steps until every lifecycle is complete. */
export const loadSteps = startOffsets + 7

/** The approximate duration of a step: group_wait and group_interval. */
const stepSeconds = 4

/** The timeout of a step in milliseconds. Generous, for busy machines. */
const stepTimeout = 60_000

/** The configuration for this load, optionally with more routes and other matchers. */
export function loadConfig(url: string, { more = '', teamB = 'team="b"' } = {}): string {
  return `
route:
  receiver: a
  group_by: [g]
  group_wait: ${stepSeconds}s
  group_interval: ${stepSeconds}s
  repeat_interval: 1h
  routes:
    ${more}
    - { receiver: b, matchers: ['${teamB}'] }
    - { receiver: c, matchers: [team="c"] }
receivers:
  - { name: a, webhook_configs: [{ url: '${url}a' }] }
  - { name: b, webhook_configs: [{ url: '${url}b' }] }
  - { name: c, webhook_configs: [{ url: '${url}c' }] }
`
}

interface LoadOptions {
  /** Returns the current server, which may change. Requests without a 200 response are sent again. */
  readonly router: () => AlertRouter
  readonly sink: WebhookSink
  /** Called when the server has accepted the alerts of a step. */
  readonly onStep: (step: number) => void
}

/** Sends the load to a server. Rejects if notifications of a step are missing. */
export async function playLoad({ router, sink, onStep }: LoadOptions): Promise<void> {
  const times: string[] = []
  for (let step = 0; step < loadSteps; step++) {
    times.push(new Date().toISOString())
    const changes = changesAt(step, times)
    const earlier = countByGroup(sink.arrivals)
    await postUntilAccepted(
      router,
      changes.map(({ alert }) => alert),
    )
    onStep(step)
    const changed = new Set(changes.map(({ g }) => g))
    const waiting = (): readonly string[] => {
      const counts = countByGroup(sink.arrivals)
      return [...changed].filter((g) => (counts.get(g) ?? 0) === (earlier.get(g) ?? 0))
    }
    const deadline = Date.now() + stepTimeout
    for (let i = 0; waiting().length > 0; i++) {
      if (Date.now() > deadline) throw new Error(`step ${step}: no notifications of the groups ${waiting().join(' ')}`)
      if (i % 10 === 0) await postUntilAccepted(router, backgroundLoad(times[0] as string))
      await sleep(100)
    }
  }
  // Repeated notifications would come with the next flush.
  await sleep(1.5 * stepSeconds * 1000)
}

/**
 * The changes of a step.
 * @param times when the steps so far began
 */
function changesAt(step: number, times: readonly string[]): readonly { readonly g: string; readonly alert: object }[] {
  return Array.from({ length: groupCount }, (_, index) => {
    const g = `${index}`
    const begin = index % startOffsets
    const team = ['a', 'b', 'c'][index % 3] as string
    return (lifecycles[index % lifecycles.length] as readonly Span[])
      .map(({ instance, from, to }) => ({ instance, fires: begin + from, ends: to === undefined ? to : begin + to }))
      .filter(({ fires, ends }) => fires === step || ends === step)
      .map(({ instance, fires, ends }) => ({
        g,
        alert: {
          labels: { alertname: 'A', g, team, instance },
          startsAt: times[fires],
          endsAt: ends === step ? times[step] : '2099-01-01T00:00:00Z',
        },
      }))
  }).flat()
}

function backgroundLoad(startsAt: string): readonly object[] {
  return Array.from({ length: backgroundAlerts }, (_, n) => ({
    labels: { alertname: 'Sea', g: 'sea', n: `${n}` },
    startsAt,
  }))
}

async function postUntilAccepted(router: () => AlertRouter, alerts: readonly object[]): Promise<void> {
  for (;;) {
    const reply = await router()
      .post('/api/v2/alerts', alerts)
      .catch(() => undefined)
    if (reply?.status === 200) return
    await sleep(50)
  }
}

function countByGroup(arrivals: readonly Arrival[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>()
  for (const { payload } of arrivals) {
    const g = payload.groupLabels.g ?? ''
    counts.set(g, (counts.get(g) ?? 0) + 1)
  }
  return counts
}

/** A server that is killed this soon after a response may not have logged the notification, in milliseconds. */
const uncertainPeriod = 500

/**
 * The notifications of each group in order. `a 7: 1 -2` means: in group 7, receiver a was notified that 1 fires and 2
 * is resolved.
 * @param kills when the server was killed. A notification that may not have been logged by then can be repeated, and
 * counts once.
 */
export function notificationsByGroup(
  arrivals: readonly Arrival[],
  kills: readonly Instant[],
): Readonly<Record<string, readonly string[]>> {
  const notifications: Record<string, string[]> = {}
  const last = new Map<string, Arrival>()
  for (const arrival of arrivals) {
    const { groupLabels, receiver, alerts } = arrival.payload
    const names = alerts.map(({ labels, status }) => `${status === 'firing' ? '' : '-'}${labels.instance ?? labels.n}`)
    const group = `${receiver} ${groupLabels.g}`
    const content = names.join(' ')
    const previous = last.get(group)
    const answered = previous?.respondedAt ?? previous?.at ?? 0
    const isUncertain = kills.some((kill) => kill <= arrival.at && Math.abs(kill - answered) < uncertainPeriod)
    last.set(group, arrival)
    if (notifications[group]?.at(-1) === content && isUncertain) continue
    notifications[group] = [...(notifications[group] ?? []), content]
  }
  return notifications
}
