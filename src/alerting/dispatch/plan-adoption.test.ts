import { expect, test } from 'vitest'
import { deliveredAlert, resolvedAt } from '../../../test/support/delivery.ts'
import type { Alert } from '../../model/alert.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { Route } from '../routing/route.ts'
import type { GroupTimer } from './group-timers.ts'
import { type GroupAssignment, planAdoption } from './plan-adoption.ts'

const now = resolvedAt.at + 60_000
const firing = (n: string): Alert => deliveredAlert({ n })
const resolved = (n: string): Alert => deliveredAlert({ n }, { endsAt: resolvedAt })

/**
 * Assigns an alert to the group `name`. The part of the name before the slash is the receiver, such as `db` in `db/1`.
 */
function assigned(alert: Alert, name: string, group = 'X'): GroupAssignment {
  return { alert, name, route: routeOf(name), labels: LabelSet.fromRecord({ group }) }
}

function routeOf(name: string): Route {
  return { receiver: name.split('/')[0] } as Route // nothing else of it is read
}

/** A group of the replaced configuration. Each character of `alerts` stands for one of its alerts. */
function existing(name: string, alerts: string, group = 'X') {
  const fingerprints = new Set([...alerts].map((n) => firing(n).labels.fingerprint))
  const has = (fingerprint: string): boolean => fingerprints.has(fingerprint)
  return [name, { name, route: routeOf(name), labels: LabelSet.fromRecord({ group }), has }] as const
}

const timer = (resolvedNotifiedThrough: number): GroupTimer => {
  return { nextFlush: now, flushes: 1, isDelivered: true, resolvedNotifiedThrough }
}

type Existing = ReturnType<typeof existing>

test.each<[string, GroupAssignment[], Existing[], string[]]>([
  ['its route is still there', [assigned(firing('1'), 'db/1')], [existing('db/1', '1')], ['db/1 continues db/1: 1']],
  [
    'its alerts moved to another route of the same receiver',
    [assigned(firing('1'), 'db/2'), assigned(firing('2'), 'db/2')],
    [existing('db/1', '12')],
    ['db/2 continues db/1: 1 2'],
  ],
  [
    'its alerts moved to two routes: it continues on the first',
    [assigned(firing('1'), 'db/2'), assigned(firing('2'), 'db/3')],
    [existing('db/1', '12')],
    ['db/2 continues db/1: 1', 'db/3 is opened: 2'],
  ],
  [
    'some of its alerts moved, and its route still has others',
    [assigned(firing('1'), 'db/2'), assigned(firing('2'), 'db/1')],
    [existing('db/1', '12')],
    ['db/1 continues db/1: 2', 'db/2 is opened: 1'],
  ],
  [
    'its alerts moved to another receiver',
    [assigned(firing('1'), 'web/1')],
    [existing('db/1', '1')],
    ['web/1 is opened: 1'],
  ],
  [
    'its alerts are grouped by other labels now',
    [assigned(firing('1'), 'db/2', 'Y')],
    [existing('db/1', '1')],
    ['db/2 is opened: 1'],
  ],
  [
    'it has a resolved alert, and knows nothing of another one',
    [assigned(resolved('1'), 'db/1'), assigned(resolved('2'), 'db/1')],
    [existing('db/1', '1')],
    ['db/1 continues db/1: 1'],
  ],
  [
    'it takes over the alerts of a removed route, and remains itself',
    [assigned(firing('1'), 'db/1'), assigned(firing('2'), 'db/1')],
    [existing('db/1', '1'), existing('db/2', '2')],
    ['db/1 continues db/1: 1 2'],
  ],
  ['it has no alert any more', [assigned(resolved('2'), 'db/1')], [existing('db/1', '1')], []],
])('a group after a reload: %s', (_, assignments, groups, expected) => {
  expect(planned(assignments, { groups })).toEqual(expected)
})

test.each<[string, Alert, GroupTimer | undefined, string[]]>([
  ['firing alert', firing('1'), timer(now), ['db/1 is opened: 1']],
  ['firing alert of a group without a saved timer', firing('1'), undefined, ['db/1 is opened: 1']],
  ['resolve that is still to be notified', resolved('1'), timer(resolvedAt.at - 1), ['db/1 is opened: 1']],
  ['resolve that was notified', resolved('1'), timer(resolvedAt.at), []],
  ['resolve of a group without a saved timer', resolved('1'), undefined, []],
])('a group after a restart: %s', (_, alert, saved, expected) => {
  expect(planned([assigned(alert, 'db/1')], { saved })).toEqual(expected)
})

/** Returns the plan as text, with one line for each group. */
function planned(
  assignments: readonly GroupAssignment[],
  { groups = [], saved }: { readonly groups?: readonly Existing[]; readonly saved?: GroupTimer | undefined },
): readonly string[] {
  const { adopted, opened } = planAdoption(assignments, { groups: new Map(groups), timerOf: () => saved }, now)
  const namesOf = (alerts: readonly Alert[]): string => alerts.map(({ labels }) => labels.get('n')).join(' ')
  return [
    ...adopted.map(({ name, group, alerts }) => `${name} continues ${group.name}: ${namesOf(alerts)}`),
    ...opened.map(({ name, alerts }) => `${name} is opened: ${namesOf(alerts)}`),
  ]
}
