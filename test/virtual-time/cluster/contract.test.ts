// The contract of the Cluster port (src/cluster/cluster.ts), for each implementation. The members run in virtual time.
// Those that use an engine do so with a real Redis or Valkey.

import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { Cluster, SharedTable } from '../../../src/cluster/cluster.ts'
import { clusterOfOne } from '../../../src/cluster/cluster-of-one.ts'
import { announceToAll } from '../../../src/cluster/redis/announce-to-all.ts'
import { type Duration, minute, second } from '../../../src/model/time/instant.ts'
import { TextTable } from '../../support/cluster/text-table.ts'
import { VirtualEngine } from '../../support/cluster/virtual-engine.ts'
import { VirtualPeers } from '../../support/cluster/virtual-peers.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { type Engine, engines, type RedisServer, startRedisServer } from '../../support/processes/redis-server.ts'
import { type ScratchDirectory, scratchDirectory } from '../../support/scratch-directory.ts'

/** Opens the members of one cluster. */
interface Site {
  readonly clock: Pick<ManualClock, 'advance' | 'pending'>
  /** The members that a test may open. */
  readonly names: readonly string[]
  open(name: string, tables: readonly SharedTable[]): Promise<Cluster>
}

const openAlone = (): Site => ({
  clock: new ManualClock(),
  names: ['a'],
  open: async (name) => clusterOfOne({ name, address: '10.0.0.1:9094', since: 0 }),
})

const threeNames = ['a', 'b', 'c']

function virtualPeers(): VirtualPeers {
  const peers = new VirtualPeers()
  for (const [index, name] of threeNames.entries()) peers.hosts.set(name, [`10.0.0.${index + 1}`])
  return peers
}

const openPeers = (): Site => {
  const peers = virtualPeers()
  return { clock: peers.clock, names: threeNames, open: (name, tables) => peers.open(name, { tables }) }
}

let scratch: ScratchDirectory
/** Each is started by the first test that needs it, since a machine may have only one of them. */
const servers = new Map<Engine, RedisServer>()
let sites = 0

beforeAll(async () => {
  scratch = await scratchDirectory()
})

afterAll(async () => {
  for (const server of servers.values()) await server[Symbol.asyncDispose]()
  await scratch[Symbol.asyncDispose]()
})

beforeEach(async ({ task }) => {
  for (const engine of engines.filter((name) => task.tags?.includes(name) && !servers.has(name)))
    servers.set(engine, await startRedisServer(scratch, { engine }))
})

const openWith = (name: Engine) => (): Site => {
  const engine = new VirtualEngine(servers.get(name)!.port, `{test ${sites++}}`)
  return { clock: engine, names: threeNames, open: (name, tables) => engine.open(name, tables) }
}

const openPeersWithEngine = (): Site => {
  const peers = virtualPeers()
  const engine = new VirtualEngine(servers.get('redis')!.port, `{test ${sites++}}`, peers.clock)
  return {
    clock: engine,
    names: threeNames,
    async open(name, tables) {
      const shared = tables.map(announceToAll)
      return engine.open(name, shared, await peers.open(name, { tables: shared }))
    },
  }
}

/** How long the members may take to find each other, and to learn of any change. */
const patience: Duration = 5 * second

/** The longest time until another member takes over. Longer than the peer timeout of the peers. */
const takeover: Duration = 60 * second

interface Member {
  readonly cluster: Cluster
  readonly silences: TextTable
  readonly log: TextTable
  readonly alerts: TextTable
  readonly records: TextTable
}

async function open(site: Site, name: string): Promise<Member> {
  const silences = new TextTable('silences')
  const log = new TextTable('notification log')
  const alerts = new TextTable('alerts')
  const records = new TextTable('records')
  return { cluster: await site.open(name, [silences, log, alerts, records]), silences, log, alerts, records }
}

async function openAll(site: Site): Promise<readonly [Member, ...Member[]]> {
  const members = await Promise.all(site.names.map((name) => open(site, name)))
  await site.clock.advance(patience)
  return members as [Member, ...Member[]]
}

/**
 * Lets all members ask for the turn. Returns the names of those that begin an attempt, and of those that have to
 * compare with the log again.
 */
function askAll(members: readonly Member[], key = 'key'): { readonly allowed: string[]; readonly compare: string[] } {
  const answers = { allowed: [] as string[], compare: [] as string[] }
  for (const { cluster } of members) {
    const turn = cluster.turns.take(key)
    const attempt = (): void => {
      answers.allowed.push(cluster.name)
      cluster.turns.begin(key)
    }
    if (turn === undefined) attempt()
    else void turn.then((isAllowed) => (isAllowed ? attempt() : answers.compare.push(cluster.name)))
  }
  return answers
}

const alone = { name: 'an instance without others', openSite: openAlone, tags: [] }

const clusters = [
  { name: 'peers', openSite: openPeers, tags: [] },
  { name: 'members that use Redis', openSite: openWith('redis'), tags: ['redis', 'bulk'] },
  { name: 'members that use Valkey', openSite: openWith('valkey'), tags: ['valkey', 'bulk'] },
  { name: 'peers that also use Redis', openSite: openPeersWithEngine, tags: ['redis', 'bulk'] },
]

for (const { name, openSite, tags } of [alone, ...clusters])
  describe(`cluster: ${name}`, { tags }, () => {
    it('knows its members, and is ready', async () => {
      const site = openSite()
      for (const { cluster } of await openAll(site)) {
        expect(cluster.state).toBe('ready')
        expect(site.names).toContain(cluster.name)
        expect(cluster.members.map(({ name }) => name).sort()).toEqual(site.names)
        expect(cluster.problem).toBeUndefined()
        expect(Math.abs(cluster.clockOffset)).toBeLessThan(second)
      }
    })

    it('passes on a record that has reached only one member', async () => {
      const site = openSite()
      const members = await openAll(site)
      await members[0].records.merge(Buffer.from('{"key":"key","version":1,"text":"record"}\n'))
      await site.clock.advance(minute + patience)
      for (const { records } of members) expect(records.texts).toEqual(['key: record'])
    })

    it('keeps records apart from alerts with the same key', async () => {
      const site = openSite()
      const members = await openAll(site)
      members[0].records.set('key', 'record')
      members[0].alerts.set('key', 'alert')
      await site.clock.advance(patience)
      for (const { records, alerts } of members)
        expect([records.texts, alerts.texts]).toEqual([['key: record'], ['key: alert']])
    })

    it('has one member attempt, and the others wait for as long as the attempt takes', async () => {
      const site = openSite()
      const members = await openAll(site)
      const { allowed, compare } = askAll(members)
      await site.clock.advance(0)
      expect(allowed).toHaveLength(1)
      const first = members.find(({ cluster }) => cluster.name === allowed[0]) as Member
      await site.clock.advance(takeover)
      expect([allowed.length, compare]).toEqual([1, []])
      first.log.set('key', 'sent')
      first.cluster.turns.end('key')
      await site.clock.advance(patience)
      expect(allowed).toHaveLength(1)
      expect(compare.sort()).toEqual(site.names.filter((name) => name !== first.cluster.name))
      for (const { log } of members) expect(log.texts).toEqual(['key: sent'])
    })

    it('allows one attempt after a failure, and not before its pause has elapsed', async () => {
      const site = openSite()
      const members = await openAll(site)
      const { allowed } = askAll(members)
      await site.clock.advance(0)
      const first = members.find(({ cluster }) => cluster.name === allowed[0]) as Member
      first.cluster.turns.fail('key', 2 * second)
      await site.clock.advance(1.9 * second)
      expect(allowed).toHaveLength(1)
      await site.clock.advance(0.1 * second)
      // The delivery loop of the first member asks after the pause, too.
      const again = askAll([first])
      await site.clock.advance(second)
      expect(allowed.length + again.allowed.length).toBe(2)
    })

    it('allows an attempt during a pause after a reload', async () => {
      const site = openSite()
      const members = await openAll(site)
      const [first] = members
      askAll([first])
      await site.clock.advance(takeover)
      first.cluster.turns.fail('key', 10 * minute)
      const { allowed } = askAll([first])
      await site.clock.advance(second)
      // An instance without others leaves the pause to its delivery loop.
      expect(allowed).toHaveLength(members.length === 1 ? 1 : 0)
      for (const { cluster } of members) cluster.turns.endPauses?.()
      await site.clock.advance(takeover)
      expect(allowed).toEqual([first.cluster.name])
    })

    it('gives the turns for different keys independently of each other', async () => {
      const site = openSite()
      const members = await openAll(site)
      const answers = ['one', 'other'].map((key) => askAll(members, key))
      await site.clock.advance(0)
      expect(answers.map(({ allowed }) => allowed.length)).toEqual([1, 1])
    })

    it('has another member attempt when the one whose turn it was has ended', async () => {
      const site = openSite()
      const members = await openAll(site)
      const { allowed } = askAll(members)
      await site.clock.advance(0)
      const first = members.find(({ cluster }) => cluster.name === allowed[0]) as Member
      const disposed = first.cluster[Symbol.asyncDispose]()
      await site.clock.advance(takeover)
      await disposed
      expect(new Set(allowed).size).toBe(Math.min(2, site.names.length))
    })

    it.each(['silences', 'log', 'alerts'] as const)('shares each change of the %s with all members', async (table) => {
      const site = openSite()
      const members = await openAll(site)
      for (const member of members) member[table].set(member.cluster.name, 'created')
      await site.clock.advance(second)
      members[0][table].set('a', 'changed '.repeat(1000))
      await site.clock.advance(second)
      const expected = site.names.map((name) => `${name}: ${name === 'a' ? 'changed '.repeat(1000) : 'created'}`)
      for (const member of members) {
        for (const each of ['silences', 'log', 'alerts'] as const)
          expect(member[each].texts).toEqual(each === table ? expected : [])
      }
    })

    it('shares what was there before with a member that joins, before it may attempt', async () => {
      const site = openSite()
      const [late = '', ...others] = site.names
      const members = await Promise.all(others.map((name) => open(site, name)))
      await site.clock.advance(patience)
      for (const { cluster, silences, alerts } of members) {
        silences.set(cluster.name, 'created')
        alerts.set(cluster.name, 'firing')
      }
      await site.clock.advance(second)
      const joined = await open(site, late)
      expect(joined.cluster.turns.take('key') === undefined).toBe(others.length === 0)
      let known: readonly string[] | undefined
      const turn = joined.cluster.turns.settling?.() ?? Promise.resolve()
      void turn.then(() => {
        known = [...joined.silences.texts, ...joined.alerts.texts]
      })
      await site.clock.advance(takeover)
      expect(known).toEqual(['created', 'firing'].flatMap((text) => others.map((name) => `${name}: ${text}`)))
    })

    it('ends without leaving timers', async () => {
      const site = openSite()
      const members = await openAll(site)
      askAll(members)
      const disposed = Promise.all(members.map(({ cluster }) => cluster[Symbol.asyncDispose]()))
      await site.clock.advance(patience)
      await disposed
      expect(site.clock.pending).toBe(0)
    })
  })

for (const { name, openSite, tags } of clusters)
  describe(`cluster: ${name}`, { tags }, () => {
    it('soon stops listing a member that has left', async () => {
      const site = openSite()
      const [leaving, ...others] = await openAll(site)
      const disposed = leaving.cluster[Symbol.asyncDispose]()
      await site.clock.advance(2.5 * second)
      await disposed
      for (const { cluster } of others) expect(cluster.members).toHaveLength(others.length)
    })

    it('says whose turn it is', async () => {
      const site = openSite()
      const members = await openAll(site)
      const { allowed } = askAll(members)
      await site.clock.advance(second)
      const awaited = members.map(({ cluster }) => cluster.turns.awaited?.('key'))
      expect(awaited).toEqual(site.names.map((name) => (name === allowed[0] ? undefined : allowed[0])))
    })

    it('does not keep a member waiting if no other has the notification yet', async () => {
      const site = openSite()
      const [member] = await openAll(site)
      const answers = Array.from({ length: 10 }, (_, index) => askAll([member], `key ${index}`))
      await site.clock.advance(200)
      for (const { allowed } of answers) expect(allowed).toEqual(['a'])
    })

    it('shortens every other pause at most when the integration works again', async () => {
      const site = openSite()
      const members = await openAll(site)
      const allowedOf = ({ allowed }: ReturnType<typeof askAll>, attempt: number) => {
        const { cluster } = members.find(({ cluster: { name } }) => name === allowed[attempt]) as Member
        return cluster.turns
      }
      const [failing, other] = ['A', 'B'].map((group) => `{}:{alertname="${group}"}:team/webhook/0`) as [string, string]
      /** The integration refuses one notification, and accepts it a second later. */
      const recover = async (text: string): Promise<void> => {
        const attempts = askAll(members, other)
        await site.clock.advance(0)
        allowedOf(attempts, 0).fail(other, second)
        await site.clock.advance(2 * second)
        members.find(({ cluster }) => cluster.name === attempts.allowed[1])?.log.set(other, text)
        allowedOf(attempts, 1).end(other)
        await site.clock.advance(2 * second)
      }
      const attempts = askAll(members, failing)
      await site.clock.advance(0)
      allowedOf(attempts, 0).fail(failing, minute)
      await site.clock.advance(patience)
      expect(attempts.allowed).toHaveLength(1)
      await recover('once')
      expect(attempts.allowed).toHaveLength(2)
      allowedOf(attempts, 1).fail(failing, minute)
      await recover('again')
      expect(attempts.allowed).toHaveLength(2)
    })
  })
