// Sends the `notices` of rotas. Every instance of a cluster queues each notice, because a notice with the same id is
// sent only once.

import type { ReceiverConfig } from '../../alerting/config/schema/receiver-schema.ts'
import type { ShiftSubscription } from '../../alerting/config/schema/rota-schema.ts'
import type { RotaStore } from '../../alerting/rotas/rota-store.ts'
import { formatTime } from '../../formats/go/time/format-time.ts'
import { GoTime } from '../../formats/go/time/go-time.ts'
import type { Location } from '../../formats/go/time/location.ts'
import { Zone } from '../../formats/go/time/zone.ts'
import type { Alert } from '../../model/alert.ts'
import { alertNameLabel } from '../../model/labels/label-set.ts'
import type { Notice } from '../../model/notice.ts'
import { isDuring, type Override, type Shift } from '../../model/rota.ts'
import { type Duration, hour, type Instant, second } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { runWithinBudget } from '../../platform/event-loop/chunked.ts'
import type { Timer } from '../../platform/event-loop/clock.ts'
import { shareNextRun } from '../../platform/event-loop/share-next-run.ts'
import type { Services } from '../feature.ts'
import { describeHandover } from './handover-description.ts'
import { findHandover, type HandoverSources } from './handovers.ts'
import type { WireHandover } from './schema.ts'

const alertNames = { began: 'ShiftBegan', beginning: 'ShiftBeginning' } as const

/** A shift that began longer ago, for example during a downtime, is not announced any more. */
const maxAge: Duration = hour

/** How many shifts of a rota are looked at. A reminder of a later shift waits until that shift is among them. */
const maxShifts = 100

type Needs = HandoverSources & Pick<Services, 'bus' | 'membership' | 'scheduler' | 'externalURL'>

const pagePath = '/#/on-call'

interface DueNotice extends ShiftSubscription {
  readonly shift: Shift
  readonly rota: string
  readonly zone: Location
  /** Makes the id a new one, so that a member whose replacement has withdrawn is notified again. */
  readonly cancellations: number
}

/** Create it after the first configuration is loaded. */
export class ShiftNotices implements Disposable {
  readonly #needs: Needs
  readonly #unsubscribe: readonly (() => void)[]
  readonly #review = shareNextRun(() => this.#sendDue())
  /** The rotas in which someone has just come on call. After a reload, that person's shift may have begun long ago. */
  readonly #handedOver = new Set<string>()
  #timer: Timer | undefined
  #isClosed = false

  constructor(needs: Needs) {
    this.#needs = needs
    const review = (): void => void this.#review()
    this.#unsubscribe = [
      needs.bus.on('config loaded', review),
      needs.bus.on('override changed', review),
      needs.bus.on('shift began', ({ rota }) => {
        this.#handedOver.add(rota)
        review()
      }),
    ]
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
    if (this.#isClosed) return
    const due: DueNotice[] = []
    const next = Math.min(...coordinator.config.receivers.map((receiver) => this.#findDue(receiver, clock.now(), due)))
    this.#handedOver.clear()
    if (Number.isFinite(next)) this.#timer = clock.at(next, () => void this.#review())
    const handovers = new Map<string, WireHandover>()
    const budget = this.#needs.scheduler.startJob()
    for (const { rota } of due.filter(({ before }) => before === 0))
      if (!handovers.has(rota)) handovers.set(rota, await runWithinBudget(findHandover(rota, this.#needs), budget))
    if (this.#isClosed) return
    for (const each of due) {
      const handover = each.before === 0 ? handovers.get(each.rota) : undefined
      void coordinator.deliveries.sendNotice(noticeOf(each, handover && this.#describe(handover, each)))
    }
  }

  #describe(handover: WireHandover, { shift, receiver, rota }: DueNotice): string {
    const { clock, coordinator, externalURL } = this.#needs
    const now = clock.now()
    const isForMember = [shift.receiver, ''].includes(receiver)
    const reader = coordinator.rotas.resolve(receiver || shift.receiver, now)
    return describeHandover(handover, {
      now,
      zone: coordinator.config.receivers.find(({ name }) => name === reader)?.integrations[0]?.style?.zone,
      link: externalURL() + pagePath,
      override: isForMember ? overrideOf(shift, { rota, now }, coordinator.rotas) : undefined,
    })
  }

  /** Adds the notices of one rota that are due to `found`. Returns when the next one is due. */
  #findDue({ name: rota, shiftNotices }: ReceiverConfig, now: Instant, found: DueNotice[]): Instant {
    const { rotas } = this.#needs.coordinator
    const zone = rotas.all.get(rota)?.location
    if (zone === undefined || shiftNotices.length === 0) return Number.POSITIVE_INFINITY
    const longest = Math.max(...shiftNotices.map(({ before }) => before))
    let next = rotas.nextChange(now)
    for (const shift of rotas.shifts(rota, now).take(maxShifts)) {
      const { startsAt } = shift
      const { due = [], later = [] } = Object.groupBy(shiftNotices, ({ before }) =>
        startsAt - before <= now ? 'due' : 'later',
      )
      next = Math.min(next, ...later.map(({ before }) => startsAt - before))
      if (startsAt - longest > now) break
      if (!Number.isFinite(startsAt) || (startsAt + maxAge <= now && !this.#handedOver.has(rota))) continue
      const about = { shift, rota, zone, cancellations: rotas.cancellations(rota, shift) }
      // An override may make several notices for one receiver due at once. Only the last of them is sent.
      for (const [receiver, own] of Map.groupBy(due, ({ receiver }) => receiver)) {
        const before = Math.min(...own.map((each) => each.before))
        found.push({ ...about, receiver, before })
      }
    }
    return next
  }
}

/** Whether the alert of a notice announces a shift that has ended, or that someone else has taken over. */
export function isOutdatedShift({ labels, annotations }: Alert, rotas: RotaStore, now: Instant): boolean {
  if (!Object.values<string>(alertNames).includes(labels.get(alertNameLabel))) return false
  const at = Math.max(now, Date.parse(annotations.get('starts_at')))
  return rotas.resolve(labels.get('rota'), at) !== labels.get('on_call')
}

/** Returns the override that has put a shift's member on call. */
function overrideOf(
  { receiver, insteadOf }: Shift,
  { rota, now }: { readonly rota: string; readonly now: Instant },
  rotas: RotaStore,
): Override | undefined {
  const own = rotas.overrides().filter((each) => insteadOf !== undefined && each.by === receiver && isDuring(each, now))
  const applying = own.filter((each) => each.problem === undefined && rotas.rotasChangedBy(each).includes(rota))
  return applying.findLast((each) => each.receiver === insteadOf) ?? applying.at(-1)
}

function noticeOf({ shift, receiver, before, rota, zone, cancellations }: DueNotice, description?: string): Notice {
  const { receiver: member, insteadOf, startsAt, endsAt } = shift
  const start = withOffset(startsAt, zone)
  const replacing = insteadOf === undefined ? '' : ` instead of ${insteadOf}`
  const period = [
    before > 0 ? ` from ${start}` : '',
    Number.isFinite(endsAt) ? ` until ${withOffset(endsAt, zone)}` : '',
  ]
  return {
    id: `shift/${rota}/${member}/${startsAt}/${before}/${cancellations}`,
    receiver: receiver || member,
    labels: { alertname: before > 0 ? alertNames.beginning : alertNames.began, rota, on_call: member },
    annotations: {
      summary: `${member} is on call for ${rota}${replacing}${period.join('')}`,
      ...(description !== undefined && { description }),
      starts_at: timestampOf(startsAt).text,
    },
    path: pagePath,
    topics: [`shift/${rota}/${member}/${startsAt}`],
  }
}

/** Formats a time as the rota's clocks show it, in RFC 3339 format: `2027-01-04T09:00:00+01:00`. */
function withOffset(at: Instant, zone: Location): string {
  const offset = Zone.fixed(zone.offsetAt(Math.floor(at / second)))
  return formatTime(GoTime.at(BigInt(at) * 1_000_000n, offset), '2006-01-02T15:04:05Z07:00')
}
