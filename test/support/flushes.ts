// For tests of the code that runs at a flush: a coordinator with real services, whose parts a test can call directly.
// Unlike a timeline, it has no API, no files and no real integrations.

import { AlertStore } from '../../src/alerting/alerts/alert-store.ts'
import type { Config } from '../../src/alerting/config/config.ts'
import { Coordinator, type CoordinatorOptions } from '../../src/alerting/coordinator/coordinator.ts'
import { soleTurns } from '../../src/alerting/delivery/turns.ts'
import { type Group, snapshotOf } from '../../src/alerting/dispatch/group.ts'
import { GroupTimers } from '../../src/alerting/dispatch/group-timers.ts'
import type { FlushContext, FlushPhase } from '../../src/alerting/flush/flush-context.ts'
import { NotificationLog } from '../../src/alerting/notification-log/notification-log.ts'
import { SilenceStore } from '../../src/alerting/silences/silence-store.ts'
import type { Integration, IntegrationConfig } from '../../src/integrations/integration.ts'
import { type Alert, isResolvedAt } from '../../src/model/alert.ts'
import { EventBus } from '../../src/model/events/event-bus.ts'
import { LabelSet } from '../../src/model/labels/label-set.ts'
import type { Notification } from '../../src/model/notification.ts'
import { storeDefaults } from '../../src/model/store-defaults.ts'
import { type Duration, day, hour, second } from '../../src/model/time/instant.ts'
import { timestampOf } from '../../src/model/time/timestamp.ts'
import { pause } from '../../src/platform/event-loop/clock.ts'
import { FairScheduler } from '../../src/platform/event-loop/fair-scheduler.ts'
import { createMatchTexts } from '../../src/platform/event-loop/match-texts.ts'
import { SlowMatches } from '../../src/platform/event-loop/slow-matches.ts'
import { RecordStore } from '../../src/platform/records/record-store.ts'
import { ManualClock } from './manual-clock.ts'
import { alertsOf, labelsOf, namesOf } from './named-alerts.ts'
import { parseConfig } from './parse-config.ts'
import { memoryStorage } from './storage/memory-storage.ts'
import { secondsOf, spanOf } from './timeline/timeline-case.ts'
import { type ConfigParts, config, defaultTimings } from './timeline/timeline-words.ts'
import { noon } from './times-of-day.ts'

/** A regular expression that needs a worker thread to find that it matches `longName`. */
export const slowPattern = '(x|xy)+z?'
export const longName: string = 'x'.repeat(20_000)

/** Like `config` for timelines, but parsed, and with Alertmanager's default timings. */
export function configOf(parts: ConfigParts = {}): Config {
  const text = config({ ...parts, route: { ...defaultTimings, ...parts.route } })
  return parseConfig(text, { file: 'alertmanager.yml', mode: 'fallback' })
}

/** Times are spans since noon, such as `5m30s`. */
export class FlushBench {
  readonly clock = new ManualClock(noon)
  readonly bus = new EventBus()
  readonly alerts: AlertStore
  readonly silences: SilenceStore
  readonly notificationLog: NotificationLog
  readonly coordinator: Coordinator
  /** The attempts so far: `30s a first notification: A`. */
  readonly sent: string[] = []
  /** How long the receivers take to accept a message. */
  responseTime: Duration = 0
  #parts: ConfigParts

  /** Returns a bench that has loaded its configuration. */
  static async start(parts: ConfigParts = {}, options: Partial<CoordinatorOptions> = {}): Promise<FlushBench> {
    const bench = new FlushBench(parts, options)
    await bench.coordinator.load()
    return bench
  }

  constructor(parts: ConfigParts = {}, options: Partial<CoordinatorOptions> = {}) {
    const { clock, bus } = this
    const slowMatches = new SlowMatches(async (input) => createMatchTexts()(input))
    const shared = { clock, bus, slowMatches, storage: memoryStorage(), retention: storeDefaults.retention }
    this.#parts = parts
    this.alerts = new AlertStore({ ...shared, gcInterval: storeDefaults.alertGcInterval, perAlertnameLimit: 0 })
    this.silences = new SilenceStore({ ...shared, limits: { maxSilences: 0, maxSilenceSizeBytes: 0 } })
    this.notificationLog = new NotificationLog(shared)
    this.coordinator = new Coordinator({
      ...shared,
      alerts: this.alerts,
      silences: this.silences,
      notificationLog: this.notificationLog,
      records: new RecordStore(shared),
      groupTimers: new GroupTimers(shared),
      scheduler: new FairScheduler(clock),
      turns: soleTurns,
      isAlone: () => true,
      random: () => 0.5,
      startedAt: noon,
      startAt: noon,
      externalURL: () => 'http://tocsin.test',
      runComposeJob: undefined,
      buildIntegration: (entry) => this.#integrationFor(entry),
      configFile: 'alertmanager.yml',
      loadConfig: async () => configOf(this.#parts),
      ...options,
    })
  }

  get context(): FlushContext {
    return this.coordinator.flushContext
  }

  until(time: string): Promise<void> {
    return this.clock.advanceTo(noon + secondsOf(time) * second)
  }

  /** Posts alerts. `A -B` makes A fire until further notice, and resolves B. */
  post(names: string, more: Partial<Alert> = {}): Promise<void> {
    const now = timestampOf(this.clock.now())
    const posted = alertsOf(names).map((alert) => {
      const startsAt = this.alerts.find(alert.labels.fingerprint)?.startsAt ?? now
      const times = isResolvedAt(alert, now.at)
        ? { startsAt, endsAt: now }
        : { startsAt: now, endsAt: timestampOf(now.at + 60 * day) }
      return { ...alert, ...times, updatedAt: now, ...more }
    })
    return this.alerts.put(posted).then(() => undefined)
  }

  /** Silences the alerts whose names match a regular expression, for an hour. */
  async silence(pattern: string, annotations: Readonly<Record<string, string>> = {}): Promise<void> {
    const result = await this.silences.set({
      matchers: [{ name: 'alertname', type: '=~', value: pattern }],
      endsAt: timestampOf(this.clock.now() + hour),
      createdBy: 'ada',
      comment: 'maintenance',
      annotations: LabelSet.fromRecord(annotations),
    })
    if (!result.ok) throw new Error(`the silence was refused: ${JSON.stringify(result)}`)
  }

  /** Acknowledges an alert until it resolves. */
  async acknowledge(name: string): Promise<void> {
    const input = { createdBy: 'ada', comment: '', endsAt: undefined }
    await this.coordinator.acknowledgements.acknowledge([this.stored(name)], input)
  }

  reload(parts: ConfigParts): Promise<void> {
    this.#parts = parts
    return this.coordinator.load()
  }

  stored(name: string): Alert {
    const alert = this.alerts.find(labelsOf(name).fingerprint)
    if (alert === undefined) throw new Error(`there is no alert ${name}`)
    return alert
  }

  group(index = 0): Group {
    const group = [...this.coordinator.current.dispatcher.groups()][index]
    if (group === undefined) throw new Error(`there is no group ${index}`)
    return group
  }

  /** The notification with which a flush of the group would begin now. */
  snapshot(group: Group = this.group()): Notification {
    return snapshotOf(group, this.clock.now(), group.timer.flushes)
  }

  /** Runs one phase, as if the later ones delivered everything. `passed` is undefined if it has ended the flush. */
  async runPhase(
    phase: FlushPhase<Group>,
    group: Group = this.group(),
  ): Promise<{ readonly passed: Notification | undefined; readonly isDelivered: boolean }> {
    let passed: Notification | undefined
    const isDelivered = await phase(this.snapshot(group), { ...this.context, group }, async (notification) => {
      passed = notification
      return true
    })
    return { passed, isDelivered }
  }

  #integrationFor({ name, index, sendResolved }: IntegrationConfig): Integration {
    return {
      name,
      index,
      sendResolved,
      send: async ({ notification: { receiver, now }, reason, alerts }) => {
        this.sent.push(`${spanOf((this.clock.now() - noon) / second)} ${receiver} ${reason}: ${namesOf(alerts, now)}`)
        if (this.responseTime > 0) await pause(this.clock, this.responseTime)
        return { sent: true }
      },
      close: async () => {},
    }
  }
}
