// The clients of a scenario: Prometheus, people and their tools. What a member confirms to them becomes a fact of the
// trace.

import { randomNumbers } from '../support/random.ts'
import {
  activeSilences,
  alertOf,
  deadLetters,
  firingAlerts,
  iso,
  linkPage,
  nameOf,
  own,
  type WireAlert,
  type WireSilence,
} from './api.ts'
import type { Member } from './member.ts'
import { Prometheus } from './prometheus.ts'
import type { Receivers } from './receivers.ts'
import { configuredName, originalName, rotaOf, type Scenario, type Step, scheduleOf, teams } from './scenario.ts'
import type { Fact, Fault, TraceEvent } from './trace.ts'
import type { World } from './world.ts'

interface ClientsOptions {
  readonly scenario: Scenario
  readonly world: World
  readonly members: readonly Member[]
  readonly events: TraceEvent[]
  readonly receivers: Receivers
}

export class Clients {
  readonly #posted = new Map<string, { isFiring: boolean; startsAt: number | undefined; until: number }>()
  readonly #options: ClientsOptions
  readonly #prometheus: Prometheus | undefined
  readonly #latency = randomNumbers(2)
  #schedule: { readonly id: string; readonly alert: string } | undefined

  constructor(options: ClientsOptions) {
    const { prometheus } = options.scenario
    this.#options = options
    this.#prometheus = prometheus && new Prometheus(prometheus, this.#now)
  }

  get faults(): readonly Fault[] {
    return this.#prometheus?.faults ?? []
  }

  /** Lets time pass, in which Prometheus evaluates its rules. Each request takes some milliseconds. */
  async until(instant: number): Promise<void> {
    const { world, members, scenario } = this.#options
    const prometheus = this.#prometheus
    while (prometheus && prometheus.nextEvaluation < instant) {
      const evaluatedAt = prometheus.nextEvaluation
      const post = prometheus.evaluate()
      if (post === undefined) continue
      const { alert, startsAt, endsAt } = post
      await world.until(Math.max(this.#now, evaluatedAt) + 1 + this.#latency(30))
      const reached = members.filter(({ isUp, index }) => isUp && index === (scenario.prometheus?.reaches ?? index))
      this.#confirm(reached, { kind: 'alert', id: alert, alert, until: endsAt, startsAt })
      for (const member of this.#latency(2) === 0 ? reached : reached.toReversed()) {
        await send(member, alert, { startsAt: iso(startsAt), endsAt: iso(endsAt) })
        await world.until(this.#now + 1 + this.#latency(3))
      }
    }
    await world.until(prometheus ? Math.max(instant, this.#now) : instant)
  }

  /** @param isConnected false during a partition */
  async take(step: Step, member: Member, isConnected: boolean): Promise<void> {
    const prometheus = this.#prometheus
    if (step.do === 'stop prometheus') return prometheus?.stop()
    if (step.do === 'start prometheus') return prometheus?.start(this.#now)
    if (prometheus && step.do === 'fire') return prometheus.beginFault(step.alert, this.#now, (step.age ?? 0) * 1000)
    if (prometheus && step.do === 'resolve') return prometheus.endFault(step.alert, this.#now)
    if (step.do === 'fire' || step.do === 'resolve' || step.do === 'post again') return this.#post(step.alert, step.do)
    if (!member.isUp) return
    // No promise says which of two concurrent changes of a schedule and its silences wins.
    const mayChangeSchedule = isConnected && this.#options.members.every(({ isUp }) => isUp)
    if (step.do === 'silence') await this.#silence(member, step)
    if (step.do === 'extend silence') await this.#extend(member, step)
    if (step.do === 'expire silence') await this.#expire(member, step.alert, mayChangeSchedule)
    if (step.do === 'acknowledge') {
      const named = (await firingAlerts(member)).filter((each) => nameOf(each) === step.alert)
      await this.#acknowledge(member, named, step.for)
    }
    if (step.do === 'follow link') await this.#followLink(member, step)
    if (step.do === 'escalate now') await this.#escalate(member, step.alert)
    if (step.do === 'remove acknowledgement') await this.#removeAcknowledgement(member, step.alert)
    if (step.do === 'schedule' && !this.#schedule && mayChangeSchedule) await this.#saveSchedule(member, step.alert)
    if (step.do === 'edit schedule' && this.#schedule && mayChangeSchedule)
      await this.#saveSchedule(member, this.#schedule.alert)
    if (step.do === 'resend') await this.#resend(member)
    if (step.do === 'override') await this.#override(member, step)
    if (step.do === 'remove override') await this.#removeOverride(member)
  }

  get #now(): number {
    return this.#options.world.clock.now()
  }

  #confirm(members: readonly Member[], fact: Fact, at = this.#now): void {
    this.#options.events.push({ ...fact, at, type: 'accepted', members: members.map(({ index }) => index) })
  }

  /** Posts to all members that run. */
  async #post(alert: string, what: 'fire' | 'resolve' | 'post again'): Promise<void> {
    const { lifetime, isUntimed } = this.#options.scenario
    const members = this.#options.members.filter(({ isUp }) => isUp)
    const at = this.#now
    const last = this.#posted.get(alert)
    const isAgain = what === 'post again'
    // A client that has fallen silent begins a new episode.
    if (isAgain && (last === undefined || (last.isFiring && last.until <= at))) return
    const isFiring = isAgain ? last?.isFiring === true : what === 'fire'
    const startsAt = isAgain || !isFiring ? last?.startsAt : at
    const until = isFiring ? at + lifetime * 1000 : (isAgain && last?.until) || at
    const start = isUntimed || startsAt === undefined || !(isFiring || isAgain) ? {} : { startsAt: iso(startsAt) }
    const times = { ...start, ...(!(isFiring && isUntimed) && { endsAt: iso(until) }) }
    this.#posted.set(alert, { isFiring, startsAt, until })
    this.#confirm(members, { kind: 'alert', id: alert, alert, until, ...(start.startsAt && { startsAt }) }, at)
    for (const member of members) await send(member, alert, times)
  }

  #silence(member: Member, { alert, for: seconds }: { alert: string; for: number }): Promise<void> {
    const silence = { ...silenceFor(alert), startsAt: iso(this.#now) }
    return this.#saveSilence(member, { ...silence, annotations: { tocsin_expire_when_idle: '0' } }, alert, seconds)
  }

  /** As kthxbye does, which knows no annotations. */
  async #extend(member: Member, { alert, for: seconds }: { alert: string; for: number }): Promise<void> {
    const found = (await activeSilences(member)).find((each) => alertOf(each) === alert && !isScheduled(each))
    if (found !== undefined) await this.#saveSilence(member, { ...found, annotations: undefined }, alert, seconds)
  }

  async #saveSilence(member: Member, silence: object, alert: string, seconds: number): Promise<void> {
    const until = this.#now + seconds * 1000
    const saved = await member.call<{ silenceID: string }>('POST /api/v2/silences', { ...silence, endsAt: iso(until) })
    if (saved !== undefined) this.#confirm([member], { kind: 'silence', id: saved.silenceID, alert, until })
  }

  async #expire(member: Member, alert: string, mayChangeSchedule: boolean): Promise<void> {
    const found = (await activeSilences(member)).find(
      (each) => alertOf(each) === alert && (mayChangeSchedule || !isScheduled(each)),
    )
    if (found === undefined || (await member.call(`DELETE /api/v2/silence/${found.id}`)) === undefined) return
    const occurrence = Date.parse(found.annotations?.tocsin_occurrence ?? '')
    const what = isScheduled(found)
      ? ({ kind: 'expired occurrence', id: `${occurrence}` } as const)
      : ({ kind: 'silence', id: found.id } as const)
    this.#confirm([member], { ...what, alert, until: this.#now })
  }

  async #acknowledge(member: Member, alerts: readonly WireAlert[], seconds = Number.POSITIVE_INFINITY): Promise<void> {
    const until = this.#now + seconds * 1000
    const fingerprints = alerts.map(({ fingerprint }) => fingerprint)
    const body = { fingerprints, createdBy: 'on-call', ...(Number.isFinite(until) && { endsAt: iso(until) }) }
    if (alerts.length === 0 || (await member.call(`POST ${own}/acknowledgements`, body)) === undefined) return
    for (const alert of alerts.map(nameOf))
      this.#confirm([member], { kind: 'acknowledgement', id: alert, alert, until })
  }

  async #followLink(member: Member, step: { alert: string; for?: number }): Promise<void> {
    const { messages } = this.#options.receivers
    const link = messages.findLast((each) => each.link !== undefined && each.firing.includes(step.alert))?.link
    if (link === undefined || (await member.call('GET /-/ready')) === undefined) return
    const offered = (await linkPage(member, link))?.unacknowledged ?? []
    const alerts = (await firingAlerts(member)).filter(({ fingerprint }) => offered.includes(fingerprint))
    await this.#acknowledge(member, alerts, step.for)
  }

  async #removeAcknowledgement(member: Member, alert: string): Promise<void> {
    const all = (await member.call<WireAlert[]>(`GET ${own}/acknowledgements`)) ?? []
    const found = all.find((each) => nameOf(each) === alert)
    if (found && (await member.call(`DELETE ${own}/acknowledgements?fingerprint=${found.fingerprint}`)) !== undefined)
      this.#confirm([member], { kind: 'acknowledgement', id: alert, alert, until: this.#now })
  }

  async #escalate(member: Member, alert: string): Promise<void> {
    const found = (await firingAlerts(member)).find((each) => nameOf(each) === alert)
    if (found === undefined || (await member.call('GET /-/ready')) === undefined) return
    const acknowledged = (await member.call<WireAlert[]>(`GET ${own}/acknowledgements`)) ?? []
    const at = this.#now
    const body = { fingerprints: [found.fingerprint], createdBy: 'on-call' }
    const steps = await member.call<{ receiver: string }[]>(`POST ${own}/escalations`, body)
    if (steps === undefined) return
    const receivers = steps.map(({ receiver }) => rotaOf(receiver))
    this.#options.events.push({ at, type: 'escalated', alert, member: member.index, receivers })
    if (acknowledged.some((each) => nameOf(each) === alert))
      this.#confirm([member], { kind: 'acknowledgement', id: alert, alert, until: at }, at)
  }

  async #saveSchedule(member: Member, alert: string): Promise<void> {
    const { every, duration } = scheduleOf(this.#options.scenario)
    const saved = await member.call<{ id: string }>(`POST ${own}/schedules`, {
      ...silenceFor(alert),
      id: this.#schedule?.id,
      comment: `saved at ${this.#now}`,
      cron: every === 3600 ? '0 * * * *' : `*/${every / 60} * * * *`,
      duration: `${duration}s`,
      annotations: { tocsin_expire_when_idle: '0', tocsin_renotify: 'false' },
    })
    if (saved === undefined) return
    this.#schedule = { id: saved.id, alert }
    this.#confirm([member], { kind: 'schedule', id: '', alert, until: Number.POSITIVE_INFINITY })
  }

  async #override(member: Member, step: { receiver: string; by: string; for: number }): Promise<void> {
    const { setup } = member
    const { name, rota } = setup?.receivers.find((each) => originalName(each.name) === step.receiver) ?? {}
    if (!setup || !name || !rota || rota.form === 'removed') return
    const query = `receiver=${configuredName(setup, name)}&to=${iso(this.#now + 1000)}`
    const [shift] = (await member.call<{ receiver: string }[]>(`GET ${own}/shifts?${query}`)) ?? []
    const until = this.#now + step.for * 1000
    const body = { receiver: shift?.receiver, by: `${name}-${step.by}`, endsAt: iso(until), createdBy: 'on-call' }
    const made = await member.call<WireOverride>(`POST ${own}/overrides`, body)
    if (made !== undefined && !made.kept) this.#confirm([member], { ...overrideFact(made), until })
  }

  async #removeOverride(member: Member): Promise<void> {
    const [first] = (await member.call<WireOverride[]>(`GET ${own}/overrides`)) ?? []
    if (first && (await member.call(`DELETE ${own}/overrides?id=${first.id}`)) !== undefined)
      this.#confirm([member], { ...overrideFact(first), until: this.#now })
  }

  async #resend(member: Member): Promise<void> {
    for (const { id } of await deadLetters(member)) {
      this.#options.events.push({ at: this.#now, type: 'resent' })
      // The person does not wait for a receiver that hangs.
      await member.call(`POST ${own}/dead-letters/resend`, { id }, 1000)
    }
  }
}

function send(member: Member, alert: string, times: object): Promise<unknown> {
  const labels = { alertname: alert, team: teams[alert] ?? 'none' }
  return member.call('POST /api/v2/alerts', [{ labels, generatorURL: 'http://prometheus.example', ...times }])
}

type WireOverride = Readonly<Record<'id' | 'receiver' | 'by', string>> & { readonly kept?: boolean }

function overrideFact({ id, receiver, by }: WireOverride): Omit<Fact, 'until'> {
  return { kind: 'override', id, alert: `${receiver} ${by}` }
}

function silenceFor(alert: string): object {
  return { matchers: [{ name: 'alertname', value: alert, isRegex: false }], createdBy: 'on-call', comment: 'work' }
}

function isScheduled({ annotations }: WireSilence): boolean {
  return annotations?.tocsin_schedule !== undefined
}
