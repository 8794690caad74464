// The two minutes in which Prometheus resends its alerts to an instance that does not know them: after a start without
// stored alerts, or a long downtime. Each rule is sent at a time of its own. `HighLatency` may arrive at 10:00:05, and
// `HostDown`, which has inhibited it for hours, at 10:00:40. So an old alert that a rule may inhibit waits until the
// period ends. After a start without alerts but with incidents that others have opened, resolutions wait too: see
// `mustPostponeResolutions`.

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

/** Says that a process has run with this data. Only the decoders need `from`, also that of 0.16. */
type StartRow = Row & {
  readonly from: Instant
  readonly firstRoundUntil?: Instant | undefined
}

const storedStart = v.object({ from: storedInstant, firstRoundUntil: v.optional(storedInstant) })

/** One incident with an unknown alert is enough for the wait, so only a sample is kept. */
const maxPeerIncidents = 100

export class StartupGracePeriod {
  readonly #options: GracePeriodOptions
  readonly #table: Table<StartRow>
  /** Whether the process has started with open incidents, but without their alerts. */
  readonly #hadIncidents: boolean
  readonly #peerIncidents: (() => boolean)[] = []
  /** The time in which this instance received nothing. An alert that has begun in it is *old*. */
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
      decode: (row) => ({ ...(row as Row), ...v.parse(storedStart, row) }),
    })
    const [last] = this.#table.all()
    const own = Iterator.from(alerts.includingPendingResolves()).filter(
      ({ labels }) => !alerts.isCopy(labels.fingerprint),
    )
    const from = own.reduce((latest, { updatedAt }) => Math.max(latest, updatedAt.at), 0)
    this.#hadIncidents = from === 0 && options.notificationLog.openReceivers('all paths').size > 0
    this.#hasData = last !== undefined || from > 0
    // An alert that began just before a restart is an ordinary new one.
    this.#gap = { from, to: startedAt - (this.#hasData ? maxResendWait : 0) }
    // A restart during the period begins it again, but only once. In a crash loop, resolutions would otherwise wait
    // forever.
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

  /**
   * Call this for each notification of a peer.
   * @param hasUnknownAlerts is asked again later, because a client may post to this instance just after the peer
   */
  peerNotified(hasUnknownAlerts: () => boolean): void {
    if (this.#gap.from === 0 && this.#peerIncidents.length < maxPeerIncidents && hasUnknownAlerts())
      this.#peerIncidents.push(hasUnknownAlerts)
  }

  /** Returns until when an alert waits, which may be in the past. Undefined if it does not have to wait. */
  endFor(alert: Alert, now: Instant): Instant | undefined {
    const { alerts, startedAt, config } = this.#options
    const { startsAt, labels } = alert
    const isOld = this.#gap.from < startsAt.at && startsAt.at < this.#gap.to
    if ((!isOld && startsAt.at >= startedAt) || !isFromRule(alert)) return undefined
    if (isOld) this.#beganAt ??= this.#begin(alert)
    if (this.#beganAt && this.#gap.from === 0) this.#postponeResolutions(this.#beganAt + maxResendWait)
    if (isResolvedAt(alert, now)) return this.#resolutionsWaitUntil
    // `resendPause` needs the stored alert, because the copy in a notification has no `endsAt`.
    const end = isOld ? (this.#beganAt ?? 0) + resendPause(alerts.find(labels.fingerprint) ?? alert) : 0
    const mayBeInhibited = () => config()?.inhibitRules.some(({ targetMatchers }) => matchAll(targetMatchers, labels))
    return end > now && mayBeInhibited() ? end : undefined
  }

  #begin({ labels, updatedAt }: Alert): Instant {
    const { clock, alerts } = this.#options
    // The alert comes from an instance that was running meanwhile, and that has passed on the inhibiting alerts too.
    if (this.#hasData && alerts.isCopy(labels.fingerprint)) return 0
    return Math.min(clock.now(), Math.max(updatedAt.at, this.#options.startedAt))
  }

  /**
   * This process knows all alerts of the incidents that it has opened itself, so those need no wait. The incidents of a
   * peer may arrive later than the first old alert.
   */
  #postponeResolutions(until: Instant): void {
    if (until <= Math.max(this.#resolutionsWaitUntil, this.#options.clock.now())) return
    if (!this.#hadIncidents && !this.#peerIncidents.splice(0).some((hasUnknownAlerts) => hasUnknownAlerts())) return
    this.#resolutionsWaitUntil = until
    this.#record(until)
  }

  #record(firstRoundUntil?: Instant): void {
    const now = this.#options.clock.now()
    const row = { key: 'last', updatedAt: now, expiresAt: Number.MAX_SAFE_INTEGER, from: now }
    // The storage reports a failure itself.
    this.#table.put([{ ...row, firstRoundUntil }]).catch(() => undefined)
  }
}
