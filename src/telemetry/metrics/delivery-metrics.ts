// The metrics about notices, fallbacks, rate limits and heartbeats. They have no series unless these features are used.

import type { EventBus } from '../../events/event-bus.ts'
import type { HeartbeatState } from '../../model/heartbeat.ts'
import type { MetricGroup } from './exposition.ts'
import { Counter, gauge } from './instruments.ts'

/** Counts the events of these features, and reads the state of the heartbeats at each scrape. */
export function deliveryMetrics(bus: EventBus, heartbeats: () => readonly HeartbeatState[] = () => []): MetricGroup {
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
  const outbound = new Counter({
    name: 'tocsin_outbound_heartbeats_total',
    help: 'The total number of outbound heartbeats that were sent, have failed, or were withheld.',
    labels: ['result'],
  })
  const fallbacks = new Map<string, number>()
  const active = gauge({
    name: 'tocsin_fallback_active',
    help: 'Whether the fallback of a receiver stands in for it.',
    read: () => Array.from(fallbacks, ([receiver, value]) => ({ labels: { receiver }, value })),
  })
  const missing = gauge({
    name: 'tocsin_heartbeat_missing',
    help: 'Whether an expected heartbeat is missing.',
    read: () => heartbeats().map(({ name, isMissing }) => ({ labels: { heartbeat: name }, value: Number(isMissing) })),
  })
  return {
    metrics: [notices, held, outbound, active, missing],
    unsubscribe: [
      bus.on('notice queued', () => notices.add(1, 'queued')),
      bus.on('notice dropped', () => notices.add(1, 'dropped')),
      bus.on('notification held', ({ integration }) => held.add(1, integration.receiver)),
      bus.on('outbound heartbeat attempted', ({ result }) => outbound.add(1, result)),
      bus.on('fallback started', ({ receiver }) => fallbacks.set(receiver, 1)),
      bus.on('fallback ended', ({ receiver }) => fallbacks.set(receiver, 0)),
    ],
  }
}
