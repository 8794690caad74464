import { expect, test } from 'vitest'
import { configOf, FlushBench } from '../../../test/support/flushes.ts'
import { alertsOf } from '../../../test/support/named-alerts.ts'
import { isResolvedByDuplicate, leaveResolutionsToDuplicate } from './duplicate-routes.ts'

/** By default, a group is muted, has `notify_resolved_when_muted`, and has the alerts A and B. */
interface Duplicate {
  readonly isActive?: true
  readonly notifyResolvedWhenMuted?: false
  readonly receiver?: string
  readonly has?: string
}

const { route: root } = configOf({ route: { notify_resolved_when_muted: true } })

test.each<[string, Record<string, Duplicate>, boolean]>([
  ['a muted group leaves its resolutions to the active duplicate', { own: {}, other: { isActive: true } }, true],
  ['a group without a duplicate sends its resolutions itself', { own: {} }, false],
  [
    'an active group sends its resolutions itself, even after an active duplicate',
    { other: { isActive: true }, own: { isActive: true } },
    false,
  ],
  ['of two muted groups, the first sends the resolutions', { own: {}, other: {} }, false],
  ['of two muted groups, the second leaves its resolutions to the first', { other: {}, own: {} }, true],
  [
    'of two muted groups, the second sends the resolutions if the first lacks notify_resolved_when_muted',
    { other: { notifyResolvedWhenMuted: false }, own: {} },
    false,
  ],
  ['a route to another receiver is no duplicate', { own: {}, other: { isActive: true, receiver: 'b' } }, false],
  [
    'a duplicate that lacks one of the alerts cannot send the resolutions',
    { own: {}, other: { isActive: true, has: '-A' } },
    false,
  ],
  ['a group that has closed leaves nothing to others', { other: { isActive: true }, third: {} }, false],
])('%s', (_, duplicates, isLeft) => {
  const groups = Object.entries(duplicates).map(([id, { has = '-A -B', isActive: _, ...fields }]) => ({
    route: { ...root, id, ...fields },
    has: (fingerprint: string) => alertsOf(has).some(({ labels }) => labels.fingerprint === fingerprint),
  }))
  const notification = { routeId: 'own', alerts: alertsOf('-A -B') }
  expect(isResolvedByDuplicate(notification, groups, ({ id }) => duplicates[id]?.isActive === true)).toBe(isLeft)
})

test('of a day shift and a night shift, only the active one keeps notify_resolved_when_muted', async () => {
  const routes = [{ mute_time_intervals: ['day'], continue: true }, { active_time_intervals: ['day'] }]
  const bench = await FlushBench.start({
    route: { notify_resolved_when_muted: true, routes },
    time_intervals: [{ name: 'day', time_intervals: [{ times: [{ start_time: '06:00', end_time: '18:00' }] }] }],
  })
  await bench.post('DiskFull')
  const night = await bench.runPhase(leaveResolutionsToDuplicate, bench.group(0))
  const day = await bench.runPhase(leaveResolutionsToDuplicate, bench.group(1))
  expect(night.passed).toMatchObject({ muteTimeIntervals: ['day'], notifyResolvedWhenMuted: false })
  expect(day.passed).toMatchObject({ activeTimeIntervals: ['day'], notifyResolvedWhenMuted: true })
})
