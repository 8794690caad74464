// The parts of the server that make decisions, in virtual time: hours pass in milliseconds. It opens no ports and no
// files, and sends nothing.

import { AlertStore } from '../../alerting/alerts/alert-store.ts'
import type { Config } from '../../alerting/config/config.ts'
import { Coordinator } from '../../alerting/coordinator/coordinator.ts'
import { soleTurns } from '../../alerting/delivery/turns.ts'
import { GroupTimers } from '../../alerting/dispatch/group-timers.ts'
import { explainAlert } from '../../alerting/explain/explain-alert.ts'
import { NotificationLog } from '../../alerting/notification-log/notification-log.ts'
import { silenceRow } from '../../alerting/silences/silence-row.ts'
import { SilenceStore } from '../../alerting/silences/silence-store.ts'
import { LastResults } from '../../api/read-model/last-results.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { isResolvedAt } from '../../model/alert.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { Silence } from '../../model/silence.ts'
import { storeDefaults } from '../../model/store-defaults.ts'
import { hour, type Instant } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { reportBug } from '../../platform/bug-reports.ts'
import { runSync } from '../../platform/event-loop/chunked.ts'
import { type Clock, every } from '../../platform/event-loop/clock.ts'
import { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { createMatchTexts } from '../../platform/event-loop/match-texts.ts'
import { afterMicrotasks } from '../../platform/event-loop/next-iteration.ts'
import { SlowMatches } from '../../platform/event-loop/slow-matches.ts'
import { RecordStore } from '../../platform/records/record-store.ts'
import { explainEscalation } from '../escalation/explain-escalation.ts'
import { outcomeText } from '../explain/explanation-text.ts'
import { type LiveContext, presentOutcomes } from '../explain/live-outcomes.ts'
import { explainRotas } from '../rotas/explain-rotas.ts'
import { discardingStorage } from './discarding-storage.ts'
import { ManualClock } from './manual-clock.ts'
import { type SimulatedServices, simulatedIntegration } from './simulated-integration.ts'

export interface SimulationOptions extends SimulatedServices {
  readonly config: Config
  /** When the simulation starts. */
  readonly start: Instant
}

/** An alert as a client posts it. */
export interface SimulatedAlert {
  readonly labels: LabelSet
  readonly annotations: LabelSet
  readonly generatorURL?: string
  readonly startsAt: Instant
  readonly endsAt: Instant
}

export interface SimulatedSilence extends Pick<Silence, 'id' | 'matchers' | 'createdBy' | 'comment'> {
  readonly annotations?: LabelSet
  readonly startsAt: Instant
  readonly endsAt: Instant
}

/** The end of alerts and silences that outlast every simulation. */
export const never: Instant = Date.UTC(9999, 0)

/** A server with the defaults of all flags. It holds nothing but memory, so it need not be closed. */
export class SimulatedServer {
  readonly bus = new EventBus((error) => reportBug(error, 'simulation'))
  readonly clock: ManualClock
  readonly coordinator: Coordinator
  readonly #retention = storeDefaults.retention
  readonly #alerts: AlertStore
  readonly #silences: SilenceStore
  readonly #lastResults: LastResults
  #config: Config
  #silenceChanges = 0

  static async start(options: SimulationOptions): Promise<SimulatedServer> {
    const server = new SimulatedServer(options)
    await server.coordinator.load()
    return server
  }

  private constructor({ config, start, ...services }: SimulationOptions) {
    this.#config = config
    // Nothing here waits for I/O, so the work of a timer is complete once its promises have settled.
    this.clock = new ManualClock(start, afterMicrotasks)
    const matchTexts = createMatchTexts()
    const slowMatches = new SlowMatches(async (input) => matchTexts(input))
    const shared = {
      clock: this.clock,
      bus: this.bus,
      storage: discardingStorage,
      retention: this.#retention,
      slowMatches,
    }
    const notificationLog = new NotificationLog(shared)
    every(this.clock, storeDefaults.maintenanceInterval, () => {
      this.coordinator.gc()
      void notificationLog.gc()
    })
    this.#alerts = new AlertStore({
      ...shared,
      gcInterval: storeDefaults.alertGcInterval,
      perAlertnameLimit: 0,
    })
    this.#silences = new SilenceStore({ ...shared, limits: { maxSilences: 0, maxSilenceSizeBytes: 0 } })
    this.#lastResults = new LastResults(shared)
    this.coordinator = new Coordinator({
      ...shared,
      // Random delays always have their average length, so that every run has the same result.
      random: () => 0.5,
      buildIntegration: (entry, context) => simulatedIntegration(entry, context, services),
      records: new RecordStore(shared),
      scheduler: new FairScheduler(this.clock),
      isAlone: () => true,
      runComposeJob: undefined,
      alerts: this.#alerts,
      silences: this.#silences,
      notificationLog,
      // Each flush changes a timer. Writing them rarely saves every second step of the clock.
      groupTimers: new GroupTimers({ ...shared, clock: withLateTimers(this.clock) }),
      externalURL: () => 'http://localhost:9093',
      turns: soleTurns,
      // The start is no downtime: nothing was sent before it.
      startedAt: 0,
      startAt: start,
      configFile: config.file,
      loadConfig: async () => this.#config,
    })
  }

  async postAlert({ startsAt, endsAt, generatorURL = '', labels, annotations }: SimulatedAlert): Promise<void> {
    await this.coordinator.current.computeSlowMatches([labels])
    const times = {
      startsAt: timestampOf(startsAt),
      endsAt: timestampOf(endsAt),
      updatedAt: timestampOf(this.clock.now()),
    }
    await this.#alerts.put([{ labels, annotations, generatorURL, ...times, timeout: false }])
  }

  /** Adds a silence, or replaces the one with the same id. */
  async setSilence({ startsAt, endsAt, ...fields }: SimulatedSilence): Promise<void> {
    // The store keeps the version that was updated last, and there may be several in one millisecond.
    const updatedAt = timestampOf(++this.#silenceChanges)
    const times = { startsAt: timestampOf(startsAt), endsAt: timestampOf(endsAt), updatedAt }
    await this.#silences.merge([silenceRow({ annotations: LabelSet.empty, ...fields, ...times }, this.#retention)])
  }

  /**
   * Acknowledges an alert, and with `group` its groups, until a time, which is `never` for the default. Does nothing if
   * there is no such alert.
   */
  async acknowledge(
    labels: LabelSet,
    until: Instant,
    { createdBy = '', comment = '', group = false } = {},
  ): Promise<void> {
    const alert = this.#alerts.get(labels.fingerprint)
    const duration = this.coordinator.config.acknowledgementDuration
    const endsAt = until < never ? until : duration && this.clock.now() + duration
    if (alert !== undefined)
      await this.coordinator.acknowledgements.acknowledge(
        [alert],
        {
          createdBy: createdBy || 'someone',
          comment,
          endsAt,
        },
        group ? { boundLabels: [] } : undefined,
      )
  }

  async endAcknowledgement(labels: LabelSet): Promise<void> {
    await this.coordinator.acknowledgements.end(labels.fingerprint)
  }

  async reload(config: Config): Promise<void> {
    this.#config = config
    await this.coordinator.load()
  }

  /**
   * Says why receivers are or are not notified of an alert at the current time of the simulation. Empty if there is no
   * such alert.
   */
  explain(labels: LabelSet): string {
    const alert = this.#alerts.find(labels.fingerprint)
    if (alert === undefined) return ''
    const now = this.clock.now()
    const context: LiveContext = {
      isWaiting: false,
      labels,
      now,
      silences: this.#silences,
      alerts: this.#alerts,
      lastResult: (groupKey, integration) => this.#lastResults.find(groupKey, integration),
      awaitedInstance: () => undefined,
    }
    const hasEnded = isResolvedAt(alert, now)
    // The alert may have left a group. What would be sent if it fired again is of no interest here.
    const groups = runSync(explainAlert(labels, now, this.coordinator.flushContext)).groups.map((group) =>
      hasEnded && !group.hasEnded
        ? {
            ...group,
            hasEnded,
            destinations: group.destinations.map((destination) => ({
              ...destination,
              targets: destination.targets.map((each) => ({ ...each, next: undefined })),
            })),
          }
        : group,
    )
    const rows = groups.flatMap((group) => presentOutcomes(context, group))
    const notes = runSync(
      explainEscalation(labels, now, { alerts: this.#alerts, coordinator: this.coordinator, clock: this.clock }),
    )
    return [
      ...rows.map((outcome) => outcomeText(outcome, { at: isoTime(now), file: this.#config.file })),
      ...notes,
      ...explainRotas(labels, now, this.coordinator),
    ].join(' ')
  }
}

function withLateTimers(clock: Clock): Clock {
  return {
    now: () => clock.now(),
    at: (when, task) => clock.at(when + hour, task),
    onStep: () => {},
    onSuspension: () => {},
  }
}
