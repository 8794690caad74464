// The script that stands in for the demo's Prometheus fires the rules of config/demo at their times.

import { join } from 'node:path'
import { expect, test } from 'vitest'
import { second } from '../../src/model/time/instant.ts'
import { scriptedAlerts } from './scripted-alerts.ts'

const alertsAt = scriptedAlerts(join(import.meta.dirname, '../../config/demo'))

test.each([
  ['NodeDown', 10, [250]],
  ['CheckoutErrors', 10, [120]],
  ['CheckoutErrors', 120, []],
  ['CheckoutErrors', 240, [360]],
  ['LoginSlow', 190, [240]],
  ['TargetDown', 10, []],
])('%s at %i s fires until %j', (name, now, ends) => {
  const alerts = alertsAt(now * second).filter((alert) => JSON.stringify(alert).includes(`"alertname":"${name}"`))
  expect(alerts).toMatchObject(ends.map((end) => ({ endsAt: new Date(end * second) })))
})
