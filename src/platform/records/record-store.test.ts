import { describe, expect, it } from 'vitest'
import { replicate } from '../../../test/support/cluster/replicate-records.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { faultyStorage } from '../../../test/support/storage/faulty-storage.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { day, hour, second } from '../../model/time/instant.ts'
import { RecordStore } from './record-store.ts'

function open({ clock = new ManualClock(), storage = memoryStorage() } = {}) {
  const store = new RecordStore({ clock, storage })
  const notes = store.collection({ name: 'notes', decode: (json) => (typeof json === 'string' ? json : undefined) })
  return { clock, storage, store, notes }
}

describe('RecordStore', () => {
  it('has its records again after a restart, without the deleted ones', async () => {
    const a = open()
    await Promise.all([a.notes.set('x/1', 'kept'), a.notes.set('y', 'deleted'), a.notes.delete('y')])
    expect([...open(a).notes.entries()]).toEqual([['x/1', 'kept']])
  })

  it('hides an expired record at once, and then removes it from the disk', async () => {
    const a = open()
    await a.notes.set('x', 'text', { expiresAt: a.clock.now() + hour })
    await a.clock.advance(hour)
    expect([a.notes.get('x'), a.notes.values()]).toEqual([undefined, []])
    await a.store.gc()
    expect([a.notes.isEmpty, open(a).store.rows.size]).toEqual([true, 0])
  })

  it.each(['within a second', 'at the shutdown'])('reports a full disk, and writes the change %s', async (when) => {
    const { storage, disk } = faultyStorage()
    const a = open({ storage })
    disk.isFull = true
    expect(await a.notes.set('x', 'text')).toMatchObject({ code: 'full' })
    await a.clock.advance(5 * second)
    disk.isFull = false
    await (when === 'at the shutdown' ? a.store[Symbol.asyncDispose]() : a.clock.advance(second))
    expect(open(a).notes.get('x')).toBe('text')
  })

  it('agrees with another instance about two changes in the same millisecond', async () => {
    const a = open()
    const b = open()
    await Promise.all([a.notes.set('x', 'of a'), b.notes.set('x', 'of b')])
    await replicate(a.store, b.store)
    await replicate(b.store, a.store)
    expect(a.notes.values()).toEqual(b.notes.values())
  })

  it('lets a change replace a version from a clock that is ahead', async () => {
    const a = open()
    const b = open()
    const changes: unknown[] = []
    await a.clock.advance(day)
    await a.notes.set('x', 'first')
    a.notes.subscribe((change) => changes.push(change))
    await replicate(a.store, b.store)
    await b.notes.set('x', 'second')
    await replicate(b.store, a.store)
    expect(changes).toEqual([{ key: 'x', value: 'second', previous: 'first', isReplicated: true }])
  })

  it.each(['deleted', 'shortened'])('does not take back a %s record from an instance that was down', async (change) => {
    const a = open()
    const b = open()
    await a.notes.set('x', 'text')
    await replicate(a.store, b.store)
    await (change === 'deleted' ? a.notes.delete('x') : a.notes.set('x', 'text', { expiresAt: a.clock.now() + hour }))
    await a.clock.advance(30 * day)
    await a.store.gc()
    await replicate(b.store, a.store)
    expect(a.notes.values()).toEqual([])
  })

  it('forgets a deletion after the time that its collection has chosen', async () => {
    const { store, clock } = open()
    const numbers = store.collection({ name: 'numbers', decode: Number, tombstoneAge: hour })
    await Promise.all([numbers.set('kept', 1), numbers.set('deleted', 2), numbers.delete('deleted')])
    await clock.advance(hour)
    await store.gc()
    expect([...store.rows.keys()]).toEqual(['numbers/kept'])
  })

  it('passes on the records of a collection that it does not know', async () => {
    const a = open()
    const b = open()
    const c = open()
    await a.store.collection({ name: 'newer', decode: Number }).set('x', 1)
    await replicate(a.store, b.store)
    await replicate(b.store, c.store)
    expect(c.store.collection({ name: 'newer', decode: Number }).get('x')).toBe(1)
  })
})
