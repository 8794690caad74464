// What it costs to notify through an engine.

import type { RedisServer } from '../../support/processes/redis-server.ts'
import { type ClusterScenario, fire, names, quantile } from './measure.ts'
import { Site, sleep } from './site.ts'

/** How many commands the members have sent. The commands inside of scripts do not count. */
async function commandsOf(engine: RedisServer): Promise<number> {
  const stats = await engine.command('INFO', 'commandstats')
  const calls = [...stats.matchAll(/^cmdstat_(?:eval|evalsha|xread):calls=(\d+)/gm)]
  return calls.reduce((sum, [, count]) => sum + Number(count), 0)
}

export const engineScenarios: Readonly<Record<string, ClusterScenario>> = {
  latency: {
    title: '20 groups a second fire for 10 s',
    async run(kind) {
      const measure = async (count: number): Promise<readonly number[]> => {
        await using site = await Site.open({ kind, count, groupInterval: 60 })
        await fire(site, 'W', 100)
        const took = names('T', 200).map(async (name, index) => {
          await sleep(index * 50)
          return fire(site, `${name}.`, 1)
        })
        return (await Promise.all(took)).flat()
      }
      const alone = await measure(1)
      const together = await measure(3)
      return {
        'later than one alone, p50': `${quantile(together, 0.5) - quantile(alone, 0.5)} ms`,
        p99: `${quantile(together, 0.99) - quantile(alone, 0.99)} ms`,
      }
    },
  },
  commands: {
    title: 'commands of three machines to their engine',
    async run(kind) {
      await using site = await Site.open({ kind, groupInterval: 60 })
      const { engine } = site
      if (engine === undefined) return { commands: 0 }
      /** Resolves with the number of commands during `task`, and with how long it took in seconds. */
      const count = async (task: () => Promise<unknown>) => {
        const before = await commandsOf(engine)
        const start = Date.now()
        await task()
        return { commands: (await commandsOf(engine)) - before, took: (Date.now() - start) / 1000 }
      }
      await sleep(5000)
      const idle = await count(() => sleep(20_000))
      const perSecond = idle.commands / idle.took
      const single = await count(async () => {
        for (let group = 0; group < 20; group++) await fire(site, `${group}.`, 1)
        await sleep(1000)
      })
      const together = await count(async () => {
        await fire(site, 'A', 500)
        await sleep(1000)
      })
      return {
        'in each idle second': perSecond.toFixed(1),
        'for a notification': ((single.commands - perSecond * single.took) / 20).toFixed(1),
        'for each of 500 notifications at once': ((together.commands - perSecond * together.took) / 500).toFixed(1),
      }
    },
  },
}
