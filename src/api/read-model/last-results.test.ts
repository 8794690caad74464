import { expect, test } from 'vitest'
import { notificationWith } from '../../../test/support/delivery.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import type { Notification } from '../../model/notification.ts'
import { LastResults } from './last-results.ts'

const integration = { receiver: 'team', name: 'webhook', index: 0 }

function notificationOf(groupKey: string, now: number): Notification {
  return notificationWith({ groupKey, now })
}

function setUp(capacity?: number) {
  const clock = new ManualClock(0)
  const bus = new EventBus()
  const results = new LastResults({ clock, bus, ...(capacity === undefined ? {} : { capacity }) })
  const sent = (groupKey = 'g'): void =>
    bus.emit({
      type: 'notification sent',
      integration,
      notification: notificationOf(groupKey, clock.now()),
      reason: 'first notification',
      alerts: [],
      attempts: 1,
      took: 1,
      leftOut: [],
    })
  const attempted = (error?: string, retry?: boolean): void =>
    bus.emit({
      type: 'notification attempted',
      integration,
      groupKey: 'g',
      alerts: [],
      attempt: 1,
      took: 1,
      ...(error === undefined ? {} : { error }),
      ...(retry === undefined ? {} : { retry }),
    })
  const failed = (): void =>
    bus.emit({
      type: 'notification failed',
      integration,
      groupKey: 'g',
      alerts: [],
      reason: 'serverError',
      error: '500',
      lastError: '500',
      attempts: 3,
    })
  return { clock, bus, results, sent, attempted, failed }
}

test('there is no result before the first notification', () => {
  const { results } = setUp()
  expect(results.find('g', integration)).toBeUndefined()
  expect(results.recordOf(integration)).toEqual({})
})

test('sent, then retried, then failed: the time of the last success is retained', () => {
  const { clock, results, sent, attempted, failed } = setUp()
  sent()
  expect(results.find('g', integration)).toEqual({ result: 'sent', at: 0, reason: 'first notification' })
  clock.step(10)
  attempted('503', true)
  expect(results.find('g', integration)).toMatchObject({ result: 'retrying', at: 10, error: '503', lastSent: 0 })
  clock.step(20)
  failed()
  expect(results.find('g', integration)).toMatchObject({ result: 'failed', at: 20, reason: 'serverError', lastSent: 0 })
  expect(results.recordOf(integration)).toEqual({
    lastSent: { at: 0, groupKey: 'g' },
    lastFailed: { at: 20, groupKey: 'g', error: '500', reason: 'serverError' },
  })
})

test('successful and final attempts are left to other events', () => {
  const { results, attempted } = setUp()
  attempted()
  attempted('400', false)
  expect(results.find('g', integration)).toBeUndefined()
})

test('the oldest results are dropped', () => {
  const { results, sent } = setUp(2)
  for (const groupKey of ['a', 'b', 'a', 'c']) sent(groupKey)
  expect(['a', 'b', 'c'].map((groupKey) => results.find(groupKey, integration) !== undefined)).toEqual([
    true,
    false,
    true,
  ])
})

test('no result is recorded after disposal', () => {
  const { results, sent } = setUp()
  results[Symbol.dispose]()
  sent()
  expect(results.find('g', integration)).toBeUndefined()
})

test('a result is kept for at least a day, and not for ever', async () => {
  const { clock, results, sent } = setUp()
  sent('old')
  const found = []
  for (const groupKey of ['second day', 'third day']) {
    await clock.advance(25 * 3_600_000)
    sent(groupKey)
    found.push(results.find('old', integration)?.result)
  }
  expect(found).toEqual(['sent', undefined])
})

test('a failure from before a successful test does not return when its notification is given up', () => {
  const { clock, bus, results, attempted, failed } = setUp()
  attempted('503', true)
  clock.step(10)
  bus.emit({ type: 'receiver tested', integration, error: undefined, author: undefined })
  // This attempt began before the test.
  attempted('timed out', true)
  clock.step(20)
  failed()
  expect(results.recordOf(integration)).toEqual({ lastTested: { at: 10 } })
  attempted('400', false)
  failed()
  expect(results.recordOf(integration).lastFailed?.at).toBe(20)
})
