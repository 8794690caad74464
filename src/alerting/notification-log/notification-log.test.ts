import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { faultyStorage } from '../../../test/support/storage/faulty-storage.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { directPath, keyOf, toFallbackOf } from '../../model/delivery-path.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { hour, minute, second } from '../../model/time/instant.ts'
import type { Storage } from '../../platform/storage/storage.ts'
import { entryKey } from './log-entry.ts'
import { type Delivered, NotificationLog } from './notification-log.ts'

const integration = { receiver: 'team/db', name: 'webhook', index: 0 }
const groupKey = '{}:{alertname="X"}'

function setUp(storage: Storage = memoryStorage()) {
  const clock = new ManualClock()
  const open = () => new NotificationLog({ clock, bus: new EventBus(), storage, retention: 120 * hour })
  const delivered = (changes: Partial<Delivered> = {}): Delivered => ({
    groupKey,
    integration,
    at: clock.now(),
    firing: ['a', 'b'],
    resolved: ['c'],
    repeatInterval: 4 * hour,
    ...changes,
  })
  return { clock, open, log: open(), delivered }
}

describe('NotificationLog', () => {
  it('keeps few outdated entries of large groups on disk', async () => {
    const storage = memoryStorage()
    const { log, open, delivered, clock } = setUp(storage)
    const firing = Array.from({ length: 16_000 }, (_, index) => `${index}`)
    for (let flush = 0; flush < 60; flush++) {
      await log.record(delivered({ groupKey: `${flush % 8}`, firing }))
      await clock.advance(minute)
    }
    const decode = (_: unknown, key: string) => ({ key, updatedAt: 0, expiresAt: 0 })
    expect(storage.table('notification_log', { survives: 'process crash', decode }).all().length).toBeLessThan(22)
    expect(open().size).toBe(8)
  })

  it('announces a new entry, so that other instances do not send the notification too', async () => {
    const { log, delivered } = setUp()
    const announced: string[] = []
    log.subscribe((key) => announced.push(key))
    await log.record(delivered())
    expect(announced).toEqual([entryKey(groupKey, integration)])
  })

  it('finds the last entry of a group and an integration, and no other', async () => {
    const { log, delivered, clock } = setUp()
    await log.record(delivered())
    await clock.advance(minute)
    await log.record(delivered({ firing: ['d'], data: { threadTs: '17.5', count: 3 } }))
    expect(log.find(groupKey, integration)).toMatchObject({
      at: clock.now(),
      firing: ['d'],
      data: { threadTs: '17.5', count: 3 },
    })
    expect(log.size).toBe(1)
    expect(log.find('{}:{}', integration)).toBeUndefined()
    for (const other of [{ receiver: 'x' }, { name: 'email' }, { index: 1 }]) {
      expect(log.find(groupKey, { ...integration, ...other })).toBeUndefined()
    }
  })

  it.each([
    { repeatInterval: 4 * hour, retained: 8 * hour },
    { repeatInterval: 100 * hour, retained: 120 * hour },
    { repeatInterval: undefined, retained: 120 * hour },
  ])(
    'retains an entry with a repeat interval of $repeatInterval ms for $retained ms',
    async ({ repeatInterval, retained }) => {
      const { log, delivered, clock, open } = setUp()
      await log.record(delivered({ repeatInterval }))
      expect(log.find(groupKey, integration)?.expiresAt).toBe(clock.now() + retained)
      await clock.advance(retained - 1)
      expect([await log.gc(), log.size]).toEqual([0, 1])
      await clock.advance(1)
      expect(log.find(groupKey, integration)).toBeDefined()
      expect([await log.gc(), log.size, open().size]).toEqual([1, 0, 0])
    },
  )

  it('has all entries after a restart', async () => {
    const { log, delivered, open } = setUp()
    await log.record(delivered())
    await log.record(delivered({ groupKey: '{}:{alertname="Y"}', data: { id: 'x' } }))
    const again = open()
    expect(again.size).toBe(2)
    for (const key of [groupKey, '{}:{alertname="Y"}']) {
      expect(again.find(key, integration)).toEqual(log.find(key, integration))
    }
  })

  it('remembers an entry that could not be written, and writes it later', async () => {
    const { storage, disk } = faultyStorage()
    const { clock, log, delivered, open } = setUp(storage)
    disk.isFull = true
    await log.record(delivered())
    await log.record(delivered({ firing: ['z'] }))
    expect(log.find(groupKey, integration)?.firing).toEqual(['z'])
    expect(open().size).toBe(0)

    disk.isFull = false
    await log.record(delivered({ groupKey: 'other' }))
    expect(open().find(groupKey, integration)?.firing).toEqual(['z'])
    expect(open().size).toBe(2)

    disk.isFull = true
    await log.record(delivered({ groupKey: 'last' }))
    disk.isFull = false
    await clock.advance(10 * second)
    expect(open().size).toBe(3)
  })
})

describe('entries of another instance of the cluster', () => {
  it('are taken over if they are newer and have not expired', async () => {
    const here = setUp()
    const there = setUp()
    await there.log.record(there.delivered())
    const [entry] = [...there.log.entries()]
    if (entry === undefined) throw new Error('nothing was recorded')
    expect(here.log.merge([{ ...entry, expiresAt: here.clock.now() }])).toEqual([])
    expect(here.log.merge([entry])).toHaveLength(1)
    expect(here.log.merge([entry])).toEqual([])
    expect(here.log.merge([{ ...entry, at: entry.at - 1 }])).toEqual([])
    expect(here.log.find(groupKey, integration)).toEqual({ ...entry, receivedAt: here.clock.now() })
  })

  it('are replaced by an entry that is newer for all instances, even if the clock of the other one is ahead', async () => {
    const here = setUp()
    const there = setUp()
    await there.log.record(there.delivered({ at: there.clock.now() + minute }))
    here.log.merge([...there.log.entries()])
    await here.log.record(here.delivered({ firing: ['e'] }))
    expect(there.log.merge([...here.log.entries()])).toHaveLength(1)
  })
})

const key = entryKey(groupKey, integration)

describe('an entry that expires after eight hours', () => {
  it.each([
    ['is left alone by gc until its last hour, although it is needed', 6, 8],
    ['is renewed by gc in its last hour if it is needed', 7, 127],
  ])('%s', async (_, hours, expiresAfter) => {
    const { clock, log, delivered } = setUp()
    const start = clock.now()
    log.retainWhile(() => true)
    await log.record(delivered())
    await clock.advance(hours * hour)
    await log.gc()
    expect(log.get(key)?.expiresAt).toBe(start + expiresAfter * hour)
  })

  it('is renewed on demand, but not again before half of the retention has passed', async () => {
    const { clock, log, delivered } = setUp()
    await log.record(delivered())
    expect(log.retain(key)).toBe(true)
    await clock.advance(59 * hour)
    expect(log.retain(key)).toBe(false)
    await clock.advance(hour)
    expect(log.retain(key)).toBe(true)
  })

  it('lasts longer once another instance has renewed it', async () => {
    const here = setUp()
    const there = setUp()
    await there.log.record(there.delivered())
    here.log.merge([...there.log.entries()])
    there.log.retain(key)
    expect(here.log.merge([...there.log.entries()])).toEqual([])
    expect(here.log.get(key)?.expiresAt).toBe(here.clock.now() + 120 * hour)
  })
})

describe('a correction', () => {
  it('is taken over by the other instances', async () => {
    const here = setUp()
    const there = setUp()
    await here.log.record(here.delivered())
    there.log.merge([...here.log.entries()])
    await here.log.correct(key, { firing: ['a'] })
    there.log.merge([...here.log.entries()])
    expect(there.log.get(key)?.firing).toEqual(['a'])
  })

  it('does not bring back an entry that is gone', async () => {
    const { log } = setUp()
    await log.correct(key, { firing: ['a'] })
    expect(log.size).toBe(0)
  })
})

describe('a group that has also gone to a fallback', () => {
  const fallback = { path: toFallbackOf(directPath(groupKey), 'team/db'), receiver: 'backup' }
  const atFallback = { groupKey: keyOf(fallback.path), integration: { ...integration, receiver: 'backup' } }

  it('has that destination, also after a restart, until the entry expires', async () => {
    const { clock, log, open, delivered } = setUp()
    await log.record(delivered())
    await log.record(delivered(atFallback))
    for (const each of [log, open()]) expect([...each.indirectDestinationsOf(groupKey)]).toEqual([fallback])
    await clock.advance(8 * hour)
    await log.gc()
    expect([...log.indirectDestinationsOf(groupKey)]).toEqual([])
  })

  it('has an open incident there until nothing fires', async () => {
    const { log, delivered } = setUp()
    const state = () => [log.isOpen(fallback), [...log.openReceivers('indirect')], [...log.openReceivers('all paths')]]
    await log.record(delivered())
    await log.record(delivered(atFallback))
    expect(state()).toEqual([true, ['backup'], ['team/db', 'backup']])
    await log.record(delivered({ ...atFallback, firing: [] }))
    expect(state()).toEqual([false, [], ['team/db']])
  })
})
