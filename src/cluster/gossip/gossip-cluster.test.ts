import { describe, expect, test } from 'vitest'
import { VirtualPeers } from '../../../test/support/cluster/virtual-peers.ts'
import { faultyStorage } from '../../../test/support/storage/faulty-storage.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { entryKey } from '../../alerting/notification-log/log-entry.ts'
import { NotificationLog } from '../../alerting/notification-log/notification-log.ts'
import { SilenceStore } from '../../alerting/silences/silence-store.ts'
import type { TocsinEvent } from '../../model/events/event.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { Matcher } from '../../model/matchers/matcher.ts'
import { day, hour, minute, second } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { Storage } from '../../platform/storage/storage.ts'
import { encodeAlive, protocolVersions } from '../memberlist/message.ts'
import { sharedNotificationLog } from '../tables/shared-notification-log.ts'
import { sharedSilences } from '../tables/shared-silences.ts'
import type { GossipOptions } from './gossip-cluster.ts'

const alert = LabelSet.fromRecord({ alertname: 'A' })
const integration = { receiver: 'team', name: 'webhook', index: 0 }

/** Instances that share silences and notification logs, in virtual time. */
class Instances extends VirtualPeers {
  /** Starts an instance that has a host name. */
  async start(name: string, options: Partial<GossipOptions> = {}, markerStorage?: Storage) {
    const { clock, scheduler } = this
    const bus = new EventBus()
    const events: TocsinEvent[] = []
    for (const type of [
      'cluster settled',
      'cluster changed',
      'cluster packets lost',
      'cluster protocol differs',
      'gossip invalid',
    ] as const)
      bus.on(type, (event) => events.push(event))
    const { storage, disk } = faultyStorage()
    const limits = { maxSilences: 0, maxSilenceSizeBytes: 0 }
    const silences = new SilenceStore({ clock, bus, storage, limits, retention: 5 * day })
    const notificationLog = new NotificationLog({ clock, bus, storage, retention: 5 * day })
    const tables = [
      sharedSilences({ silences, scheduler, onProblem: (error) => bus.emit({ type: 'gossip invalid', error }) }),
      sharedNotificationLog({ notificationLog, scheduler, labelsOf: () => alert }),
    ]
    const cluster = await this.open(name, { tables, bus, storage: markerStorage ?? storage }, options)
    const silence = async (comment = ''): Promise<string> => {
      const result = await silences.set({
        matchers: [new Matcher('=', 'alertname', 'A')],
        endsAt: timestampOf(clock.now() + hour),
        createdBy: 'me',
        comment,
        annotations: LabelSet.fromRecord({ ticket: '7' }),
      })
      return result.ok ? result.id : ''
    }
    const record = (groupKey: string): Promise<void> =>
      notificationLog.record({
        groupKey,
        integration,
        at: clock.now(),
        repeatInterval: hour,
        firing: [alert.fingerprint],
        resolved: [],
      })
    return { cluster, silences, notificationLog, events, silence, record, disk }
  }

  async startAll(...names: readonly string[]) {
    for (const [index, name] of names.entries()) this.hosts.set(name, [`10.0.0.${index + 1}`])
    const started = await Promise.all(names.map((name) => this.start(name)))
    await this.clock.advance(5 * second)
    return started as [Instance, Instance, ...Instance[]]
  }
}

type Instance = Awaited<ReturnType<Instances['start']>>

const namesOf = ({ cluster }: Instance): string =>
  cluster.members
    .map(({ name }) => name)
    .sort()
    .join(' ')

test('instances that start together find each other, and one of them notifies', async () => {
  const instances = new Instances()
  const all = await instances.startAll('a', 'b', 'c')
  expect(all.map(namesOf)).toEqual(['a b c', 'a b c', 'a b c'])
  expect(all.map(({ cluster }) => [cluster.state, cluster.gossip?.failedPeers])).toEqual([
    ['ready', 0],
    ['ready', 0],
    ['ready', 0],
  ])
  const start = instances.clock.now()
  const turns: number[] = []
  for (const { cluster } of all) {
    void Promise.resolve(cluster.turns.take('key')).then(() => {
      cluster.turns.begin('key')
      turns.push((instances.clock.now() - start) / second)
    })
  }
  await instances.clock.advance(minute)
  expect(turns).toEqual([0])
})

test('a member that fails or takes long reports it, and what it has notified of is the end for all', async () => {
  const instances = new Instances()
  const all = await instances.startAll('a', 'b')
  const key = entryKey('group', integration)
  const [first, other] = all[0].cluster.turns.take(key) === undefined ? all : [all[1], all[0]]
  first.cluster.turns.begin(key)
  const results: (boolean | undefined)[] = []
  const take = (): void => void other.cluster.turns.take(key)?.then((isMine) => results.push(isMine))
  take()
  await instances.clock.advance(minute)
  expect(results).toEqual([])
  first.cluster.turns.fail(key, 2 * second)
  await instances.clock.advance(1.9 * second)
  expect([results, other.cluster.turns.failures(key)]).toEqual([[], 1])
  await instances.clock.advance(0.2 * second)
  expect(results).toEqual([true])
  other.cluster.turns.fail(key, 2 * second)
  take()
  await first.record('group')
  await instances.clock.advance(100)
  expect(results).toEqual([true, false])
})

test('silences and log entries are everywhere within 100 ms, small and large ones', async () => {
  const instances = new Instances()
  const [a, b, c] = await instances.startAll('a', 'b', 'c')
  const ids = [await a.silence('small'), await b.silence('large '.repeat(1000))]
  await a.record('group')
  await instances.clock.advance(100)
  for (const { silences, notificationLog } of [a, b, c as Instance]) {
    expect(ids.map((id) => silences.get(id))).toEqual([a.silences.get(ids[0] ?? ''), b.silences.get(ids[1] ?? '')])
    expect(notificationLog.find('group', integration)?.at).toBe(a.notificationLog.find('group', integration)?.at)
  }
  await b.silences.expire(ids[0] ?? '')
  await instances.clock.advance(100)
  expect([a, c].map((instance) => instance?.silences.count('expired'))).toEqual([1, 1])
})

test('an instance whose machine was asleep does not notify before it knows what the others have done', async () => {
  const instances = new Instances()
  const all = await instances.startAll('a', 'b')
  const key = entryKey('group', integration)
  const first = all.find(({ cluster }) => cluster.turns.take(key) === undefined) as Instance
  const other = all.find((instance) => instance !== first) as Instance
  instances.network.unreachable.add('10.0.0.1').add('10.0.0.2')
  await other.record('group')
  await instances.clock.advance(2 * second)
  instances.network.unreachable.clear()
  instances.clock.step(instances.clock.now() + minute)
  let isKnown: boolean | undefined
  const turn = first.cluster.turns.take(key)?.then((isMine) => {
    isKnown = !isMine && first.notificationLog.find('group', integration) !== undefined
  })
  await instances.clock.advance(second)
  await turn
  expect(isKnown).toBe(true)
})

test('while UDP is blocked, members say so once, and learn of everything by TCP', async () => {
  const instances = new Instances()
  const [a, b] = await instances.startAll('a', 'b')
  instances.network.losesPackets = true
  await instances.clock.advance(10 * second)
  const id = await a.silence()
  await a.record('group')
  await instances.clock.advance(100)
  expect([b.silences.get(id)?.id, b.notificationLog.size]).toEqual([id, 1])
  expect(a.events.filter(({ type }) => type === 'cluster packets lost')).toEqual([
    { type: 'cluster packets lost', peer: 'b', address: '10.0.0.2:9094' },
  ])
})

test('a silence takes effect on an instance whose disk is full', async () => {
  const instances = new Instances()
  const [a, b] = await instances.startAll('a', 'b')
  b.disk.isFull = true
  const id = await a.silence()
  await instances.clock.advance(100)
  expect(b.silences.silencedBy(alert, instances.clock.now())).toEqual([id])
  expect(b.events.filter(({ type }) => type === 'gossip invalid')).toEqual([])
})

test('an instance that starts later has everything before it may notify', async () => {
  const instances = new Instances()
  const [a] = await instances.startAll('b', 'c')
  await a.silence()
  await a.record('group')
  instances.hosts.set('a', ['10.0.0.9'])
  const late = await instances.start('a')
  expect(late.cluster.state).toBe('settling')
  let isMyTurn = false
  void late.cluster.turns.take('key')?.then(() => {
    isMyTurn = true
    expect([late.silences.rows.size, late.notificationLog.size]).toEqual([1, 1])
  })
  await instances.clock.advance(second)
  expect(isMyTurn).toBe(true)
})

test('an instance without others starts at once; one whose peers do not answer waits three seconds', async () => {
  const instances = new Instances()
  const alone = await instances.start('10.0.0.1')
  await instances.clock.advance(0)
  expect(alone.cluster.state).toBe('ready')
  instances.hosts.set('b', ['10.0.0.2']).set('missing', [])
  const waiting = await instances.start('b')
  await instances.clock.advance(2.9 * second)
  expect(waiting.cluster.state).toBe('settling')
  await instances.clock.advance(0.5 * second)
  expect(waiting.cluster.state).toBe('ready')
  expect(waiting.events).toMatchObject([{ type: 'cluster settled', members: 1 }])
})

test('a port that is in use matters only to an instance with peers', async () => {
  const instances = new Instances()
  instances.network.opener = () => () => Promise.reject(new Error('address already in use'))
  expect((await instances.start('10.0.0.1')).cluster.state).toBe('ready')
  const peers = [{ host: '10.0.0.2', port: '9094' }]
  const start = instances.start('10.0.0.1', { peers, advertiseAddress: { host: '10.0.0.1', port: '9094' } })
  await expect(start).rejects.toThrow('cannot use :9094 (--cluster.listen-address): address already in use')
})

describe('an instance without peers', () => {
  /** b has a as its peer. Returns after a has stopped. */
  async function stopJoined() {
    const instances = new Instances()
    const storage = memoryStorage()
    for (const [index, name] of ['a', 'b'].entries()) instances.hosts.set(name, [`10.0.0.${index + 1}`])
    const start = (options = {}) => instances.start('a', { peers: [], ...options }, storage)
    const stop = async ({ cluster }: Instance) => {
      await Promise.all([cluster[Symbol.asyncDispose](), instances.clock.advance(5 * second)])
    }
    const a = await start()
    const b = await instances.start('b')
    await instances.clock.advance(5 * second)
    await stop(a)
    return { instances, start, stop, b }
  }
  const settledAfter = ({ events }: Instance) => events.find((event) => event.type === 'cluster settled')?.took

  test('waits after a restart until a member has joined again, and has its silences then', async () => {
    const { instances, start, b } = await stopJoined()
    const id = await b.silence()
    instances.network.unreachable.add('10.0.0.2')
    const a = await start()
    let hasSilence: boolean | undefined
    void a.cluster.turns.settling?.()?.then(() => (hasSilence = a.silences.get(id) !== undefined))
    await instances.clock.advance(14 * second)
    expect(a.cluster.state).toBe('settling')
    instances.network.unreachable.clear()
    await instances.clock.advance(2 * second)
    expect([a.cluster.state, hasSilence]).toEqual(['ready', true])
  })

  test('waits only once if it stays alone, and a stop during the wait does not count', async () => {
    const { instances, start, stop, b } = await stopJoined()
    await stop(b)
    const waits: (number | undefined)[] = []
    for (const uptime of [10 * second, minute, minute]) {
      const a = await start({ reconnectInterval: hour })
      await instances.clock.advance(uptime)
      waits.push(settledAfter(a))
      await stop(a)
    }
    expect(waits).toEqual([undefined, 17 * second, 0])
  })

  test('waits no longer than the settle timeout', async () => {
    const { instances, start, stop, b } = await stopJoined()
    await stop(b)
    const a = await start({ settleTimeout: 5 * second })
    await instances.clock.advance(minute)
    expect(settledAfter(a)).toBe(5 * second)
  })

  test('does not wait if it was never joined, or had peers when it was', async () => {
    const instances = new Instances()
    const storage = memoryStorage()
    for (const [index, name] of ['a', 'b'].entries()) instances.hosts.set(name, [`10.0.0.${index + 1}`])
    const members = [await instances.start('a', {}, storage), await instances.start('b')]
    await instances.clock.advance(minute)
    await Promise.all([
      ...members.map(({ cluster }) => cluster[Symbol.asyncDispose]()),
      instances.clock.advance(minute),
    ])
    const alone = [await instances.start('a', { peers: [] }, storage), await instances.start('b', { peers: [] })]
    await instances.clock.advance(second)
    expect(alone.map(settledAfter)).toEqual([0, 0])
  })
})

test('an instance is found again after it was unreachable, and when its name has a new address', async () => {
  const instances = new Instances()
  const [a, b] = await instances.startAll('a', 'b')
  instances.network.unreachable.add('10.0.0.2')
  await instances.clock.advance(minute)
  expect([namesOf(a), a.cluster.gossip?.failedPeers, namesOf(b)]).toEqual(['a', 1, 'b'])
  const id = await b.silence()
  instances.network.unreachable.clear()
  await instances.clock.advance(second)
  expect([namesOf(a), a.cluster.gossip?.failedPeers, namesOf(b)]).toEqual(['a b', 0, 'a b'])
  expect(a.silences.get(id)).toBeDefined()
  instances.hosts.set('c', ['10.0.0.3'])
  const c = await instances.start('c', { peers: [] })
  instances.hosts.set('b', ['10.0.0.2', '10.0.0.3'])
  await instances.clock.advance(16 * second)
  expect([a, b, c].map(namesOf)).toEqual(['a b c', 'a b c', 'a b c'])
})

test('an instance that ends leaves the cluster, and has no timers left', async () => {
  const instances = new Instances()
  const [a, b] = await instances.startAll('a', 'b')
  void b.cluster.turns.take('key')
  const ended = b.cluster[Symbol.asyncDispose]()
  await instances.clock.advance(2 * second)
  await ended
  expect([namesOf(a), a.cluster.problem]).toEqual(['a', undefined])
  await a.cluster[Symbol.asyncDispose]()
  // The last packet may still be on its way.
  await instances.clock.advance(1)
  expect(instances.clock.pending).toBe(0)
})

test('damaged state of another member is reported, and has no effect', async () => {
  const instances = new Instances()
  const [a] = await instances.startAll('a', 'b')
  await instances.network
    .opener('10.0.0.9')({ onPacket: () => undefined, onConnection: () => undefined })
    .then((outsider) => {
      for (const text of ['x', '\n\u0003sil\u0012\u0002\u0005a', '\n\u0003nfl\u0012\u0003\u0002\n\u0000'])
        outsider.send(Buffer.from(`\u0008${text}`), { ip: '10.0.0.1', port: 9094 })
    })
  await instances.clock.advance(second)
  expect(a.events.filter(({ type }) => type === 'gossip invalid')).toHaveLength(2)
  expect([a.silences.rows.size, a.notificationLog.size]).toEqual([0, 0])
})

const keys = Array.from({ length: 20 }, (_, index) => `key ${index}`)

test('an instance that joins does not repeat the attempts that are under way', async () => {
  const instances = new Instances()
  const [a] = await instances.startAll('a')
  for (const key of keys) a.cluster.turns.begin(key)
  instances.hosts.set('b', ['10.0.0.2'])
  const { cluster } = await instances.start('b')
  const allowed = cluster.turns.take('key')?.then(() => keys.filter((key) => cluster.turns.take(key) === undefined))
  await instances.clock.advance(100)
  expect(await allowed).toEqual([])
})

test('the attempts of an instance that crashes are taken over after one probe', async () => {
  const instances = new Instances()
  const [a, b] = await instances.startAll('a', 'b')
  for (const key of keys) a.cluster.turns.begin(key)
  await instances.clock.advance(100)
  let allowed = 0
  for (const key of keys) void b.cluster.turns.take(key)?.then(() => allowed++)
  instances.network.crash('10.0.0.1')
  await instances.clock.advance(0.9 * second)
  expect(allowed).toBe(0)
  await instances.clock.advance(0.2 * second)
  expect(allowed).toBe(keys.length)
})

test('what was lost with a connection arrives when it is open again', async () => {
  const instances = new Instances()
  const [a, b] = await instances.startAll('a', 'b')
  instances.network.unreachable.add('10.0.0.2')
  const id = await a.silence('too large for gossip '.repeat(100))
  await instances.clock.advance(100)
  instances.network.unreachable.clear()
  expect(b.silences.rows.size).toBe(0)
  await instances.clock.advance(0.5 * second)
  expect(b.silences.get(id)).toBeDefined()
})

test('a crashed instance is no longer a problem once its host name has another address', async () => {
  const instances = new Instances()
  const [a] = await instances.startAll('a', 'b')
  instances.network.crash('10.0.0.2')
  await instances.clock.advance(20 * second)
  expect(a.cluster.problem).toBe('the replica at 10.0.0.2:9094 cannot be reached')
  instances.hosts.set('b', ['10.0.0.3'])
  await instances.start('b', { peerName: 'new b' })
  await instances.clock.advance(16 * second)
  expect([namesOf(a), a.cluster.problem]).toEqual(['a new b', undefined])
})

test('a crashed instance is no longer a problem once it is back at another address', async () => {
  const instances = new Instances()
  const [a] = await instances.startAll('a', 'b')
  instances.network.crash('10.0.0.2')
  await instances.clock.advance(20 * second)
  instances.hosts.set('elsewhere', ['10.0.0.3'])
  await instances.start('elsewhere', { peerName: 'b' })
  await instances.clock.advance(5 * second)
  expect([namesOf(a), a.cluster.problem]).toEqual(['a b', undefined])
})

test('two instances with the same name say so', async () => {
  const instances = new Instances()
  const [a] = await instances.startAll('a')
  instances.hosts.set('b', ['10.0.0.2'])
  await instances.start('b', { peerName: 'a' })
  await instances.clock.advance(second)
  expect(a.events).toContainEqual({ type: 'cluster changed', change: 'conflict', peer: 'a', address: '10.0.0.2:9094' })
})

test('a Tocsin with another version of the protocol is reported, and treated as an Alertmanager', async () => {
  const instances = new Instances()
  const [b] = await instances.startAll('b')
  let received = ''
  let connections = 0
  const other = await instances.network.opener('10.0.0.9')({
    onPacket: (packet) => {
      received += packet.toString()
    },
    onConnection: () => connections++,
  })
  const member = {
    ...other.address,
    name: 'a',
    incarnation: 1,
    meta: Buffer.from('tocsin/99'),
    versions: protocolVersions,
  }
  other.send(encodeAlive(member), { ip: '10.0.0.1', port: 9094 })
  await instances.clock.advance(10)
  expect(b.events.at(-1)).toEqual({ type: 'cluster protocol differs', peer: 'a', protocol: '99' })
  expect(b.cluster.members.at(-1)).toMatchObject({ name: 'a', version: '(protocol 99)' })
  // It comes first for all notifications, because of its name.
  expect(keys.filter((key) => b.cluster.turns.take(key) === undefined)).toEqual([])
  const id = await b.silence()
  await b.record('notified group')
  await instances.clock.advance(300)
  for (const text of [id, 'notified group']) expect(received).toContain(text)
  expect(received).not.toMatch(/tocsin\/[a-z]/)
  expect(connections).toBe(0)
})

test('a log entry from next year neither postpones repeats nor hides later entries', async () => {
  const instances = new Instances()
  const { clock } = instances
  const [a, b] = await instances.startAll('a', 'b')
  const entry = { groupKey: 'group', integration, repeatInterval: hour, firing: [], resolved: [] }
  await a.notificationLog.record({ ...entry, at: clock.now() + 365 * day })
  await clock.advance(second)
  expect(b.notificationLog.find('group', integration)?.at).toBeLessThan(clock.now())
  for (const count of [1, 2]) {
    await b.notificationLog.record({ ...entry, at: clock.now(), data: { count } })
    await clock.advance(second)
    expect(a.notificationLog.find('group', integration)?.data).toEqual({ count })
  }
})

describe('a stopped instance', () => {
  async function stopped() {
    const instances = new Instances()
    const [a, b] = await instances.startAll('a', 'b')
    const ended = b.cluster[Symbol.asyncDispose]()
    await instances.clock.advance(50 * second)
    await ended
    return { instances, a: a.cluster }
  }

  test('is named after a minute, and until it is back, but is no problem', async () => {
    const { instances, a } = await stopped()
    expect(a.stopped).toEqual([])
    await instances.clock.advance(15 * second)
    expect([a.stopped, a.problem]).toEqual([['10.0.0.2:9094'], undefined])
    await instances.clock.advance(7 * hour)
    expect([a.stopped, a.problem]).toEqual([['10.0.0.2:9094'], undefined])
    await instances.start('b')
    await instances.clock.advance(5 * second)
    expect(a.stopped).toEqual([])
  })

  test.each([[[]], [['10.0.0.3']]])('is not named if its host name resolves to %j', async (addresses) => {
    const { instances, a } = await stopped()
    instances.hosts.set('b', addresses)
    await instances.clock.advance(2 * minute)
    expect(a.stopped).toEqual([])
  })

  test('is not mistaken for a crashed one', async () => {
    const instances = new Instances()
    const [a] = await instances.startAll('a', 'b')
    instances.network.crash('10.0.0.2')
    await instances.clock.advance(2 * minute)
    expect([a.cluster.stopped, a.cluster.problem]).toEqual([[], 'the replica at 10.0.0.2:9094 cannot be reached'])
  })
})
