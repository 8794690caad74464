import { expect, test } from 'vitest'
import { deliveredAlert } from '../../../test/support/delivery.ts'
import type { Route } from '../routing/route.ts'
import { movedTimers } from './moved-timers.ts'

const alert = deliveredAlert({ alertname: 'A' })
const nameOn = (route: string, receiver = 'team') => `{}/{${route}} -> ${receiver}:{alertname="A"}`
const keyOn = (route: string) => `{}/{${route}}:{alertname="A"}`
const assignment = { name: nameOn('new'), alert, labels: alert.labels, route: { receiver: 'team' } as Route }

test.each([
  ['a route that was edited', [nameOn('old')], keyOn('old')],
  ['the one of two that has notified', [nameOn('old'), nameOn('notified')], keyOn('notified')],
  ['no route with another receiver', [nameOn('old', 'other')], undefined],
  ['no other route if it has a timer of its own', [nameOn('old'), nameOn('new')], undefined],
  ['nothing whose name is unreadable', ['?'], undefined],
])('a group continues %s', (_, names, expected) => {
  const saved = names.map((name) => ({ name, nextFlush: 1, flushes: 1, resolvedNotifiedThrough: 0, isDelivered: true }))
  const moved = movedTimers([assignment], saved, (groupKey) => groupKey === keyOn('notified'))
  expect(moved.get(assignment.name)?.groupKey).toBe(expected)
})
