// What escalations need of the rest of the server.

import type { EventBus } from '../../model/events/event-bus.ts'
import type { Notification } from '../../model/notification.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { AcknowledgementStore } from '../acknowledgements/acknowledgement-store.ts'
import type { CurrentState } from '../delivery/current-state.ts'
import type { RotaDelivery } from '../delivery/rotas/rota-delivery.ts'
import type { Group } from '../dispatch/group.ts'
import type { Generation } from '../generation/generation.ts'
import type { RotaStore } from '../rotas/rota-store.ts'
import type { SilenceStore } from '../silences/silence-store.ts'

export interface EscalationSources {
  readonly clock: Clock
  readonly bus: EventBus
  readonly acknowledgements: Pick<AcknowledgementStore, 'find' | 'endOf' | 'expiredAt' | 'passOn' | 'wasPassedOn'>
  readonly delivery: Pick<RotaDelivery, 'targetsOf' | 'recipientsOf' | 'drop' | 'release'>
  readonly rotas: Pick<RotaStore, 'leadsTo'>
  readonly silences: Pick<SilenceStore, 'versionAt' | 'nextTransition' | 'nextStart'>
  readonly currentState: Pick<CurrentState, 'prepare' | 'awaitsResend'>
  /** No step is sent before this time. */
  readonly startAt: () => Instant
  /** --cluster.peer-timeout. Undefined without a cluster. */
  readonly peerTimeout?: Duration | undefined
  readonly current: () => Generation
  /** Runs the phases of a flush for a step's notification. Resolves with true if nothing is left to deliver. */
  readonly flushStep: (notification: Notification, step: Pick<Group, 'isCurrent'>) => Promise<boolean>
}
