import { expect, test } from 'vitest'
import {
  type Answer,
  currentStateOf,
  db1,
  entryWith,
  failed,
  fallbackPath,
  flushOf,
  groupPath,
  hook,
  refused,
  setUpDelivery,
} from '../../../test/support/delivery-examples.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { at } from '../../../test/support/times-of-day.ts'
import { keyOf, toFallbackOf } from '../../model/delivery-path.ts'
import type { DeliveryPolicy } from '../../model/delivery-policy.ts'
import { day, hour, minute } from '../../model/time/instant.ts'
import { RecordStore } from '../../platform/records/record-store.ts'
import { AlertStore } from '../alerts/alert-store.ts'
import { RotaStore } from '../rotas/rota-store.ts'
import { DeliveryChain } from './delivery-chain.ts'
import { soleTurns } from './turns.ts'

/** The receivers `team` and `backup` take their answers from the same list. */
function setUp(answers: readonly Answer[] = [], policies: readonly DeliveryPolicy[] = [{ name: 'team' }]) {
  const scene = setUpDelivery(answers)
  const { clock, bus, notificationLog, integration } = scene
  const storage = memoryStorage()
  const records = new RecordStore({ clock, storage })
  const alerts = new AlertStore({ clock, bus, storage, gcInterval: hour, perAlertnameLimit: 0 })
  void alerts.put([db1])
  const chain = new DeliveryChain({
    endedAlertsOf: () => [],
    clock,
    bus,
    notificationLog,
    records,
    retention: day,
    turns: soleTurns,
    alerts,
    rotas: new RotaStore({ clock, bus, records, isAlone: () => true }),
    currentState: currentStateOf([db1]),
    externalURL: () => '',
    startAt: () => 0,
    random: () => 0.5,
    isAcknowledged: () => false,
  })
  chain.configure(policies, new Map(['team', 'backup'].map((name) => [name, [{ ...integration }]])))
  return { ...scene, chain }
}

test.each([
  ['a fallback stays in use', fallbackPath, false, ['team']],
  ["a route's own receiver does not stay in use", groupPath, false, []],
  ["a route's own receiver stays in use if a rota may have replaced it", groupPath, true, ['team']],
])('with an open incident, %s', async (_, path, hasRotas, expected) => {
  const { chain, notificationLog } = setUp()
  await notificationLog.importEntries([entryWith([db1], { groupKey: keyOf(path) })])
  expect(chain.receiversWithIncidents({ hasRotas })).toEqual(expected)
})

test('a notice leaves the outbox as soon as its dead letter is sent', async () => {
  const { chain, clock, eventsOf } = setUp([refused])
  const failures = eventsOf('notification failed')
  const ended = eventsOf('notice ended')
  await chain.sendNotice({ id: '1', receiver: 'team', labels: { alertname: 'Reminder' }, annotations: {} })
  await clock.advance(minute)
  const { notification = flushOf([]) } = failures[0]?.refused ?? {}
  expect(ended).toEqual([])
  expect(await chain.redeliver({ integration: hook, notification, unsent: () => [], onAttempt() {} })).toBeUndefined()
  await clock.advance(0)
  expect(ended).toHaveLength(1)
})

test.each([
  ['is retried', [], ['digest to backup']],
  ['is not retried once the fallback has its alerts from their group', [db1], []],
])('a digest for a fallback %s', async (_, known, expected) => {
  const rateLimit = { notifications: 0, per: 10 * minute }
  const policy = { name: 'team', rateLimit, fallback: { receiver: 'backup', after: minute } }
  const { chain, clock, notificationLog, attempts, answer, eventsOf } = setUp([refused, 'hangs'], [policy])
  const sent = eventsOf('notification sent')
  await chain.rotaDelivery.notify(flushOf([db1]), {})
  await clock.advanceTo(at('11:11'))
  expect(attempts).toHaveLength(2)
  const groupKey = keyOf(toFallbackOf(groupPath, 'team'))
  await notificationLog.importEntries([entryWith(known, { groupKey, to: { ...hook, receiver: 'backup' } })])
  await answer(failed)
  await clock.advance(minute)
  expect(sent.map(({ integration, notification }) => `${notification.path.kind} to ${integration.receiver}`)).toEqual(
    expected,
  )
})
