import { describe, expect, test } from 'vitest'
import { sampleAlert } from '../../../test/support/delivery.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { type Post, postedAt } from '../../../test/support/named-alerts.ts'
import { faultyStorage } from '../../../test/support/storage/faulty-storage.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { at, timeOf } from '../../../test/support/times-of-day.ts'
import type { Alert } from '../../model/alert.ts'
import type { TocsinEvent } from '../../model/events/event.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { minute } from '../../model/time/instant.ts'
import { AlertStore } from './alert-store.ts'

function setUp(perAlertnameLimit = 0, { clock = new ManualClock(), storage = memoryStorage() } = {}) {
  const bus = new EventBus()
  const limited: TocsinEvent[] = []
  bus.on('alert limited', (event) => limited.push(event))
  const store = new AlertStore({ clock, bus, storage, gcInterval: 30 * minute, perAlertnameLimit })
  const alert = (
    labels: Record<string, string>,
    times: { start?: number; end?: number; timeout?: boolean } = {},
  ): Alert => {
    const time = (at: number) => ({ at, text: new Date(at).toISOString() })
    return sampleAlert({
      labels: LabelSet.fromRecord(labels),
      startsAt: time(clock.now() + (times.start ?? 0)),
      endsAt: time(clock.now() + (times.end ?? 5 * minute)),
      updatedAt: time(clock.now()),
      timeout: times.timeout ?? true,
    })
  }
  const ended: TocsinEvent[] = []
  bus.on('alert received ended', (event) => ended.push(event))
  return { clock, storage, store, alert, limited, ended }
}

test('listeners are called once, with all alerts of a put, before it returns', async () => {
  const { store, alert } = setUp()
  const received: string[][] = []
  store.subscribe((alerts) => received.push(alerts.map(({ labels }) => labels.get('n'))))
  const done = store.put([alert({ n: '1' }), alert({ n: '2' })])
  expect(received).toEqual([['1', '2']])
  await done
  expect(received).toHaveLength(1)
})

describe('an alert that had ended when it arrived', () => {
  test('shows that the clocks differ if its client extends it', async () => {
    const { clock, store, alert, ended } = setUp()
    const start = clock.now() - 60 * minute
    const fromSlowClock = () => alert({ n: '1' }, { start: start - clock.now(), end: -2 * minute })
    await store.put([fromSlowClock()])
    await clock.advance(minute)
    await store.put([fromSlowClock()])
    expect(ended).toEqual([
      { type: 'alert received ended', behind: 2 * minute, isExtended: false },
      { type: 'alert received ended', behind: 2 * minute, isExtended: true },
    ])
  })

  test.each([
    ['its end stays the same, because it is resolved', -minute, -2 * minute],
    ['its end is always the current time', 0, 0],
  ])('does not show that the clocks differ if %s', async (_, firstEnd, secondEnd) => {
    const { clock, store, alert, ended } = setUp()
    await store.put([alert({ n: '1' }, { start: -60 * minute, end: firstEnd })])
    await clock.advance(minute)
    await store.put([alert({ n: '1' }, { start: -61 * minute, end: secondEnd })])
    expect(ended).toEqual([{ type: 'alert received ended', behind: Math.abs(firstEnd), isExtended: false }])
  })

  test('is not reported if it was received as firing before', async () => {
    const { clock, store, alert, ended } = setUp()
    await store.put([alert({ n: '1' })])
    await clock.advance(minute)
    await store.put([alert({ n: '1' }, { start: -minute, end: 0 })])
    await clock.advance(minute)
    await store.put([alert({ n: '1' }, { start: -2 * minute, end: -minute })])
    expect(ended).toEqual([])
  })
})

test('a resend keeps the first start', async () => {
  const { clock, store, alert } = setUp()
  const first = alert({ n: '1' }, { start: -minute })
  await store.put([first])
  await clock.advance(minute)
  await store.put([alert({ n: '1' })])
  expect(store.get(first.labels.fingerprint)?.startsAt).toEqual(first.startsAt)
  expect(store.size).toBe(1)
})

test('resolved alerts are removed at the gc interval, firing ones stay', async () => {
  const { clock, store, alert } = setUp()
  await store.put([alert({ n: '1' }), alert({ n: '2' }, { end: 60 * minute })])
  await clock.advance(29 * minute)
  expect(store.size).toBe(2)
  await clock.advance(minute)
  expect([...store.all()].map(({ labels }) => labels.get('n'))).toEqual(['2'])
})

test('no alert is removed while it is unknown which ones groups still hold', async () => {
  const { clock, storage, store, alert } = setUp()
  store.setReferenceSource(() => undefined)
  await store.put([alert({ n: '1' })])
  await clock.advance(31 * minute)
  expect(store.size).toBe(1)

  const restarted = setUp(0, { clock, storage })
  expect([...restarted.store.all()].map(({ labels }) => labels.get('n'))).toEqual(['1'])
})

test('an unsubscribed listener is not called', async () => {
  const { store, alert } = setUp()
  let calls = 0
  const unsubscribe = store.subscribe(() => calls++)
  unsubscribe()
  await store.put([alert({ n: '1' })])
  expect(calls).toBe(0)
})

test('an alert over the limit for its alertname is dropped, with an event; a resolved one makes room', async () => {
  const { clock, store, alert, limited } = setUp(2)
  const disk = (n: string) => alert({ alertname: 'Disk', n })
  await store.put([disk('1'), disk('2'), disk('3'), alert({ alertname: 'Other' })])
  expect([...store.all()].map(({ labels }) => labels.get('n'))).toEqual(['1', '2', ''])
  expect(limited).toEqual([{ type: 'alert limited', alertname: 'Disk' }])
  await clock.advance(4 * minute)
  await store.put([disk('1')])
  await clock.advance(2 * minute)
  await store.put([disk('3')])
  expect([...store.all()].map(({ labels }) => labels.get('n'))).toContain('3')
  await store.put([disk('2')])
  expect(limited).toHaveLength(2)
})

/** A store at 03:00 that collects its garbage only on demand. `post` lets the time pass until the alert arrives. */
function storeAtThree() {
  const clock = new ManualClock(at('03:00'))
  const bus = new EventBus()
  const { storage, disk } = faultyStorage()
  const open = () => new AlertStore({ clock, bus, storage, gcInterval: 1000 * minute, perAlertnameLimit: 0 })
  const store = open()
  const post = async (time: string, alert?: Post, from?: 'other instance') => {
    await clock.advanceTo(at(time))
    await store.put([postedAt(time, alert)], from)
  }
  const collectAt = async (time: string) => {
    await clock.advanceTo(at(time))
    store.collectGarbage()
  }
  return { clock, bus, disk, open, store, post, collectAt }
}

const diskFull = postedAt('03:00').labels.fingerprint
const endedAtThree = { starts: '02:00', ends: '03:00' }

test('a change is announced with the previous version, and whether it is the first since a restart', async () => {
  const { bus, open, post } = storeAtThree()
  const changes: unknown[] = []
  bus.on('alert changed', (event) => changes.push([timeOf(event.previous?.endsAt.at), event.isConfirmedAfterRestart]))
  await post('03:00')
  await open().put([postedAt('03:00')])
  expect(changes).toEqual([
    [undefined, false],
    ['03:04', true],
  ])
})

test('a resend does not wait for the disk, but a resolution does', async () => {
  const { disk, post } = storeAtThree()
  await post('03:00')
  disk.isFull = true
  await post('03:01', { starts: '03:00' })
  await expect(post('03:02', { starts: '03:00', ends: '03:02' })).rejects.toThrow('no space left')
})

test('an alert of another instance is a copy until a client sends it to this one', async () => {
  const { store, post } = storeAtThree()
  await post('03:00', {}, 'other instance')
  expect(store.isCopy(diskFull)).toBe(true)
  await post('03:01')
  expect(store.isCopy(diskFull)).toBe(false)
})

test('the version changes when alerts are stored or removed, and not otherwise', async () => {
  const { store, post, collectAt } = storeAtThree()
  const isChangedBy = async (action: () => Promise<void>) => {
    const before = store.version
    await action()
    return store.version !== before
  }
  expect(await isChangedBy(() => post('03:00'))).toBe(true)
  expect(await isChangedBy(async () => void (await store.put([])))).toBe(false)
  expect(await isChangedBy(() => store.forgetOlderThan(at('03:00')))).toBe(false)
  expect(await isChangedBy(() => collectAt('03:03'))).toBe(false)
  expect(await isChangedBy(() => collectAt('03:04'))).toBe(true)
})

test('alerts that were last received before a time can be forgotten, on disk too', async () => {
  const { open, store, post } = storeAtThree()
  await post('03:00')
  await post('03:01', { name: 'HostDown' })
  await store.forgetOlderThan(at('03:01'))
  expect([...open().all()].map(({ labels }) => labels.get('alertname'))).toEqual(['HostDown'])
})

describe('a resolved alert', () => {
  test('keeps the time of its first end when Prometheus repeats that', async () => {
    const { store, post } = storeAtThree()
    await post('03:00', endedAtThree)
    await post('03:05', endedAtThree)
    expect(timeOf(store.get(diskFull)?.updatedAt.at)).toBe('03:00')
  })

  test('is hidden once it is removed, and remembered for 15 minutes after its end was last posted', async () => {
    const { store, post, collectAt } = storeAtThree()
    await post('03:00', endedAtThree)
    await post('03:10', endedAtThree)
    await collectAt('03:24')
    expect([store.get(diskFull), [...store.all()], store.size]).toEqual([undefined, [], 0])
    expect(store.find(diskFull)).toBeDefined()
    await collectAt('03:25')
    expect(store.find(diskFull)).toBeUndefined()
  })

  test('is remembered for 15 minutes after its only post, even if its end is much older', async () => {
    const { store, post, collectAt } = storeAtThree()
    await post('04:00', endedAtThree)
    await collectAt('04:14')
    expect(store.find(diskFull)).toBeDefined()
    await collectAt('04:15')
    expect(store.find(diskFull)).toBeUndefined()
  })

  test('does not hide the firing ones when it is removed', async () => {
    const { store, post, collectAt } = storeAtThree()
    await post('03:00', endedAtThree)
    await post('03:00', { name: 'HostDown' })
    await collectAt('03:01')
    expect([...store.all()].map(({ labels }) => labels.get('alertname'))).toEqual(['HostDown'])
  })

  test('starts anew if it fires again after its removal', async () => {
    const { store, post, collectAt } = storeAtThree()
    await post('03:00', endedAtThree)
    await collectAt('03:01')
    await post('03:02', { starts: '02:30' })
    expect(timeOf(store.get(diskFull)?.startsAt.at)).toBe('02:30')
  })
})

test.each<[string, string, Post, string]>([
  ["a script's alert keeps its remaining time", '04:00', { from: 'script' }, '04:05'],
  ["a rule's alert is left to UnconfirmedAlerts", '04:00', {}, '03:04'],
  ['a resolved alert keeps its end', '04:00', endedAtThree, '03:00'],
  ['a resolved alert stays resolved', '02:00', endedAtThree, '02:00'],
  ['a firing alert keeps its end', '02:00', {}, '03:04'],
])('%s if the clock is set from 03:00 to %s', async (_, time, alert, end) => {
  const { clock, store, post } = storeAtThree()
  await post('03:00', alert)
  clock.step(at(time))
  store.clockStepped(at(time) - at('03:00'))
  expect(store.get(diskFull)).toMatchObject({ endsAt: { at: at(end) }, updatedAt: { at: at(time) } })
})
