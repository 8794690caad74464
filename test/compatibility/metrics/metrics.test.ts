// Compares names, types and labels of the metrics with those of a real Alertmanager (record-metrics.ts).

import { expect, test } from 'vitest'
import { EventBus } from '../../../src/model/events/event-bus.ts'
import { serverMetrics } from '../../support/server-metrics.ts'
import { readFamilies } from './metric-families.ts'
import recorded from './metrics.json' with { type: 'json' }

const hook = { receiver: 'hook', name: 'webhook', index: 0 }

test.each([
  ['without features', false, recorded.plain],
  ['with the features that add labels', true, recorded.features],
] as const)('%s', async (_, on, theirs) => {
  const bus = new EventBus()
  const metrics = serverMetrics({
    bus,
    sources: {
      alertsByState: async () => ({ active: 0, suppressed: 0, unprocessed: 0 }),
      alertsByGroup: async () => [{ groupKey: '{}:{}', active: 0, suppressed: 0, unprocessed: 0 }],
      groups: () => 0,
      silencesByState: () => ({ active: 0, pending: 0, expired: 0 }),
      notificationLogSize: () => 0,
      quarantinedFiles: () => [],
      pendingNotifications: () => 0,
    },
    cluster: () => ({ name: 'a', members: [{ name: 'a' }], state: 'ready', clockOffset: 0 }),
    features: { receiverNameInMetrics: on, alertNamesInMetrics: on, groupKeyInMetrics: on },
    perAlertnameLimit: 1,
  })
  const config = { file: 'x', hash: 1, receivers: ['a'], integrations: [hook], inhibitRules: 0, warnings: [], at: 1 }
  bus.emit({ type: 'config loaded', ...config })
  bus.emit({ type: 'alert limited', alertname: 'X' })
  bus.emit({ type: 'cluster peer alive', peer: 'a' })
  metrics.http.observeRequest({ handler: '/metrics', method: 'GET', code: 200, duration: 1, responseBytes: 1 })

  const ours = new Map(readFamilies((await metrics.expose()).body, 'alertmanager_').map((each) => [each.name, each]))
  expect(theirs.map(({ name }) => ours.get(name))).toEqual(theirs)
})
