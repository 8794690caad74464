// What the phases of a flush can read. Forecasts and explanations get the same, so they can call the same rules.

import type { EventBus } from '../../model/events/event-bus.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Notification } from '../../model/notification.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { AcknowledgementStore } from '../acknowledgements/acknowledgement-store.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import type { IncidentCloser } from '../closing/incident-closer.ts'
import type { DeliveryChain } from '../delivery/delivery-chain.ts'
import type { Group } from '../dispatch/group.ts'
import type { Escalator } from '../escalation/escalator.ts'
import type { Generation } from '../generation/generation.ts'
import type { RotaStore } from '../rotas/rota-store.ts'
import type { EndedSilences } from '../silences/ended-silences.ts'
import type { ExpectedSilences } from '../silences/expected-silences.ts'
import type { SilenceStore } from '../silences/silence-store.ts'
import type { UnconfirmedAlerts } from '../unconfirmed/unconfirmed-alerts.ts'
import type { Handovers } from './handovers.ts'

/** The parts of the server that outlive a reload. */
export interface SharedServices {
  readonly clock: Clock
  readonly bus: EventBus
  readonly alerts: AlertStore
  readonly silences: SilenceStore
  readonly endedSilences: EndedSilences
  /** For forecasts only. */
  readonly expectedSilences: ExpectedSilences
  readonly unconfirmed: UnconfirmedAlerts
  readonly acknowledgements: AcknowledgementStore
  readonly escalator: Escalator
  readonly rotas: RotaStore
  readonly handovers: Handovers
  readonly closer: IncidentCloser
  readonly deliveries: DeliveryChain
  /** Stores a firing alert of the group for which there was no room. Returns false if there is none. */
  readonly addMissingAlert: (group: Group) => boolean
  /** See `Refusals.mayLack`. */
  readonly mayLack: (labels: LabelSet) => boolean
  /** `--data.retention`. */
  readonly retention: Duration
  /** Returns the end of `--dispatch.start-delay`, or of `holdAfterFreeze` if that is later. */
  readonly startAt: () => Instant
  /** Calls `notify`, and traces the flush until the promise resolves. */
  readonly traceFlush?: ((notification: Notification, notify: () => Promise<boolean>) => Promise<boolean>) | undefined
}

/** A flush keeps the generation with which it began, even if a reload happens while it waits for a worker thread. */
export interface FlushContext extends SharedServices {
  readonly generation: Generation
}

/** What is flushed: a group, or one escalation step of a group. */
export type Flushable = Pick<Group, 'isCurrent'>

/** A flush that is under way. */
export type Flush<G = Flushable> = FlushContext & { readonly group: G }

/** True if nothing is left to deliver. With false, the group keeps its resolved alerts for its next flush. */
export type Delivered = Promise<boolean>

/** Runs the remaining phases, with the same or a changed notification. */
export type Next = (notification: Notification) => Delivered

/** One phase of a flush, like a middleware. */
export type FlushPhase<G = Flushable> = (notification: Notification, flush: Flush<G>, next: Next) => Delivered
