import { mkdtempSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { ManualClock, settle } from '../../../test/support/manual-clock.ts'
import { faultyStorage } from '../../../test/support/storage/faulty-storage.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import type { TocsinEvent } from '../../model/events/event.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { Matcher } from '../../model/matchers/matcher.ts'
import { hour, minute, second } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { openSqliteStorage } from '../../platform/storage/sqlite/sqlite-storage.ts'
import type { Storage } from '../../platform/storage/storage.ts'
import type { SilenceLimits } from './silence-limits.ts'
import type { SilenceRow } from './silence-row.ts'
import { type SilenceInput, validateLargeMatchers } from './silence-rules.ts'
import { SilenceStore, type SilenceStoreOptions } from './silence-store.ts'

const node1 = LabelSet.fromRecord({ instance: 'node1' })

interface Setting extends Pick<SilenceStoreOptions, 'validateLargeMatchers'> {
  readonly storage?: Storage
  readonly limits?: Partial<SilenceLimits>
}

function setUp({ storage = memoryStorage(), limits, ...options }: Setting = {}) {
  const clock = new ManualClock()
  const bus = new EventBus()
  const events: TocsinEvent[] = []
  for (const type of ['silence set', 'silence expired', 'silence removed'] as const)
    bus.on(type, (event) => events.push(event))
  const open = () =>
    new SilenceStore({
      clock,
      bus,
      storage,
      limits: { maxSilences: 0, maxSilenceSizeBytes: 0, ...limits },
      retention: 24 * hour,
      ...options,
    })
  return { clock, events, open, store: open() }
}

function silence(clock: ManualClock, changes: Partial<SilenceInput> = {}): SilenceInput {
  return {
    matchers: [new Matcher('=', 'instance', 'node1')],
    endsAt: timestampOf(clock.now() + hour),
    createdBy: 'me',
    comment: 'why',
    annotations: LabelSet.empty,
    ...changes,
  }
}

async function set(store: SilenceStore, input: SilenceInput): Promise<string> {
  const result = await store.set(input)
  if (!result.ok) throw new Error(result.message)
  return result.id
}

describe('SilenceStore', () => {
  it('silences from its start, inclusive, to its end, exclusive', async () => {
    const { clock, store } = setUp()
    const startsAt = timestampOf(clock.now() + 10 * second)
    const id = await set(store, silence(clock, { startsAt, endsAt: timestampOf(clock.now() + 20 * second) }))
    const results = []
    for (const at of [0, 9.999, 10, 15, 19.999, 20, 21]) {
      await clock.advanceTo(startsAt.at + (at - 10) * second)
      results.push([at, store.silencedBy(node1, clock.now()), store.count('active')])
    }
    expect(results).toEqual([
      [0, [], 0],
      [9.999, [], 0],
      [10, [id], 1],
      [15, [id], 1],
      [19.999, [id], 1],
      [20, [], 0],
      [21, [], 0],
    ])
  })

  it('has large regular expressions validated by a worker thread, with the same result', async () => {
    const inWorker: string[] = []
    const { clock, store } = setUp({
      validateLargeMatchers: async (input) => {
        inWorker.push(...input.matchers.map(({ value }) => value))
        return validateLargeMatchers(input)
      },
    })
    const result = (value: string) => store.set(silence(clock, { matchers: [{ type: '=~', name: 'instance', value }] }))
    const large = '(a?){1000}'

    expect(await result('b+')).toMatchObject({ ok: true })
    expect(await result(`${large}b`)).toMatchObject({ ok: true })
    const empty = await result('b*')
    expect(await result(large)).toEqual(empty)
    const invalid = await result('(b')
    expect(JSON.parse(JSON.stringify(await result(`(${large}`)).replaceAll(large, 'b'))).toEqual(invalid)
    expect([empty.ok, invalid.ok, inWorker]).toEqual([false, false, [`${large}b`, large, `(${large}`]])
  })

  it('stops silencing at the instant at which it is expired', async () => {
    const { clock, store } = setUp()
    const id = await set(store, silence(clock))
    expect(store.silencedBy(node1, clock.now())).toEqual([id])
    expect(await store.expire(id)).toBe('ok')
    expect(store.silencedBy(node1, clock.now())).toEqual([])
    expect(store.get(id)).toMatchObject({ endsAt: timestampOf(clock.now()) })
  })

  it('emits an event for each change', async () => {
    const { clock, store, events } = setUp()
    const first = await set(store, silence(clock))
    const startsAt = timestampOf(clock.now())
    await set(store, silence(clock, { id: first, startsAt, comment: 'because' }))
    const second = await set(store, silence(clock, { id: first, matchers: [new Matcher('=', 'a', 'b')] }))
    await store.expire(second)
    await clock.advance(25 * hour)
    expect(await store.gc()).toBe(2)
    expect(events).toMatchObject([
      { type: 'silence set', silence: { id: first }, previous: undefined },
      { type: 'silence set', silence: { id: first, comment: 'because' }, previous: { comment: 'why' } },
      { type: 'silence expired', silence: { id: first } },
      { type: 'silence set', silence: { id: second }, previous: undefined },
      { type: 'silence expired', silence: { id: second } },
      { type: 'silence removed', id: first },
      { type: 'silence removed', id: second },
    ])
    expect(store.list()).toEqual([])
  })

  it('has all silences after a restart', async () => {
    const { clock, store, open } = setUp()
    const matchers = [new Matcher('=~', 'a', '.+'), new Matcher('!=', 'b', ''), new Matcher('!~', 'c', 'd|e')]
    await set(store, silence(clock, { matchers, annotations: LabelSet.fromRecord({ __proto__: '', key: 'value' }) }))
    const expired = await set(store, silence(clock))
    await store.expire(expired)
    const again = open()
    const plain = (opened: SilenceStore) => JSON.parse(JSON.stringify(opened.list()))
    expect(plain(again)).toEqual(plain(store))
    expect(again.silencedBy(LabelSet.fromRecord({ a: 'x', b: 'y' }), clock.now())).toHaveLength(1)
    expect(again.silencedBy(node1, clock.now())).toEqual([])
  })

  it('deletes expired silences after the retention, on disk too', async () => {
    const { clock, store, open } = setUp()
    await set(store, silence(clock))
    await clock.advance(25 * hour - 1)
    expect([await store.gc(), store.rows.size]).toEqual([0, 1])
    await clock.advance(1)
    expect([await store.gc(), store.rows.size, open().rows.size]).toEqual([1, 0, 0])
  })

  it('counts by state', async () => {
    const { clock, store } = setUp()
    await set(store, silence(clock))
    await set(store, silence(clock, { startsAt: timestampOf(clock.now() + minute) }))
    await store.expire(await set(store, silence(clock)))
    const counts = () => (['active', 'pending', 'expired'] as const).map((state) => store.count(state))
    expect(counts()).toEqual([1, 1, 1])
    await clock.advance(minute)
    expect(counts()).toEqual([2, 0, 1])
    await clock.advance(hour)
    expect(counts()).toEqual([0, 0, 3])
  })

  it('changes its version whenever a result changes, also by the passing of time', async () => {
    const { clock, store } = setUp()
    const versions = [store.versionAt(clock.now())]
    await set(store, silence(clock, { startsAt: timestampOf(clock.now() + minute) }))
    versions.push(store.versionAt(clock.now()))
    await clock.advance(30 * second)
    const before = store.versionAt(clock.now())
    expect(before).toBe(versions.at(-1))
    await clock.advance(30 * second)
    versions.push(store.versionAt(clock.now()))
    await clock.advance(hour)
    versions.push(store.versionAt(clock.now()))
    await set(store, silence(clock))
    versions.push(store.versionAt(clock.now()))
    expect(new Set(versions).size).toBe(versions.length)
  })

  it('copes with a clock that is set back', async () => {
    const { clock, store } = setUp()
    const id = await set(store, silence(clock))
    const then = clock.now()
    clock.step(then + 48 * hour)
    const late = store.versionAt(clock.now())
    expect(store.silencedBy(node1, clock.now())).toEqual([])
    clock.step(then + minute)
    expect(store.versionAt(clock.now())).not.toBe(late)
    expect(store.silencedBy(node1, clock.now())).toEqual([id])
  })

  it.each([
    { name: 'a label that is no classic name', mode: 'classic-mode', label: 'a.b', ok: false },
    { name: 'a label that is no classic name', mode: 'utf8-strict-mode', label: 'a.b', ok: true },
    { name: 'a label that is no text', mode: 'fallback', label: '\ud800', ok: false },
  ] as const)('$name in $mode: $ok', async ({ mode, label, ok }) => {
    const { clock } = setUp()
    const limits = { maxSilences: 0, maxSilenceSizeBytes: 0 }
    const store = new SilenceStore({
      clock,
      bus: new EventBus(),
      storage: memoryStorage(),
      limits,
      retention: hour,
      mode,
    })
    const result = await store.set(silence(clock, { matchers: [{ type: '=', name: label, value: 'x' }] }))
    expect(result.ok).toBe(ok)
  })
})

describe('SilenceStore when writes fail', () => {
  it('shows nothing that is not on disk', async () => {
    const { storage, disk } = faultyStorage()
    const { clock, store, events } = setUp({ storage })
    const id = await set(store, silence(clock))
    const before = store.list()
    events.splice(0)
    disk.isFull = true

    const refusal = { ok: false, code: 'storage', message: 'no space left' }
    expect(await store.set(silence(clock))).toEqual(refusal)
    expect(await store.set(silence(clock, { id, matchers: [new Matcher('=', 'a', 'b')] }))).toEqual(refusal)
    expect(await store.expire(id)).toEqual(refusal)
    await clock.advance(26 * hour)
    expect(await store.gc()).toBe(0)
    expect(store.list()).toEqual(before)
    expect(events).toEqual([])

    disk.isFull = false
    expect(await store.gc()).toBe(1)
  })

  it('resolves only when the silence is on disk', async () => {
    const { storage, disk } = faultyStorage()
    const { clock, store } = setUp({ storage })
    let release = (): void => {}
    disk.hold = new Promise((resolve) => {
      release = resolve
    })
    let isDone = false
    const done = store.set(silence(clock)).then(() => {
      isDone = true
    })
    await settle()
    expect([isDone, store.rows.size]).toEqual([false, 0])
    release()
    await done
    expect(store.rows.size).toBe(1)
  })
})

describe('SilenceStore when the storage is usable again', () => {
  it('adopts the silences on disk, and writes those that the disk lacks', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'tocsin-silences-'))
    try {
      const clock = new ManualClock()
      const onDisk = () => openSqliteStorage({ directory: join(directory, 'data'), bus: new EventBus(), clock })
      const earlier = await onDisk()
      const first = await set(setUp({ storage: earlier }).store, silence(clock))
      await earlier[Symbol.asyncDispose]()

      renameSync(join(directory, 'data'), join(directory, 'away'))
      const storage = await onDisk()
      const { store } = setUp({ storage })
      const second = await set(store, silence(clock))
      rmSync(join(directory, 'data'), { recursive: true })
      renameSync(join(directory, 'away'), join(directory, 'data'))
      const third = await set(store, silence(clock))
      expect(store.silencedBy(node1, clock.now()).toSorted()).toEqual([first, second, third].toSorted())
      await storage[Symbol.asyncDispose]()

      await using again = await onDisk()
      expect(setUp({ storage: again }).store.rows.size).toBe(3)
    } finally {
      rmSync(directory, { recursive: true })
    }
  })
})

describe('SilenceStore with concurrent requests', () => {
  it('serializes changes of one silence', async () => {
    const { clock, store } = setUp()
    const id = await set(store, silence(clock))
    const replacement = silence(clock, { id, matchers: [new Matcher('=', 'a', 'b')] })
    const results = await Promise.all([store.set(replacement), store.expire(id), store.set(replacement)])
    expect(results).toMatchObject([{ ok: true }, 'ok', { ok: true }])
    expect([store.count('active'), store.count('expired')]).toEqual([2, 1])
  })

  it('does not exceed the limit', async () => {
    const { clock, store } = setUp({ limits: { maxSilences: 3 } })
    const results = await Promise.all(Array.from({ length: 5 }, () => store.set(silence(clock))))
    expect(results.map(({ ok }) => ok)).toEqual([true, true, true, false, false])
    expect(results[4]).toMatchObject({ message: 'exceeded maximum number of silences: 3 (limit: 3)' })
  })
})

describe('silences of another instance of the cluster', () => {
  const setUpTwo = async () => {
    const here = setUp()
    const there = setUp()
    const id = await set(there.store, silence(there.clock))
    const rows = (): readonly SilenceRow[] => [...there.store.rows.values()]
    await here.store.merge(rows())
    return { here, there, id, rows }
  }

  it('are taken over, and written to disk', async () => {
    const { here, id } = await setUpTwo()
    expect(here.store.silencedBy(node1, here.clock.now())).toEqual([id])
    expect(here.open().get(id)).toEqual(here.store.get(id))
    expect(here.events.map(({ type }) => type)).toEqual(['silence set'])
  })

  it('are taken over once, and only if they are newer', async () => {
    const { here, there, id, rows } = await setUpTwo()
    const old = rows()
    expect(await here.store.merge(old)).toEqual([])
    await there.store.expire(id)
    expect(await here.store.merge(rows())).toHaveLength(1)
    expect(await here.store.merge(old)).toEqual([])
    expect(here.store.count('expired')).toBe(1)
  })

  it('can be changed by an instance whose clock is behind', async () => {
    const { here, there, id } = await setUpTwo()
    here.clock.step(here.clock.now() - minute)
    await here.store.expire(id)
    expect(await there.store.merge([...here.store.rows.values()])).toHaveLength(1)
  })

  it('do not replace a local change that is being written', async () => {
    const { here, there, id, rows } = await setUpTwo()
    await there.clock.advance(second)
    const startsAt = here.store.get(id)?.startsAt ?? timestampOf(here.clock.now())
    await there.store.set({ ...silence(there.clock, { startsAt }), id, comment: 'theirs' })
    await here.clock.advance(2 * second)
    const changed = here.store.set({ ...silence(here.clock, { startsAt }), id, comment: 'ours' })
    await here.store.merge(rows())
    await changed
    expect(here.store.get(id)?.comment).toBe('ours')
  })

  it('are ignored when their retention has passed', async () => {
    const { there, rows } = await setUpTwo()
    const late = setUp()
    late.clock.step(there.clock.now() + 26 * hour)
    expect(await late.store.merge(rows())).toEqual([])
  })
})
