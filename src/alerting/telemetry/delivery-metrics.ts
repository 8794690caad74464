// The metrics about notices, fallbacks and rate limits, which have no series unless these are used, and about bugs.

import type { MetricGroup } from '../../platform/telemetry/exposition.ts'
import { Counter, gauge } from '../../platform/telemetry/instruments.ts'

export function deliveryMetrics(): MetricGroup {
  const notices = new Counter({
    name: 'tocsin_notices_total',
    help: 'The total number of notices that this replica has queued or dropped.',
    labels: ['result'],
  })
  const held = new Counter({
    name: 'tocsin_notifications_held_total',
    help: 'The total number of notifications whose alerts a rate limit has put into a digest.',
    labels: ['receiver'],
  })
  const assertions = new Counter({
    name: 'tocsin_assertions_failed_total',
    help: 'The total number of failed assertions and unexpected exceptions, which only a bug explains. The log has the details.',
  })
  const fallbacks = new Map<string, number>()
  const active = gauge({
    name: 'tocsin_fallback_active',
    help: 'Whether the fallback of a receiver stands in for it.',
    read: () => Array.from(fallbacks, ([receiver, value]) => ({ labels: { receiver }, value })),
  })
  return {
    metrics: [notices, held, active, assertions],
    counts: {
      'assertion failed': () => assertions.add(1),
      'bug reported': () => assertions.add(1),
      'notice queued': () => notices.add(1, 'queued'),
      'notice dropped': () => notices.add(1, 'dropped'),
      'notification held': ({ integration }) => held.add(1, integration.receiver),
      'fallback started': ({ receiver }) => fallbacks.set(receiver, 1),
      'fallback ended': ({ receiver }) => fallbacks.set(receiver, 0),
    },
  }
}
