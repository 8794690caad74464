import { expect, test } from 'vitest'
import type { WireSchedule } from '../../../features/schedules/schema.ts'
import { describeChanges, fieldsOf, mergeFields, postableOf } from './schedule-fields.ts'

const team = (value: string) => ({ matchers: [{ name: 'team', value, isRegex: false, isEqual: true }] })

const base: WireSchedule = {
  ...team('db'),
  id: 'a',
  cron: '0 22 * * SAT',
  duration: '1h',
  createdBy: 'ada',
  comment: 'backup',
  annotations: { ticket: '1' },
  updatedAt: '2026-01-05T12:00:00.000Z',
  next: [],
}

type Change = Partial<WireSchedule>

// biome-ignore format: a table
test.each<[string, Change, Change, Change, boolean]>([
  ['different fields', { comment: 'mine' }, team('web'), { comment: 'mine', ...team('web') }, false],
  ['the same field', { duration: '2h' }, { duration: '3h', comment: 'theirs' }, { duration: '2h', comment: 'theirs' }, true],
  ['the same field alike', { duration: '2h' }, { duration: '2h' }, { duration: '2h' }, false],
  ['the time and the days', { cron: '0 23 * * SAT' }, { cron: '0 22 * * SAT,SUN' }, { cron: '0 23 * * SAT,SUN' }, false],
  ['the time and the kind of rule', { cron: '0 23 * * SAT' }, { cron: '0 22 1 * *' }, { cron: '0 23 * * SAT' }, true],
  ['only the kind of rule', {}, { cron: '0 22 1 * *' }, { cron: '0 22 1 * *' }, false],
  ['different annotations', { annotations: {} }, { annotations: { ticket: '1', b: '2' } }, { annotations: { b: '2' } }, false],
  ['an annotation that is removed', { annotations: {} }, { annotations: { ticket: '2' } }, { annotations: {} }, true],
])('merges changes to %s', (_, mine, theirs, expected, hasConflict) => {
  const merged = mergeFields(fieldsOf({ ...base, ...mine }), { base, latest: { ...base, ...theirs } })
  expect(postableOf(merged.fields)).toEqual(postableOf(fieldsOf({ ...base, ...expected })))
  expect(merged.hasConflict).toBe(hasConflict)
})

test('names each changed field with both values', () => {
  const latest = { ...base, duration: '4h', until: '2026-12-31' }
  expect(describeChanges({ base, latest })).toEqual(['Duration: 1h → 4h', 'Last day: – → 2026-12-31'])
})
