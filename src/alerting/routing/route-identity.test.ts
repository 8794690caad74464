import { expect, test } from 'vitest'
import { LabelSet } from '../../model/labels/label-set.ts'
import { Matcher } from '../../model/matchers/matcher.ts'
import { buildRoute, walkRoutes } from './route.ts'
import { duplicateNumber, readGroupName, routeIdentities } from './route-identity.ts'
import type { RouteConfig } from './route-schema.ts'

function route(receiver: string, { team, routes = [] }: { team?: string; routes?: RouteConfig[] } = {}): RouteConfig {
  return {
    receiver,
    groupBy: undefined,
    groupByAll: false,
    groupWait: undefined,
    groupInterval: undefined,
    repeatInterval: undefined,
    matchers: team === undefined ? [] : [new Matcher('=', 'team', team)],
    continue: false,
    routes,
    muteTimeIntervals: [],
    activeTimeIntervals: [],
    labels: LabelSet.empty,
  } as unknown as RouteConfig
}

const names = (config: RouteConfig): string[] => {
  const tree = buildRoute(config, () => 1)
  const identities = routeIdentities(tree)
  return [...walkRoutes(tree)].map((each) => identities.get(each) ?? '')
}

test('a route is named by its matchers and its receiver, whatever its position', () => {
  expect(names(route('all', { routes: [route('a', { team: 'a' }), route('b', { team: 'b' })] }))).toEqual([
    '{} -> all',
    '{}/{team="a"} -> a',
    '{}/{team="b"} -> b',
  ])
  expect(names(route('all', { routes: [route('b', { team: 'b' }), route('a', { team: 'a' })] }))).toEqual([
    '{} -> all',
    '{}/{team="b"} -> b',
    '{}/{team="a"} -> a',
  ])
})

test('routes that share both are numbered', () => {
  expect(names(route('all', { routes: [route('a', { team: 'a' }), route('a', { team: 'a' })] })).slice(1)).toEqual([
    '{}/{team="a"} -> a',
    '{}/{team="a"} -> a (2)',
  ])
})

test('the name of a group tells the number of its route', () => {
  const root = buildRoute(route('all'), () => 1)
  expect(['{} -> all:{a="1"}', '{} -> all (2):{a="1"}'].map((name) => duplicateNumber(root, name))).toEqual([
    '',
    ' (2)',
  ])
})

test.each([
  ['{} -> db:{a="1"}', { groupKey: '{}:{a="1"}', receiver: 'db', labels: '{a="1"}' }],
  ['{} -> db (2):{}', { groupKey: '{}:{}', receiver: 'db', labels: '{}' }],
  ['{}/{path="a -> b"} -> db:{}', { groupKey: '{}/{path="a -> b"}:{}', receiver: 'db', labels: '{}' }],
  ['{}:{a="1"}', undefined],
])('the group name %s is read as %j', (name, expected) => {
  expect(readGroupName(name)).toEqual(expected)
})
