import { expect, test } from 'vitest'
import { deliveredAlert, notificationWith } from '../../../../test/support/delivery.ts'
import { deliverySources, digestOf, forStep, webhookOf } from '../../../../test/support/delivery-bench.ts'
import { firingAlert, namesOf, resolvedAlert } from '../../../../test/support/named-alerts.ts'
import { at, timeOf } from '../../../../test/support/times-of-day.ts'
import type { Alert } from '../../../model/alert.ts'
import { toFallbackOf } from '../../../model/delivery-path.ts'
import { noticeLabel } from '../../../model/notice.ts'
import { addressedTo, type Notification } from '../../../model/notification.ts'
import { day } from '../../../model/time/instant.ts'
import { OpenDigests } from './open-digests.ts'

const db1 = firingAlert('db-1')
const db2 = firingAlert('db-2')
const db1Ended = resolvedAlert('db-1', '10:10')
const db2Ended = resolvedAlert('db-2', '10:10')

function atFallback(...alerts: readonly Alert[]): Notification {
  const digest = digestOf(alerts)
  return addressedTo(digest, { path: toFallbackOf(digest.path, 'team'), receiver: 'backup' })
}

/** At 10:10, db-1 and db-2 fire, and the `messages` are accepted. */
function setUp(messages: readonly Notification[], sources = deliverySources({ start: '10:10' })) {
  const integration = { accepts: true, sendResolved: true, released: 0 }
  const attempts: string[] = []
  const loops = {
    sendsResolved: () => integration.sendResolved,
    release: () => void integration.released++,
    async notify({ now, receiver, alerts }: Notification) {
      attempts.push(`${timeOf(now)} ${receiver}: ${namesOf(alerts, now)}`)
      return integration.accepts
    },
  }
  const digests = new OpenDigests({ ...sources, loops })
  digests.start()
  sources.alerts.replace([db1, db2])
  for (const message of messages) sources.announce(message)
  return { ...sources, digests, integration, attempts }
}

test.each<[string, Notification[], Alert[], ...string[]]>([
  ['a digest stays open while one of its alerts fires', [digestOf([db1, db2])], [db1Ended]],
  [
    'a digest is closed once when all its alerts have resolved',
    [digestOf([db1, db2])],
    [db1Ended, db2Ended],
    '10:11 team: -TocsinDigest',
  ],
  [
    'an alert that the store has forgotten counts as resolved',
    [digestOf([firingAlert('Gone')])],
    [],
    '10:11 team: -TocsinDigest',
  ],
  [
    'an alert that had resolved before the digest called it firing is resolved with the digest',
    [digestOf([db1])],
    [resolvedAlert('db-1', '10:09')],
    '10:11 team: -TocsinDigest -db-1',
  ],
  [
    'a fallback gets the resolutions with the message that closes a digest',
    [atFallback(db1)],
    [db1Ended],
    '10:11 backup: -TocsinDigest -db-1',
  ],
  [
    'a fallback also gets the resolutions for its earlier messages of a digest',
    [atFallback(db1), atFallback(db2)],
    [db1Ended, db2Ended],
    '10:11 backup: -TocsinDigest -db-1 -db-2',
  ],
])('%s', async (_, messages, stored, ...expected) => {
  const { alerts, attempts, until } = setUp(messages)
  alerts.replace(stored)
  await until('10:30')
  expect(attempts).toEqual(expected)
})

test.each([
  ["a group's own message", [notificationWith({ alerts: [db1, db2] })]],
  ['a digest of resolutions', [digestOf([db1Ended])]],
  ['a digest of notices', [digestOf([deliveredAlert({ alertname: 'Reminder', [noticeLabel]: '1' })])]],
  ['a digest that is sent again as resolved', [digestOf([db1]), digestOf([db1Ended])]],
])('nothing is left to close after %s', (_, messages) => expect(setUp(messages).digests.receivers()).toEqual([]))

test('nothing is left to close at an integration without send_resolved', () => {
  const { digests, integration, announce } = setUp([])
  integration.sendResolved = false
  announce(digestOf([db1]))
  expect(digests.receivers()).toEqual([])
})

test.each([
  ['a fallback gets the resolution of db-1 while db-2 fires', db2, 'passes', ['10:11 backup: TocsinDigest -db-1 db-2']],
  [
    'a fallback gets no resolution of db-1 while db-2 is silenced, because that would close the incident',
    db2,
    'suppressed',
    [],
  ],
  [
    'an acknowledged db-2 stays in the message to a step',
    forStep(db2),
    'rerouted',
    ['10:11 backup: TocsinDigest -db-1 db-2'],
  ],
] as const)('%s', async (_, other, verdict, expected) => {
  const { alerts, server, attempts, digests, until } = setUp([atFallback(db1, other)])
  alerts.replace([db1Ended])
  server.rechecks['db-2'] = { verdict }
  await until('10:11')
  expect(attempts).toEqual(expected)
  expect(digests.receivers()).toEqual(['backup'])
})

/** The resolution is refused at 10:11. */
async function refused() {
  const bench = setUp([digestOf([db1])])
  bench.integration.accepts = false
  bench.alerts.replace([db1Ended])
  await bench.until('10:11')
  return bench
}

test('a refused resolution is sent again after five minutes', async () => {
  const { integration, attempts, until } = await refused()
  integration.accepts = true
  await until('10:30')
  expect(attempts).toEqual(['10:11 team: -TocsinDigest', '10:16 team: -TocsinDigest'])
})

test('a refused resolution is given up when the alert fires again', async () => {
  const { integration, alerts, attempts, until } = await refused()
  alerts.replace([firingAlert('db-1', '10:11')])
  await until('10:30')
  expect([attempts.length, integration.released]).toEqual([1, 1])
})

test('a refused resolution is given up at shutdown', async () => {
  const { integration, digests, attempts, until } = await refused()
  digests.stop()
  await until('10:30')
  expect([attempts.length, integration.released]).toEqual([1, 1])
})

test('an open digest survives a restart, and is not closed before the server may send', async () => {
  const { storage, until: before } = setUp([atFallback(db1)])
  await before('10:11')
  const { alerts, server, attempts, until } = setUp([], deliverySources({ storage, start: '10:12' }))
  alerts.replace([db1Ended])
  server.startAt = at('10:15')
  await until('10:30')
  expect(attempts).toEqual(['10:15 backup: -TocsinDigest -db-1'])
})

test('a digest whose alert fires for longer than the retention is still closed', async () => {
  const digest = digestOf([db1])
  const { alerts, attempts, clock, log } = setUp([digest])
  await log(digest.groupKey, digest.alerts)
  for (let days = 0; days < 5; days++) {
    clock.suspend(day)
    await clock.advance(0)
  }
  alerts.replace([db1Ended])
  await clock.advance(day)
  expect(attempts).toEqual([expect.stringContaining('team: -TocsinDigest')])
})

test('the timer runs only while a digest is open', async () => {
  const { alerts, clock, announce, until } = setUp([])
  await until('10:11')
  const idle = clock.pending
  announce(digestOf([db1]), webhookOf('team'))
  expect(clock.pending).toBe(idle + 1)
  alerts.replace([db1Ended])
  await until('10:15')
  expect(clock.pending).toBe(idle)
})

test('a stored digest without its list of alerts is ignored', async () => {
  const other = setUp([digestOf([db1])])
  const rows = [...other.records.rows.values()].map((row) => ({
    ...row,
    json: row.json.replace('"firing"', '"other"'),
  }))
  const { records, digests } = setUp([])
  await records.merge(rows)
  expect(digests.receivers()).toEqual([])
})
