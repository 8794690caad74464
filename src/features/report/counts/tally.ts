// Hands each firing and notification to the rows of the report that it belongs to.

import type { Config } from '../../../alerting/config/config.ts'
import { matchRoutes } from '../../../alerting/routing/route.ts'
import { originOf } from '../../../model/config-origin.ts'
import { pathOfKey } from '../../../model/delivery-path.ts'
import { isHeartbeatName } from '../../../model/heartbeat-name.ts'
import type { LabelSet } from '../../../model/labels/label-set.ts'
import { formatMatchers, matchAll } from '../../../model/matchers/matcher.ts'
import { membersOf } from '../../../model/rota.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { WireHistoryDetails } from '../../history/schema.ts'
import type { Period, ReportQuery } from '../report-source.ts'
import type { WireReport } from '../schema.ts'
import { Calendar } from './calendar.ts'
import { Counts } from './counts.ts'
import { PastSilences } from './past-silences.ts'
import { Reach } from './reach.ts'
import type { ActivityListener, Firing, SentNotification } from './read-activity.ts'
import { Symptoms } from './symptoms.ts'

interface TallyOptions extends ReportQuery {
  readonly config: Config
  readonly historyStart: Instant
}

interface AlertRow {
  readonly counts: Counts
  readonly symptoms: Symptoms
  readonly receivers: Set<string>
  caused: number
}

interface Accepted {
  readonly count: number
  readonly lastAt: Instant
}

export class Tally implements ActivityListener {
  readonly total: Counts
  readonly alerts = new Map<string, AlertRow>()
  readonly receivers = new Map<string, Counts>()
  /** The notifications of each heartbeat, by its alert name. */
  readonly heartbeats = new Map<string, number>()
  readonly calendar: Calendar
  readonly reach: Reach
  readonly #options: TallyOptions
  readonly #silences = new PastSilences()
  /** The notifications by receiver and integration, whatever their alerts. */
  readonly #accepted = new Map<string, Map<string, Accepted>>()
  /** By fingerprint, the firings of which no integration was notified. */
  readonly #unreached = new Map<string, Period[]>()

  constructor(options: TallyOptions) {
    this.#options = options
    this.total = new Counts(options)
    this.calendar = new Calendar(options)
    this.reach = new Reach(options.config)
  }

  setSilence(silence: WireHistoryDetails): void {
    this.#silences.set(silence)
  }

  addFiring(firing: Readonly<Firing>): void {
    const { config, matchers, receiver } = this.#options
    const { labels } = firing
    const silences = this.#silences.markMatching(firing)
    this.reach.add(labels)
    if (!matchAll(matchers, labels) || this.#isHeartbeat(labels)) return
    if (firing.targets.length === 0 && !firing.isAlreadyKnown) {
      const periods = this.#unreached.get(labels.fingerprint) ?? []
      periods.push({ from: firing.from, to: firing.to })
      this.#unreached.set(labels.fingerprint, periods)
    }
    const targets = firing.targets.filter((target) => target.sent > 0 && target.isSelected)
    if (
      receiver !== undefined &&
      targets.length === 0 &&
      !matchRoutes(config.route, labels).some((route) => route.receiver === receiver)
    )
      return
    const { counts, symptoms } = this.#alert(labels.get('alertname'))
    symptoms.addFiring({ ...firing, targets }, silences)
    for (const row of new Set([this.total, counts, ...targets.map((target) => this.#receiver(target.receiver))]))
      row.addFiring(firing, silences[0]?.from)
  }

  addNotification(notification: SentNotification): void {
    const { from, to, matchers } = this.#options
    const { at, receiver, integration, groupKey, isSelected, added, causes, isFiring, isCall } = notification
    if (at >= from) {
      const counts = this.#accepted.get(receiver) ?? new Map<string, Accepted>()
      const count = this.acceptedBy(receiver, integration).count + Number(isSelected)
      this.#accepted.set(receiver, counts.set(integration, { count, lastAt: at }))
    }
    const { kind, step } = pathOfKey(groupKey)
    // A notice, such as the reminder of a shift, is no alert that could be noise.
    if (at < from - (to - from) || kind === 'notice' || !isSelected) return
    const { heartbeats = [], alerts = [] } = Object.groupBy(
      notification.alerts.filter((labels) => matchAll(matchers, labels)),
      (labels) => (this.#isHeartbeat(labels) ? 'heartbeats' : 'alerts'),
    )
    for (const name of at >= from ? namesOf(heartbeats) : [])
      this.heartbeats.set(name, (this.heartbeats.get(name) ?? 0) + 1)
    if (alerts.length === 0 && matchers.length + heartbeats.length > 0) return
    const counted = { at, isCall, hour: this.calendar.hourOf(at), isEscalation: isFiring && step !== undefined }
    this.calendar.add(at)
    this.total.addNotification(counted)
    this.#receiver(receiver).addNotification(counted)
    for (const name of namesOf(alerts)) {
      const { counts, receivers } = this.#alert(name)
      counts.addNotification(counted)
      if (at >= from) receivers.add(receiver)
    }
    if (at < from) return
    for (const labels of alerts) this.#alert(labels.get('alertname')).symptoms.addNotification(labels)
    const isCounted = (labels: LabelSet): boolean => matchAll(matchers, labels) && !this.#isHeartbeat(labels)
    for (const name of namesOf(causes.filter(isCounted))) this.#alert(name).caused++
    for (const labels of kind === 'group' ? added.filter(isCounted) : [])
      this.#alert(labels.get('alertname')).symptoms.addFirstNotification(notification, labels)
  }

  /** Returns how many selected notifications an integration accepted in the period, and when it last accepted any. */
  acceptedBy(receiver: string, integration: string): Accepted {
    return this.#accepted.get(receiver)?.get(integration) ?? { count: 0, lastAt: 0 }
  }

  /** Whether an alert fired at a time, and no integration was ever notified of that firing. */
  isUnreached(fingerprint: string, at: Instant): boolean {
    return this.#unreached.get(fingerprint)?.some(({ from, to }) => from <= at && at <= to) ?? false
  }

  /** Returns what no alert has reached or matched. */
  unused(): WireReport['unused'] {
    const reached = new Set([...this.#accepted.keys(), ...this.reach.routes.values().map(({ receiver }) => receiver)])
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
        .unusedIn(this.#options)
        .map(({ id, matchers }) => ({ id, matchers: formatMatchers(matchers) })),
    }
  }

  #isHeartbeat(labels: LabelSet): boolean {
    const { heartbeats } = this.#options.config
    return isHeartbeatName(labels.get('alertname')) || heartbeats.some(({ matchers }) => matchAll(matchers, labels))
  }

  #alert(name: string): AlertRow {
    const { from, to, historyStart } = this.#options
    const row = this.alerts.get(name) ?? {
      counts: new Counts(this.#options),
      symptoms: new Symptoms({ from: Math.max(from, historyStart), to }),
      receivers: new Set<string>(),
      caused: 0,
    }
    this.alerts.set(name, row)
    return row
  }

  #receiver(name: string): Counts {
    const row = this.receivers.get(name) ?? new Counts(this.#options)
    this.receivers.set(name, row)
    return row
  }
}

function namesOf(alerts: readonly LabelSet[]): ReadonlySet<string> {
  return new Set(alerts.map((labels) => labels.get('alertname')))
}
