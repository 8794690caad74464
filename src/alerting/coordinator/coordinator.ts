// Loads the configuration, and replaces the generation in force without losing an alert. Alerts, silences and the
// notification log do not depend on the configuration, so the coordinator receives them as options. Alertmanager's
// config/coordinator.go has the same job.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { errorMessage } from '../../model/error-message.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { type Duration, type Instant, minute } from '../../model/time/instant.ts'
import { every, pause } from '../../platform/event-loop/clock.ts'
import { shareNextRun } from '../../platform/event-loop/share-next-run.ts'
import type { Timer } from '../../platform/event-loop/timer-queue.ts'
import { summarizeWarnings } from '../../platform/schema/config-error.ts'
import { AcknowledgementStore } from '../acknowledgements/acknowledgement-store.ts'
import type { Config } from '../config/config.ts'
import type { LoadScope } from '../config/load-config.ts'
import { newlyRefused, statusOf } from '../config/parts/part-snapshots.ts'
import { DeliveryChain, type DeliveryChainOptions } from '../delivery/delivery-chain.ts'
import type { Recipient } from '../delivery/retries/delivery-loops.ts'
import { markAtStart } from '../delivery/withheld-resolutions.ts'
import { type Group, snapshotOf } from '../dispatch/group.ts'
import { Escalator, type EscalatorOptions } from '../escalation/escalator.ts'
import { stepsOf } from '../escalation/steps.ts'
import { Handovers } from '../flush/handovers.ts'
import { isStillNeeded } from '../flush/needed-entries.ts'
import { alertsInGroupOf } from '../flush/recheck-alerts.ts'
import { RestoredRoutes } from '../flush/restored-routes.ts'
import { RetiredPaths } from '../flush/retired-paths.ts'
import { RotaStore } from '../rotas/rota-store.ts'
import { matchRoutes } from '../routing/route.ts'
import { EndedSilences } from '../silences/ended-silences.ts'
import { UnconfirmedAlerts, type UnconfirmedAlertsOptions } from '../unconfirmed/unconfirmed-alerts.ts'
import { Generation, type GenerationOptions } from './generation.ts'

/** Interval between removals of resolved alerts from the inhibitor. */
const inhibitorGcInterval: Duration = 15 * minute

export interface CoordinatorOptions
  extends GenerationOptions,
    Omit<DeliveryChainOptions, 'currentState' | 'startAt' | 'isAcknowledged' | 'rotas'>,
    Pick<EscalatorOptions, 'scheduler' | 'isAlone' | 'peerTimeout'>,
    Pick<UnconfirmedAlertsOptions, 'storage' | 'startedAt'> {
  /** See `CurrentState.isOutdated`. */
  readonly isNoticeOutdated?: (alert: Alert) => boolean
  /** Begins the span in which this number of alerts is routed. Returns undefined if nothing is traced. */
  readonly traceDispatch?: (alerts: number) => { end(): void } | undefined
  /** No group is flushed before this time. */
  readonly startAt: Instant
  /** The path of the configuration file, for messages. */
  readonly configFile: string
  /** Loads the configuration file. Throws an Error with all problems of the file. */
  readonly loadConfig: (scope: LoadScope) => Promise<Config>
}

export class Coordinator {
  readonly deliveries: DeliveryChain
  readonly acknowledgements: AcknowledgementStore
  readonly escalator: Escalator
  readonly rotas: RotaStore
  readonly unconfirmed: UnconfirmedAlerts
  readonly #retiredPaths: RetiredPaths
  readonly #restoredRoutes: RestoredRoutes
  readonly #handovers: Handovers
  readonly #options: CoordinatorOptions
  readonly #unsubscribe: () => void
  readonly #gcTimer: Timer
  readonly #endedSilences: EndedSilences
  #startAt: Instant
  #current: Generation | undefined
  /** The widest scope that the callers who share the next load have asked for. */
  #nextScope: LoadScope = 'all'
  readonly #shareNextLoad = shareNextRun(() => this.#load())

  constructor(options: CoordinatorOptions) {
    this.#options = options
    const { alerts, bus, clock, externalURL, isAlone, notificationLog, peerTimeout, random } = options
    const { records, retention, scheduler, silences, slowMatches, startedAt, storage, traceStage, turns } = options
    this.#endedSilences = new EndedSilences({ bus, clock, silences, slowMatches })
    this.#startAt = options.startAt
    const startAt = (): Instant => this.#startAt
    const rotas = new RotaStore({ bus, clock, isAlone, records })
    this.rotas = rotas
    this.deliveries = new DeliveryChain({
      alerts,
      bus,
      clock,
      externalURL,
      notificationLog,
      random,
      records,
      retention,
      traceStage,
      turns,
      rotas,
      startAt,
      isAcknowledged: (notification) => this.acknowledgements.covers(notification),
      currentState: {
        prepare: (alerts) => this.#prepareRecheck(alerts.map(({ labels }) => labels)),
        recheck: (alerts, scopeOf) => this.current.recheck(alerts, scopeOf),
        withDeliveryHints: (notification) => this.current.withDeliveryHints(notification),
        groupOf: (notification) => alertsInGroupOf(notification, this.current.dispatcher),
        awaitsResend: ({ labels }) => {
          const [alert, now] = [alerts.get(labels.fingerprint), clock.now()]
          return alert !== undefined && this.unconfirmed.waitsUntil(alert, now) > now
        },
        isOutdated: (alert) => options.isNoticeOutdated?.(alert) === true,
      },
    })
    this.#unsubscribe = alerts.subscribe((alerts, now) => this.#alertsChanged(alerts, now))
    this.acknowledgements = new AcknowledgementStore({
      alerts,
      bus,
      clock,
      records,
      settling: () => turns.settling?.(),
      groupsOf: ({ labels }) => this.#current?.dispatcher.groupsOf(labels) ?? [],
      routesOf: (labels) => {
        const all = this.#current ? matchRoutes(this.config.route, labels) : []
        return { all, escalating: all.filter((route) => stepsOf(route, this.current).length > 0) }
      },
      isMuted: ({ route }) => this.current.mutedBy(route, clock.now()).length > 0,
    })
    const { deliveries, acknowledgements } = this
    this.escalator = new Escalator({
      alerts,
      bus,
      clock,
      isAlone,
      peerTimeout,
      records,
      scheduler,
      silences,
      delivery: deliveries.delivery,
      currentState: deliveries.currentState,
      acknowledgements,
      rotas,
      startAt,
      current: () => this.current,
    })
    this.#retiredPaths = new RetiredPaths({ bus, notificationLog, deliveries, current: () => this.current })
    this.#restoredRoutes = new RestoredRoutes({ notificationLog, records, retention })
    this.#handovers = new Handovers({
      bus,
      clock,
      rotas,
      config: () => this.config,
      groups: () => this.current.dispatcher.groups(),
      onChange: () => deliveries.resolveFallbacks(),
    })
    notificationLog.retainWhile(
      (entry) =>
        !!this.#current && isStillNeeded(entry, { current: this.#current, acknowledgements, retention }, clock.now()),
    )
    alerts.setReferenceSource(() => this.#alertsInGroups())
    this.unconfirmed = new UnconfirmedAlerts({
      alerts,
      bus,
      clock,
      notificationLog,
      scheduler,
      startAt: options.startAt,
      startedAt,
      storage,
      current: () => this.#current,
      onChange: (alerts, now) => this.#alertsChanged(alerts, now),
    })
    // A start delay does not pass while the process is frozen.
    clock.onSuspension((length) => {
      if (this.#startAt > clock.now() - length) this.#startAt += length
    })
    this.#gcTimer = every(clock, inhibitorGcInterval, () => this.#current?.inhibitor.dropResolved(options.clock.now()))
  }

  /**
   * Loads the configuration file. If that fails, throws the error of `loadConfig`, and the previous configuration stays
   * in force. Calls during a load share the next one.
   */
  load(scope: LoadScope = 'all'): Promise<void> {
    if (scope === 'all') this.#nextScope = scope
    return this.#shareNextLoad()
  }

  /**
   * Resolves when the flushes that came due while the process was down have begun. They have to happen before a client
   * can change the alerts.
   *
   * Otherwise, a receiver might never be notified that an alert has resolved. The previous process may have notified
   * the receiver of the firing alert, and may have been killed before it could record this in the notification log. If
   * the alert resolved before the next flush, there would seem to be nothing to notify of.
   */
  overdueGroupsFlushed(): Promise<unknown> {
    return Promise.all(this.current.receivers.keys().map((receiver) => pause(this.#options.clock, 0, receiver)))
  }

  /** The generation in force. Throws an Error before the first load. */
  get current(): Generation {
    if (this.#current === undefined) throw new Error('no configuration is loaded yet')
    return this.#current
  }

  /** The configuration in force. Throws an Error before the first load. */
  get config(): Config {
    return this.current.config
  }

  /** Returns the open groups with this key. There are none before the first load. */
  groupsWithKey(key: string): readonly Group[] {
    return this.#current?.dispatcher.groupsWithKey(key) ?? []
  }

  /**
   * Returns a function that lists the integrations that a group may have notified: those of its receiver, of its steps,
   * of their members and fallbacks, and of its former ways. It reads each group once, so it is for the alerts of one
   * request.
   */
  recipientsAt(now: Instant): (group: Group) => readonly (Recipient & { readonly isRetired?: true })[] {
    const known = new Map<Group, readonly Recipient[]>()
    return (group) => {
      const recipients = known.get(group) ?? [
        ...this.deliveries.delivery.recipientsOf(snapshotOf(group, now)),
        ...(this.escalator.of(group)?.recipients() ?? []),
        ...this.#retiredPaths.recipientsOf(snapshotOf(group, now)).map((each) => ({ ...each, isRetired: true })),
      ]
      known.set(group, recipients)
      return recipients
    }
  }

  /**
   * Adjusts the groups after the wall clock was changed by `by` milliseconds. Must be called after
   * `AlertStore.clockStepped`.
   */
  clockStepped(by: Duration): void {
    const { alerts, clock } = this.#options
    const now = clock.now()
    this.#startAt += by
    if (this.#current === undefined) return
    for (const alert of alerts.all()) this.#current.inhibitor.alertChanged(alert, now)
    for (const group of this.#current.dispatcher.groups())
      group.clockStepped(by, (fingerprint) => alerts.find(fingerprint))
    this.escalator.clockStepped(by)
    this.#handovers.check()
  }

  /**
   * Deletes the acknowledgements and escalations of alerts that no longer exist, which a crash or a reload can leave
   * behind.
   */
  gc(): void {
    this.acknowledgements.gc()
    if (this.#options.turns.settling?.() === undefined) void this.escalator.gc()
  }

  /** Stops flushing groups and retrying notifications. Current attempts continue until `close`. */
  stop(): void {
    this.#unsubscribe()
    this.#gcTimer.cancel()
    this.#endedSilences[Symbol.dispose]()
    this.#handovers.stop()
    this.deliveries.stop()
    this.#current?.dispatcher.stop()
  }

  /** Aborts the current attempts. */
  async close(): Promise<void> {
    this.stop()
    await this.deliveries.loops.close()
  }

  /**
   * Returns the fingerprints of all alerts in groups. Returns undefined during the start, when the alerts have been
   * loaded from disk but the groups have not been opened yet.
   */
  #alertsInGroups(): ReadonlySet<Fingerprint> | undefined {
    if (this.#current === undefined) return undefined
    const found = new Set<Fingerprint>()
    for (const group of this.#current.dispatcher.groups()) {
      for (const { labels } of group.alerts) found.add(labels.fingerprint)
    }
    return found
  }

  /** Waits for what a flush waits for: the state of the other instances, and slow regular expressions. */
  #prepareRecheck(labelSets: readonly LabelSet[]): Promise<unknown> | undefined {
    const settling = this.#options.turns.settling?.()
    if (settling !== undefined) return settling.then(() => this.#prepareRecheck(labelSets))
    const slow = [this.current.computeSlowMatches(labelSets), this.#options.silences.computeSlowMatches(labelSets)]
    return slow.some((each) => each !== undefined) ? Promise.all(slow) : undefined
  }

  #alertsChanged(alerts: readonly Alert[], now: Instant): void {
    if (this.#current === undefined) return
    const span = this.#options.traceDispatch?.(alerts.length)
    for (const alert of alerts) this.#current.inhibitor.alertChanged(alert, now)
    this.#current.dispatcher.dispatch(alerts, now)
    span?.end()
  }

  async #load(): Promise<void> {
    const { bus, clock, alerts } = this.#options
    const scope = this.#nextScope
    this.#nextScope = 'resources'
    const reported = scope === 'all' ? [] : this.config.parts
    const next = await this.#prepare(scope)
    const { config } = next
    const labelSets = Array.from(alerts.includingPendingResolves(), ({ labels }) => labels)
    await next.computeSlowMatches(labelSets)
    this.#swap(next)
    bus.emit({
      type: 'config loaded',
      file: config.file,
      hash: config.hash,
      receivers: [...next.receivers.keys()],
      integrations: [...next.receivers].flatMap(([receiver, integrations]) =>
        integrations.map(({ name, index }) => ({ receiver, name, index })),
      ),
      inhibitRules: config.inhibitRules.length,
      warnings: summarizeWarnings(config.warnings),
      parts: config.parts.map(statusOf),
      isPartial: scope === 'resources',
      at: clock.now(),
    })
    for (const part of newlyRefused(config.parts, reported)) bus.emit({ type: 'config part refused', part })
  }

  /**
   * Loads a configuration, and builds everything that belongs to it. Everything that can fail happens here, before
   * anything is replaced.
   */
  async #prepare(scope: LoadScope): Promise<Generation> {
    const { bus, clock, configFile, loadConfig } = this.#options
    try {
      const { deliveries, acknowledgements, escalator } = this
      const { alerts, buildIntegration, externalURL, groupTimers, retention, runComposeJob, silences } = this.#options
      const { slowMatches, traceAttempt, traceFlush, traceStage, turns } = this.#options
      return new Generation(await loadConfig(scope), {
        alerts,
        buildIntegration,
        bus,
        clock,
        externalURL,
        groupTimers,
        retention,
        runComposeJob,
        silences,
        slowMatches,
        traceAttempt,
        traceFlush,
        traceStage,
        turns,
        deliveries,
        acknowledgements,
        escalator,
        rotas: this.rotas,
        retiredPaths: this.#retiredPaths,
        restoredRoutes: this.#restoredRoutes,
        handovers: this.#handovers,
        endedSilences: this.#endedSilences,
        startAt: () => this.#startAt,
        unconfirmed: this.unconfirmed,
      })
    } catch (error) {
      const message = errorMessage(error)
      bus.emit({ type: 'config refused', file: configFile, error: message, at: clock.now() })
      throw error
    }
  }

  /**
   * Replaces the configuration in force. The function is synchronous, so no alert can arrive in the meantime. The
   * inhibitor receives all alerts before the first group can be flushed.
   */
  #swap(next: Generation): void {
    const { alerts, clock } = this.#options
    const now = clock.now()
    const replaced = this.#current
    for (const alert of alerts.all()) next.inhibitor.alertChanged(alert, now)
    this.#endedSilences.setDefault(next.config.silenceDefaults?.renotify ?? false)
    this.#current = next
    if (replaced !== undefined) this.#restoredRoutes.reloaded(replaced.config.route, next.config.route, now)
    this.rotas.configure(next.config.rotas)
    this.deliveries.configure(next.config.receivers, next.receivers)
    this.escalator.regroup(() =>
      next.dispatcher.adoptGroups(replaced?.dispatcher, alerts.includingPendingResolves(), now),
    )
    if (replaced === undefined) {
      this.#markEndedOutages(now)
      this.unconfirmed.started([...next.dispatcher.groups()])
    }
    this.#handovers.check()
  }

  #markEndedOutages(now: Instant): void {
    const { alerts, notificationLog } = this.#options
    const inGroups = this.#alertsInGroups()
    const labelsOf = (fingerprint: Fingerprint): LabelSet | undefined => {
      const alert = alerts.find(fingerprint)
      return alert && (inGroups?.has(fingerprint) || !isResolvedAt(alert, now)) ? alert.labels : undefined
    }
    markAtStart(labelsOf, { notificationLog, loops: this.deliveries.loops })
  }
}
