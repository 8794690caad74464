// How CPU time grows: for one alert, one notification and one silence, with few and with many of them in the server.

import { setTimeout as sleep } from 'node:timers/promises'
import type { RouterKind } from '../../support/processes/alert-router.ts'
import { send } from '../load/load.ts'
import { alertBatches } from '../load/prometheus-alerts.ts'
import { type ListedSilence, silenceChanges, silenceRequests } from '../load/silence-requests.ts'
import type { RunOptions } from '../rounds.ts'
import type { Form } from '../scenario.ts'
import type { Server } from '../stage/server.ts'
import { Stage } from '../stage/stage.ts'

/** One plot, with a point for each amount. */
export interface Growth {
  readonly name: string
  readonly title: string
  /** What the horizontal axis counts. */
  readonly amount: string
  /** The unit of work that the CPU time on the vertical axis is for, in microseconds. */
  readonly per: string
}

/** Microseconds of CPU time at one amount, with a value for each round. */
export interface GrowthPoint {
  readonly amount: number
  readonly values: readonly number[]
}

export interface GrowthResult extends Growth {
  /** Which rounds failed, and why. Their points are missing. */
  readonly faults: readonly string[]
  readonly of: Readonly<Partial<Record<RouterKind, readonly GrowthPoint[]>>>
}

/** Microseconds, by the name of the plot and then by the amount. */
type Costs = ReadonlyMap<string, ReadonlyMap<number, number>>

interface Study {
  readonly plots: readonly Growth[]
  readonly amounts: Readonly<Record<Form, readonly number[]>>
  /** Measures one server. */
  costs(stage: Stage, amounts: readonly number[]): Promise<Costs>
}

const quiet = `
route: { receiver: none, group_by: [alertname], group_wait: 1h }
receivers: [{ name: none }]
`

/** A million alerts are thus in 50,000 groups. */
const alertsPerGroup = 20

const alerts: Study = {
  plots: [
    { name: 'alerts-new', title: 'Receiving a new alert', amount: 'alerts in the server', per: 'alert' },
    { name: 'alerts-resent', title: 'Receiving a resent alert', amount: 'alerts in the server', per: 'alert' },
  ],
  amounts: { full: [10_000, 100_000, 300_000, 1_000_000], short: [3_000, 10_000] },
  async costs(stage, amounts) {
    const server = await stage.start({ configuration: quiet.replace('[alertname]', '[service]') })
    const labels = (index: number) => ({ service: `service-${Math.floor(index / alertsPerGroup)}` })
    const startsAt = Date.now()
    const fresh = new Map<number, number>()
    const resent = new Map<number, number>()
    const post = async (from: number, count: number, later = 0): Promise<void> => {
      const endsAt = startsAt + 3_600_000 + later
      const requests = alertBatches({ from, count, batchSize: 256, startsAt, endsAt, labels })
      await send({ port: server.port, requests })
    }
    const taken = async (from: number, count: number, later = 0): Promise<number> => {
      await server.settled()
      const before = server.cpu()
      await post(from, count, later)
      await sleep(1000) // Tocsin writes resends and its history a second later
      await server.settled()
      return ((server.cpu() - before) / count) * 1e6
    }
    let there = 2_000
    await taken(0, there) // warms up
    for (const amount of amounts) {
      // Only the last batch is measured. The others are made in parts, since all requests at once would not fit in memory.
      const measured = Math.min(10_000, amount - there)
      while (there < amount - measured) {
        const part = Math.min(20_000, amount - measured - there)
        await post(there, part)
        there += part
      }
      fresh.set(amount, await taken(there, measured))
      resent.set(amount, await taken(there, measured, 15_000))
      there = amount
    }
    return new Map([
      ['alerts-new', fresh],
      ['alerts-resent', resent],
    ])
  },
}

const groups: Study = {
  plots: [{ name: 'groups', title: 'Notifying a group again', amount: 'groups in the server', per: 'notification' }],
  amounts: { full: [100, 1_000, 10_000], short: [100, 1_000] },
  async costs(stage, amounts) {
    const costs = new Map<number, number>()
    for (const amount of amounts) {
      const sink = await stage.sink()
      // A thousand notifications a second in each case, so that only the number of groups differs.
      const interval = amount / 1000
      const server = await stage.start({
        configuration: `
route: { receiver: team, group_by: [pod], group_wait: 1s, group_interval: ${interval * 1000}ms, repeat_interval: ${interval * 500}ms }
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url}/team', send_resolved: false }] }]
`,
      })
      await send({ port: server.port, requests: alertBatches({ count: amount, batchSize: 250 }) })
      await sink.reached({ path: '/team', groups: amount }, 60)
      await sleep(Math.max(interval, 3) * 1000) // warms up
      const seconds = stage.form === 'short' ? 3 : Math.max(10, 2 * interval)
      const arrived = (await sink.arrivals()).length
      const before = server.cpu()
      await sleep(seconds * 1000)
      const cpu = server.cpu() - before
      costs.set(amount, (cpu / ((await sink.arrivals()).length - arrived)) * 1e6)
      await server.stop()
    }
    return new Map([['groups', costs]])
  },
}

const silences: Study = {
  plots: [
    { name: 'silences-changed', title: 'Changing a silence', amount: 'silences in the server', per: 'silence' },
    {
      name: 'silences-decided',
      title: 'Receiving an alert, and reading it with its silences',
      amount: 'silences in the server',
      per: 'alert',
    },
  ],
  amounts: { full: [100, 1_000, 10_000], short: [100, 1_000] },
  async costs(stage, amounts) {
    const changed = new Map<number, number>()
    const decided = new Map<number, number>()
    const asked = 2_000
    for (const amount of amounts) {
      const server = await stage.start({ configuration: quiet })
      await send({ port: server.port, requests: silenceRequests({ count: amount, matching: 0 }) })
      const listed = await silencesListed(server)
      await changeSilences(server, silenceChanges(listed, 300)) // warms up
      const changes = silenceChanges(listed, 1_000)
      changed.set(amount, ((await changeSilences(server, changes)) / changes.length) * 1e6)
      const after = (await silencesListed(server)).length
      if (after !== amount) throw new Error(`${amount} silences were changed, and ${after} are there`)

      const alertsFirst = alertBatches({ from: asked, count: asked, batchSize: 250 })
      const alertsThen = alertBatches({ count: asked, batchSize: 250 })
      await send({ port: server.port, requests: alertsFirst })
      await server.get('/api/v2/alerts?filter=pod%3D%22checkout-backend-0%22')
      await server.settled()
      const before = server.cpu()
      await send({ port: server.port, requests: alertsThen })
      await server.get('/api/v2/alerts')
      await server.settled()
      decided.set(amount, ((server.cpu() - before) / asked) * 1e6)
      await server.stop()
    }
    return new Map([
      ['silences-changed', changed],
      ['silences-decided', decided],
    ])
  },
}

async function silencesListed(server: Server): Promise<readonly ListedSilence[]> {
  return JSON.parse((await server.read('/api/v2/silences')).toString()) as readonly ListedSilence[] // as the API has it
}

/** Returns the CPU time in seconds. */
async function changeSilences(server: Server, requests: readonly Buffer[]): Promise<number> {
  await server.settled()
  const before = server.cpu()
  await send({ port: server.port, requests })
  await server.settled()
  return server.cpu() - before
}

/** Measures the servers in turn, each in new processes. */
export async function measureGrowth({
  form,
  rounds,
  programs,
  progress,
  interrupted,
}: RunOptions): Promise<readonly GrowthResult[]> {
  const results: GrowthResult[] = []
  for (const study of [alerts, groups, silences]) {
    const amounts = study.amounts[form]
    const measured = new Map<RouterKind, Costs[]>()
    const faults: string[] = []
    for (let round = 1; round <= rounds; round++) {
      for (const [kind, program] of programs) {
        interrupted.throwIfAborted()
        await using stage = new Stage({ kind, form, program })
        stage.disposeOnAbort(interrupted)
        try {
          const costs = await study.costs(stage, amounts)
          measured.set(kind, [...(measured.get(kind) ?? []), costs])
          for (const [name, points] of costs) {
            const summary = [...points].map(([amount, cost]) => `${amount}: ${cost.toFixed(1)} µs`).join(', ')
            progress(`growth of ${name} ${kind} ${round}/${rounds}: ${summary}`)
          }
        } catch (error) {
          faults.push(`growth of ${study.plots[0]?.name} ${kind} ${round}/${rounds}: ${(error as Error).message}`)
          progress(`FAULT ${faults.at(-1)}`)
        }
      }
    }
    for (const plot of study.plots) results.push({ ...plot, faults, of: pointsOf(plot.name, amounts, measured) })
  }
  return results
}

function pointsOf(name: string, amounts: readonly number[], measured: ReadonlyMap<RouterKind, readonly Costs[]>) {
  return Object.fromEntries(
    [...measured].map(([kind, rounds]) => [
      kind,
      amounts.map((amount) => ({ amount, values: rounds.flatMap((costs) => costs.get(name)?.get(amount) ?? []) })),
    ]),
  )
}
