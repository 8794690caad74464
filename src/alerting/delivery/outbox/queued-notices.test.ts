import { expect, test } from 'vitest'
import {
  deliverySources,
  digestAt,
  digestOf,
  heldEntry,
  queueBench,
  webhookOf,
} from '../../../../test/support/delivery-bench.ts'
import { firingAlert, namesOf, resolvedAlert } from '../../../../test/support/named-alerts.ts'
import { faultyStorage } from '../../../../test/support/storage/faulty-storage.ts'
import type { OutboxEntry } from './outbox-entry.ts'
import type { QueuedNotice } from './queued-notices.ts'

const a = firingAlert('A')
const b = firingAlert('B')
const { groupKey } = digestAt('10:10')
const entriesOf = (notice: QueuedNotice | undefined) => [...(notice?.entries.values() ?? [])].flat()
const alertsOf = (notice: QueuedNotice | undefined) => namesOf(entriesOf(notice).map(({ alert }) => alert))

async function setUp(...entries: readonly OutboxEntry[]) {
  /** The alerts of the notice after each later change. */
  const changes: string[] = []
  const bench = queueBench((notice) => changes.push(alertsOf(notice)))
  await bench.queue.add(entries)
  changes.length = 0
  return { ...bench, changes, read: () => entriesOf(bench.queue.get(groupKey)) }
}

test.each([
  ['is replaced if the same group holds it again', 'group', '-A'],
  ['has one entry for each group that holds it', 'other', 'A -A'],
])('an alert %s', async (_, groupKey, expected) => {
  const { queue, changes } = await setUp(heldEntry(a))
  await queue.add([heldEntry(resolvedAlert('A', '10:00'), { groupKey })])
  expect(changes).toEqual([expected])
})

test("removing one group's entry keeps the other's, and is reported once", async () => {
  const { queue, changes, read } = await setUp(heldEntry(a), heldEntry(a, { groupKey: 'other' }))
  await queue.remove(read().slice(0, 1))
  expect(read().map(({ source }) => source?.groupKey)).toEqual(['other'])
  expect(changes).toEqual(['A'])
})

test('an entry that was replaced since it was read is not removed', async () => {
  const { queue, read } = await setUp(heldEntry(a))
  const outdated = read()
  await queue.add([heldEntry(resolvedAlert('A', '10:00'))])
  await queue.remove(outdated)
  expect(alertsOf(queue.get(groupKey))).toBe('-A')
})

test('a digest leaves the queue with its last entry', async () => {
  const { queue, changes, read } = await setUp(heldEntry(a), heldEntry(b))
  expect([...queue.receiversOfDigests()]).toEqual(['team'])
  await queue.remove(read())
  expect(changes).toEqual(['B', ''])
  expect([...queue.all(), ...queue.receiversOfDigests()]).toEqual([])
})

test('what another instance adds and removes applies here too', async () => {
  const here = await setUp()
  const other = await setUp(heldEntry(a))
  await here.records.merge([...other.records.rows.values()])
  await other.queue.remove(other.read())
  await here.records.merge([...other.records.rows.values()])
  expect(here.changes).toEqual(['A', ''])
})

test('the queue survives a restart', async () => {
  const { storage } = await setUp(heldEntry(a))
  expect(alertsOf(queueBench(undefined, deliverySources({ storage })).queue.get(groupKey))).toBe('A')
})

test('an entry that cannot be written is queued all the same, and the caller is told', async () => {
  const { storage, disk } = faultyStorage()
  const { queue } = queueBench(undefined, deliverySources({ storage }))
  disk.isFull = true
  expect(await queue.add([heldEntry(a)])).toBe(false)
  expect(alertsOf(queue.get(groupKey))).toBe('A')
})

test('the digests of a receiver or an integration are sorted by their times', async () => {
  const { queue } = await setUp(
    heldEntry(b, { dueAt: '10:20' }),
    heldEntry(firingAlert('C'), { dueAt: '10:30', index: 1 }),
    heldEntry(a),
  )
  expect(queue.digestsOf({ receiver: 'team' }).map(alertsOf)).toEqual(['A', 'B', 'C'])
  expect(queue.digestsOf(webhookOf('team')).map(alertsOf)).toEqual(['A', 'B'])
})

test.each([
  ['loses the alerts that have left the queue', [heldEntry(b)], 'TocsinDigest B'],
  ['is unchanged if the whole digest has left it', [], 'TocsinDigest A B'],
])('a flushed digest %s', async (_, entries, expected) => {
  const { queue } = await setUp(...entries)
  expect(namesOf(queue.stillQueued(digestOf([a, b])).alerts)).toBe(expected)
})

test('a digest with 1000 alerts takes updates of these, and a further alert begins a second part', async () => {
  const { queue } = await setUp(...Array.from({ length: 1000 }, (_, index) => heldEntry(firingAlert(`A${index}`))))
  await queue.add([heldEntry(b), heldEntry(resolvedAlert('A0', '10:00'))])
  expect(Array.from(queue.all(), ({ entries }) => entries.size)).toEqual([1000, 1])
  expect(alertsOf(queue.get(`${groupKey}:2`))).toBe('B')
})
