// What happens when attempts to notify fail, take long, or are interrupted.

import { addressOf, type Machine } from '../../support/cluster/namespaces.ts'
import { type ClusterScenario, fire, lost, machineOf, names, seconds } from './measure.ts'
import type { Request } from './receiver.ts'
import { Site, sleep, until } from './site.ts'

export const deliveryScenarios: Readonly<Record<string, ClusterScenario>> = {
  outage: {
    title: 'the receiver is down for 18 s, 20 groups',
    async run(kind) {
      const attemptsInOutage = async (site: Site): Promise<number> => {
        site.receiver.accepts = () => false
        await site.post(names('D', 20).map((alertname) => ({ alertname })))
        await sleep(18_000)
        return site.receiver.requests.length
      }
      const alone = await (async () => {
        await using site = await Site.open({ kind, count: 1 })
        return await attemptsInOutage(site) // before the site is disposed of
      })()
      await using site = await Site.open({ kind })
      const attempts = await attemptsInOutage(site)
      site.receiver.accepts = () => true
      const recovered = await until(() => lost(site, 'D', 20) === 0)
      await sleep(12_000)
      return {
        lost: lost(site, 'D', 20),
        'sent twice': site.receiver.duplicates('D'),
        'attempts per group': (attempts / 20).toFixed(1),
        'of one alone': (alone / 20).toFixed(1),
        'all sent after': seconds(recovered),
      }
    },
  },
  'outage-and-crashes': {
    title: 'the receiver is down while each machine is killed in turn, 20 groups',
    async run(kind) {
      await using site = await Site.open({ kind })
      site.receiver.accepts = () => false
      await site.post(names('I', 20).map((alertname) => ({ alertname })))
      for (const machine of site.machines) {
        await sleep(2000)
        await site.kill(machine)
        site.start(machine)
        await site.ready()
      }
      site.receiver.accepts = () => true
      await until(() => lost(site, 'I', 20) === 0, 90_000)
      await sleep(12_000)
      return { lost: lost(site, 'I', 20), 'sent twice': site.receiver.duplicates('I') }
    },
  },
  slow: {
    title: 'the receiver responds after 7 s, 10 groups',
    async run(kind) {
      await using site = await Site.open({ kind, groupInterval: 60 })
      site.receiver.delay = 7000
      await fire(site, 'L', 10)
      await sleep(14_000)
      return { 'sent twice': site.receiver.duplicates('L') }
    },
  },
  reachable: {
    title: 'only one machine reaches the receiver, 20 groups',
    async run(kind) {
      await using site = await Site.open({ kind, groupInterval: 60 })
      site.receiver.accepts = (from) => from === addressOf(2)
      const took = await fire(site, 'R', 20)
      // The groups wait for one second before their first notification.
      return { lost: lost(site, 'R', 20), 'the last after': seconds(Math.max(...took) / 1000 - 1) }
    },
  },
  crash: {
    title: 'the machine that sends is killed, peer timeout 15 s',
    async run(kind) {
      await using site = await Site.open({ kind, peerTimeout: 15, groupInterval: 60 })
      site.receiver.delay = 60_000
      await site.post([{ alertname: 'K' }])
      await until(() => site.receiver.requests.length > 0)
      const [first] = site.receiver.requests as [Request]
      site.receiver.delay = 0
      await site.kill(machineOf(first))
      const takenOver = await until(() => site.receiver.requests.length > 1)
      await sleep(16_000)
      const keys = new Set(site.receiver.requests.map(({ idempotencyKey }) => idempotencyKey))
      return {
        'sent by another after': seconds(takenOver),
        'sent twice by the others': Math.max(0, site.receiver.requests.length - 2),
        'same Idempotency-Key': `${keys.size === 1 && !keys.has(undefined)}`,
      }
    },
  },
  answered: {
    title: 'the machine that sends is killed when the receiver has accepted, 10 times; alerts without a start',
    async run(kind) {
      await using site = await Site.open({ kind, groupInterval: 60 })
      const repeats: number[] = []
      let keys = 0
      for (const group of names('G', 10)) {
        const killed = new Promise<Machine>((resolve) => {
          site.receiver.onAnswered = (request) => {
            site.receiver.onAnswered = () => undefined
            const machine = machineOf(request)
            void site.kill(machine).then(() => resolve(machine))
          }
        })
        await site.post([{ alertname: group, hasStart: false }])
        const machine = await killed
        await sleep(8000)
        const accepted = site.receiver.requests.filter((request) => request.group === group)
        repeats.push(accepted.length - 1)
        keys = Math.max(keys, new Set(accepted.map(({ idempotencyKey }) => idempotencyKey)).size)
        site.start(machine)
        await site.ready()
      }
      return { 'sent again': repeats.join(' '), 'different keys of a notification': keys }
    },
  },
}
