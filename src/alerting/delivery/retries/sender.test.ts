import { expect, test } from 'vitest'
import {
  type Answer,
  accepted,
  db1,
  failed,
  flushOf,
  hook,
  loginRefused,
  setUpDelivery,
} from '../../../../test/support/delivery-examples.ts'
import type { Integration } from '../../../integrations/integration.ts'
import { minute, second } from '../../../model/time/instant.ts'
import { Sender } from './sender.ts'
import { ServiceQueue } from './service-queue.ts'

function setUp(answers: readonly Answer[], settings: Partial<Integration> = {}) {
  const scene = setUpDelivery(answers, settings)
  const newQueue = () => new ServiceQueue({ clock: scene.clock, random: () => 0.5, limit: 1 })
  const senderOn = (queue: ServiceQueue) =>
    new Sender({ ...scene, ref: { ...hook, name: scene.integration.name }, queue })
  const sender = senderOn(newQueue())
  const delivery = { notification: flushOf([db1]), alerts: [db1], reason: 'first notification', logKey: '' } as const
  const attempt = (slot = sender.queue.enter('team')) => sender.attempt(delivery, slot, 1)
  return { ...scene, sender, attempt, senderOn, newQueue }
}

test.each([
  ['a webhook frees its slot after ten seconds', 'webhook', 10 * second],
  ['a mail server, which may be slow on purpose, frees its slot after a minute', 'email', minute],
])('an attempt that hangs at %s', async (_, name, expected) => {
  const { clock, sender, attempt } = setUp(['hangs'], { name })
  const slot = sender.queue.enter('team')
  void attempt(slot)
  await clock.advance(expected - 1)
  expect(slot.isAdmitted).toBe(true)
  await clock.advance(1)
  expect(slot.isAdmitted).toBe(false)
})

test('a service counts as unresponsive until it accepts a message in time', async () => {
  const { clock, sender, attempt, answer } = setUp(['hangs', failed])
  void attempt()
  await clock.advance(10 * second)
  await answer(accepted)
  await attempt()
  expect(sender.queue.isUnresponsive).toBe(true)
  await attempt()
  expect(sender.queue.isUnresponsive).toBe(false)
})

test('the pauses after refused logins are reported, and start afresh after a success', async () => {
  const answers = [loginRefused, loginRefused, accepted, loginRefused]
  const { clock, attempt, eventsOf } = setUp(answers)
  const pauses = eventsOf('service paused')
  for (const _ of answers) {
    await attempt()
    await clock.advance(second)
  }
  expect(pauses.map(({ length }) => length)).toEqual([500, 750, 500])
})

const service = { key: 'url', limit: 1, isTemplated: false }

test.each([
  ['after ten seconds if the URL has changed', { service }, true, 10 * second],
  ['at the next flush if the URL is the same', { service }, false, 5 * minute],
  ['at the next flush if the integration names no service', {}, true, 5 * minute],
])('after a reload, an attempt that hangs is aborted %s', async (_, settings, hasNewQueue, took) => {
  const { clock, sender, attempt, senderOn, newQueue, eventsOf } = setUp(['hangs'], settings)
  const ended = eventsOf('notification attempted')
  void attempt()
  sender.replaceWith(senderOn(hasNewQueue ? newQueue() : sender.queue))
  await clock.advance(5 * minute)
  expect(ended).toMatchObject([{ took, error: 'aborted' }])
})
