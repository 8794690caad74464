import { describe, expect, test } from 'vitest'
import { type Alert, compareAlerts, isResolvedAt, mergeAlerts } from './alert.ts'
import { LabelSet } from './labels/label-set.ts'
import { minute, type Timestamp, zeroTimestamp } from './time/instant.ts'
import { timestampOf } from './time/timestamp.ts'

const now = Date.UTC(2026, 0, 1)

/** The start and the end of an alert, in minutes from now. */
interface AlertTimes {
  readonly starts: number
  readonly ends: number
  readonly timeout?: boolean
  readonly updated?: number
  readonly annotation?: string
}

function alertOf({ starts, ends, timeout = false, updated = 0, annotation = '' }: AlertTimes): Alert {
  return {
    labels: LabelSet.fromRecord({ alertname: 'X' }),
    annotations: LabelSet.fromRecord({ summary: annotation }),
    startsAt: inMinutes(starts),
    endsAt: inMinutes(ends),
    generatorURL: annotation,
    updatedAt: inMinutes(updated),
    timeout,
  }
}

function inMinutes(minutes: number): Timestamp {
  return timestampOf(now + minutes * minute)
}

// Firing alerts are also compared with the real Alertmanager in test/compatibility/model/model.test.ts.
describe('merging an alert with an update', () => {
  test.each<{ rule: string; old: AlertTimes; update: AlertTimes; starts: number; ends: number }>([
    {
      rule: 'an earlier start is kept',
      old: { starts: -10, ends: 5, timeout: true },
      update: { starts: -1, ends: 6, timeout: true },
      starts: -10,
      ends: 6,
    },
    {
      rule: 'an earlier start of the update is used',
      old: { starts: -1, ends: 5, timeout: true },
      update: { starts: -10, ends: 6, timeout: true },
      starts: -10,
      ends: 6,
    },
    {
      rule: 'a later explicit end survives an update without one',
      old: { starts: -10, ends: 60 },
      update: { starts: -10, ends: 5, timeout: true },
      starts: -10,
      ends: 60,
    },
    {
      rule: 'a later explicit end survives an earlier one',
      old: { starts: -10, ends: 60 },
      update: { starts: -10, ends: 30 },
      starts: -10,
      ends: 60,
    },
    {
      rule: 'an end from the timeout is replaced by an earlier one',
      old: { starts: -10, ends: 5, timeout: true },
      update: { starts: -10, ends: 1 },
      starts: -10,
      ends: 1,
    },
    {
      rule: 'an update that resolves the alert overrides a later explicit end',
      old: { starts: -10, ends: 60 },
      update: { starts: -10, ends: -1 },
      starts: -10,
      ends: -1,
    },
    {
      rule: 'the later of two past ends is kept',
      old: { starts: -10, ends: -1 },
      update: { starts: -10, ends: -5 },
      starts: -10,
      ends: -1,
    },
    {
      rule: 'an alert that ended before the other began is replaced',
      old: { starts: -10, ends: -5 },
      update: { starts: -1, ends: 5, timeout: true },
      starts: -1,
      ends: 5,
    },
    {
      rule: 'time ranges that only touch do not overlap',
      old: { starts: -10, ends: -5 },
      update: { starts: -5, ends: 5, timeout: true },
      starts: -5,
      ends: 5,
    },
    {
      rule: 'a time range around the other one does not overlap with it',
      old: { starts: -5, ends: -1 },
      update: { starts: -10, ends: 5, timeout: true },
      starts: -10,
      ends: 5,
    },
  ])('$rule', ({ old, update, starts, ends }) => {
    const merged = mergeAlerts(alertOf(old), alertOf({ ...update, annotation: 'new' }), now)

    expect(merged.startsAt).toEqual(inMinutes(starts))
    expect(merged.endsAt).toEqual(inMinutes(ends))
    expect(merged.annotations.get('summary')).toBe('new')
  })

  test('an update that is older than the stored alert changes only its start', () => {
    const old = alertOf({ starts: -5, ends: 5, timeout: true, updated: 0, annotation: 'stored' })
    const late = alertOf({ starts: -10, ends: 3, timeout: true, updated: -2, annotation: 'late' })

    const merged = mergeAlerts(old, late, now)

    expect(merged).toEqual({ ...old, startsAt: inMinutes(-10) })
  })

  test('timeout comes from the newer update, even if the end does not', () => {
    const old = alertOf({ starts: -10, ends: 60 })
    const update = alertOf({ starts: -10, ends: 5, timeout: true })

    expect(mergeAlerts(old, update, now)).toMatchObject({ timeout: true, endsAt: inMinutes(60) })
  })
})

describe('isResolvedAt', () => {
  test.each([
    ['before its end', inMinutes(1), false],
    ['at the very end', inMinutes(0), true],
    ['after its end', inMinutes(-1), true],
    ['without an end', zeroTimestamp, false],
  ])('%s', (_, endsAt, resolved) => {
    expect(isResolvedAt({ ...alertOf({ starts: -10, ends: 0 }), endsAt }, now)).toBe(resolved)
  })
})

test('alerts are sorted by job, instance and labels; those without come last', () => {
  const inOrder = [
    { job: 'a', instance: 'n1' },
    { job: 'a', instance: 'n10' },
    { job: 'a', instance: 'n2', alertname: 'A' },
    { job: 'a', instance: 'n2', alertname: 'B' },
    { job: 'a' },
    { job: 'b', instance: 'n1' },
    { instance: 'n1' },
    { alertname: 'A' },
    { alertname: 'B' },
    { alertname: 'A', extra: 'x' },
  ].map(
    (labels): Alert => ({ ...alertOf({ starts: 0, ends: 0 }), labels: LabelSet.fromEntries(Object.entries(labels)) }),
  )

  expect([...inOrder].reverse().sort(compareAlerts)).toEqual(inOrder)
})

test('an end within the present millisecond resolves an alert that had a later one', () => {
  const at = (time: number) => ({ at: time, text: '' })
  const firing = { labels: LabelSet.empty, annotations: LabelSet.empty, generatorURL: '', timeout: false }
  const old = { ...firing, startsAt: at(1), endsAt: at(9000), updatedAt: at(1) }
  expect(mergeAlerts(old, { ...old, endsAt: at(458.104), updatedAt: at(458) }, 458).endsAt.at).toBe(458.104)
})
