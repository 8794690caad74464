// Sends the `notices` of rotas. Every instance of a cluster queues each notice, because a notice with the same id is sent only once.

import type { ShiftSubscription } from '../../alerting/config/schema/rota-schema.ts'
import type { RotaStore } from '../../alerting/rotas/rota-store.ts'
import { formatTime } from '../../formats/go/time/format-time.ts'
import { GoTime } from '../../formats/go/time/go-time.ts'
import { Location } from '../../formats/go/time/location.ts'
import { Zone } from '../../formats/go/time/zone.ts'
import type { Alert } from '../../model/alert.ts'
import { alertNameLabel } from '../../model/labels/label-set.ts'
import type { Notice } from '../../model/notice.ts'
import type { Shift } from '../../model/rota.ts'
import { type Duration, hour, type Instant, second } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { Timer } from '../../platform/event-loop/clock.ts'
import { shareNextRun } from '../../platform/event-loop/share-next-run.ts'
import type { Services } from '../feature.ts'

const alertNames = { began: 'ShiftBegan', beginning: 'ShiftBeginning' } as const

/** A shift that began longer ago, for example during a downtime, is not announced any more. */
const maxAge: Duration = hour

/** How many shifts of a rota are looked at, beginning with the present one. A reminder of a later shift waits until that shift is among them. */
const maxShifts = 7

type Needs = Pick<Services, 'clock' | 'bus' | 'coordinator' | 'membership'>

/** Create it after the first configuration is loaded. */
export class ShiftNotices implements Disposable {
  readonly #needs: Needs
  readonly #unsubscribe: readonly (() => void)[]
  readonly #review = shareNextRun(() => this.#sendDue())
  #timer: Timer | undefined
  #isClosed = false

  constructor(needs: Needs) {
    this.#needs = needs
    const review = (): void => void this.#review()
    this.#unsubscribe = [needs.bus.on('config loaded', review), needs.bus.on('override changed', review)]
    needs.clock.onStep(review)
    review()
  }

  [Symbol.dispose](): void {
    this.#isClosed = true
    for (const unsubscribe of this.#unsubscribe) unsubscribe()
    this.#timer?.cancel()
  }

  async #sendDue(): Promise<void> {
    const { clock, coordinator, membership } = this.#needs
    // Another instance may know an override that this one lacks.
    await membership.turns.settling?.()
    this.#timer?.cancel()
    const subscribed = coordinator.config.receivers.filter(({ shiftNotices }) => shiftNotices.length > 0)
    if (this.#isClosed || subscribed.length === 0) return
    const { rotas, deliveries } = coordinator
    const now = clock.now()
    let next = rotas.nextChange(now)
    for (const { name: rota, shiftNotices } of subscribed) {
      const zone = rotas.all.get(rota)?.location ?? Location.utc
      for (const shift of dutiesFrom(rotas, rota, now).take(maxShifts)) {
        for (const { receiver, before } of shiftNotices) {
          const dueAt = shift.startsAt - before
          // An override may begin at once. Its reminder is then sent late, unless the receiver is notified of the beginning anyway.
          const isNeedless = before > 0 && shiftNotices.some((each) => each.receiver === receiver && each.before === 0)
          if (now < dueAt) next = Math.min(next, dueAt)
          else if (now < shift.startsAt + (isNeedless ? 0 : maxAge))
            void deliveries.sendNotice(noticeOf(shift, { rota, receiver, before, zone }))
        }
      }
    }
    this.#timer = clock.at(next, () => void this.#review())
  }
}

/** Whether the alert of a notice announces a shift that has ended, or that someone else has taken over. */
export function isOutdatedShift({ labels, annotations }: Alert, rotas: RotaStore, now: Instant): boolean {
  if (!Object.values<string>(alertNames).includes(labels.get(alertNameLabel))) return false
  const at = Math.max(now, Date.parse(annotations.get('starts_at')))
  return rotas.resolve(labels.get('rota'), at) !== labels.get('on_call')
}

function* dutiesFrom(rotas: RotaStore, rota: string, from: Instant): Generator<Shift> {
  for (let duty = rotas.dutyAt(rota, from); duty !== undefined; duty = rotas.dutyAt(rota, duty.endsAt)) {
    yield duty
    if (!Number.isFinite(duty.endsAt)) return
  }
}

function noticeOf(
  { receiver: member, insteadOf, startsAt, endsAt }: Shift,
  { rota, zone, receiver, before }: { readonly rota: string; readonly zone: Location } & ShiftSubscription,
): Notice {
  const start = withOffset(startsAt, zone)
  const replacing = insteadOf === undefined ? '' : ` instead of ${insteadOf}`
  const period = [
    before > 0 ? ` from ${start}` : '',
    Number.isFinite(endsAt) ? ` until ${withOffset(endsAt, zone)}` : '',
  ]
  return {
    id: `shift/${rota}/${member}/${startsAt}/${before}`,
    receiver: receiver || member,
    labels: { alertname: before > 0 ? alertNames.beginning : alertNames.began, rota, on_call: member },
    annotations: {
      summary: `${member} is on call for ${rota}${replacing}${period.join('')}`,
      starts_at: timestampOf(startsAt).text,
    },
    path: '/#/on-call',
  }
}

/** Formats a time as the rota's clocks show it, in RFC 3339 format: `2027-01-04T09:00:00+01:00`. */
function withOffset(at: Instant, zone: Location): string {
  const offset = Zone.fixed(zone.offsetAt(Math.floor(at / second)))
  return formatTime(GoTime.at(BigInt(at) * 1_000_000n, offset), '2006-01-02T15:04:05Z07:00')
}
