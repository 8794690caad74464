import { expect, test } from 'vitest'
import { parseConfig } from '../../../test/support/parse-config.ts'
import { randomNumbers } from '../../../test/support/random.ts'
import { randomLabels, randomMatchers } from '../../../test/support/random-labels.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { indexRoutes, matchRoutes, type Route } from './route.ts'
import { type RouteTrace, traceRoutes } from './trace-routes.ts'

const { route: tree } = parseConfig(
  `
route:
  receiver: fallback
  routes:
  - matchers: [team="db"]
    receiver: db
    continue: true
    routes: [{matchers: [severity="critical", site="a"], receiver: pager}]
  - matchers: [team=~"db|web"]
    receiver: audit
  - matchers: [team="web"]
    receiver: never
receivers: [{name: fallback}, {name: db}, {name: pager}, {name: audit}, {name: never}]
`,
  { file: 'test.yml', mode: 'fallback' },
)

function describe({ route, result, mismatch, routes }: RouteTrace): string[] {
  const why = mismatch === undefined ? '' : ` (${mismatch})`
  return [`${route.line}: ${route.receiver} ${result}${why}`, ...routes.flatMap(describe)]
}

test.each<[Record<string, string>, string[]]>([
  [
    { team: 'db', severity: 'critical', site: 'b' },
    [
      '3: fallback passed on',
      '5: db assigned',
      '8: pager no match (site="a")',
      '9: audit assigned',
      '11: never not reached',
    ],
  ],
  [
    { team: 'ops' },
    [
      '3: fallback assigned',
      '5: db no match (team="db")',
      '9: audit no match (team=~"db|web")',
      '11: never no match (team="web")',
    ],
  ],
])('the trace of %j through the routes', (labels, expected) => {
  expect(describe(traceRoutes(tree, LabelSet.fromRecord(labels)))).toEqual(expected)
})

test('a route is assigned exactly when matchRoutes returns it', () => {
  const random = randomNumbers(5)
  const randomRoute = (depth: number): Route => {
    const routes = depth === 0 ? [] : Array.from({ length: random(4) }, () => randomRoute(depth - 1))
    const matchers = randomMatchers(random, { atMost: 2 })
    return { ...tree, matchers, continue: random(2) === 0, routes, routeIndex: indexRoutes(routes) }
  }
  const assigned = ({ route, result, routes }: RouteTrace): Route[] => [
    ...(result === 'assigned' ? [route] : []),
    ...routes.flatMap(assigned),
  ]
  for (let i = 0; i < 500; i++) {
    const root = randomRoute(3)
    const labels = randomLabels(random)
    expect(assigned(traceRoutes(root, labels))).toEqual(matchRoutes(root, labels))
  }
})
