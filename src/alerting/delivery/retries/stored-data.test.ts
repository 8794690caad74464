import { expect, test } from 'vitest'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../../../test/support/delivery.ts'
import { ManualClock } from '../../../../test/support/manual-clock.ts'
import { plainDelivery } from '../../../../test/support/plain-delivery.ts'
import { memoryStorage } from '../../../../test/support/storage/memory-storage.ts'
import { clusterOfOne } from '../../../cluster/cluster-of-one.ts'
import type { SendResult } from '../../../integrations/contract.ts'
import type { Integration } from '../../../integrations/integration.ts'
import { EventBus } from '../../../model/events/event-bus.ts'
import type { Delivery, DeliveryData } from '../../../model/notification.ts'
import { hour } from '../../../model/time/instant.ts'
import { NotificationLog } from '../../notification-log/notification-log.ts'
import { DeliveryLoops } from './delivery-loops.ts'

const firing = deliveredAlert({ alertname: 'A', n: '1' })
const another = deliveredAlert({ alertname: 'A', n: '2' })
const resolved = deliveredAlert({ alertname: 'A', n: '1' }, { endsAt: resolvedAt })
const anotherResolved = deliveredAlert({ alertname: 'A', n: '2' }, { endsAt: resolvedAt })

/**
 * Creates the loops of one integration. Its attempts have the given results, in order. All further attempts succeed.
 */
function setUp(results: SendResult[], { sendResolved = true } = {}) {
  const clock = new ManualClock(Date.UTC(2026, 0, 5, 13))
  const bus = new EventBus()
  const notificationLog = new NotificationLog({ clock, bus, storage: memoryStorage(), retention: 120 * hour })
  const delivered: Delivery[] = []
  const integration: Integration = {
    name: 'slack',
    index: 0,
    sendResolved,
    async send(delivery) {
      delivered.push(delivery)
      return results.shift() ?? { sent: true }
    },
    async close() {},
  }
  const deliveries = new DeliveryLoops({
    ...plainDelivery,
    clock,
    bus,
    random: () => 0,
    notificationLog,
    turns: clusterOfOne().turns,
  })
  deliveries.replaceIntegrations(new Map([['team', [integration]]]))
  const group = {}
  const run = (...alerts: Delivery['alerts']) => deliveries.notify(deliveryOf(alerts).notification, group)
  const stored = () => notificationLog.find('{}:{alertname="A"}', { receiver: 'team', name: 'slack', index: 0 })?.data
  return { run, stored, previous: () => delivered.map((delivery) => delivery.previous) }
}

const store = (data: DeliveryData): SendResult => ({ sent: true, data })

// Follows nflog's Store in Alertmanager's notify/dedup_stage.go and notify/set_notifies_stage.go.
test('data that an integration stores comes back with the next notification of the group', async () => {
  const { run, stored, previous } = setUp([store({ ts: '1' }), { sent: true }, store({ ts: '2', n: 3 })])
  await run(firing)
  expect(stored()).toEqual({ ts: '1' })
  await run(firing, another)
  expect(stored()).toEqual({ ts: '1' })
  await run(resolved, another)
  expect(stored()).toEqual({ ts: '2', n: 3 })
  await run(anotherResolved)
  expect(previous()).toEqual([undefined, { ts: '1' }, { ts: '1' }, { ts: '2', n: 3 }])
})

test('a group that fires again starts without stored data', async () => {
  const { run, stored, previous } = setUp([store({ ts: '1' })])
  await run(firing)
  await run(resolved)
  expect(stored()).toEqual({ ts: '1' })
  await run(firing)
  expect(previous()).toEqual([undefined, { ts: '1' }, undefined])
  expect(stored()).toBeUndefined()
})

test('a failed notification does not change the stored data', async () => {
  const { run, stored, previous } = setUp([
    store({ ts: '1' }),
    { sent: false, retry: false, reason: 'clientError', error: 'no' },
  ])
  await run(firing)
  expect(await run(firing, another)).toBe(false)
  expect(stored()).toEqual({ ts: '1' })
  await run(firing, another)
  expect(previous()).toEqual([undefined, { ts: '1' }, { ts: '1' }])
})

test('a resolve that is not sent keeps the stored data', async () => {
  const { run, stored } = setUp([store({ ts: '1' })], { sendResolved: false })
  await run(firing)
  await run(resolved)
  expect(stored()).toEqual({ ts: '1', tocsinEnds: '' })
})
