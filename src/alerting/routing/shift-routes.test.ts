import { expect, test } from 'vitest'
import { bareRoute } from '../../../test/support/api-fixture.ts'
import { Matcher } from '../../model/matchers/matcher.ts'
import type { Route } from './route.ts'
import { shiftSetsOf } from './shift-routes.ts'

const active = (...activeTimeIntervals: string[]) => ({ activeTimeIntervals })
const matchers = [new Matcher('=', 'team', 'db')]

test.each<[string, Partial<Route>[], number[][]]>([
  ['routes for the day and the night are shifts', [active('day'), active('night')], [[0, 1]]],
  ['a route may be muted while the other is active', [active('day'), { muteTimeIntervals: ['day'] }], [[0, 1]]],
  ['a route without time intervals is no shift', [active('day'), {}, active('night')], [[0, 2]]],
  ['routes with the same intervals in any order are no shifts', [active('a', 'b'), active('b', 'a')], []],
  ['routes with different matchers are no shifts', [active('day'), { ...active('night'), matchers }], []],
])('%s', (_, siblings, expected) => {
  const routes = siblings.map((fields, index) => ({ ...bareRoute, ...fields, index }))
  expect(shiftSetsOf({ routes }).map((shifts) => shifts.map(({ index }) => index))).toEqual(expected)
})
