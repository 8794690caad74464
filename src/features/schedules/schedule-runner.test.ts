// Two instances that exchange their schedules and silences late, and in any order.

import { expect, test } from 'vitest'
import { replicate } from '../../../test/support/cluster/replicate-records.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import type { SilenceRow } from '../../alerting/silences/silence-row.ts'
import { SilenceStore } from '../../alerting/silences/silence-store.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { silenceState } from '../../model/silence.ts'
import { day, hour, minute } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { RecordStore } from '../../platform/records/record-store.ts'
import { expandRecurrence } from './recurrence/expand-recurrence.ts'
import type { Expand, Recurrence } from './recurrence/recurrence.ts'
import { ScheduleRunner, type ScheduleRunnerOptions } from './schedule-runner.ts'
import { ScheduleStore } from './schedule-store.ts'

const draft = {
  matchers: [{ type: '=', name: 'team', value: 'db' }],
  recurrence: { cron: '0 13 * * *', timeZone: 'UTC', duration: hour, exceptions: [] },
  createdBy: 'ada',
  comment: 'first',
  annotations: {},
} as const

function member(clock: ManualClock) {
  const shared = { clock, bus: new EventBus(), storage: memoryStorage(), scheduler: new FairScheduler(clock) }
  const records = new RecordStore(shared)
  const silences = new SilenceStore({ ...shared, retention: day, limits: { maxSilences: 0, maxSilenceSizeBytes: 0 } })
  const store = new ScheduleStore({ ...shared, records })
  new ScheduleRunner({
    ...shared,
    store,
    silences,
    admit: async () => ({}),
    expand: async (input) => expandRecurrence(input),
  })
  return { records, silences, store }
}

/**
 * Only `a` has the schedule at first. `pending` lists day and comment of the silences, on which both instances must
 * agree.
 */
async function pair(recurrence: Recurrence = draft.recurrence) {
  const clock = new ManualClock()
  const a = member(clock)
  const b = member(clock)
  const schedule = a.store.nextVersion({ ...draft, recurrence }, undefined)
  await a.store.set(schedule)
  await clock.advance(minute)
  const exchange = async (...kinds: readonly ('records' | 'silences')[]): Promise<void> => {
    for (const kind of kinds) {
      await clock.advance(minute)
      for (const [from, to] of [
        [a, b],
        [b, a],
      ] as const)
        await (kind === 'records'
          ? replicate(from.records, to.records)
          : to.silences.merge([...from.silences.rows.values()]))
      await clock.advance(minute)
    }
  }
  const pending = (): string => {
    const [ofA = [], ofB] = [a, b].map(({ silences }) =>
      silences.list().filter(({ endsAt }) => endsAt.at > clock.now()),
    )
    expect(ofA.map(({ id }) => id)).toEqual(ofB?.map(({ id }) => id))
    return ofA.map(({ startsAt, comment }) => `${startsAt.text.slice(8, 10)} ${comment}`).join(', ')
  }
  return { a, b, clock, schedule, exchange, pending }
}

test('instances create the same silences without hearing from each other', async () => {
  const { a, clock, exchange, pending } = await pair()
  await exchange('records')
  await clock.advance(3 * hour)
  expect(pending()).toBe('06 first, 07 first, 08 first')
  await exchange('silences')
  expect(a.silences.rows.size).toBe(4)
})

test('a late instance does not bring back a silence that a user has expired', async () => {
  const { a, exchange, pending } = await pair()
  await a.silences.expire(a.silences.list()[0]?.id ?? '')
  await exchange('records', 'silences')
  expect(pending()).toBe('06 first, 07 first')
})

test('silences that arrive before their version of the schedule are kept', async () => {
  const { a, schedule, exchange, pending } = await pair()
  await exchange('silences', 'records')
  await a.store.set(a.store.nextVersion({ ...draft, comment: 'second' }, schedule))
  await exchange('silences', 'silences', 'records')
  expect(pending()).toBe('05 second, 06 second, 07 second')
})

test('of two concurrent edits the later one wins, and both concurrent skips apply', async () => {
  const { a, b, clock, schedule, exchange, pending } = await pair()
  await exchange('records')
  for (const [index, { store }] of [a, b].entries()) {
    await store.set(store.nextVersion({ ...draft, comment: `edit ${index}` }, schedule))
    await store.setSkip(store.occurrence(schedule, Date.UTC(2026, 0, 5 + index, 13)), { isSkipped: true })
    await clock.advance(minute)
  }
  await exchange('silences', 'records', 'silences')
  expect(pending()).toBe('07 edit 1')
})

test('what an instance creates before it learns of a deletion is expired', async () => {
  const { a, clock, schedule, exchange, pending } = await pair()
  await exchange('records')
  await a.store.set(a.store.nextVersion({ ...schedule, isDeleted: true }, schedule))
  await clock.advance(3 * hour)
  await exchange('silences', 'silences')
  expect(pending()).toBe('')
})

test('a silence that was extended at an Alertmanager, and has lost its annotations there, ends with its schedule', async () => {
  const { a, clock, schedule } = await pair()
  const row = a.silences.rows.values().next().value as SilenceRow
  const times = { endsAt: timestampOf(clock.now() + 2 * day), updatedAt: timestampOf(clock.now()) }
  await a.silences.merge([{ ...row, silence: { ...row.silence, ...times, annotations: LabelSet.empty } }])
  expect(a.silences.get(row.key)).toMatchObject(times)
  await a.store.set(a.store.nextVersion({ ...schedule, isDeleted: true }, schedule))
  await clock.advance(minute)
  expect(a.silences.list().filter(({ endsAt }) => endsAt.at > clock.now())).toEqual([])
})

/** Starts an instance with the data of one that has stopped at 12:01, three days later at 13:31. */
async function restarted({
  edit,
  recurrence,
  admit = async () => ({}),
}: { edit?: (row: SilenceRow) => SilenceRow; recurrence?: Recurrence } & Partial<
  Pick<ScheduleRunnerOptions, 'admit'>
> = {}) {
  const { a, clock: before } = await pair(recurrence)
  const clock = new ManualClock(before.now() + 3 * day + 90 * minute)
  const shared = { clock, bus: new EventBus(), storage: memoryStorage(), scheduler: new FairScheduler(clock) }
  const records = new RecordStore(shared)
  const silences = new SilenceStore({ ...shared, retention: day, limits: { maxSilences: 0, maxSilenceSizeBytes: 0 } })
  const store = new ScheduleStore({ ...shared, records })
  await replicate(a.records, records)
  if (edit) await silences.merge([edit([...a.silences.rows.values()][0] as SilenceRow)])
  let computed = 0
  const expand: Expand = async (input) => {
    const expansion = expandRecurrence(input)
    computed += 'starts' in expansion ? expansion.starts.length : 0
    return expansion
  }
  const runner = new ScheduleRunner({ ...shared, store, silences, admit, expand })
  await runner.catchingUp()
  const states = (): readonly string[] =>
    silences
      .list()
      .map((each) => silenceState(each, clock.now()))
      .sort()
  return { runner, states, computed }
}

test('a start waits only for the active window, and the run after it creates the later silences', async () => {
  const { runner, states, computed } = await restarted()
  expect([computed, states()]).toEqual([1, ['active']])
  await runner.run()
  expect(states()).toEqual(['active', 'pending', 'pending', 'pending'])
})

test('a start waits for the active window even if an earlier one was postponed beyond it', async () => {
  const { states } = await restarted({
    edit({ silence, ...row }) {
      const startsAt = timestampOf(silence.startsAt.at + 5 * day)
      const endsAt = timestampOf(startsAt.at + hour)
      return { ...row, expiresAt: endsAt.at + day, silence: { ...silence, startsAt, endsAt } }
    },
  })
  expect(states()).toContain('active')
})

test.each([
  ['allows', {}, ['active', 'pending', 'pending', 'pending']],
  ['refuses', undefined, []],
])(
  'a start waits for all occurrences if the policy needs them, and then %s the schedule',
  async (_, verdict, expected) => {
    const refusal = { ok: false, code: 'invalid', message: 'too long' } as const
    const { states } = await restarted({ admit: async (_, expansion) => (expansion && verdict) || refusal })
    expect(states()).toEqual(expected)
  },
)

test.each([
  [{ cron: '*/5 * * * *', duration: 2 * minute }],
  [{ cron: '0 * * * *', duration: 11 * hour }],
  [{ rrule: 'FREQ=HOURLY;BYMINUTE=0,10,20,30,40', start: '2026-01-08T13:00', duration: 2 * minute }],
])('a start creates no silence for the stored rule %j, which is too frequent', async (rule) => {
  const { states } = await restarted({
    recurrence: { timeZone: 'UTC', start: '2026-01-08T13:00', exceptions: [], ...rule },
  })
  expect(states()).toEqual([])
})
