// Hands each firing, notification and page to the rows of the report that it belongs to.

import type { Config } from '../../../alerting/config/config.ts'
import { matchRoutes } from '../../../alerting/routing/route.ts'
import { isoTime } from '../../../api/tocsin/iso-time.ts'
import { originOf } from '../../../model/config-origin.ts'
import { alertNameLabel, type LabelSet } from '../../../model/labels/label-set.ts'
import { formatMatchers, matchAll } from '../../../model/matchers/matcher.ts'
import { membersOf } from '../../../model/rota.ts'
import { maybeSerious } from '../../../model/severity.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { WireHistoryDetails } from '../../history/schema.ts'
import { isHeartbeat, UnroutedAlerts } from '../../simulation/unrouted-alerts.ts'
import { isAfterPeriod, type Period, type ReportQuery } from '../report-source.ts'
import type { WireReport } from '../schema.ts'
import { thresholds } from '../thresholds.ts'
import { Calendar } from './calendar.ts'
import { Counts } from './counts.ts'
import type { ForgottenAlert } from './forgotten-alerts.ts'
import { LabelRows } from './label-rows.ts'
import { type AlertOutcome, firstAnswer, outcomeOfAlert, outcomeOfPage } from './page-outcome.ts'
import type { Page } from './pages.ts'
import { PastSilences, type SilencedPeriod, timeSilenced } from './past-silences.ts'
import { Reach } from './reach.ts'
import type { ActivityListener, Firing, SentNotification } from './read-activity.ts'
import { Strip } from './strip.ts'
import { Symptoms } from './symptoms.ts'

interface TallyOptions extends ReportQuery {
  readonly config: Config
  readonly historyStart: Instant
}

interface AlertRow {
  readonly counts: Counts
  readonly strip: Strip
  readonly symptoms: Symptoms
  readonly receivers: Set<string>
  /** The fingerprints of the alerts that the report lists as having reached no one. */
  readonly missed: Set<string>
}

interface Accepted {
  readonly count: number
  readonly lastAt: Instant
}

export class Tally implements ActivityListener {
  readonly total = new Counts()
  readonly alerts = new Map<string, AlertRow>()
  readonly receivers = new Map<string, Counts>()
  /** The notifications of each heartbeat, by its alert name. */
  readonly heartbeats = new Map<string, number>()
  readonly byLabel: LabelRows | undefined
  /** Of the alerts that have fired. */
  readonly labelNames = new Set<string>()
  readonly unrouted: UnroutedAlerts
  readonly forgotten: ForgottenAlert[] = []
  readonly calendar: Calendar
  readonly reach: Reach
  readonly #options: TallyOptions
  readonly #silences = new PastSilences()
  /** The notifications by receiver and integration, whatever their alerts. */
  readonly #accepted = new Map<string, Map<string, Accepted>>()
  /** The receivers that got a notification in the period. */
  readonly #notified = new Set<string>()
  /** By fingerprint, the firings that ended before any integration was notified. A retry may still add a target. */
  readonly #unreached = new Map<string, Pick<Firing, 'from' | 'to' | 'targets'>[]>()

  constructor(options: TallyOptions) {
    this.#options = options
    this.byLabel = options.by === undefined ? undefined : new LabelRows(options.by)
    this.unrouted = new UnroutedAlerts(options.config)
    this.calendar = new Calendar(options)
    this.reach = new Reach(options.config)
  }

  setSilence(silence: WireHistoryDetails): void {
    this.#silences.set(silence)
  }

  deleteSchedule({ schedule }: WireHistoryDetails): void {
    this.#silences.deletedSchedules.add(schedule)
  }

  addFiring(firing: Readonly<Firing>): void {
    const { config, receiver } = this.#options
    const { labels, from, to, acknowledgedAt } = firing
    const silences = this.#silences.markMatching(firing)
    this.reach.add(labels)
    if (!this.#isCounted(labels)) return
    for (const name of labels.names) this.labelNames.add(name)
    if (firing.targets.length === 0 && !firing.isAlreadyKnown) this.#addUnreached(firing, silences)
    const targets = firing.targets.filter((target) => target.sent > 0 && target.isSelected)
    if (
      receiver !== undefined &&
      targets.length === 0 &&
      !matchRoutes(config.route, labels).some((route) => route.receiver === receiver)
    )
      return
    const { symptoms, strip } = this.#alert(labels)
    symptoms.addFiring({ ...firing, targets }, silences)
    strip.mark('firings', firing)
    const answer = { acknowledgedAt, silencedAt: silences[0]?.from }
    const hiddenBy = this.#hiddenFromStart(firing, silences)
    // The silence under which it began may have been replaced by a longer one.
    const hiding = silences.filter((each) => each.to > this.#options.now).sort((one, other) => other.to - one.to)
    this.#checkForgotten(firing, hiddenBy && (hiding[0] ?? hiddenBy))
    for (const row of [this.total, ...this.#rowsOf(labels)]) {
      row.addFiring({ from, to })
      row.addAnswer(answer, hiddenBy !== undefined)
      row.addTimeToAnswer(from, firstAnswer([answer]))
    }
    // A receiver's answers are counted with its pages.
    for (const name of new Set(targets.map((target) => target.receiver))) this.#receiver(name).addFiring(firing)
  }

  addNotification(notification: SentNotification): void {
    const { from, to, matchers } = this.#options
    const { at, receiver, integration, path, isSelected, added, causes, isFiring, isCall } = notification
    const isPrevious = at < from
    const isLater = isAfterPeriod(this.#options, at)
    if (!isPrevious) {
      const counts = this.#accepted.get(receiver) ?? new Map<string, Accepted>()
      const count = this.acceptedBy(receiver, integration).count + Number(isSelected && !isLater)
      this.#accepted.set(receiver, counts.set(integration, { count, lastAt: at }))
      if (!isLater) this.#notified.add(receiver)
    }
    // A notice, such as the reminder of a shift, is no alert that could be noise.
    if (at < from - (to - from) || isLater || path.kind === 'notice' || !isSelected) return
    const matching = notification.alerts.filter((labels) => matchAll(matchers, labels))
    const alerts = matching.filter((labels) => !this.#isHeartbeat(labels))
    if (alerts.length < matching.length && !isPrevious) this.#addHeartbeats(matching)
    if (alerts.length === 0 && matchers.length + matching.length > 0) return
    const isEscalation = isFiring && path.step !== undefined
    const counted = { at, isCall, isPrevious, isEscalation, hour: this.calendar.hourOf(at) }
    this.calendar.add(at)
    for (const row of [this.total, this.#receiver(receiver), ...this.#rowsOfAll(alerts)]) row.addNotification(counted)
    if (isPrevious) return
    for (const { receivers, strip } of new Set(alerts.map((labels) => this.#alert(labels)))) {
      receivers.add(receiver)
      strip.mark('notifications', { from: at, to: at })
    }
    for (const labels of alerts) this.#alert(labels).symptoms.addNotification(labels)
    for (const row of this.#rowsOfAll(causes.filter((labels) => this.#isCounted(labels)))) row.caused++
    for (const labels of path.kind === 'group' ? added : [])
      if (this.#isCounted(labels)) this.#alert(labels).symptoms.addFirstNotification(notification, labels)
  }

  addPage({ at, receiver, isSelected, alerts }: Page): void {
    if (!isSelected) return
    const all: AlertOutcome[] = []
    const byRow = new Map<Counts, AlertOutcome[]>()
    for (const alert of alerts) {
      const { labels, endedAt = at } = alert
      if (!this.#isCounted(labels)) continue
      const silencedAt = this.#silences.firstStart(labels, { from: at, to: endedAt })
      const outcome = outcomeOfAlert(alert, { pagedAt: at, silencedAt })
      all.push(outcome)
      for (const row of this.#rowsOf(labels)) append(byRow, row, outcome)
    }
    if (all.length === 0) return
    for (const [row, outcomes] of byRow) row.addPage(outcomeOfPage(outcomes))
    const outcome = outcomeOfPage(all)
    const own = this.#receiver(receiver)
    this.total.addPage(outcome)
    own.addPage(outcome)
    own.addTimeToAnswer(at, outcome.answeredAt)
    for (const answer of all) own.addAnswer(answer)
  }

  /** Returns how many selected notifications an integration accepted in the period, and when it last accepted any. */
  acceptedBy(receiver: string, integration: string): Accepted {
    return this.#accepted.get(receiver)?.get(integration) ?? { count: 0, lastAt: 0 }
  }

  /** Whether an alert fired at a time, and no integration was ever notified of that firing. */
  isUnreached(fingerprint: string, at: Instant): boolean {
    return (
      this.#unreached
        .get(fingerprint)
        ?.some(({ from, to, targets }) => from <= at && at <= to && targets.length === 0) ?? false
    )
  }

  /** Notes that the report lists an alert as having reached no one. */
  addMissed(labels: LabelSet): void {
    this.alerts.get(labels.get(alertNameLabel))?.missed.add(labels.fingerprint)
  }

  /** Returns what no alert has reached or matched. */
  unused(): WireReport['unused'] {
    const reached = new Set([...this.#notified, ...this.reach.routes.values().map(({ receiver }) => receiver)])
    // The members of a rota stand for each other, so they count together.
    for (const [name, rota] of this.#options.config.rotas) {
      const all = [name, ...membersOf(rota)]
      if (all.some((each) => reached.has(each))) for (const each of all) reached.add(each)
    }
    return {
      routes: this.reach
        .unusedRoutes()
        .map((route) => ({ ...originOf(route), matchers: formatMatchers(route.matchers), receiver: route.receiver })),
      receivers: this.#options.config.receivers.map(({ name }) => name).filter((name) => !reached.has(name)),
      silences: this.#silences
        .unusedIn(this.#options, this.#options.now)
        .map(({ id, matchers, createdBy, comment, from, schedule }) => ({
          id,
          matchers: formatMatchers(matchers),
          createdBy,
          comment,
          startsAt: isoTime(from),
          ...(schedule !== undefined && { schedule }),
        })),
    }
  }

  /** Returns the silence under which a firing began, unless a receiver has got it, or may have before the history. */
  #hiddenFromStart(firing: Readonly<Firing>, silences: readonly SilencedPeriod[]): SilencedPeriod | undefined {
    const { from, targets, isAlreadyKnown } = firing
    if (targets.length > 0 || isAlreadyKnown || from < this.#options.historyStart) return undefined
    return silences.find((silence) => silence.from <= from)
  }

  #checkForgotten({ labels, from, current }: Readonly<Firing>, hiddenBy: SilencedPeriod | undefined): void {
    if (current?.acknowledgement) {
      const { createdAt: since, createdBy, comment } = current.acknowledgement
      if (this.#options.now - since >= thresholds.staleAcknowledgement)
        this.forgotten.push({ labels, cause: 'acknowledged', since, createdBy, comment })
    } else if (current && hiddenBy && maybeSerious(labels)) {
      const { createdBy, comment } = hiddenBy
      this.forgotten.push({ labels, cause: 'silenced', since: from, createdBy, comment })
      this.addMissed(labels)
    }
  }

  #addHeartbeats(alerts: readonly LabelSet[]): void {
    const names = alerts.filter((labels) => this.#isHeartbeat(labels)).map((labels) => labels.get(alertNameLabel))
    for (const name of new Set(names)) this.heartbeats.set(name, (this.heartbeats.get(name) ?? 0) + 1)
  }

  #addUnreached(firing: Readonly<Firing>, silences: readonly Period[]): void {
    const { config, receiver = config.route.receiver } = this.#options
    const { labels, from, to, targets, routing } = firing
    append(this.#unreached, labels.fingerprint, { from, to, targets })
    if (receiver !== config.route.receiver) return
    // Where the history does not say what the routes did, today's routes decide.
    const isSilenced = to > from && timeSilenced(firing, silences) === to - from
    const isLost = routing ? routing === 'lost' : !isSilenced && this.unrouted.hasNoRoute(labels)
    if (isLost && this.unrouted.add(labels, from)) this.#alert(labels).missed.add(labels.fingerprint)
  }

  #isCounted(labels: LabelSet): boolean {
    return matchAll(this.#options.matchers, labels) && !this.#isHeartbeat(labels)
  }

  #isHeartbeat(labels: LabelSet): boolean {
    return isHeartbeat(this.#options.config, labels)
  }

  /** Returns the rows in which an alert counts, apart from the total and the receivers. */
  #rowsOf(labels: LabelSet): readonly Counts[] {
    return [this.#alert(labels).counts, ...(this.byLabel?.rowsOf(labels) ?? [])]
  }

  #rowsOfAll(alerts: readonly LabelSet[]): ReadonlySet<Counts> {
    const rows = new Set<Counts>()
    for (const labels of alerts) for (const row of this.#rowsOf(labels)) rows.add(row)
    return rows
  }

  #alert(labels: LabelSet): AlertRow {
    const { from, to, historyStart } = this.#options
    const name = labels.get(alertNameLabel)
    return this.alerts.getOrInsertComputed(name, () => ({
      counts: new Counts(),
      strip: new Strip(this.#options),
      symptoms: new Symptoms({ from: Math.max(from, historyStart), to }),
      receivers: new Set<string>(),
      missed: new Set<string>(),
    }))
  }

  #receiver(name: string): Counts {
    return this.receivers.getOrInsertComputed(name, () => new Counts())
  }
}

function append<Key, Item>(lists: Map<Key, Item[]>, key: Key, item: Item): void {
  const list = lists.get(key)
  if (list === undefined) lists.set(key, [item])
  else list.push(item)
}
