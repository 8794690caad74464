// Watches the alerts that an integration has not received because it fails or hangs. Their group keeps trying, but
// forgets them when they resolve. They then become a dead letter. The records outlast a restart, during which the
// alerts may resolve as well.

import { scopeOf } from '../../alerting/delivery/recheck-notification.ts'
import { isResolvedAt } from '../../model/alert.ts'
import { fallbackFor, keyOf, pathOfKey } from '../../model/delivery-path.ts'
import type { EventOf } from '../../model/events/event.ts'
import type { Duration } from '../../model/time/instant.ts'
import type { RecordCollection } from '../../platform/records/record-collection.ts'
import type { Services } from '../feature.ts'
import {
  type DeadLetter,
  deadLetterId,
  type LetterSources,
  letterFormat,
  maxDeadLetters,
  missingAlerts,
  newLetter,
  owesAlerts,
  stillMissing,
  withOnly,
  withOwedOf,
  withoutAlerts,
} from './dead-letter.ts'

export interface DelayedAlertsOptions extends Pick<Services, 'clock' | 'bus' | 'records'> {
  readonly deliveries: LetterSources
  /** How long a dead letter is kept. */
  readonly retention: Duration
  /** Called with the alerts that have ended. */
  readonly keep: (letter: DeadLetter) => void
}

export class DelayedAlerts {
  readonly #options: DelayedAlertsOptions
  /** What would become a dead letter. All of its alerts are owed. */
  readonly records: RecordCollection<DeadLetter>

  constructor(options: DelayedAlertsOptions) {
    this.#options = options
    this.records = options.records.collection({ name: 'delayed alerts', ...letterFormat })
    options.bus.listen({
      'notification delayed': (event) => this.#delayed(event),
      'notification sent': ({ notification: { groupKey }, ...sent }) => this.#passedOn({ ...sent, groupKey }),
      'notification held': (held) => this.#passedOn(held),
    })
  }

  /**
   * Hands over the alerts that have ended, and forgets those that another instance has sent, or that go elsewhere now.
   */
  check(letter: DeadLetter): void {
    const { clock, deliveries, keep } = this.#options
    const { integration, notification } = letter
    const rechecked = deliveries.currentState.recheck(stillMissing(letter, deliveries), () => scopeOf(notification))
    const isInUse = deliveries.loops.sendsResolved(integration) !== undefined
    const { ended = [], waiting = [] } = Object.groupBy(rechecked, ({ alert, verdict }) =>
      isResolvedAt(alert, clock.now()) ? 'ended' : isInUse && verdict !== 'rerouted' ? 'waiting' : 'elsewhere',
    )
    const alertsOf = (some: typeof rechecked) => some.map(({ alert }) => alert)
    const dead = withOnly(letter, alertsOf(ended))
    if (dead !== undefined) keep({ ...dead, error: `its alerts ended before it was accepted: ${dead.error}` })
    this.#replace(letter, withOnly(letter, alertsOf(waiting)))
  }

  #delayed({ notification, integration, error }: EventOf<'notification delayed'>): void {
    if (!owesAlerts(notification)) return
    const { clock, deliveries } = this.#options
    const known = this.records.get(deadLetterId(notification.groupKey, integration))
    const owed = missingAlerts(notification, { integration }, deliveries)
    const knownOwed = new Set(known?.owed)
    if (owed.every(({ labels }) => knownOwed.has(labels.fingerprint))) return
    if (known === undefined && this.records.size >= maxDeadLetters) {
      this.#options.bus.emit({ type: 'dead letter dropped' })
      return
    }
    const letter = newLetter({ ...notification, alerts: owed }, { integration, error, owed, now: clock.now() })
    const merged = withOwedOf(known, letter)
    // A notification that is too large to be kept whole would otherwise be written again at each flush.
    if (merged.owed?.some((fingerprint) => !knownOwed.has(fingerprint))) this.#replace(known, merged)
  }

  /** @param groupKey that of the group itself, or of its fallback */
  #passedOn({
    groupKey,
    integration,
    alerts,
  }: Pick<EventOf<'notification held'>, 'groupKey' | 'integration' | 'alerts'>): void {
    if (this.records.isEmpty) return
    const own = this.records.get(deadLetterId(groupKey, integration))
    const path = pathOfKey(groupKey)
    const failed = fallbackFor(path)
    const failedKey = keyOf({ ...path, fallbacks: [] })
    const ofFailed = (failed === undefined ? [] : this.records.values()).filter(
      ({ notification }) => notification.groupKey === failedKey && notification.receiver === failed,
    )
    for (const letter of own ? [own, ...ofFailed] : ofFailed) this.#replace(letter, withoutAlerts(letter, alerts))
  }

  #replace(known: DeadLetter | undefined, letter: DeadLetter | undefined): void {
    const expiresAt = this.#options.clock.now() + this.#options.retention
    if (letter === undefined) void this.records.delete(known?.id ?? '')
    else if (letter !== known) void this.records.set(letter.id, letter, { expiresAt })
  }
}
