// The first round of resends, for alerts of which this instance knows nothing: after a start without stored data, as
// after an import, or if they have begun deep in a downtime. Prometheus sends each rule's alerts at a time of its own.
// An old symptom may so arrive before the cause that has long inhibited it, and would be paged. The end of an old alert
// may arrive before the others of its group, and would close their incident. Both wait until the round is complete.

import * as v from 'valibot'
import { type Alert, isFromRule, isResolvedAt } from '../../model/alert.ts'
import { resendPause } from '../../model/extension.ts'
import { maxResendWait } from '../../model/longest-waits.ts'
import { matchAll } from '../../model/matchers/matcher.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { storedInstant } from '../../platform/records/stored-fields.ts'
import type { Row, Storage, Table } from '../../platform/storage/storage.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import type { Config } from '../config/config.ts'
import type { NotificationLog } from '../notification-log/notification-log.ts'

export interface GracePeriodOptions {
  readonly clock: Clock
  readonly storage: Storage
  readonly startedAt: Instant
  readonly alerts: Pick<AlertStore, 'includingPendingResolves' | 'find' | 'isCopy'>
  readonly notificationLog: Pick<NotificationLog, 'openReceivers'>
  readonly config: () => Pick<Config, 'inhibitRules'> | undefined
}

/** Says that a process has run with this data. Version 0.5 needs the fields `from` and `isOver`. */
type StartRow = Row & {
  readonly from: Instant
  readonly isOver: boolean
  readonly firstRoundUntil?: Instant | undefined
}

const storedStart = v.object({ from: storedInstant, firstRoundUntil: v.optional(storedInstant) })

export class StartupGracePeriod {
  readonly #options: GracePeriodOptions
  readonly #table: Table<StartRow>
  /** An alert is old if it has begun in this time. */
  #gap: { readonly from: Instant; readonly to: Instant }
  #hasData: boolean
  /** When the first old alert has arrived. Prometheus may find this server only long after its start. */
  #beganAt: Instant | undefined
  #resolutionsWaitUntil: Instant = 0

  /** Call this at the start. */
  constructor(options: GracePeriodOptions) {
    const { clock, storage, alerts, startedAt } = options
    this.#options = options
    this.#table = storage.table('downtime', {
      survives: 'process crash',
      decode: (row) => ({ ...(row as Row), ...v.parse(storedStart, row), isOver: true }),
    })
    const [last] = this.#table.all()
    const own = Iterator.from(alerts.includingPendingResolves()).filter(
      ({ labels }) => !alerts.isCopy(labels.fingerprint),
    )
    const from = own.reduce((latest, { updatedAt }) => Math.max(latest, updatedAt.at), 0)
    this.#hasData = last !== undefined || from > 0
    // An alert that began just before a restart is an ordinary new one.
    this.#gap = { from, to: startedAt - (this.#hasData ? maxResendWait : 0) }
    // Only the next start continues a round, so that resolutions do not wait forever in a process that keeps crashing.
    if (from > 0 && from < (last?.firstRoundUntil ?? 0)) this.#resolutionsWaitUntil = startedAt + maxResendWait
    this.#record()
    clock.onStep((by) => {
      this.#resolutionsWaitUntil += by
      if (this.#beganAt !== undefined) this.#beganAt += by
    })
  }

  /** Call this when the process runs again after a long time. */
  frozen(length: Duration): void {
    const now = this.#options.clock.now()
    this.#gap = { from: now - length, to: now - maxResendWait }
    this.#hasData = true
    this.#beganAt = undefined
  }

  /** Returns the end of an alert's wait, which may be over. Undefined if it has none. */
  endFor(alert: Alert, now: Instant): Instant | undefined {
    const { alerts, startedAt, config } = this.#options
    const { startsAt, labels } = alert
    const isOld = this.#gap.from < startsAt.at && startsAt.at < this.#gap.to
    if ((!isOld && startsAt.at >= startedAt) || !isFromRule(alert)) return undefined
    if (isOld) this.#beganAt ??= this.#begin(alert)
    if (isResolvedAt(alert, now)) return this.#resolutionsWaitUntil
    // In a notification, a firing alert has no end.
    const end = isOld ? (this.#beganAt ?? 0) + resendPause(alerts.find(labels.fingerprint) ?? alert) : 0
    const mayBeInhibited = () => config()?.inhibitRules.some(({ targetMatchers }) => matchAll(targetMatchers, labels))
    return end > now && mayBeInhibited() ? end : undefined
  }

  #begin({ labels, updatedAt }: Alert): Instant {
    const { clock, alerts, notificationLog } = this.#options
    // Other instances have heard through the gap, and have sent the causes too.
    if (this.#hasData && alerts.isCopy(labels.fingerprint)) return 0
    const beganAt = Math.min(clock.now(), Math.max(updatedAt.at, this.#options.startedAt))
    if (this.#gap.from === 0 && notificationLog.openReceivers('all paths').size > 0) {
      this.#resolutionsWaitUntil = beganAt + maxResendWait
      this.#record(this.#resolutionsWaitUntil)
    }
    return beganAt
  }

  #record(firstRoundUntil?: Instant): void {
    const now = this.#options.clock.now()
    const row = { key: 'last', updatedAt: now, expiresAt: Number.MAX_SAFE_INTEGER, from: now, isOver: true }
    // The storage reports a failure itself.
    this.#table.put([{ ...row, firstRoundUntil }]).catch(() => undefined)
  }
}
