// What escalations need of the rest of the server.

import type { Integration } from '../../integrations/integration.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { Notification } from '../../model/notification.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { AcknowledgementStore } from '../acknowledgements/acknowledgement-store.ts'
import type { CurrentState } from '../delivery/current-state.ts'
import type { RotaDelivery } from '../delivery/rotas/rota-delivery.ts'
import type { Dispatcher } from '../dispatch/dispatcher.ts'
import type { Group } from '../dispatch/group.ts'
import type { Inhibitor } from '../inhibition/inhibitor.ts'
import type { Pipeline } from '../pipeline/pipeline.ts'
import type { TimeIntervals } from '../pipeline/time-intervals.ts'
import type { RotaStore } from '../rotas/rota-store.ts'
import type { Route } from '../routing/route.ts'

/** The parts of `Generation` (the configuration in force, and the objects built from it) that escalations use. */
export interface CurrentGeneration {
  readonly config: {
    readonly route: Route
    readonly inhibitRules: readonly unknown[]
    readonly timeIntervals: TimeIntervals
    readonly rotas: ReadonlyMap<string, unknown>
  }
  readonly receivers: ReadonlyMap<string, readonly Integration[]>
  readonly inhibitor: Inhibitor
  readonly dispatcher: Dispatcher
  readonly pipeline: Pick<Pipeline, 'unsuppressed' | 'silenced'>
  notify(notification: Notification, group: Pick<Group, 'isCurrent'>): Promise<boolean>
}

export interface EscalationSources {
  readonly clock: Clock
  readonly bus: EventBus
  readonly acknowledgements: Pick<AcknowledgementStore, 'find' | 'endOf' | 'passOn' | 'wasPassedOn'>
  readonly delivery: Pick<RotaDelivery, 'destinationsOf' | 'recipientsOf' | 'drop' | 'release'>
  readonly rotas: Pick<RotaStore, 'leadsTo'>
  readonly currentState: Pick<CurrentState, 'prepare' | 'awaitsResend'>
  /** No step is sent before this time. */
  readonly startAt: () => Instant
  /** --cluster.peer-timeout. Undefined without a cluster. */
  readonly peerTimeout?: Duration | undefined
  readonly current: () => CurrentGeneration
}
