// People who only look. What a member says to them becomes a statement of the trace, which the oracle judges.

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
} from './api.ts'
import type { Member } from './member.ts'
import type { Receivers } from './receivers.ts'
import { rotaOf, type Step, teams } from './scenario.ts'
import { type Countdown, type Explanation, endpointOf, type LinkPage, type Look, type Trace } from './trace.ts'
import type { World } from './world.ts'

interface ReadersOptions {
  readonly world: World
  readonly members: readonly Member[]
  readonly receivers: Receivers
}

interface WireGroups {
  readonly alerts: readonly WireAlert[]
  readonly groups: readonly { receiver: string; alerts: readonly string[]; nextNotification?: string }[]
}

interface WireEntry extends Record<'at' | 'kind' | 'receiver' | 'integration' | 'text', string> {
  readonly alerts: readonly WireAlert[]
  readonly isSentByOther?: boolean
}

export class Readers {
  readonly explanations: Explanation[] = []
  readonly countdowns: Countdown[] = []
  readonly pages: LinkPage[] = []
  readonly #options: ReadersOptions

  constructor(options: ReadersOptions) {
    this.#options = options
  }

  async take(step: Step, member: Member): Promise<void> {
    if (step.do === 'explain') await this.#explain(member, step)
    if (step.do === 'read') await this.#read(member, step)
    if (step.do === 'glance' && (await member.call('GET /-/ready')) !== undefined) await this.#glance(member)
  }

  async look(member: Member): Promise<Look> {
    const silences = await activeSilences(member)
    return {
      at: this.#now,
      member: member.index,
      firing: (await firingAlerts(member)).map(nameOf),
      silenced: silences.map(alertOf),
      withoutOption: silences.filter(({ annotations }) => !annotations?.tocsin_expire_when_idle).map(({ id }) => id),
    }
  }

  /** The API lists only the first alerts of each. */
  async deadLetters(): Promise<Trace['deadLetters']> {
    return (await deadLetters(this.#options.members[0])).map((letter) => ({
      endpoint: endpointOf(letter),
      alerts: letter.alertCount > letter.alerts.length ? Object.keys(teams) : letter.alerts.map(nameOf),
    }))
  }

  async histories(): Promise<Trace['histories']> {
    const kinds = ['sent', 'unnecessary', 'held'].map((each) => `&kind=notification+${each}`)
    const path = `${own}/history?limit=1000${kinds.join('')}`
    const pages = await Promise.all(
      this.#options.members.map((each) => each.call<{ entries: WireEntry[] }>(`GET ${path}`)),
    )
    return pages.map((page) =>
      (page?.entries ?? []).map(({ at, kind, receiver, integration, alerts, isSentByOther = false, text }) => ({
        at: Date.parse(at),
        kind,
        isSentByOther,
        text,
        endpoint: `${rotaOf(receiver)}/${integration.replace('[0]', '').replace('[1]', '2')}`,
        alerts: alerts.map(nameOf),
      })),
    )
  }

  get #now(): number {
    return this.#options.world.clock.now()
  }

  async #glance(member: Member): Promise<void> {
    const asked = { askedAt: this.#now, member: member.index }
    const { groups = [], alerts = [] } = (await member.call<WireGroups>(`GET ${own}/groups`)) ?? {}
    for (const { receiver, nextNotification, alerts: fingerprints } of groups) {
      const names = alerts.filter(({ fingerprint }) => fingerprints.includes(fingerprint)).map(nameOf)
      if (nextNotification)
        this.countdowns.push({ ...asked, receiver, alerts: names, at: Date.parse(nextNotification) })
    }
    const linked = this.#options.receivers.messages.filter(({ link }) => link !== undefined)
    for (const [link = '', message] of new Map(linked.map((each) => [each.link, each]))) {
      const page = await linkPage(member, link)
      if (page === undefined) continue
      const notified = [
        ...page.notified.map(({ receiver, at }) => ({ receiver: rotaOf(receiver), at: Date.parse(at) })),
        ...page.notifiedEarlier.map((receiver) => ({ receiver: rotaOf(receiver) })),
      ]
      this.pages.push({ ...asked, message, alerts: page.alerts.map(nameOf), notified })
    }
  }

  async #explain(member: Member, { alert, offset }: { alert: string; offset: number }): Promise<void> {
    const askedAt = this.#now
    const at = askedAt + offset * 1000
    const answer = await member.call<Explanation['answer']>(`GET ${explainPath(alert, at)}`)
    if (answer !== undefined) this.explanations.push({ askedAt, at, member: member.index, alert, answer })
  }

  async #read(member: Member, { alert, offset }: { alert: string; offset: number }): Promise<void> {
    const explain = explainPath(alert, this.#now + offset * 1000)
    const others = ['groups', 'operation', 'dead-letters', 'acknowledgements'].map((path) => `${own}/${path}`)
    for (const path of [explain, ...others, '/api/v2/alerts/groups', '/metrics']) await member.call(`GET ${path}`)
  }
}

function explainPath(alert: string, at: number): string {
  return `${own}/explain?labels=${encodeURIComponent(`alertname="${alert}",team="${teams[alert]}"`)}&at=${iso(at)}`
}
