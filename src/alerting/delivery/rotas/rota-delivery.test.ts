// `team` is a rota. `day` is on call from 08:00, and `night` from 10:05. `backup` is the fallback of `day`.

import { expect, test } from 'vitest'
import { chainBench, webhookOf } from '../../../../test/support/delivery-bench.ts'
import { firingAlert } from '../../../../test/support/named-alerts.ts'
import { at } from '../../../../test/support/times-of-day.ts'
import { type DeliveryPath, directPath, toFallbackOf } from '../../../model/delivery-path.ts'
import type { Notification } from '../../../model/notification.ts'
import { minute } from '../../../model/time/instant.ts'
import { RotaDelivery } from './rota-delivery.ts'

const a = firingAlert('A')
const shifts = [
  { receiver: 'day', insteadOf: undefined, startsAt: at('08:00'), endsAt: at('10:05') },
  { receiver: 'night', insteadOf: undefined, startsAt: at('10:05'), endsAt: at('23:00') },
]
const toDay = { ...directPath('group'), rota: { name: 'team', member: 'day' } }

function setUp() {
  const fallback = { receiver: 'backup', after: 10 * minute }
  const bench = chainBench([{ name: 'day', fallback }, { name: 'night' }, { name: 'backup' }, { name: 'team' }])
  const rotaNames = new Set(['team'])
  const dutyAt = (name: string, at: number) => shifts.find(({ endsAt }) => rotaNames.has(name) && at < endsAt)
  const delivery = new RotaDelivery({ ...bench, rotas: { dutyAt } })
  const flush = () => void delivery.notify(bench.notificationOf([a]), bench.group)
  return { ...bench, delivery, rotaNames, flush }
}

test.each<[string, Partial<Notification>, string, string]>([
  [
    'a group goes to the member, under a key that names both',
    {},
    'day',
    'group:{tocsin_member="day"}:{tocsin_rota="team"}',
  ],
  [
    'after the handover, a group goes to the next member under another key',
    { now: at('10:05') },
    'night',
    'group:{tocsin_member="night"}:{tocsin_rota="team"}',
  ],
  ['a notice keeps its key', { groupKey: 'notice:{id="1"}' }, 'day', 'notice:{id="1"}'],
  ['a notification for a plain receiver is unchanged', { receiver: 'backup' }, 'backup', 'group'],
])('%s', (_, more, receiver, groupKey) => {
  const { delivery, notificationOf } = setUp()
  expect(delivery.toOnCall(notificationOf([a], more))).toMatchObject({ receiver, groupKey })
})

test('an incident from before version 0.5 keeps its key, so the upgrade pages no one again', async () => {
  const { log, flush, accepted, until } = setUp()
  await log('group:{tocsin_rota="team"}', [a], { integration: webhookOf('day') })
  flush()
  await until('10:01')
  expect(accepted).toEqual([])
})

/** The message of 10:00 has not arrived. From 10:05 on, the receiver would accept a retry. */
async function retrying(receiver = 'day') {
  const bench = setUp()
  if (receiver === 'team') bench.rotaNames.clear()
  bench.answers[receiver] = 'fails'
  bench.flush()
  await bench.until('10:05')
  bench.answers[receiver] = 'works'
  return bench
}

test.each([
  ['a handover', 'day', ['team'], '10:05 night: A'],
  ['a reload that makes the receiver a rota', 'team', ['team'], '10:05 night: A'],
  ['a reload that makes the rota a plain receiver', 'day', [], '10:05 team: A'],
])('after %s, the retries for the previous recipient end', async (_, previous, rotas, expected) => {
  const { rotaNames, flush, accepted, until } = await retrying(previous)
  rotaNames.clear()
  for (const name of rotas) rotaNames.add(name)
  flush()
  await until('10:30')
  expect(accepted).toEqual([expected])
})

test.each(['drop', 'release'] as const)("%s ends the retries for the group's member", async (method) => {
  const { delivery, group, accepted, until } = await retrying()
  delivery[method](group)
  await until('10:30')
  expect(accepted).toEqual([])
})

test.each([
  ['a member', true],
  ['a receiver that was a rota before a reload', false],
])('the delivery to %s shows that it is being retried', async (_, isRota) => {
  const { delivery, rotaNames, answers, group, flush, notificationOf, until } = setUp()
  Object.assign(answers, { day: 'fails', team: 'fails' })
  flush()
  if (!isRota) rotaNames.clear()
  flush()
  await until('10:01')
  const [own] = delivery.recipientsOf(notificationOf([a]), group)
  expect(own?.activity?.nextAttempt).toBeGreaterThan(at('10:01'))
})

test('a fallback that a reload has removed is still a destination, but no recipient', async () => {
  const { delivery, fallbacks, answers, flush, notificationOf, until } = setUp()
  const notification = notificationOf([a])
  const recipients = () => delivery.recipientsOf(notification).map(({ integration }) => integration.receiver)
  answers.day = 'fails'
  flush()
  await until('10:10')
  expect(recipients()).toEqual(['day', 'backup'])
  expect([...delivery.openAlerts(notification)]).toEqual([a])
  fallbacks.configure(new Map())
  expect(delivery.destinationsOf(notification).map(({ isRetired }) => isRetired)).toEqual([false, true])
  expect(recipients()).toEqual(['day'])
  expect([...delivery.openAlerts(notification)]).toEqual([])
})

test.each<[string, string, DeliveryPath, number | undefined]>([
  ['a rota is that of its member', 'team', directPath('group'), at('08:00')],
  ['the member on call is the start of the shift', 'day', toDay, at('08:00')],
  ['a member who is off call is unknown', 'night', toDay, undefined],
  ['a fallback is unknown', 'day', toFallbackOf(toDay, 'night'), undefined],
  ['a plain receiver is unknown', 'backup', directPath('group'), undefined],
])('the start of duty of %s', (_, receiver, path, expected) => {
  const { delivery, notificationOf } = setUp()
  expect(delivery.dutyStartOf(notificationOf([a], { receiver, path }))).toBe(expected)
})
