// Lets the events of a test happen on a simulated server.

import type { Config } from '../../../alerting/config/config.ts'
import { formatDuration } from '../../../model/time/duration.ts'
import { type Duration, day, type Instant, second } from '../../../model/time/instant.ts'
import type { SimulatedAttempt } from '../simulated-integration.ts'
import { never, SimulatedServer } from '../simulated-server.ts'
import type { Coverage } from './coverage.ts'
import { FlushLog, type WaitingAlert } from './flush-log.ts'
import { acknowledgedBy, alertsOf, type ConfigTest, overrideOf } from './test-file-schema.ts'
import { isAddressed, TestNotification } from './test-notification.ts'

/**
 * A test is stopped after this many flushes or attempts. Tests with more than `usualEvents` may cause more, in
 * proportion.
 */
const maxFlushes = 50_000
const maxAttempts = 5000
const usualEvents = 100

export interface PlayOptions {
  readonly start: Instant
  /** The first configuration, and then those of the reloads. */
  readonly configs: readonly [Config, ...Config[]]
  readonly coverage?: Coverage | undefined
}

export interface PlayedTest {
  readonly server: SimulatedServer
  /** Of several attempts in a row that fail in the same way, only the first one. */
  readonly notifications: readonly TestNotification[]
  /** The alerts that wait for a flush at the end of the test. */
  readonly waiting: readonly WaitingAlert[]
  /** When groups were flushed, rounded to seconds. */
  readonly flushTimes: ReadonlySet<Duration>
  /** The outages that have made no attempt fail. */
  readonly idleOutages: ConfigTest['outages']
  /** Why the test was stopped before its end. Undefined if it was not. */
  readonly stopped: string | undefined
}

/** Plays a test up to `until`. */
export async function playTest(test: ConfigTest, until: Duration, options: PlayOptions): Promise<PlayedTest> {
  const { start, configs, coverage } = options
  const notifications: TestNotification[] = []
  const lastErrors = new Map<string, string | undefined>()
  const flushTimes = new Set<Duration>()
  const idleOutages = new Set(test.outages)
  let attempts = 0
  let flushes = 0
  const server = await SimulatedServer.start({
    config: configs[0],
    start,
    outage(attempt) {
      const outages = test.outages.filter((each) => isAddressed(each, attempt) && isDuring(each, attempt.at - start))
      for (const outage of outages) idleOutages.delete(outage)
      return outages[0]?.status
    },
    onAttempt(attempt: SimulatedAttempt) {
      const { error, delivery } = attempt
      attempts++
      if (error === undefined || error !== lastErrors.get(delivery.logKey))
        notifications.push(new TestNotification(attempt, start))
      lastErrors.set(delivery.logKey, error)
    },
  })
  const flushLog = new FlushLog(start)
  server.bus.on('group flushed', ({ notification }) => {
    flushes++
    flushTimes.add(Math.round((notification.now - start) / second) * second)
    flushLog.add(notification)
  })
  coverage?.observe(server)
  const events = eventsOf(test, server, options)
  const scale = Math.max(1, events.length / usualEvents)
  const isFlooded = (): boolean => flushes >= maxFlushes * scale || attempts >= maxAttempts * scale
  const { clock } = server
  for (const { at, happen } of events.filter((event) => event.at <= until)) {
    // Events of the same time arrive together, even if the first one makes a flush due.
    if (start + at > clock.now()) await clock.advanceTo(start + at, isFlooded)
    if (isFlooded()) break
    await happen()
  }
  await clock.advanceTo(start + until, isFlooded)
  const stopped = isFlooded()
    ? `stopped at ${formatDuration(Math.round(clock.now() - start))}, after ${flushes} flushes and ${attempts} attempts to notify. Check group_interval and repeat_interval, or end the test earlier.`
    : undefined
  // Reloads are listed in order, and none is after the end.
  const waiting = flushLog.waitingAlerts(test, (configs.at(-1) ?? configs[0]).route)
  return { server, notifications, waiting, flushTimes, idleOutages: [...idleOutages], stopped }
}

function isDuring(period: { readonly at: Duration; readonly for: Duration }, time: Duration): boolean {
  return time >= period.at && (period.for === 0 || time < period.at + period.for)
}

interface TestEvent {
  readonly at: Duration
  readonly happen: () => Promise<void>
}

function eventsOf(test: ConfigTest, server: SimulatedServer, { start, configs }: PlayOptions): readonly TestEvent[] {
  const reloads = configs
    .slice(1)
    .map((config, index) => ({ at: test.reloads[index]?.at ?? 0, happen: () => server.reload(config) }))
  const silences = test.silences.map(({ at, matchers, for: span }, index) => {
    const times = { startsAt: start + at, endsAt: start + (span === 0 ? test.until + day : at + span) }
    const silence = { id: String(index + 1), matchers, ...times, createdBy: 'test', comment: matchers.join(', ') }
    return { at, happen: () => server.setSilence(silence) }
  })
  const alerts = alertsOf(test).map(({ at, until, ...content }) => {
    const alert = { ...content, startsAt: start + at, endsAt: until === undefined ? never : start + until }
    return { at, happen: () => server.postAlert(alert) }
  })
  const acknowledgements = test.acknowledgements.flatMap((each) => {
    const endsAt = each.for === 0 ? never : start + each.at + each.for
    return acknowledgedBy(each, test).map(({ labels }) => ({
      at: each.at,
      happen: () => server.acknowledge(labels, endsAt, each),
    }))
  })
  const overrides = test.overrides.map((each) => ({
    at: each.at,
    happen: async () => void server.coordinator.rotas.addOverride(overrideOf(each, start)),
  }))
  return [...reloads, ...overrides, ...silences, ...alerts, ...acknowledgements].sort((a, b) => a.at - b.at)
}
