// The digest of 10:10 for `team`, which has two integrations, fails. `backup` is the fallback.

import { expect, test } from 'vitest'
import { notificationWith } from '../../../../test/support/delivery.ts'
import {
  digestAt,
  digestOf,
  forStep,
  heldEntry,
  queueBench,
  webhookOf,
} from '../../../../test/support/delivery-bench.ts'
import { firingAlert, namesOf, resolvedAlert } from '../../../../test/support/named-alerts.ts'
import { at } from '../../../../test/support/times-of-day.ts'
import type { Alert } from '../../../model/alert.ts'
import { directPath, keyOf, toFallbackOf } from '../../../model/delivery-path.ts'
import { addressedTo, type Notification } from '../../../model/notification.ts'
import { withResolutions } from '../../notification-log/last-notification.ts'
import { entryKey } from '../../notification-log/log-entry.ts'
import type { OutboxEntry } from '../outbox/outbox-entry.ts'
import { isNeedlessDigest, withoutKnownAlerts } from './fallback-digest.ts'

interface Case {
  /** The digest has this alert, and B. */
  readonly held: Alert
  /** The entries of other digests. */
  readonly others?: readonly OutboxEntry[]
  /** What the fallback has accepted at 10:05: under which key, and with which alerts. */
  readonly got?: readonly [string, ...Alert[]]
  readonly isUndelivered?: boolean
}

const a = firingAlert('A')
const b = firingAlert('B')
const aEnded = resolvedAlert('A', '10:03')
const own = digestAt('10:10').groupKey
const earlier = digestAt('10:00').groupKey
const inEarlier = (alert: Alert) => [heldEntry(alert, { dueAt: '10:00' })]
const backup = webhookOf('backup')
const atBackup = (key: string) => keyOf(toFallbackOf(directPath(key), 'team'))

async function setUp({ held, others = [], got, isUndelivered = false }: Case) {
  const bench = queueBench()
  await bench.until('10:05')
  await bench.queue.add([heldEntry(held), heldEntry(b), ...others])
  await bench.log('group', [held, b], { hold: { dueAt: at('10:10'), hasIncident: false, sentAt: undefined } })
  const [key, ...alerts] = got ?? []
  if (key) await bench.log(atBackup(key), alerts, { integration: backup })
  const targetsOf = ({ receiver, groupKey }: Notification) =>
    (receiver === 'team' ? [webhookOf('team'), webhookOf('team', 1)] : [backup]).map((integration) => ({
      integration,
      sendResolved: true,
      last: bench.notificationLog.last(groupKey, integration),
      activity: undefined,
    }))
  const sources = { ...bench, loops: { targetsOf }, isUndelivered: () => isUndelivered }
  const digest = digestOf([held, b])
  const fallback = { path: toFallbackOf(digest.path, 'team'), receiver: 'backup' }
  const passedOn = () => namesOf(withoutKnownAlerts(digest, fallback, sources).alerts.slice(1))
  return { sources, digest, fallback, passedOn }
}

test.each<[string, Case, string]>([
  ['all alerts that are new to it', { held: a }, 'A B'],
  ['the resolutions in a digest', { held: aEnded }, '-A B'],
  ['no resolution that is meant for a step', { held: forStep(aEnded) }, 'B'],
  ['no alert that its group has sent there', { held: a, got: ['group', a] }, 'B'],
  ['no resolution that its group has sent there', { held: aEnded, got: ['group', aEnded] }, 'B'],
  ['the resolution of what it has as firing', { held: aEnded, got: ['group', a] }, '-A B'],
  ['an alert that has fired again since', { held: firingAlert('A', '10:08'), got: ['group', a] }, 'A B'],
  [
    "no alert that it got with the other integration's digest",
    { held: a, got: [digestAt('10:10', 1).groupKey, a] },
    'B',
  ],
  ['no alert that it got with an earlier digest', { held: a, others: inEarlier(a), got: [earlier, a] }, 'B'],
  [
    "no resolution that will go under an earlier digest's key",
    { held: aEnded, others: inEarlier(a), got: [earlier, a] },
    'B',
  ],
  ['no alert that an earlier failing digest will bring', { held: a, others: inEarlier(a), isUndelivered: true }, 'B'],
  ['an alert of an earlier digest that is not failing', { held: a, others: inEarlier(a) }, 'A B'],
  ['the same digest only once', { held: a, got: [own, a, b] }, ''],
  ['a digest again, in full, if a firing alert has been added', { held: a, got: [own, b] }, 'A B'],
  ['no digest again if only a resolution has been added', { held: aEnded, got: [own, b] }, ''],
])('the fallback gets %s', async (_, given, expected) => expect((await setUp(given)).passedOn()).toBe(expected))

test('a resolution counts as known if a message before the last one has reported it', async () => {
  const { sources, passedOn } = await setUp({ held: aEnded, got: ['group', aEnded] })
  await sources.notificationLog.correct(entryKey(atBackup('group'), backup), { data: withResolutions(undefined, []) })
  expect(passedOn()).toBe('B')
})

test("a group's own notification is passed on unchanged", async () => {
  const { sources, fallback } = await setUp({ held: a, got: ['group', a] })
  const notification = notificationWith({ groupKey: 'group', alerts: [a] })
  expect(withoutKnownAlerts(notification, fallback, sources)).toEqual(notification)
})

test.each<[string, [string, ...Alert[]], boolean]>([
  ['is needless once the groups have sent it all alerts', ['group', a, b], true],
  ['is needed while one alert is missing', ['group', a], false],
])('a digest that waits for the fallback %s', async (_, got, expected) => {
  const { sources, digest, fallback } = await setUp({ held: a, got })
  expect(isNeedlessDigest(addressedTo(digest, fallback), sources)).toBe(expected)
})

test('a digest for the receiver itself is never needless', async () => {
  const { sources, digest } = await setUp({ held: a })
  expect(isNeedlessDigest({ ...digest, alerts: [] }, sources)).toBe(false)
})
