// Finds the pages among the notifications, and follows what became of each. A *page* tells a receiver of at least one
// firing alert that it does not have yet. Its other integrations, reminders and resolutions add none.

import { withIds } from '../../../alerting/escalation/steps.ts'
import { matchRoutes, type Route } from '../../../alerting/routing/route.ts'
import { type DeliveryPath, fallbackFor } from '../../../model/delivery-path.ts'
import type { LabelSet } from '../../../model/labels/label-set.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { Period } from '../report-source.ts'

/** A message that a receiver has accepted, or that its rate limit has held. */
export interface Message {
  readonly at: Instant
  readonly receiver: string
  readonly path: DeliveryPath
  /** Undefined if the entry does not say. Today's route then stands in. */
  readonly laterSteps: readonly string[] | undefined
}

export interface Page extends Pick<Message, 'at' | 'receiver'> {
  /** Whether it belongs to the receiver that the report is about. */
  readonly isSelected: boolean
  /** Those that were new to the receiver. */
  readonly alerts: PagedAlert[]
}

/** An alert of a page, with the first time of each event after that page. */
export interface PagedAlert {
  readonly labels: LabelSet
  /** Whether an earlier acknowledgement was still in force at the page. */
  readonly wasAcknowledged: boolean
  acknowledgedAt?: Instant
  /** When a later step of its route was notified. */
  escalatedAt?: Instant
  /** When the next member of the rota was paged. */
  handedOverAt?: Instant
  /** When the receiver was told that it has ended, or else when it ended. Absent while it fires. */
  endedAt?: Instant
}

/** A route's receiver or one of its steps, whichever member or fallback has got the message. */
interface Place {
  readonly group: string
  /** Two routes may have the same group key, so their receiver is needed too. */
  readonly routeReceiver: string
  readonly step: string | undefined
}

/** A receiver that has an alert as firing. */
interface Recipient {
  readonly place: Place
  readonly page: Page
  readonly alert: PagedAlert
}

interface KnownAlert {
  recipients: readonly Recipient[]
  /** A reminder to one of these is no escalation. */
  reachedSteps: readonly Place[]
  /** By receiver. The key of a digest does not say on which path its alerts were held. */
  held?: Map<string, DeliveryPath>
  acknowledgedUntil: Instant
}

export class Pages {
  readonly #root: Route
  readonly #onPage: (page: Page) => void
  /** By fingerprint. */
  readonly #alerts = new Map<string, KnownAlert>()
  /** For how many of each page's alerts something may still happen. */
  readonly #undecided = new Map<Page, number>()

  /** @param onPage called once for each page, when all its alerts are forgotten */
  constructor(root: Route, onPage: (page: Page) => void) {
    this.#root = root
    this.#onPage = onPage
  }

  /**
   * Call this with the firing alerts of each accepted notification.
   * @param isNew whether the integration lacked an alert, if the entry says that
   */
  sent(
    message: Message & Pick<Page, 'isSelected'>,
    firing: readonly LabelSet[],
    isNew: ((labels: LabelSet) => boolean) | undefined,
  ): void {
    const { at, receiver, path, isSelected } = message
    const page: Page = { at, receiver, isSelected, alerts: [] }
    for (const labels of firing) {
      const known = this.#known(labels)
      const own = (path.kind === 'digest' && known.held?.get(receiver)) || path
      const place = placeOf(own, receiver)
      this.#reach(labels, place, message)
      if (isNew?.(labels) === false) continue
      if (known.recipients.some(({ page }) => page.receiver === receiver && (page.isSelected || !isSelected))) continue
      for (const other of own.rota && own.fallbacks.length === 0 ? known.recipients : [])
        if (isSamePlace(other.place, place)) other.alert.handedOverAt ??= at
      // A step is not paged for an acknowledged alert, but a replica may record the end of that after the page.
      const alert = { labels, wasAcknowledged: place.step === undefined && at < known.acknowledgedUntil }
      page.alerts.push(alert)
      known.recipients = [...known.recipients, { place, page, alert }]
    }
    if (page.alerts.length > 0) this.#undecided.set(page, page.alerts.length)
  }

  /** Call this for a firing alert that a rate limit has held for a digest. */
  held(message: Message, labels: LabelSet): void {
    const { receiver, path } = message
    const known = this.#known(labels)
    known.held = (known.held ?? new Map()).set(receiver, path)
    this.#reach(labels, placeOf(path, receiver), message)
  }

  /** Notes that a receiver knows of an alert's end, or will not be told. */
  endedFor({ at, receiver, path }: Message, { fingerprint }: LabelSet): void {
    const known = this.#alerts.get(fingerprint)
    if (known === undefined) return
    const place = placeOf(path, receiver)
    known.reachedSteps = known.reachedSteps.filter((step) => !isSamePlace(step, place))
    for (const { page, alert } of known.recipients) if (page.receiver === receiver) alert.endedAt ??= at
  }

  /** Call this when an alert fires again. It is new to those who know of its end. */
  returned({ fingerprint }: LabelSet): void {
    const known = this.#alerts.get(fingerprint)
    if (known === undefined) return
    for (const { page, alert } of known.recipients) if (alert.endedAt !== undefined) this.#decide(page)
    known.recipients = known.recipients.filter(({ alert }) => alert.endedAt === undefined)
  }

  /** After an acknowledgement, the steps begin anew. */
  acknowledged(labels: LabelSet, { from: at, to }: Period): void {
    const known = this.#known(labels)
    known.acknowledgedUntil = to
    known.reachedSteps = []
    for (const { alert } of known.recipients) alert.acknowledgedAt ??= at
  }

  acknowledgementEnded({ fingerprint }: LabelSet): void {
    const known = this.#alerts.get(fingerprint)
    if (known) known.acknowledgedUntil = 0
  }

  /** After a silence, an inhibition or a mute time, the steps of that route begin anew. */
  suppressed({ receiver, path }: Message, { fingerprint }: LabelSet): void {
    const known = this.#alerts.get(fingerprint)
    const place = placeOf(path, receiver)
    if (known) known.reachedSteps = known.reachedSteps.filter((step) => !isSameRoute(step, place))
  }

  /** Call this when an alert has been gone for so long that no receiver takes its return for the same problem. */
  forget({ fingerprint }: LabelSet, endedAt: Instant): void {
    for (const { page, alert } of this.#alerts.get(fingerprint)?.recipients ?? []) {
      alert.endedAt ??= endedAt
      this.#decide(page)
    }
    this.#alerts.delete(fingerprint)
  }

  #known({ fingerprint }: LabelSet): KnownAlert {
    return this.#alerts.getOrInsertComputed(fingerprint, () => ({
      recipients: [],
      reachedSteps: [],
      acknowledgedUntil: 0,
    }))
  }

  #reach(labels: LabelSet, place: Place, { at, laterSteps }: Message): void {
    const known = this.#known(labels)
    if (place.step === undefined || known.reachedSteps.some((step) => isSamePlace(step, place))) return
    known.reachedSteps = [...known.reachedSteps, place]
    // A step whose service was down gets its message after the later steps.
    const fromThisStep = [place.step, ...(laterSteps ?? this.#laterStepsToday(labels, place))]
    for (const { place: own, alert } of known.recipients)
      if (isSameRoute(own, place) && !fromThisStep.includes(own.step ?? '')) alert.escalatedAt ??= at
  }

  #laterStepsToday(labels: LabelSet, { routeReceiver, step = '' }: Place): readonly string[] {
    const route = matchRoutes(this.#root, labels).find(({ receiver }) => receiver === routeReceiver)
    const ids = withIds(route?.escalate ?? []).map(({ id }) => id)
    return ids.includes(step) ? ids.slice(ids.indexOf(step) + 1) : []
  }

  #decide(page: Page): void {
    const left = (this.#undecided.get(page) ?? 0) - 1
    if (left > 0) {
      this.#undecided.set(page, left)
      return
    }
    this.#undecided.delete(page)
    this.#onPage(page)
  }
}

function placeOf(path: DeliveryPath, receiver: string): Place {
  const { group, step, rota } = path
  return { group, routeReceiver: step?.from ?? rota?.name ?? fallbackFor(path) ?? receiver, step: step?.id }
}

function isSameRoute(one: Place, other: Place): boolean {
  return one.group === other.group && one.routeReceiver === other.routeReceiver
}

function isSamePlace(one: Place, other: Place): boolean {
  return isSameRoute(one, other) && one.step === other.step
}
