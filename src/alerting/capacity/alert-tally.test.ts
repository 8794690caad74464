import { expect, test } from 'vitest'
import { deliveredAlert } from '../../../test/support/delivery.ts'
import { parseConfig } from '../../../test/support/parse-config.ts'
import { randomNumbers } from '../../../test/support/random.ts'
import type { Alert } from '../../model/alert.ts'
import { AlertTally } from './alert-tally.ts'

const config = `
route:
  receiver: web
  group_by: [alertname]
  routes:
    - { matchers: [team=db], group_by: ['...'], continue: true, escalate: [{ after: 5m, receiver: web }] }
    - { matchers: [team=~db|ops], group_by: [team] }
receivers: [{ name: web, webhook_configs: [{ url: 'http://example.org' }] }]
`

test.each([1, 2, 3])('each change costs what was quoted, and the total returns to zero (seed %i)', (seed) => {
  const random = randomNumbers(seed)
  const tally = new AlertTally(parseConfig(config, { file: 'test.yml', mode: 'fallback' }))
  const stored = new Map<string, Alert>()
  for (let step = 0; step < 3000; step++) {
    const labels = { alertname: `A${random(2)}`, team: ['db', 'ops', 'web'][random(3)]!, path: `/${random(200)}` }
    const alert = deliveredAlert(labels, { annotations: { summary: '<é'.repeat(random(200)) } })
    const { fingerprint } = alert.labels
    const previous = stored.get(fingerprint)
    if (previous !== undefined && random(3) === 0) {
      tally.count(undefined, previous)
      stored.delete(fingerprint)
      continue
    }
    const expected = tally.bytes + tally.quote(alert, previous).bytes
    tally.count(alert, previous)
    stored.set(fingerprint, alert)
    expect(tally.bytes).toBe(expected)
  }
  expect(tally.largeKinds.size).toBe(6)
  for (const alert of stored.values()) tally.count(undefined, alert)
  expect([tally.bytes, tally.rows, tally.largeKinds.size]).toEqual([0, 0, 0])
})

test('knows the routes of a counted alert, but only in its own configuration', () => {
  const [own, reloaded] = [0, 1].map(() => parseConfig(config, { file: 'test.yml', mode: 'fallback' }))
  const tally = new AlertTally(own)
  const alert = deliveredAlert({ alertname: 'DiskFull', team: 'db' })
  expect(tally.routesOf(own!.route, alert.labels)).toBeUndefined()
  tally.count(alert, undefined)
  expect(tally.routesOf(own!.route, alert.labels)).toEqual(own!.route.routes)
  expect(tally.routesOf(reloaded!.route, alert.labels)).toBeUndefined()
})
