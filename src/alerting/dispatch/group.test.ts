import { describe, expect, test, vi } from 'vitest'
import { bareRoute } from '../../../test/support/api-fixture.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { postedAt } from '../../../test/support/named-alerts.ts'
import { at, timeOf } from '../../../test/support/times-of-day.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { hour, minute, second, zeroTimestamp } from '../../model/time/instant.ts'
import { Group, type GroupOptions, type GroupOwner, snapshotOf } from './group.ts'

const route = { ...bareRoute, groupWait: 30 * second, groupInterval: 5 * minute }
const firing = postedAt('03:00', { ends: '09:00' })
const resolved = postedAt('03:00', { name: 'HostDown', ends: '03:00' })
const undelivered = { nextFlush: 0, flushes: 1, resolvedNotifiedThrough: 0, isDelivered: false }

/** A group at 03:00 that is due at 03:01. Its receiver accepts everything, unless a test gives another `answer`. */
function setUp(alerts = [firing], options: Partial<GroupOptions> = {}, delayedUntil = 0) {
  const clock = new ManualClock(at('03:00'))
  const flushes: (string | undefined)[] = []
  const answer = vi.fn(async () => true)
  const owner = {
    delayedUntil: () => delayedUntil,
    notify: ({ now }) => {
      flushes.push(timeOf(now))
      return answer()
    },
    onTimerChange: vi.fn(),
    onResolved: vi.fn(),
    onEmpty: vi.fn(),
    onStop: vi.fn(),
  } satisfies GroupOwner
  const group = new Group({
    route,
    labels: LabelSet.empty,
    name: 'name',
    key: '{}:{}',
    clock,
    owner,
    retention: hour,
    openedAt: clock.now(),
    firstFlush: at('03:01'),
    ...options,
  })
  for (const alert of alerts) group.insert(alert)
  /** Lets the next notification hang. Returns a function that delivers it. */
  const hang = () => {
    const { promise, resolve } = Promise.withResolvers<boolean>()
    answer.mockReturnValueOnce(promise)
    return () => {
      resolve(true)
      return clock.advance(0)
    }
  }
  return { clock, group, owner, flushes, answer, hang }
}

describe('the schedule', () => {
  test.each<[string, (group: Group) => void, string[]]>([
    ['a flush can be brought forward', (group) => group.bringFlushForward(at('03:00')), ['03:00', '03:05']],
    ['a flush cannot be put off', (group) => group.bringFlushForward(at('03:02')), ['03:01', '03:06']],
    ['an extra flush does not move the regular ones', (group) => group.flushSoon(), ['03:00', '03:01', '03:06']],
    [
      'a restored alert may advance the first flush',
      (group) => group.restore(resolved, at('03:00')),
      ['03:00', '03:05'],
    ],
    ['restoring what the group has changes nothing', (group) => group.restore(firing, at('03:00')), ['03:01', '03:06']],
    ['there is nothing to resume without a failure', (group) => group.resume(at('03:00')), ['03:01', '03:06']],
  ])('%s', async (_, act, expected) => {
    const { clock, group, flushes } = setUp()
    act(group)
    await clock.advanceTo(at('03:07'))
    expect(flushes).toEqual(expected)
  })

  test('a late flush does not delay the following ones', async () => {
    const { clock, flushes } = setUp()
    clock.suspend(3 * minute)
    await clock.advanceTo(at('03:07'))
    expect(flushes).toEqual(['03:03', '03:06'])
  })

  test.each([
    ['group_wait before the first flush', 0, '03:00:30'],
    ['group_interval after the first flush', 1, '03:05'],
  ])('a new route limits the wait to its %s', (_, flushes, expected) => {
    const { clock, group, owner } = setUp([firing], { firstFlush: at('04:00'), timer: { ...undelivered, flushes } })
    group.moveTo(route, { name: 'moved', owner, now: clock.now() })
    expect(timeOf(group.nextFlush)).toBe(expected)
  })

  test.each<[string, (group: Group) => void, string]>([
    ['a regular flush', () => {}, '03:01'],
    ['an extra flush', (group) => group.flushNow(), '03:30'],
    ['an undelivered notification', (group) => group.resume(at('03:00')), '03:30'],
  ])('%s waits for the start delay', async (_, act, firstFlush) => {
    const { clock, group, flushes } = setUp([firing], { timer: undelivered, firstFlush: at(firstFlush) }, at('03:02'))
    act(group)
    await clock.advanceTo(at('03:03'))
    expect(flushes).toEqual(['03:02'])
  })

  test('a notification that is under way is not resumed', async () => {
    const { clock, group, flushes, hang } = setUp()
    hang()
    await clock.advanceTo(at('03:02'))
    group.resume(clock.now())
    expect(flushes).toEqual(['03:01'])
  })

  test('the late delivery of an earlier flush does not count for the latest one', async () => {
    const { clock, group, answer, hang } = setUp()
    await clock.advanceTo(at('03:01'))
    expect(group.timer.isDelivered).toBe(true)
    const deliver = hang()
    answer.mockResolvedValue(false)
    await clock.advanceTo(at('03:11'))
    await deliver()
    expect(group.timer).toMatchObject({ flushes: 3, isDelivered: false })
  })
})

describe('a resolved alert', () => {
  test('leaves once it is delivered, and the owner hears of it once', async () => {
    const { clock, group, owner } = setUp([firing, resolved])
    await clock.advanceTo(at('03:07'))
    expect([...group.alerts]).toEqual([firing])
    expect(owner.onResolved.mock.calls).toEqual([[[resolved], group]])
  })

  test('closes the group if it is the last', async () => {
    const { clock, owner } = setUp([resolved])
    await clock.advanceTo(at('03:01'))
    expect([owner.onEmpty.mock.calls.length, owner.onStop.mock.calls.length, clock.pending]).toEqual([1, 1, 0])
  })

  test('stays if it fires again during the delivery', async () => {
    const { clock, group, hang } = setUp([resolved])
    const deliver = hang()
    await clock.advanceTo(at('03:02'))
    group.insert(postedAt('03:02', { name: 'HostDown' }))
    await deliver()
    expect(group.size).toBe(1)
  })

  test('stays for the retention if it cannot be delivered', async () => {
    const { clock, group, answer } = setUp([firing, resolved])
    answer.mockResolvedValue(false)
    await clock.advanceTo(at('04:00'))
    expect(group.size).toBe(2)
    await clock.advanceTo(at('04:01'))
    expect([...group.alerts]).toEqual([firing])
  })
})

describe('a stopped group', () => {
  test('cannot be made to flush, and reports its stop once', async () => {
    const { clock, group, owner, flushes } = setUp([firing], { timer: undelivered })
    group.stop()
    group.resume(clock.now())
    group.flushNow()
    group.bringFlushForward(clock.now())
    group.stop()
    await clock.advance(hour)
    expect(flushes).toEqual([])
    expect(owner.onStop).toHaveBeenCalledOnce()
  })

  test('ignores a delivery that ends later', async () => {
    const { clock, group, owner, hang } = setUp([resolved])
    const deliver = hang()
    await clock.advanceTo(at('03:01'))
    group.stop()
    await deliver()
    expect(owner.onEmpty).not.toHaveBeenCalled()
  })
})

test('a group keeps only the alerts that a new configuration still assigns to it', () => {
  const { group } = setUp([firing, resolved])
  group.retain(new Set([resolved.labels.fingerprint]))
  expect([...group.alerts]).toEqual([resolved])
})

test('a snapshot has the alerts in order, and the firing ones without an end', () => {
  const { group } = setUp([resolved, firing])
  expect(snapshotOf(group, at('03:01')).alerts).toEqual([{ ...firing, endsAt: zeroTimestamp }, resolved])
})
