import { describe, expect, test, vi } from 'vitest'
import { VirtualNetwork } from '../../../test/support/cluster/virtual-network.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { randomNumbers } from '../../../test/support/random.ts'
import { minute, second } from '../../model/time/instant.ts'
import { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { Memberlist } from './memberlist.ts'
import { protocolVersions } from './message.ts'

/** Members in virtual time. Each of them shares a set of words. */
class TestCluster {
  readonly clock = new ManualClock()
  readonly network = new VirtualNetwork(this.clock)
  readonly #random = randomNumbers(3)
  #count = 0

  async start(name: string, { label = '' } = {}) {
    const ip = `10.0.0.${++this.#count}`
    const words = new Set([name])
    const events: string[] = []
    const problems: string[] = []
    const list = await Memberlist.open({
      clock: this.clock,
      random: () => this.#random(1000) / 1000,
      scheduler: new FairScheduler(this.clock),
      openTransport: this.network.opener(ip),
      self: { name, ip, port: 0, incarnation: this.#count, meta: Buffer.alloc(0), versions: protocolVersions },
      label,
      gossipInterval: 200,
      pushPullInterval: minute,
      probeInterval: second,
      probeTimeout: second / 2,
      tcpTimeout: 10 * second,
      fanOut: 3,
      application: {
        encodeState: async () => Buffer.from([...words].join(' ')),
        mergeState: async (state) => {
          for (const word of state.toString().split(' ')) words.add(word)
        },
        receive: (message) => void words.add(message.toString()),
      },
      onEvent: ({ type, member }) => events.push(`${type} ${member.name}`),
      onInvalid: (_, error) => problems.push(`${error}`),
    })
    const names = (): string =>
      list.members
        .map((member) => member.name)
        .sort()
        .join(' ')
    return { list, ip, address: { ip, port: 9094 }, words, events, problems, names }
  }

  async startThree() {
    const members = [await this.start('a'), await this.start('b'), await this.start('c')] as const
    for (const { list } of members.slice(1)) await list.join(members[0].address)
    await this.clock.advance(3 * second)
    return members
  }
}

test('members find each other through one of them, and exchange their states', async () => {
  const [a, b, c] = await new TestCluster().startThree()
  expect([a, b, c].map(({ names }) => names())).toEqual(['a b c', 'a b c', 'a b c'])
  expect([...c.words].sort()).toEqual(['a', 'b', 'c'])
  expect(a.events).toEqual(['joined b', 'joined c'])
})

test('a message reaches everyone by gossip, by packet and by stream', async () => {
  const cluster = new TestCluster()
  const [a, b, c] = await cluster.startThree()
  a.list.broadcast(Buffer.from('gossip'))
  a.list.sendPacket(Buffer.from('packet'), b.list.self)
  await a.list.sendStream(Buffer.from('stream'), c.list.self)
  await cluster.clock.advance(second)
  expect([...b.words]).toEqual(expect.arrayContaining(['gossip', 'packet']))
  expect([...c.words]).toEqual(expect.arrayContaining(['gossip', 'stream']))
  expect(a.list.queued).toBe(0)
})

test('members that lost messages get them with the next exchange of states', async () => {
  const cluster = new TestCluster()
  const [a, b, c] = await cluster.startThree()
  a.words.add('lost')
  await cluster.clock.advance(3 * minute)
  expect([b, c].map(({ words }) => words.has('lost'))).toEqual([true, true])
})

describe('a member that cannot be reached', () => {
  test('is gone within ten seconds, and joins again when it is back', async () => {
    const cluster = new TestCluster()
    const [a, b, c] = await cluster.startThree()
    cluster.network.unreachable.add(c.ip)
    await cluster.clock.advance(10 * second)
    expect([a, b, c].map(({ names }) => names())).toEqual(['a b', 'a b', 'c'])
    cluster.network.unreachable.clear()
    await c.list.join(a.address)
    await cluster.clock.advance(3 * second)
    expect([a, b, c].map(({ names }) => names())).toEqual(['a b c', 'a b c', 'a b c'])
  })

  test('stays a member when only packets get lost', async () => {
    const cluster = new TestCluster()
    const members = await cluster.startThree()
    cluster.network.losesPackets = true
    await cluster.clock.advance(minute)
    expect(members.map(({ names }) => names())).toEqual(['a b c', 'a b c', 'a b c'])
  })
})

test('a member that leaves is gone at once, and has no timers left', async () => {
  const cluster = new TestCluster()
  const [a, b, c] = await cluster.startThree()
  const left = c.list.leave(2 * second)
  await cluster.clock.advance(2 * second)
  await left
  await c.list[Symbol.asyncDispose]()
  expect([a, b].map(({ names, events }) => [names(), events.at(-1)])).toEqual([
    ['a b', 'left c'],
    ['a b', 'left c'],
  ])
  for (const { list } of [a, b]) await list[Symbol.asyncDispose]()
  await cluster.clock.advance(20 * second)
  expect(cluster.clock.pending).toBe(0)
})

test('members with different labels ignore each other', async () => {
  const cluster = new TestCluster()
  const a = await cluster.start('a', { label: 'one' })
  const b = await cluster.start('b', { label: 'two' })
  await expect(b.list.join(a.address)).rejects.toThrow('for another cluster, with the label "two"')
  expect(a.problems).toEqual(['ProtocolError: the message is for another cluster, with the label "two"'])
  expect([a.names(), b.names()]).toEqual(['a', 'b'])
})

test('an invalid packet is reported, and has no effect', async () => {
  const { list, problems, names } = await new TestCluster().start('a')
  list.receivePacket(Buffer.from('GET / HTTP/1.1'), { ip: '10.0.0.9', port: 1 })
  list.receivePacket(Buffer.of(6, 0x80), { ip: '10.0.0.9', port: 1 })
  expect(problems).toEqual([
    'MsgpackError: the message is not a map',
    'ProtocolError: a packet cannot have messages of type 6',
  ])
  expect(names()).toBe('a')
})

test('a member sets no timers while it is alone, and then gossips with whoever joins', async () => {
  const cluster = new TestCluster()
  const setTimer = vi.spyOn(cluster.clock, 'at')
  const a = await cluster.start('a')
  await cluster.clock.advance(minute)
  expect(setTimer).not.toHaveBeenCalled()

  const b = await cluster.start('b')
  await b.list.join(a.address)
  a.list.broadcast(Buffer.from('news'))
  await cluster.clock.advance(second)
  expect(b.words).toContain('news')
})
