// Loads the configuration, and replaces the generation in force without losing an alert. Alerts, silences and the
// notification log do not depend on the configuration, so the coordinator receives them as options. Alertmanager's
// config/coordinator.go has the same job.

import type { Alert } from '../../model/alert.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { holdAfterFreeze, minLongFreeze } from '../../model/longest-waits.ts'
import { type Duration, type Instant, minute } from '../../model/time/instant.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import { runWithinBudget } from '../../platform/event-loop/chunked.ts'
import { every, pause } from '../../platform/event-loop/clock.ts'
import { shareNextRun } from '../../platform/event-loop/share-next-run.ts'
import type { Timer } from '../../platform/event-loop/timer-queue.ts'
import { summarizeWarnings } from '../../platform/schema/config-error.ts'
import type { AcknowledgementStore } from '../acknowledgements/acknowledgement-store.ts'
import { loadWhatFits, type StoredData } from '../capacity/load-what-fits.ts'
import { Reclaimer } from '../capacity/reclaimer.ts'
import type { Config } from '../config/config.ts'
import type { LoadScope } from '../config/load-config.ts'
import { newlyRefused, statusOf } from '../config/parts/part-snapshots.ts'
import type { DeliveryChain } from '../delivery/delivery-chain.ts'
import type { Recipient } from '../delivery/retries/delivery-loops.ts'
import type { DispatcherOptions } from '../dispatch/dispatcher.ts'
import { type Group, groupKeyFor, snapshotOf } from '../dispatch/group.ts'
import type { GroupTimers } from '../dispatch/group-timers.ts'
import { Placements } from '../dispatch/placements.ts'
import type { GroupAssignment } from '../dispatch/plan-adoption.ts'
import type { Escalator } from '../escalation/escalator.ts'
import type { FlushContext, SharedServices } from '../flush/flush-context.ts'
import { flushGroup } from '../flush/flush-phases.ts'
import { isStillNeeded } from '../flush/needed-entries.ts'
import { RestoredRoutes } from '../flush/restored-routes.ts'
import { Generation } from '../generation/generation.ts'
import { matcherListsOf } from '../generation/matcher-lists.ts'
import type { RotaStore } from '../rotas/rota-store.ts'
import type { ExpectedSilences } from '../silences/expected-silences.ts'
import type { UnconfirmedAlerts } from '../unconfirmed/unconfirmed-alerts.ts'
import { buildReceivers, type ReceiverOptions } from './build-receivers.ts'
import { createServices, type ServiceOptions } from './create-services.ts'

/** Interval between removals of resolved alerts from the inhibitor. */
const inhibitorGcInterval: Duration = 15 * minute

export interface CoordinatorOptions extends ServiceOptions, ReceiverOptions, Pick<StoredData, 'compactHeap'> {
  readonly groupTimers: GroupTimers
  /** Begins the span in which this number of alerts is routed. Returns undefined if nothing is traced. */
  readonly traceDispatch?: (alerts: number) => { end(): void } | undefined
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
  readonly expectedSilences: ExpectedSilences
  readonly #services: SharedServices
  readonly #restoredRoutes: RestoredRoutes
  readonly #options: CoordinatorOptions
  readonly #unsubscribe: () => void
  readonly #gcTimer: Timer
  #reclaimer: Reclaimer | undefined
  #startAt: Instant
  /** The end of `holdAfterFreeze`. */
  #heldUntil: Instant = 0
  /** Undefined before the first load. */
  #context: FlushContext | undefined
  /** What the next load reads. It is only the Kubernetes resources, unless one of its callers has asked for all. */
  #nextScope: LoadScope = 'all'
  readonly #shareNextLoad = shareNextRun(() => this.#load())

  constructor(options: CoordinatorOptions) {
    const { alerts, clock, notificationLog, records, retention } = options
    this.#options = options
    this.#startAt = options.startAt
    // This comes first, so that the services find a received alert in its groups.
    this.#unsubscribe = alerts.subscribe((alerts, now) => this.#alertsChanged(alerts, now))
    this.#services = createServices(options, {
      services: () => this.#services,
      context: () => this.flushContext,
      current: () => this.current,
      loaded: () => this.#loaded,
      startAt: () => Math.max(this.#startAt, this.#heldUntil),
      onAlertsChanged: (alerts, now) => this.#alertsChanged(alerts, now),
    })
    this.deliveries = this.#services.deliveries
    this.acknowledgements = this.#services.acknowledgements
    this.escalator = this.#services.escalator
    this.rotas = this.#services.rotas
    this.expectedSilences = this.#services.expectedSilences
    this.unconfirmed = this.#services.unconfirmed
    this.#restoredRoutes = new RestoredRoutes({ notificationLog, records, retention })
    notificationLog.retainWhile((entry) => !!this.#context && isStillNeeded(entry, this.#context, clock.now()))
    alerts.setReferenceSource(() =>
      this.#alertsInGroups()?.union(new Set(this.#services.closer.withheld.fingerprints())),
    )
    clock.onSuspension((length) => {
      const frozenAt = clock.now() - length
      // The time in which the process is frozen does not count towards the start delay.
      if (this.#startAt > frozenAt) this.#startAt += length
      // A freeze during the hold begins no new one. A process that keeps freezing would otherwise never notify.
      if (length >= minLongFreeze && this.#heldUntil < frozenAt) this.#heldUntil = clock.now() + holdAfterFreeze
    })
    this.#gcTimer = every(clock, inhibitorGcInterval, () => this.#loaded?.inhibitor.dropResolved(clock.now()))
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
   * Resolves when the flushes that came due during a downtime have begun. Await this before accepting alerts.
   *
   * A timer with a receiver's key runs after that receiver's overdue flushes, which is what this waits for. The last
   * process may have sent `DiskFull`, and been killed before it wrote the log entry. If `DiskFull` resolved before the
   * overdue flush, the receiver would seem not to know it, and would never get the resolution.
   */
  overdueGroupsFlushed(): Promise<unknown> {
    return Promise.all(this.current.receivers.keys().map((receiver) => pause(this.#options.clock, 0, receiver)))
  }

  /** What a flush would read now. Throws an Error before the first load. */
  get flushContext(): FlushContext {
    if (this.#context === undefined) throw new Error('no configuration is loaded yet')
    return this.#context
  }

  /** The generation in force. Throws an Error before the first load. */
  get current(): Generation {
    return this.flushContext.generation
  }

  /** The configuration in force. Throws an Error before the first load. */
  get config(): Config {
    return this.current.config
  }

  /** Returns the open groups with this key. There are none before the first load. */
  groupsWithKey(key: string): readonly Group[] {
    return this.#loaded?.dispatcher.groupsWithKey(key) ?? []
  }

  /**
   * Returns a function that lists the integrations that a group may have notified: those of its receiver, of its steps,
   * of their members and fallbacks, and of its retired paths. It reads each group once, so it is for the alerts of one
   * request.
   */
  recipientsAt(now: Instant): (group: Group) => readonly (Recipient & { readonly isRetired?: true })[] {
    const known = new Map<Group, readonly Recipient[]>()
    return (group) =>
      known.getOrInsertComputed(group, () => [
        ...this.deliveries.rotaDelivery.recipientsOf(snapshotOf(group, now)),
        ...(this.escalator.of(group)?.recipients() ?? []),
        ...this.#services.closer.incidents
          .retired(snapshotOf(group, now))
          .flatMap(({ recipients }) => recipients.map((each) => ({ ...each, isRetired: true }))),
      ])
  }

  /**
   * Adjusts the groups after the wall clock was changed by `by` milliseconds. Must be called after
   * `AlertStore.clockStepped`.
   */
  clockStepped(by: Duration): void {
    const { alerts, clock } = this.#options
    const now = clock.now()
    this.#startAt += by
    this.#heldUntil += by
    if (this.#loaded === undefined) return
    for (const alert of alerts.all()) this.#loaded.inhibitor.alertChanged(alert, now)
    for (const group of this.#loaded.dispatcher.groups())
      group.clockStepped(by, (fingerprint) => alerts.find(fingerprint))
    this.escalator.clockStepped(by)
    this.#services.handovers.check()
  }

  /**
   * Deletes the acknowledgements and escalations of alerts that no longer exist, which a crash or a reload can leave
   * behind.
   */
  gc(): void {
    // An alert for which there is no room here may still fire.
    if (this.#options.capacity?.refusals.incompleteNames.size) return
    this.acknowledgements.gc()
    if (this.#options.turns.settling?.() === undefined) void this.escalator.gc()
  }

  /** Stops flushing groups and retrying notifications. Current attempts continue until `close`. */
  stop(): void {
    this.#unsubscribe()
    this.#gcTimer.cancel()
    this.#reclaimer?.stop()
    this.#services.endedSilences[Symbol.dispose]()
    this.#services.handovers.stop()
    this.#services.closer.withheld.stop()
    this.deliveries.stop()
    this.#loaded?.dispatcher.stop()
  }

  /** Aborts the current attempts. */
  async close(): Promise<void> {
    this.stop()
    await this.deliveries.loops.close()
  }

  get #loaded(): Generation | undefined {
    return this.#context?.generation
  }

  /**
   * Returns the fingerprints of all alerts in groups. Returns undefined during the start, when the alerts have been
   * loaded from disk but the groups have not been opened yet.
   */
  #alertsInGroups(): ReadonlySet<Fingerprint> | undefined {
    if (this.#loaded === undefined) return undefined
    const found = new Set<Fingerprint>()
    for (const group of this.#loaded.dispatcher.groups()) {
      for (const { labels } of group.alerts) found.add(labels.fingerprint)
    }
    return found
  }

  #alertsChanged(alerts: readonly Alert[], now: Instant): void {
    if (this.#loaded === undefined) return
    const span = this.#options.traceDispatch?.(alerts.length)
    for (const alert of alerts) this.#loaded.inhibitor.alertChanged(alert, now)
    this.#loaded.dispatcher.dispatch(alerts, now)
    span?.end()
  }

  async #load(): Promise<void> {
    const { bus, clock } = this.#options
    const scope = this.#nextScope
    this.#nextScope = 'resources'
    const reported = scope === 'all' ? [] : this.config.parts
    const { next, placements } = await this.#prepare(scope)
    const { config } = next
    await next.computeSlowMatches(this.#labelSets().filter((labels) => !placements.isPrepared(labels)))
    this.#swap(next, placements)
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
  async #prepare(scope: LoadScope): Promise<{ next: Generation; placements: Placements }> {
    const { bus, capacity, clock, configFile, loadConfig, scheduler, slowMatches } = this.#options
    try {
      const config = await loadConfig(scope)
      const labelSets = this.#labelSets()
      if (labelSets.length > 0) {
        const matcherLists = matcherListsOf(config)
        await slowMatches.compute((labels) => matcherLists.findSlowMatcher(labels), labelSets)
      }
      await this.#makeRoomFor(config)
      const placements = new Placements(config.route, (labels) => capacity?.routesOf(config.route, labels))
      // `#swap` then has to place only the alerts that arrive meanwhile. This comes before the build, which has to see
      // the incidents that are opened meanwhile.
      if (this.#loaded !== undefined && labelSets.length > 0)
        await runWithinBudget(placements.prepare(labelSets), scheduler.startJob())
      return { next: this.#build(config), placements }
    } catch (error) {
      capacity?.abandon()
      const message = reportIfBug(error, 'configuration')
      bus.emit({ type: 'config refused', file: configFile, error: message, at: clock.now() })
      throw error
    }
  }

  /** If the alerts do not fit under a configuration, a reload throws an Error, and a start keeps only some of them. */
  async #makeRoomFor(config: Config): Promise<void> {
    const { alerts, capacity, scheduler } = this.#options
    if (capacity === undefined) return
    const fits = await runWithinBudget(
      capacity.prepare(config, alerts.includingPendingResolves()),
      scheduler.startJob(),
    )
    if (this.#loaded !== undefined) {
      if (fits) return
      throw new Error(
        `${config.file}: with these routes and receivers, the ${this.#labelSets().length} stored alerts and their groups would not fit into memory. Use fewer labels in group_by or fewer integrations, wait until alerts have resolved, or give Tocsin more memory`,
      )
    }
    if (fits) capacity.configure(config)
    if (!fits || capacity.isOverfull()) await loadWhatFits(config, { ...this.#options, capacity })
  }

  #labelSets(): readonly LabelSet[] {
    return Array.from(this.#options.alerts.includingPendingResolves(), ({ labels }) => labels)
  }

  /** Throws an Error if an integration cannot be built. */
  #build(config: Config): Generation {
    const { buildIntegration, bus, clock, externalURL, runComposeJob, silences, slowMatches } = this.#options
    const { traceAttempt, traceStage } = this.#options
    const { acknowledgements, deliveries, escalator, unconfirmed, expectedSilences } = this
    const receiversWithIncidents = [
      ...escalator.receiversOfSteps(),
      ...deliveries.receiversWithIncidents({ hasRotas: config.rotas.size > 0 }),
    ]
    const sources = { acknowledgements, buildIntegration, clock, externalURL, runComposeJob, traceAttempt }
    return new Generation(config, {
      ...buildReceivers(config, { ...sources, receiversWithIncidents }),
      externalURL,
      slowMatches,
      inhibitedUntil: (target) => unconfirmed.inhibitedUntil(target),
      pipeline: { bus, silences, expectedSilences, traceStage },
      dispatcher: this.#dispatcherOptions(),
    })
  }

  /** Connects the groups to the phases of a flush, and to the delivery. */
  #dispatcherOptions(): Omit<DispatcherOptions, 'route'> {
    const { bus, capacity, clock, groupTimers: timers, retention, turns } = this.#options
    const { closer, deliveries, escalator } = this.#services
    const snapshotFor = ({ route, labels, alert }: GroupAssignment, key = groupKeyFor(route, labels)) =>
      snapshotOf({ route, key, labels, alerts: [alert] }, clock.now())
    return {
      bus,
      clock,
      retention,
      timers,
      knownRoutes: (root, labels) => capacity?.routesOf(root, labels),
      delayedUntil: () => this.#startAt,
      heldUntil: () => this.#heldUntil,
      notify: (notification, group) => flushGroup(notification, group, this.flushContext),
      onResolved: (alerts, group) => closer.withheld.keep(alerts, group),
      onGroupStop: (group) => {
        deliveries.rotaDelivery.release(group)
        escalator.stopped(group)
        closer.groupStopped(group)
      },
      settling: () => turns.settling?.(),
      restoredAt: (route) => this.#restoredRoutes.timeOf(route),
      hasNotified: (key, assignment) => {
        const snapshot = snapshotFor(assignment, key)
        return deliveries.rotaDelivery.openAlerts(snapshot).size > 0 || closer.incidents.hasRetiredOpen(snapshot)
      },
      isPendingOnRetiredPath: (assignment) => closer.incidents.hasRetiredOpen(snapshotFor(assignment)),
    }
  }

  /**
   * Replaces the configuration in force. The function is synchronous, so no alert can arrive in the meantime. The
   * inhibitor receives all alerts before the first group can be flushed.
   */
  #swap(next: Generation, placements: Placements): void {
    const { alerts, capacity, clock } = this.#options
    const now = clock.now()
    const replaced = this.#loaded
    capacity?.configure(next.config)
    for (const alert of alerts.all()) next.inhibitor.alertChanged(alert, now)
    this.#services.endedSilences.setDefault(next.config.silenceDefaults?.renotify ?? false)
    this.#context = { ...this.#services, generation: next }
    if (replaced !== undefined) this.#restoredRoutes.reloaded(replaced.config.route, next.config.route, now)
    this.rotas.configure(next.config)
    this.deliveries.configure(next.config.receivers, next.receivers)
    this.escalator.regroup(() =>
      next.dispatcher.adoptGroups(replaced?.dispatcher, alerts.includingPendingResolves(), now, placements),
    )
    if (replaced === undefined) {
      this.#services.closer.markMissed(this.#alertsInGroups())
      this.unconfirmed.started([...next.dispatcher.groups()])
      this.#services.closer.withheld.start()
    }
    this.#services.handovers.check()
    this.#startReclaiming()
  }

  /**
   * The reclaimer lives as long as the server. If `#swap` created its callback, that would keep the variables of
   * `#swap` in memory, and with them the first generation and its groups.
   */
  #startReclaiming(): void {
    const { capacity, notificationLog, records, scheduler } = this.#options
    if (capacity === undefined) return
    this.#reclaimer ??= new Reclaimer({
      capacity,
      notificationLog,
      records,
      scheduler,
      context: () => this.flushContext,
    })
    capacity.serve(this.#reclaimer)
  }
}
