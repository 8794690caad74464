// The metrics about notices, fallbacks and rate limits. They have no series unless these are used.

import type { EventBus } from '../../model/events/event-bus.ts'
import type { MetricGroup } from '../../platform/telemetry/exposition.ts'
import { Counter, gauge } from '../../platform/telemetry/instruments.ts'

export function deliveryMetrics(bus: EventBus): MetricGroup {
  const notices = new Counter({
    name: 'tocsin_notices_total',
    help: 'The total number of notices that this instance has queued or dropped.',
    labels: ['result'],
  })
  const held = new Counter({
    name: 'tocsin_notifications_held_total',
    help: 'The total number of notifications whose alerts a rate limit has put into a digest.',
    labels: ['receiver'],
  })
  const fallbacks = new Map<string, number>()
  const active = gauge({
    name: 'tocsin_fallback_active',
    help: 'Whether the fallback of a receiver stands in for it.',
    read: () => Array.from(fallbacks, ([receiver, value]) => ({ labels: { receiver }, value })),
  })
  return {
    metrics: [notices, held, active],
    unsubscribe: [
      bus.on('notice queued', () => notices.add(1, 'queued')),
      bus.on('notice dropped', () => notices.add(1, 'dropped')),
      bus.on('notification held', ({ integration }) => held.add(1, integration.receiver)),
      bus.on('fallback started', ({ receiver }) => fallbacks.set(receiver, 1)),
      bus.on('fallback ended', ({ receiver }) => fallbacks.set(receiver, 0)),
    ],
  }
}
