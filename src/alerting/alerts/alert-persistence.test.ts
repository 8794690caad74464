// Tests which alerts AlertStore writes to disk, and when. write-behind-table.test.ts tests how writes are batched,
// retried and compacted.

import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { faultyStorage } from '../../../test/support/storage/faulty-storage.ts'
import { storedValues } from '../../../test/support/storage/stored-values.ts'
import type { Alert } from '../../model/alert.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { minute, second } from '../../model/time/instant.ts'
import { AlertStore } from './alert-store.ts'

function setUp() {
  const clock = new ManualClock()
  const { storage, disk } = faultyStorage()
  const open = (): AlertStore =>
    new AlertStore({ clock, bus: new EventBus(), storage, gcInterval: 30 * minute, perAlertnameLimit: 0 })
  const time = (at: number) => ({ at, text: new Date(at).toISOString().replace('.000', '') })
  const alert = (n: string, { end = 5 * minute, summary = '' } = {}): Alert => ({
    labels: LabelSet.fromRecord({ alertname: 'Disk', n }),
    annotations: LabelSet.fromRecord({ summary }),
    startsAt: time(clock.now() - (clock.now() % minute)),
    endsAt: time(clock.now() + end),
    updatedAt: time(clock.now()),
    generatorURL: 'http://prometheus.example/graph',
    timeout: false,
  })
  const segments = () => storedValues(storage, 'alert_journal').length
  return { clock, disk, open, alert, segments }
}

/** The alerts as JSON texts, sorted because a restart may change the order of the alerts. */
const plain = (store: AlertStore): readonly string[] => [...store.all()].map((alert) => JSON.stringify(alert)).sort()

test('an acknowledged alert survives a crash, as it was', async () => {
  const { open, alert } = setUp()
  const store = open()
  await store.put([alert('1', { summary: 'full' }), alert('2')])
  await store.put([alert('1', { end: 0 })])
  const next = open()
  expect(plain(next)).toEqual(plain(store))
  expect(next.isRestored(alert('1').labels.fingerprint)).toBe(true)
  await next.put([alert('1')])
  expect(next.isRestored(alert('1').labels.fingerprint)).toBe(false)
})

test('a put writes one row before it resolves', async () => {
  const { open, alert, segments } = setUp()
  await open().put(Array.from({ length: 300 }, (_, n) => alert(`${n}`)))
  expect(segments()).toBe(1)
})

test('the new end of a resent alert is on disk within a second; the put does not wait for it', async () => {
  const { clock, open, alert, segments } = setUp()
  const store = open()
  await store.put([alert('1')])
  await clock.advance(second)
  await store.put([alert('1', { end: 9 * minute })])
  expect(segments()).toBe(1)
  await clock.advance(second)
  expect(segments()).toBe(2)
  expect(plain(open())).toEqual(plain(store))
})

test('resends do not make the log longer and longer', async () => {
  const { clock, open, alert, segments } = setUp()
  const store = open()
  const labels = Array.from({ length: 1000 }, (_, n) => alert(`${n}`).labels)
  for (let round = 0; round < 130; round++) {
    await clock.advance(second)
    const resent = alert('')
    await store.put(labels.map((set) => ({ ...resent, labels: set })))
  }
  expect(segments()).toBeLessThan(130)
  await clock.advance(2 * second)
  expect(plain(open())).toEqual(plain(store))
})

test('a removed alert does not come back', async () => {
  const { clock, open, alert, segments } = setUp()
  const store = open()
  await store.put([alert('1'), alert('2', { end: 90 * minute })])
  await clock.advance(31 * minute)
  await clock.advance(2 * second)
  expect(segments()).toBe(2)
  expect([...open().all()].map(({ labels }) => labels.get('n'))).toEqual(['2'])
  await store.put([alert('1')])
  expect(open().size).toBe(2)
})

test('of two versions the later one counts, however the clock was set in between', async () => {
  const { clock, open, alert } = setUp()
  const store = open()
  await store.put([alert('1', { summary: 'old' })])
  await clock.advance(11 * second)
  clock.step(clock.now() - 10 * minute)
  await store.put([alert('1', { summary: 'new' })])
  expect(plain(open())).toEqual(plain(store))
})

test('an alert that could not be written is processed all the same; resent, it has to be written', async () => {
  const { clock, open, alert, disk } = setUp()
  const store = open()
  const received: number[] = []
  store.subscribe((alerts) => received.push(alerts.length))
  disk.isFull = true
  await expect(store.put([alert('1')])).rejects.toThrow('no space left')
  await clock.advance(second)
  await expect(store.put([alert('1')])).rejects.toThrow('no space left')
  expect(received).toEqual([1, 1])
  disk.isFull = false
  await store.put([alert('1')])
  expect(plain(open())).toEqual(plain(store))
  // The alert is on disk now, so a resend does not wait for the disk.
  disk.isFull = true
  await store.put([alert('1', { end: 9 * minute })])
})

test('a resolved alert stays on disk until its resolve notification was sent', async () => {
  const { clock, open, alert } = setUp()
  const store = open()
  const { fingerprint } = alert('1').labels
  const inGroups = new Set([fingerprint])
  store.setReferenceSource(() => inGroups)
  await store.put([alert('1')])
  await clock.advance(40 * minute)
  expect([store.size, store.get(fingerprint), [...store.all()]]).toEqual([0, undefined, []])
  expect(store.find(fingerprint)).toBeDefined()
  expect([...open().all()]).toHaveLength(1)
  inGroups.clear()
  await clock.advance(40 * minute)
  expect([...open().all()]).toHaveLength(0)
})

test('closing writes what is pending', async () => {
  const { open, alert } = setUp()
  const store = open()
  await store.put([alert('1')])
  await store.put([alert('1', { end: 20 * minute })])
  await store[Symbol.asyncDispose]()
  expect(plain(open())).toEqual(plain(store))
})
