import { describe, expect, test } from 'vitest'
import {
  db1,
  db1Resolved,
  db2,
  entryWith,
  groupPath,
  hook,
  type Logged,
  now,
  setUpDelivery,
} from '../../../test/support/delivery-examples.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { at } from '../../../test/support/times-of-day.ts'
import { keyOf, pathOfKey, toFallbackOf } from '../../model/delivery-path.ts'
import { day } from '../../model/time/instant.ts'
import { RecordStore } from '../../platform/records/record-store.ts'
import { withIncluded, withRefusal, withResolutions } from '../notification-log/last-notification.ts'
import type { LogEntry } from '../notification-log/log-entry.ts'
import {
  type Accepted,
  awaitsFirstAttempt,
  type DeliveryStatus,
  DeliveryStatuses,
  firingMessage,
  hasCurrentEpisode,
  isOnlyHeld,
  isOpen,
} from './delivery-status.ts'
import { digestEnvelope, partKey } from './outbox/outbox-entry.ts'
import { QueuedNotices } from './outbox/queued-notices.ts'

const groupKey = groupPath.group
const envelope = digestEnvelope(hook, at('11:10'))
const digestKey = envelope.groupKey

const none: DeliveryStatus = { state: 'none' }
const named: Accepted = { state: 'named', alertStatus: 'firing', at: at('10:00') }
const held = {
  state: 'held',
  alertStatus: 'firing',
  at: at('10:55'),
  dueAt: at('11:10'),
  digestKey,
  earlier: undefined,
} as const
const waiting: DeliveryStatus = { ...held, isRetried: false, isBeingSent: false }
const inDigest: Accepted = { ...named, at: at('11:10'), digestKey }

interface Scene {
  readonly log: readonly LogEntry[]
  /** Present if db-1 waits in the digest of 11:10. */
  readonly queued?: { readonly isNew: boolean; readonly groupKey?: string }
  readonly sendsResolved?: boolean
}

async function statusesIn({ log, queued, sendsResolved = true }: Scene): Promise<DeliveryStatuses> {
  const { clock, notificationLog } = setUpDelivery()
  const records = new RecordStore({ clock, storage: memoryStorage() })
  const queue = new QueuedNotices({ records, retention: day, onChange: () => {} })
  await notificationLog.importEntries(log)
  if (queued) await queue.add([{ envelope, alert: db1, source: { groupKey, ...queued } }])
  const digests = { queue, dueAtOf: () => envelope.dueAt, isBeingSent: () => false }
  return new DeliveryStatuses({
    alerts: new Map(),
    clock,
    notificationLog,
    ...digests,
    sendsResolved: () => sendsResolved,
  })
}

async function expectStatus(_: string, scene: Scene, expected: DeliveryStatus): Promise<void> {
  expect((await statusesIn(scene)).of(groupKey, hook)(db1.labels)).toEqual(expected)
}

const sent = (...entry: Parameters<typeof entryWith>): Scene => ({ log: [entryWith(...entry)] })
/** The group's entry after a rate limit has held its notification at 10:55. */
const heldEntry = (alert = db1, more: Logged = {}) => entryWith([alert], { at: at('10:55'), hold: {}, ...more })
const digestEntry = (key = digestKey, alert = db1) => entryWith([alert], { groupKey: key, at: at('11:10') })
const afterMessage = { hold: { sentAt: at('10:00') } }

test.each<[string, Scene, DeliveryStatus]>([
  ['is not sent if there was no message', { log: [] }, none],
  ['is not sent if the message was about others', sent([db2]), none],
  ['is named by a message with it', sent([db1]), named],
  [
    'is left out if there was no room',
    sent([db1, db2], { data: withIncluded({}, [db2]) }),
    { ...named, state: 'left out' },
  ],
  ['has the instance that sent it', sent([db1], { receivedAt: now, sender: 'b' }), { ...named, sender: 'b' }],
  [
    'has the refusal of a mail',
    sent([db1], { data: withRefusal({}, 'dba@: 550') }),
    { ...named, refusal: 'dba@: 550' },
  ],
  ['may have resolved under a silence', sent([db1], { withheld: [db1] }), { ...named, resolvedSince: true }],
  ['is named as resolved', sent([db1Resolved]), { ...named, alertStatus: 'resolved' }],
  ['is not named as resolved without send_resolved', { ...sent([db1Resolved]), sendsResolved: false }, none],
  [
    'has no time if an earlier message than the last has reported its end',
    sent([db1Resolved, db2], { data: withResolutions({}, []) }),
    { ...named, alertStatus: 'resolved', at: undefined },
  ],
])('without a digest, an alert %s', expectStatus)

const isNew = { queued: { isNew: true } }
const isKnown = { queued: { isNew: false } }

test.each<[string, Scene, DeliveryStatus]>([
  ['is held', { log: [heldEntry()], ...isNew }, waiting],
  ['keeps its earlier message', { log: [heldEntry(db1, afterMessage)], ...isKnown }, { ...waiting, earlier: named }],
  [
    'keeps its earlier message while its resolution waits',
    { log: [heldEntry(db1Resolved, afterMessage)], ...isKnown },
    { ...waiting, alertStatus: 'resolved', earlier: named },
  ],
  [
    'has no earlier message once it has resolved under a silence',
    { log: [heldEntry(db1, { ...afterMessage, withheld: [db1] })], ...isKnown },
    waiting,
  ],
  ['is not held for a group that sent it', { ...sent([db1]), queued: { isNew: false, groupKey: '{}:{a="b"}' } }, named],
  ['is named as soon as the digest is accepted', { log: [heldEntry(), digestEntry()], ...isNew }, inDigest],
  [
    'is named if another instance has sent it meanwhile',
    { ...sent([db1], { receivedAt: now, sender: 'b' }), ...isKnown },
    { ...named, sender: 'b' },
  ],
  ['is named if it was sent here, and held as new across a partition', { ...sent([db1]), ...isNew }, named],
])('an alert in a waiting digest %s', expectStatus)

test.each<[string, Scene, DeliveryStatus]>([
  ['is named by the digest that has sent it', { log: [heldEntry(), digestEntry()] }, inDigest],
  [
    'is found in the second part of a large digest',
    { log: [heldEntry(), digestEntry(digestKey, db2), digestEntry(partKey(digestKey, 2))] },
    { ...inDigest, digestKey: partKey(digestKey, 2) },
  ],
  ["is held if another instance's digest has not arrived yet", { log: [heldEntry(db1, { receivedAt: now })] }, held],
  ['is not sent if only others were held', { log: [heldEntry(db2)] }, none],
  ['is not sent if the digest has dropped its resolution', { log: [heldEntry(db1Resolved)] }, none],
  [
    'has its earlier message if the digest has dropped all repeats',
    { log: [heldEntry(db1, { hold: { sentAt: at('10:00'), isDropped: true } })] },
    named,
  ],
  [
    'has its earlier message, but no time, if the digest has not dropped the repeats',
    { log: [heldEntry(db1, afterMessage)] },
    { ...named, at: undefined },
  ],
])('after a held notification, an alert that is not queued %s', expectStatus)

describe('a fallback', () => {
  const backup = { ...hook, receiver: 'backup' }
  const passedOn = keyOf(toFallbackOf(pathOfKey(digestKey), 'team'))
  const log = [entryWith([db1], { groupKey: passedOn, to: backup })]
  const fromDigest = { ...named, digestKey: passedOn }

  test.each<[string, Scene, DeliveryStatus, DeliveryStatus, DeliveryStatus]>([
    ['has what the group has sent it', { log, ...isNew }, named, held, named],
    ['has what it got with a digest that still waits for the receiver', { log, ...isNew }, none, none, fromDigest],
    ['has what it got with a digest that the receiver has accepted since', { log }, none, inDigest, fromDigest],
    ['lacks the alerts of a digest that it did not get', { log: [], ...isNew }, none, held, none],
  ])('%s', async (_, scene, own, atReceiver, expected) => {
    const statuses = await statusesIn(scene)
    const hop = { failed: 'team', statuses: [() => atReceiver] }
    expect(statuses.atFallback(() => own, backup, hop)(db1.labels)).toEqual(expected)
  })
})

const questions = { firingMessage, hasCurrentEpisode, isOpen, isOnlyHeld, awaitsFirstAttempt }

test.each<[string, DeliveryStatus, string]>([
  ['not sent', none, ''],
  ['named', named, 'firingMessage hasCurrentEpisode isOpen'],
  ['named as resolved', { ...named, alertStatus: 'resolved' }, ''],
  ['named in an earlier episode', { ...named, resolvedSince: true }, 'isOpen'],
  ['held as new', held, 'hasCurrentEpisode isOpen isOnlyHeld awaitsFirstAttempt'],
  ['held in a digest that has failed', { ...held, isRetried: true }, 'hasCurrentEpisode isOpen isOnlyHeld'],
  ['held in a digest under way', { ...held, isBeingSent: true }, 'hasCurrentEpisode isOpen awaitsFirstAttempt'],
  ['held as a repeat', { ...held, earlier: named }, 'firingMessage hasCurrentEpisode isOpen'],
  ['held as resolved', { ...held, alertStatus: 'resolved', earlier: named }, 'firingMessage'],
])('what is true of an alert that is %s', (_, status, expected) => {
  const answers = Object.entries(questions).flatMap(([name, ask]) => (ask(status) ? name : []))
  expect(answers.join(' ')).toBe(expected)
})
