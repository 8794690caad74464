// An installation whose days pass quickly: what Prometheus and the people on call do in each hour.

import { readFile, writeFile } from 'node:fs/promises'
import { stripTypeScriptTypes } from 'node:module'
import { join } from 'node:path'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { hour } from '../../../src/model/time/instant.ts'
import { send } from '../load/load.ts'
import { postRequest } from '../load/request.ts'
import { alertsOf, alertsPerRule, labelsOf } from '../load/rule-alerts.ts'
import type { Server } from '../stage/server.ts'
import type { Stage, Start } from '../stage/stage.ts'

/** How long the alerts of a rule fire, in hours. */
const lifetime = 25

/** How often they are sent, in hours. */
const resendInterval = 5

export const retentionDays = 20

export class Installation {
  readonly #stage: Stage
  readonly #sinkUrl: string
  readonly #rulesPerHour: number
  /** When each hour so far has begun. */
  readonly #hours: number[] = []
  #silenceToExpire: string | undefined

  /** @param alerts how many fire at a time */
  constructor(stage: Stage, sinkUrl: string, alerts: number) {
    this.#stage = stage
    this.#sinkUrl = sinkUrl
    this.#rulesPerHour = alerts / alertsPerRule / lifetime
  }

  /** The paths of what someone asks about a rule that has been firing for half a day. */
  get questions(): Readonly<Record<'search' | 'explain', string>> {
    const rule = Math.floor(((this.#hours.length - 12) * this.#rulesPerHour) / 5) * 5
    const filter = encodeURIComponent(`alertname="Rule${rule}"`)
    return {
      search: `/api/tocsin/v1/history?filter=${filter}`,
      explain: `/api/tocsin/v1/explain?labels=${encodeURIComponent(`${LabelSet.fromRecord(labelsOf(rule, 1))}`)}`,
    }
  }

  /** How to start a server at the present hour. */
  async start(): Promise<Required<Start>> {
    // Reading TypeScript would add to the server's memory and start.
    const preload = join((await this.#stage.files('', 'clock')).path, 'skipping-clock.mjs')
    const source = await readFile(join(import.meta.dirname, '../stage/processes/skipping-clock.ts'), 'utf8')
    await writeFile(preload, stripTypeScriptTypes(source))
    return {
      configuration: this.#configuration,
      flags: [`--history.retention=${retentionDays * 24}h`, '--log.level=warn'],
      program: [
        'env',
        `NODE_OPTIONS=--import=${preload}`,
        `HOURS_SKIPPED=${this.#hours.length}`,
        ...this.#stage.program,
      ],
    }
  }

  /**
   * Plays a day, which ends with a reload and a look at the web page.
   * @param directory that of the server
   */
  async playDay(server: Server, directory: string): Promise<void> {
    for (let count = 0; count < 24; count++) await this.#playHour(server)
    await this.#stage.files(this.#configuration, directory)
    await send({ port: server.port, requests: [postRequest('/-/reload', '')] })
    for (const path of ['/api/tocsin/v1/groups', '/api/v2/silences', '/metrics', ...Object.values(this.questions)])
      await server.get(path)
  }

  async #playHour(server: Server): Promise<void> {
    const now = Date.now() + this.#hours.length * hour
    const present = this.#hours.push(now) - 1
    const requests: Buffer[] = []
    for (let age = 0; age <= Math.min(lifetime, present); age += resendInterval) {
      const endsAt = age === lifetime ? now : now + 2 * resendInterval * hour
      for (const rule of this.#rulesOf(present - age))
        requests.push(alertsOf(rule, this.#hours[present - age] ?? now, endsAt))
    }
    await send({ port: server.port, requests, connections: 1 })
    for (const rule of present < 4 ? [] : this.#rulesOf(present - 4)) await this.#answer(server, rule, now)
    // Work that is under way must not see an hour pass.
    await server.settled(15)
    process.kill(server.pid, 'SIGUSR2')
    await server.settled(15)
  }

  #rulesOf(hourNumber: number): readonly number[] {
    return Array.from({ length: this.#rulesPerHour }, (_, index) => hourNumber * this.#rulesPerHour + index)
  }

  /**
   * Half of the critical rules are acknowledged. Every fourth rule is silenced, and half of these silences are expired
   * early.
   */
  async #answer({ port }: Server, rule: number, now: number): Promise<void> {
    const call = async (method: string, path: string, body?: object): Promise<string> => {
      const json = body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }
      const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, ...json })
      if (!response.ok) throw new Error(`${method} ${path}: ${await response.text()}`)
      return response.text()
    }
    const who = { createdBy: 'on-call', comment: `ticket ${rule}` }
    if (rule % 10 === 0) {
      const fingerprints = Array.from(
        { length: alertsPerRule },
        (_, pod) => LabelSet.fromRecord(labelsOf(rule, pod)).fingerprint,
      )
      await call('POST', '/api/tocsin/v1/acknowledgements', { ...who, fingerprints })
    }
    if (rule % 4 !== 1) return
    if (this.#silenceToExpire) await call('DELETE', `/api/v2/silence/${this.#silenceToExpire}`)
    const matchers = [{ name: 'pod', value: `service-${rule}-.+`, isRegex: true }]
    const made = await call('POST', '/api/v2/silences', {
      ...who,
      matchers,
      startsAt: new Date(now),
      endsAt: new Date(now + 8 * hour),
    })
    this.#silenceToExpire = rule % 8 === 1 ? JSON.parse(made).silenceID : undefined
  }

  /**
   * Critical alerts go to a rota with two steps, and the others to a chat with a rate limit. One route changes each
   * day. JSON is YAML.
   */
  get #configuration(): string {
    const shifts = ['a', 'b', 'c']
    const receiver = (name: string) => ({
      name,
      acknowledge_links: true,
      webhook_configs: [{ url: `${this.#sinkUrl}/${name}` }],
    })
    const onCall = {
      matchers: ['severity="critical"'],
      escalate: [
        { after: '1h', receiver: 'second' },
        { after: '6h', receiver: 'lead' },
      ],
      routes: shifts.map((name) => ({ receiver: name, active_time_intervals: [name], continue: true })),
    }
    const teams = Array.from({ length: 80 }, (_, team) => ({ matchers: [`team="team-${team}"`] }))
    return JSON.stringify({
      route: {
        receiver: 'chat',
        group_by: ['alertname'],
        group_interval: '1h',
        repeat_interval: '12h',
        routes: [{ matchers: [`release=~"${this.#hours.length}-.+"`] }, onCall, ...teams],
      },
      receivers: [
        { ...receiver('chat'), rate_limit: { notifications: 2 * this.#rulesPerHour, per: '2h' } },
        ...[...shifts, 'second', 'lead'].map(receiver),
      ],
      time_intervals: shifts.map((name, index) => ({
        name,
        time_intervals: [
          {
            location: 'Europe/Zurich',
            recurrence: { rrule: 'FREQ=DAILY;INTERVAL=3', start: `2026-01-0${index + 1}T09:00`, duration: '1d' },
          },
        ],
      })),
    })
  }
}
