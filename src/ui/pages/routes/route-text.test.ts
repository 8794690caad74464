import { expect, test } from 'vitest'
import { parseConfig } from '../../../../test/support/parse-config.ts'
import { routeTree } from '../../../api/tocsin/route-tree.ts'
import type { WireRoutes } from '../../../api/tocsin/schema.ts'
import { ownOptions } from './route-text.ts'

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

test('lists the options in which a route differs from its parent', () => {
  const [db, web] = wire.route.routes
  expect(ownOptions(wire.route, undefined)).toEqual([
    'group by alertname, cluster',
    'group wait 30 s',
    'group interval 5 m',
    'repeat interval 4 h',
  ])
  expect(ownOptions(db!, wire.route)).toEqual(['group wait 10 s', 'continue'])
  expect(ownOptions(db!.routes[0]!, db)).toEqual(['group by all labels', 'repeat interval 1 h'])
  expect(ownOptions(web!, wire.route)).toEqual(['one group', 'muted during weekend'])
})
