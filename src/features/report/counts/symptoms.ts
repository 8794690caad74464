// The rules of the five findings. Watches the firings and notifications of one alert name, says which rules they meet,
// and what speaks against the usual advice.

import type { LabelSet } from '../../../model/labels/label-set.ts'
import { maybeSerious } from '../../../model/severity.ts'
import { type Duration, day, type Instant } from '../../../model/time/instant.ts'
import type { Period } from '../report-source.ts'
import type { Objection } from '../schema.ts'
import { thresholds } from '../thresholds.ts'
import { Durations } from './durations.ts'
import { type SilencedPeriod, timeSilenced } from './past-silences.ts'
import type { Firing, SentNotification } from './read-activity.ts'

type Symptom =
  /** `usual` covers nine in ten gaps. */
  | { readonly kind: 'flapping'; readonly usual: Duration }
  /** `usual` covers only eight in ten short firings, because a longer `for` delays every real alert. */
  | ({ readonly kind: 'short-lived' } & Readonly<Record<'usual' | 'longest' | 'shortestAcknowledged', Duration>>)
  /** `varying` are the labels in which the instances of one problem differ. */
  | { readonly kind: 'scattered'; readonly varying: ReadonlySet<string> }
  | { readonly kind: 'standing'; readonly alerts: readonly LabelSet[] }
  | { readonly kind: 'silenced' }

/** An alert that has a symptom, with the number of its cases. A diagnosis has the number of all its notifications. */
export interface Culprit {
  readonly labels: LabelSet
  cases: number
  notifications: number
}

export type Diagnosis = Symptom & { readonly objection: Objection | undefined; readonly culprits?: readonly Culprit[] }

/** The groups whose first notifications a receiver has got within a short time, each with one of its alerts. */
interface Burst {
  readonly at: Instant
  readonly groups: Map<string, LabelSet>
}

/** The cases of one symptom. */
class Cases {
  count = 0
  readonly #byAlert = new Map<string, Culprit>()
  readonly #apart: Duration
  #occasions = 0
  #lastOccasion = Number.NEGATIVE_INFINITY

  constructor({ from, to }: Period) {
    this.#apart = Math.min(thresholds.occasionGap, (to - from) / 12)
  }

  /** Whether there were several incidents. */
  get isPattern(): boolean {
    return this.#occasions >= thresholds.occasions
  }

  /** The alerts whose cases have at least a fifth as many notifications as those of the worst, which comes first. */
  get culprits(): readonly Culprit[] {
    const all = [...this.#byAlert.values()].sort((one, other) => other.notifications - one.notifications)
    return all.filter(({ notifications }) => 5 * notifications >= (all[0]?.notifications ?? 0))
  }

  add(at: Instant, labels: LabelSet, notifications = 1): void {
    this.count++
    const culprit = this.#byAlert.getOrInsert(labels.fingerprint, { labels, cases: 0, notifications: 0 })
    culprit.cases++
    culprit.notifications += notifications
    if (at - this.#lastOccasion < this.#apart) return
    this.#occasions++
    this.#lastOccasion = at
  }
}

function isUsual(cases: number, all: number): boolean {
  return cases >= thresholds.cases && cases >= all / 2
}

export class Symptoms {
  readonly #period: Period
  readonly #cases: Readonly<Record<'flapping' | 'short' | 'standing' | 'scattered', Cases>>
  readonly #gaps = new Durations()
  readonly #shortLives = new Durations()
  readonly #firings = { all: 0, notified: 0, answered: 0, longest: 0, shortestAcknowledged: Number.POSITIVE_INFINITY }
  /** The number of notified firings, by fingerprint. */
  readonly #notifiedAlerts = new Map<string, number>()
  /** The number of notifications that have listed each alert, by fingerprint. */
  readonly #sent = new Map<string, number>()
  readonly #standing = { longest: 0, alerts: new Map<string, LabelSet>() }
  readonly #time = { firing: 0, silenced: 0, silencedAsRule: 0, first: Number.POSITIVE_INFINITY, last: 0 }
  readonly #groups = { all: 0, varying: new Set<string>() }
  /** By receiver. */
  readonly #bursts = new Map<string, Burst>()
  /** The warning of a rule may be the countdown to its critical alert. */
  #hasCritical = false
  #ruleSilencedUntil: Instant = 0

  /** @param period the part of the report's period that the history covers */
  constructor(period: Period) {
    this.#period = period
    const cases = (): Cases => new Cases(period)
    this.#cases = { flapping: cases(), short: cases(), standing: cases(), scattered: cases() }
  }

  addFiring(firing: Readonly<Firing>, silences: readonly SilencedPeriod[]): void {
    const { labels, from, to, gap, targets, acknowledgedAt } = firing
    this.#hasCritical ||= maybeSerious(labels)
    this.#addTime({ from: Math.max(from, this.#period.from), to }, silences)
    const firings = this.#firings
    firings.all++
    if (targets.length === 0) return
    firings.notified++
    firings.longest = Math.max(firings.longest, to - from)
    this.#notifiedAlerts.set(labels.fingerprint, (this.#notifiedAlerts.get(labels.fingerprint) ?? 0) + 1)
    const sent = targets.reduce((sum, target) => sum + target.sent, 0)
    if (acknowledgedAt !== undefined) firings.shortestAcknowledged = Math.min(firings.shortestAcknowledged, to - from)
    if (acknowledgedAt !== undefined || silences.length > 0) firings.answered++
    else if (targets.some(({ repeats }) => repeats >= thresholds.repeats)) {
      this.#cases.standing.add(to, labels, sent)
      this.#standing.alerts.set(labels.fingerprint, labels)
      this.#standing.longest = Math.max(this.#standing.longest, to - from)
    }
    if (gap <= thresholds.flapGap) {
      this.#cases.flapping.add(to, labels, sent)
      this.#gaps.add(gap)
    }
    if (to === this.#period.to || to - from > thresholds.shortLife) return
    this.#cases.short.add(to, labels, sent)
    this.#shortLives.add(to - from)
  }

  /** Notes that a notification has listed an alert, as firing or as resolved. */
  addNotification({ fingerprint }: LabelSet): void {
    this.#sent.set(fingerprint, (this.#sent.get(fingerprint) ?? 0) + 1)
  }

  /** Notes that a notification was the first one of an alert. */
  addFirstNotification({ at, receiver, groupKey }: SentNotification, labels: LabelSet): void {
    let burst = this.#bursts.get(receiver)
    if (burst === undefined || at - burst.at > thresholds.burstLength) {
      burst = { at, groups: new Map() }
      this.#bursts.set(receiver, burst)
    }
    const { groups } = burst
    if (groups.has(groupKey)) return
    groups.set(groupKey, labels)
    this.#groups.all++
    if (groups.size < thresholds.burstGroups) return
    const [first] = groups.values()
    for (const member of groups.size === thresholds.burstGroups ? groups.values() : [labels]) {
      this.#cases.scattered.add(burst.at, member)
      for (const name of member.names) if (member.get(name) !== first?.get(name)) this.#groups.varying.add(name)
    }
  }

  /** The findings whose advice hides no alert come first. */
  diagnose(): readonly Diagnosis[] {
    // The cases choose the culprits. A reader compares the number with all messages about the alert, including those of
    // its first firing and its resolutions.
    const withAllSent = (each: Culprit): Culprit => ({
      ...each,
      notifications: this.#sent.get(each.labels.fingerprint) ?? 0,
    })
    return [this.#flapping(), this.#scattered(), this.#stands(), this.#shortLived(), this.#silenced()]
      .filter((each) => each !== undefined)
      .map((each) => (each.culprits ? { ...each, culprits: each.culprits.map(withAllSent) } : each))
  }

  #flapping(): Diagnosis | undefined {
    const { flapping } = this.#cases
    const { culprits } = flapping
    // The advice hides nothing, so it is enough that one alert of the rule needs it.
    const flaps = ({ labels, cases }: Culprit): boolean =>
      isUsual(cases, this.#notifiedAlerts.get(labels.fingerprint) ?? 0)
    if (!isUsual(flapping.count, this.#firings.notified) && !culprits.some(flaps)) return undefined
    const objection = flapping.isPattern ? undefined : 'one incident'
    return { kind: 'flapping', usual: this.#gaps.quantile(0.9), objection, culprits }
  }

  #scattered(): Diagnosis | undefined {
    const { scattered } = this.#cases
    if (!isUsual(scattered.count, this.#groups.all)) return undefined
    return {
      kind: 'scattered',
      varying: this.#groups.varying,
      objection: scattered.isPattern ? undefined : 'one incident',
    }
  }

  #stands(): Diagnosis | undefined {
    const { standing } = this.#cases
    if (standing.count === 0 || standing.count < this.#firings.answered) return undefined
    const alerts = [...this.#standing.alerts.values()]
    const isPattern = standing.isPattern || this.#isLasting(this.#standing.longest)
    const objection = this.#hasCritical ? 'critical' : isPattern ? undefined : 'one incident'
    return { kind: 'standing', alerts, objection, culprits: standing.culprits }
  }

  #shortLived(): Diagnosis | undefined {
    const { short } = this.#cases
    const { notified, answered, longest, shortestAcknowledged } = this.#firings
    if (!isUsual(short.count, notified) || !short.isPattern || answered > notified / 2) return undefined
    const { culprits } = short
    // A longer `for` delays all alerts of the rule.
    const isOfMost = culprits.length > this.#notifiedAlerts.size / 2
    const objection = this.#hasCritical ? 'critical' : isOfMost ? undefined : 'some alerts'
    return {
      kind: 'short-lived',
      usual: this.#shortLives.quantile(0.8),
      longest,
      shortestAcknowledged,
      objection,
      culprits,
    }
  }

  #silenced(): Diagnosis | undefined {
    const { firing, silenced, silencedAsRule, first, last } = this.#time
    const isAlways = (time: Duration): boolean => 100 * time >= thresholds.silencedPercent * firing
    const isEnough = this.#firings.all >= thresholds.cases || firing >= day
    if (!this.#isLasting(last - first) || !isEnough || !isAlways(silenced)) return undefined
    if (!isAlways(silencedAsRule)) return { kind: 'silenced', objection: 'some alerts' }
    // A silence that has ended was a maintenance.
    if (this.#ruleSilencedUntil < this.#period.to) return { kind: 'silenced', objection: 'one incident' }
    return { kind: 'silenced', objection: this.#hasCritical ? 'critical' : undefined }
  }

  #isLasting(duration: Duration): boolean {
    return duration >= (this.#period.to - this.#period.from) / 2
  }

  #addTime(firing: Period, silences: readonly SilencedPeriod[]): void {
    const time = this.#time
    const ofRule = silences.filter(({ isOfWholeRule }) => isOfWholeRule)
    time.firing += firing.to - firing.from
    time.silenced += timeSilenced(firing, silences)
    time.silencedAsRule += timeSilenced(firing, ofRule)
    time.first = Math.min(time.first, firing.from)
    time.last = firing.to
    for (const { to } of ofRule) this.#ruleSilencedUntil = Math.max(this.#ruleSilencedUntil, to)
  }
}
