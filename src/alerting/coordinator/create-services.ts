// Builds and connects the parts of the server that outlive a reload. They subscribe to events when they are built, so
// the order in `createServices` is also the order in which they see an event.

import type { Alert } from '../../model/alert.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { SlowMatches } from '../../platform/event-loop/slow-matches.ts'
import { AcknowledgementStore } from '../acknowledgements/acknowledgement-store.ts'
import type { Capacity } from '../capacity/capacity.ts'
import { IncidentCloser } from '../closing/incident-closer.ts'
import type { CurrentState } from '../delivery/current-state.ts'
import { DeliveryChain, type DeliveryChainOptions } from '../delivery/delivery-chain.ts'
import type { Group } from '../dispatch/group.ts'
import { Escalator, type EscalatorOptions } from '../escalation/escalator.ts'
import { stepsOf } from '../escalation/steps.ts'
import { withDeliveryHints } from '../flush/delivery-hints.ts'
import { lastMinuteOnDuty } from '../flush/end-of-duty.ts'
import type { FlushContext, SharedServices } from '../flush/flush-context.ts'
import { flushStep } from '../flush/flush-phases.ts'
import { Handovers } from '../flush/handovers.ts'
import { alertsInGroupOf, recheckAlerts } from '../flush/recheck-alerts.ts'
import type { Generation } from '../generation/generation.ts'
import { RotaStore } from '../rotas/rota-store.ts'
import { matchRoutes } from '../routing/route.ts'
import { EndedSilences } from '../silences/ended-silences.ts'
import { ExpectedSilences } from '../silences/expected-silences.ts'
import { UnconfirmedAlerts, type UnconfirmedAlertsOptions } from '../unconfirmed/unconfirmed-alerts.ts'

export interface ServiceOptions
  extends Omit<
      DeliveryChainOptions,
      'currentState' | 'endedAlertsOf' | 'startAt' | 'isAcknowledged' | 'rotas' | 'incompleteNames'
    >,
    Pick<EscalatorOptions, 'scheduler' | 'isAlone' | 'peerTimeout'>,
    Pick<UnconfirmedAlertsOptions, 'storage' | 'startedAt' | 'startAt'>,
    Pick<SharedServices, 'silences' | 'traceFlush'> {
  /** Undefined in a simulation, whose memory is not limited in this way. */
  readonly capacity?: Capacity | undefined
  /** Matches regular expressions in a worker thread if they take too long for the main thread. */
  readonly slowMatches: SlowMatches
  /** See `CurrentState.isOutdated`. */
  readonly isNoticeOutdated?: (alert: Alert) => boolean
}

/** How the services reach the coordinator, and through it each other. They must not call these while they are built. */
interface Owner {
  readonly services: () => SharedServices
  /** `context` and `current` throw before the first load, when `loaded` returns undefined. */
  readonly context: () => FlushContext
  readonly current: () => Generation
  readonly loaded: () => Generation | undefined
  /** Returns the end of the start delay, or of the hold after a freeze if that is later. */
  readonly startAt: () => Instant
  readonly onAlertsChanged: UnconfirmedAlertsOptions['onChange']
}

/** Nothing is sent until the coordinator has loaded a configuration. */
export function createServices(options: ServiceOptions, owner: Owner): SharedServices {
  const { alerts, bus, clock, isAlone, records, retention, silences, slowMatches } = options
  const { current, startAt } = owner
  const expectedSilences = new ExpectedSilences(silences)
  const endedSilences = new EndedSilences({ bus, clock, silences, expectedSilences, slowMatches })
  const rotas = new RotaStore({ bus, clock, isAlone, records })
  const deliveries = createDeliveries(options, owner, rotas)
  const acknowledgements = createAcknowledgements(options, owner)
  const escalator = createEscalator(options, owner, { acknowledgements, deliveries, rotas })
  const closer = new IncidentCloser({ ...options, current, deliveries, startAt })
  const handovers = new Handovers({ bus, clock, rotas, current, onChange: () => deliveries.resolveFallbacks() })
  const unconfirmed = createUnconfirmed(options, owner)
  return {
    alerts,
    bus,
    clock,
    retention,
    silences,
    startAt,
    traceFlush: options.traceFlush,
    addMissingAlert: (group) => addMissingAlert(group, options),
    mayLack: (labels) => options.capacity?.refusals.mayLack(labels) === true,
    acknowledgements,
    deliveries,
    endedSilences,
    expectedSilences,
    escalator,
    handovers,
    closer,
    rotas,
    unconfirmed,
  }
}

function addMissingAlert({ route, labels }: Group, { alerts, capacity, clock }: ServiceOptions): boolean {
  const alert = capacity?.refusals.takeMissing(route, labels, clock.now())
  if (alert === undefined || alerts.find(alert.labels.fingerprint) !== undefined) return false
  capacity?.invite(alert)
  // The store retries a write that fails.
  alerts.put([alert], 'other instance').catch(() => undefined)
  return alerts.get(alert.labels.fingerprint) !== undefined
}

function createDeliveries(options: ServiceOptions, owner: Owner, rotas: RotaStore): DeliveryChain {
  const { alerts, bus, clock, externalURL, notificationLog, random, records, retention, traceStage, turns } = options
  return new DeliveryChain({
    alerts,
    bus,
    clock,
    externalURL,
    notificationLog,
    random,
    records,
    retention,
    rotas,
    traceStage,
    turns,
    startAt: owner.startAt,
    incompleteNames: options.capacity?.refusals.incompleteNames,
    isAcknowledged: (notification) => owner.services().acknowledgements.covers(notification),
    endedAlertsOf: (notification) => owner.services().closer.endedAlertsOf(notification),
    currentState: createCurrentState(options, owner),
  })
}

function createCurrentState(options: ServiceOptions, { services, context, current }: Owner): CurrentState {
  const { alerts, clock, silences, turns, isNoticeOutdated } = options
  // Waits for what a flush waits for: the state of the other instances, and slow regular expressions.
  const prepare = (labelSets: readonly LabelSet[]): Promise<unknown> | undefined => {
    const settling = turns.settling?.()
    if (settling !== undefined) return settling.then(() => prepare(labelSets))
    const slow = [current().computeSlowMatches(labelSets), silences.computeSlowMatches(labelSets)]
    return slow.some((each) => each !== undefined) ? Promise.all(slow) : undefined
  }
  return {
    prepare: (copies) => prepare(copies.map(({ labels }) => labels)),
    recheck: (copies, scopeOf) => recheckAlerts(copies, scopeOf, context()),
    withDeliveryHints: (notification) => withDeliveryHints(notification, context()),
    groupOf: (notification) => alertsInGroupOf(notification, current().dispatcher),
    lastMinuteOnDuty: (notification, dueAt) =>
      lastMinuteOnDuty(notification, dueAt, { timeIntervals: current().config.timeIntervals, rotas: services().rotas }),
    awaitsResend: ({ labels }) => {
      const alert = alerts.get(labels.fingerprint)
      const now = clock.now()
      return alert !== undefined && services().unconfirmed.waitsUntil(alert, now) > now
    },
    isOutdated: (alert) => isNoticeOutdated?.(alert) === true,
  }
}

function createAcknowledgements(options: ServiceOptions, { loaded, current }: Owner): AcknowledgementStore {
  const { alerts, bus, capacity, clock, records, turns } = options
  return new AcknowledgementStore({
    alerts,
    bus,
    clock,
    records,
    settling: () => turns.settling?.(),
    groupsOf: ({ labels }) => loaded()?.dispatcher.groupsOf(labels) ?? [],
    routesOf: (labels) => {
      const all = loaded() ? matchRoutes(current().config.route, labels) : []
      return { all, escalating: all.filter((route) => stepsOf(route, current()).length > 0) }
    },
    hasRoom: () => capacity?.refusesToEnter(1) === undefined,
    isMuted: ({ route }) => current().mutedBy(route, clock.now()).length > 0,
  })
}

function createEscalator(
  { alerts, bus, clock, isAlone, peerTimeout, records, scheduler, silences }: ServiceOptions,
  { context, current, startAt }: Owner,
  { acknowledgements, deliveries, rotas }: Pick<SharedServices, 'acknowledgements' | 'deliveries' | 'rotas'>,
): Escalator {
  return new Escalator({
    acknowledgements,
    alerts,
    bus,
    clock,
    current,
    isAlone,
    peerTimeout,
    records,
    rotas,
    scheduler,
    silences,
    startAt,
    delivery: deliveries.rotaDelivery,
    currentState: deliveries.currentState,
    flushStep: (notification, step) => flushStep(notification, step, context()),
  })
}

function createUnconfirmed(options: ServiceOptions, { loaded, onAlertsChanged }: Owner): UnconfirmedAlerts {
  const { alerts, bus, clock, notificationLog, scheduler, startAt, startedAt, storage } = options
  const sources = { alerts, bus, clock, notificationLog, scheduler, startAt, startedAt, storage }
  const unconfirmed = new UnconfirmedAlerts({ ...sources, current: loaded, onChange: onAlertsChanged })
  notificationLog.onMerge((entry) => unconfirmed.peerNotified(entry))
  return unconfirmed
}
