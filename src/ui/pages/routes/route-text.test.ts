import { describe, expect, test } from 'vitest'
import { parseConfig } from '../../../../test/support/parse-config.ts'
import { walkRoutes } from '../../../alerting/routing/route.ts'
import { routeTree } from '../../../api/tocsin/route-tree.ts'
import type { WireRoutes } from '../../../api/tocsin/schema.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { mutingText, ownOptions, routeAlert } from './route-text.ts'
import { toRoutingTable } from './routing-table.ts'

const config = parseConfig(
  `
route:
  receiver: hook
  group_by: [alertname, cluster]
  routes:
    - receiver: db
      matchers: [team="db"]
      group_wait: 10s
      continue: true
      routes: [{ receiver: pager, matchers: ['severity=~"crit.*"'], group_by: ['...'], repeat_interval: 1h }]
    - { receiver: web, matchers: [team!~"x|y", 'team=~"w.*|db"'], mute_time_intervals: [weekend], group_by: [] }
    - { receiver: day, matchers: [team="day"], active_time_intervals: [office], group_wait: 0s }
time_intervals:
  - { name: weekend, time_intervals: [{ weekdays: [saturday, sunday], location: Europe/Berlin }] }
  - { name: office, time_intervals: [{ weekdays: ['monday:friday'], times: [{ start_time: '09:00', end_time: '17:00' }] }] }
receivers: [{ name: hook }, { name: db }, { name: pager }, { name: web }, { name: day }]
`,
  { file: 'a.yml', mode: 'fallback' },
)
const wire = JSON.parse(JSON.stringify(routeTree({ config: () => config }))) as WireRoutes
const table = toRoutingTable(wire)
const labelsOf = (record: Record<string, string>) => LabelSet.fromRecord(record)

test('rebuilds the route tree from the response of the API', () => {
  const shape = (root: typeof table.root) =>
    [...walkRoutes(root)].map((route) => ({
      ...route,
      routes: [],
      matchers: route.matchers.map(String),
      labels: `${route.labels}`,
    }))
  expect(shape(table.root)).toEqual(shape(config.route))
})

test.each<[Record<string, string>, readonly string[], number]>([
  [{}, ['hook'], 1],
  [{ team: 'db' }, ['db', 'web'], 3],
  [{ team: 'db', severity: 'critical' }, ['pager', 'web'], 4],
  [{ team: 'www' }, ['web'], 2],
  [{ team: 'x' }, ['hook'], 1],
])('routes %j', (labels, receivers, onPath) => {
  const { targets, path } = routeAlert(table, labelsOf(labels))
  expect(targets.map(({ receiver }) => receiver)).toEqual(receivers)
  expect(path.size).toBe(onPath)
})

describe('muting', () => {
  // A Saturday.
  const saturday = Date.parse('2026-11-21T12:00:00Z')
  const formatTime = (at: number): string => new Date(at).toISOString().slice(0, 16)

  test.each([
    ['www', saturday, 'Muted by weekend until 2026-11-22T23:00'],
    ['www', Date.parse('2026-11-23T12:00:00Z'), undefined],
    ['day', saturday, 'Notifies only during office: muted until 2026-11-23T09:00'],
  ])('of team %s at %d, in the time zone of the interval', (team, at, text) => {
    const [route] = routeAlert(table, labelsOf({ team })).targets
    expect(mutingText(route!, { intervals: table.intervals, at, formatTime })).toBe(text)
  })
})

test('lists the options in which a route differs from its parent', () => {
  const [db, web] = table.root.routes
  expect(ownOptions(table.root, undefined)).toEqual([
    'group by alertname, cluster',
    'group wait 30 s',
    'group interval 5 m',
    'repeat interval 4 h',
  ])
  expect(ownOptions(db!, table.root)).toEqual(['group wait 10 s', 'continue'])
  expect(ownOptions(db!.routes[0]!, db)).toEqual(['group by all labels', 'repeat interval 1 h'])
  expect(ownOptions(web!, table.root)).toEqual(['one group', 'muted during weekend'])
})
