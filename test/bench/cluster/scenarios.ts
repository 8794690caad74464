// What the benchmark of clusters measures. Each scenario opens its own site.

import { addressOf, setIsolated } from '../../support/cluster/namespaces.ts'
import { deliveryScenarios } from './delivery-scenarios.ts'
import { engineScenarios } from './engine-scenarios.ts'
import { type ClusterScenario, fire, fireOneByOne, lost, names, quantile, seconds } from './measure.ts'
import { operationScenarios } from './operation-scenarios.ts'
import { Site, sleep, until } from './site.ts'

export const clusterScenarios: Readonly<Record<string, ClusterScenario>> = {
  ...operationScenarios,
  ...engineScenarios,
  healthy: {
    title: '200 groups fire, change and resolve',
    async run(kind) {
      const alone = await (async () => {
        await using site = await Site.open({ kind, count: 1 })
        return await fireOneByOne(site, 'L', 200) // before the site is disposed of
      })()
      await using site = await Site.open({ kind })
      const first = await fireOneByOne(site, 'L', 200)
      const start = Date.now()
      await fire(site, 'A', 200)
      const groups = names('A', 200)
      // The last flush of a machine can be later than the last notification.
      await sleep(1000)
      await site.post(groups.flatMap((alertname) => ['1', '2'].map((n) => ({ alertname, n }))))
      await sleep(16_000)
      await site.post(groups.flatMap((alertname) => ['1', '2'].map((n) => ({ alertname, n, isResolved: true }))))
      await sleep(25_000)
      const due = ['1 firing', '1 firing, 2 firing', '1 resolved, 2 resolved']
      const steps = site.receiver.accepted('A').map(({ group, at, state }) => ({ group, at, step: due.indexOf(state) }))
      const stale = steps.filter((one) =>
        steps.some(({ group, at, step }) => group === one.group && at < one.at && step > one.step),
      )
      const states = new Set(site.receiver.accepted('A').map(({ group, state }) => `${group} ${state}`)).size
      return {
        'missing states': 600 - states,
        'sent twice': site.receiver.duplicates('A'),
        stale: stale.length,
        early: steps.filter(({ at, step }) => at < start + 1000 + step * 15_000).length,
        'later than one alone, p50': `${quantile(first, 0.5) - quantile(alone, 0.5)} ms`,
        p99: `${quantile(first, 0.99) - quantile(alone, 0.99)} ms`,
      }
    },
  },
  storm: {
    title: '1,000 groups at once, right after the start and three more times; peer timeout 15 s',
    async run(kind) {
      await using site = await Site.open({ kind, peerTimeout: 15, groupInterval: 60 })
      const took: string[] = []
      for (const storm of names('S', 4)) {
        took.push(seconds(Math.max(...(await fire(site, `${storm}.`, 1000))) / 1000))
        await sleep(2000)
      }
      // The last machine would notify after two peer timeouts.
      await sleep(31_000)
      const duplicates = site.receiver.duplicates('S')
      return {
        lost: lost(site, 'S', 4000),
        'sent twice': duplicates,
        'the last after, including the group wait of 1 s': took.join(' / '),
      }
    },
  },
  silence: {
    title: 'ten silences, each created on one machine and expired on another',
    async run(kind) {
      await using site = await Site.open({ kind })
      const created: number[] = []
      const expired: number[] = []
      for (const name of names('Q', 10)) {
        const id = await site.silence(0, name)
        const isEverywhere = (state: string) => async (): Promise<boolean> => {
          const silences = (await Promise.all(
            site.machines.map((machine) => site.get(machine, `/api/v2/silence/${id}`).catch(() => undefined)),
          )) as (Silence | undefined)[]
          return silences.every((silence) => silence?.status?.state === state)
        }
        created.push((await until(isEverywhere('active'))) ?? Number.NaN)
        await fetch(`http://${addressOf(1)}:9093/api/v2/silence/${id}`, { method: 'DELETE' })
        expired.push((await until(isEverywhere('expired'))) ?? Number.NaN)
      }
      for (const name of names('V', 10)) await site.silence(0, name)
      await site.post(names('V', 10).map((alertname) => ({ alertname })))
      await sleep(12_000)
      const times = (values: readonly number[]): string =>
        `${quantile(values, 0.5)} s, at most ${Math.max(...values)} s`
      return {
        'created everywhere after': times(created),
        'expired everywhere after': times(expired),
        'sent although silenced': site.receiver.accepted('V').length,
      }
    },
  },
  ...deliveryScenarios,
  partition: {
    title: 'one machine is cut off from the others while 50 groups fire',
    async run(kind) {
      await using site = await Site.open({ kind })
      setIsolated(0, true)
      await sleep(8000)
      await fire(site, 'P', 50)
      await sleep(8000)
      const here = await site.silence(0, 'X')
      const there = await site.silence(1, 'Y')
      const duplicates = site.receiver.duplicates('P')
      setIsolated(0, false)
      const isMerged = async (): Promise<boolean> => {
        const lists = (await Promise.all(
          site.machines.map((machine) => site.get(machine, '/api/v2/silences')),
        )) as Silence[][]
        return lists.every((list) => [here, there].every((id) => list.some((silence) => silence.id === id)))
      }
      const merged = await until(isMerged, 40_000)
      await site.ready()
      await fire(site, 'H', 50)
      await sleep(6000)
      return {
        lost: lost(site, 'P', 50),
        'sent by both sides': duplicates,
        'silences everywhere after': seconds(merged),
        'sent twice afterwards': site.receiver.duplicates('H'),
      }
    },
  },
  asleep: {
    title: 'one machine is suspended for a minute while 50 groups fire',
    async run(kind) {
      await using site = await Site.open({ kind, groupInterval: 20 })
      const groups = names('W', 50)
      await site.post(groups.map((alertname) => ({ alertname })))
      site.setSuspended(0, true)
      await sleep(15_000)
      await site.post(groups.map((alertname) => ({ alertname, n: '2' })))
      await sleep(40_000)
      site.setSuspended(0, false)
      await sleep(30_000)
      const states = new Set(site.receiver.accepted('W').map(({ group, state }) => `${group} ${state}`)).size
      return { 'missing states': 100 - states, 'sent twice': site.receiver.duplicates('W') }
    },
  },
  power: {
    title: 'all machines are killed at once after 50 groups and 12 silences',
    async run(kind) {
      await using site = await Site.open({ kind })
      await fire(site, 'O', 50)
      for (const name of names('Z', 12)) await site.silence(1, name)
      await sleep(500)
      await Promise.all(site.machines.map((machine) => site.kill(machine)))
      for (const machine of site.machines) site.start(machine)
      const sent = await until(async () => {
        await site.post([{ alertname: 'N' }])
        await sleep(50)
        return lost(site, 'N', 1) === 0
      })
      await site.ready()
      await site.post(names('O', 50).map((alertname) => ({ alertname })))
      await sleep(12_000)
      const silences = (await site.get(0, '/api/v2/silences')) as readonly unknown[]
      return {
        'sent again': site.receiver.duplicates('O'),
        'silences lost': 12 - silences.length,
        'a new group sent after': seconds(sent),
      }
    },
  },
  scattered: {
    title: 'each machine receives another alert of 20 groups',
    async run(kind) {
      await using site = await Site.open({ kind })
      const groups = names('E', 20)
      await Promise.all(
        site.machines.map((machine) =>
          site.post(
            groups.map((alertname) => ({ alertname, n: `${machine}` })),
            [machine],
          ),
        ),
      )
      await sleep(12_000)
      const accepted = site.receiver.accepted('E')
      const complete = accepted.filter(({ state }) => state.split(', ').length === 3).length
      const lists = (await Promise.all(
        site.machines.map((machine) => site.get(machine, '/api/v2/alerts')),
      )) as unknown[][]
      return { notifications: accepted.length, complete, 'alerts shown': lists.map(({ length }) => length).join(' ') }
    },
  },
  clock: {
    title: "one machine's clock is 10 min behind, ahead, then right; each time, 20 groups fire and resolve",
    async run(kind) {
      await using site = await Site.open({ kind, clockError: -600_000 })
      const silenced = names('Z', 12)
      // By either wrong time, these silences are not active.
      for (const name of silenced) await site.silence(1, name, 300_000)
      for (const [round, nextError] of [600_000, 0, 0].entries()) {
        const groups = names(`C${round}.`, 20)
        await fire(site, `C${round}.`, 20)
        await site.post([...groups, ...silenced].map((alertname) => ({ alertname })))
        await sleep(3000)
        site.setClockError(nextError)
        await sleep(15_000)
        await site.post(groups.map((alertname) => ({ alertname, isResolved: true })))
      }
      await sleep(25_000)
      const duplicates = site.receiver.duplicates('C')
      return {
        'missing states': 120 - site.receiver.accepted('C').length + duplicates,
        'sent twice': duplicates,
        'sent although silenced': site.receiver.accepted('Z').length,
        'clock steps noticed': site.output(0).split('The system clock was set').length - 1,
      }
    },
  },
}

interface Silence {
  readonly id?: string
  readonly status?: { readonly state: string }
}
