import { expect, test } from 'vitest'
import {
  db1,
  db1Resolved,
  db2,
  entryWith,
  fallbackPath,
  flushOf,
  groupPath,
  hook,
  setUpLoops,
  stepPath,
} from '../../../test/support/delivery-examples.ts'
import { firingAlert, namesOf } from '../../../test/support/named-alerts.ts'
import type { Alert } from '../../model/alert.ts'
import { type DeliveryPath, keyOf } from '../../model/delivery-path.ts'
import type { LogEntry } from '../notification-log/log-entry.ts'
import { importedIdentity } from '../notification-log/notification-log-snapshot.ts'
import { markAtStart, markWithheld } from './withheld-resolutions.ts'

async function setUp(entries: readonly LogEntry[], sendResolved = true) {
  const scene = setUpLoops([], { settings: { sendResolved } })
  await scene.notificationLog.importEntries(entries)
  const markedOn = (path: DeliveryPath): string => {
    const last = scene.notificationLog.last(keyOf(path), hook)
    return namesOf([db1, db2].filter(({ labels }) => last?.resolvedWhileSuppressed(labels)))
  }
  return { ...scene, markedOn }
}

test('an alert that resolves under a silence is sent when it fires again, before the repeat is due', async () => {
  const scene = await setUp([entryWith([db1])])
  markWithheld(flushOf([db1Resolved]), [db1Resolved], scene)
  await scene.flush([firingAlert('db-1', '11:00')])
  expect(scene.attempts).toEqual(['0 db-1'])
})

test.each<[string, Alert[], string]>([
  ['only that alert while another fires', [db1Resolved, db2], 'db-1'],
  ['no alert that has resolved as usual while another fires', [db1Resolved, firingAlert('db-3')], 'db-1'],
  ['all listed alerts once the whole group has resolved', [db1Resolved], 'db-1 db-2'],
])('a withheld resolution marks %s', async (_, flushed, expected) => {
  const scene = await setUp([entryWith([db1, db2])], false)
  markWithheld(flushOf(flushed), [db1Resolved], scene)
  expect(scene.markedOn(groupPath)).toBe(expected)
})

test.each([
  ['of the group marks the entries of all its paths', groupPath, ['db-1', 'db-1', 'db-1']],
  ['of a step marks only the entries of the step', stepPath, ['', 'db-1', '']],
])('a flush %s', async (_, path, expected) => {
  const paths = [groupPath, stepPath, fallbackPath]
  const scene = await setUp(paths.map((each) => entryWith([db1], { groupKey: keyOf(each) })))
  markWithheld(flushOf([db1Resolved], { path }), [db1Resolved], scene)
  expect(paths.map(scene.markedOn)).toEqual(expected)
})

const own = entryWith([db1, db2])
const imported = { ...own, firing: [db1, db2].map(({ labels }) => importedIdentity(labels)) }

test.each<[string, LogEntry, Alert[], boolean, string]>([
  ['marks nothing if all alerts are still there', own, [db1, db2], true, ''],
  ['marks an alert that is gone', own, [db2], true, 'db-1'],
  [
    'without send_resolved does not mark an alert that is gone, as it may have resolved as usual',
    own,
    [db2],
    false,
    '',
  ],
  ['without send_resolved marks the alerts if all are gone', own, [], false, 'db-1 db-2'],
  ['marks nothing in the entry of another server, whose alerts may still arrive', imported, [], true, ''],
])('a start %s', async (_, entry, present, sendResolved, expected) => {
  const scene = await setUp([entry], sendResolved)
  markAtStart((fingerprint) => present.find(({ labels }) => labels.fingerprint === fingerprint)?.labels, scene)
  expect(scene.markedOn(groupPath)).toBe(expected)
})
