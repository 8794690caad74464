import { expect, test } from 'vitest'
import {
  db1,
  db1Resolved,
  db2,
  entryWith,
  flushOf,
  refused,
  setUpLoops,
} from '../../../test/support/delivery-examples.ts'
import type { Alert } from '../../model/alert.ts'
import { minute } from '../../model/time/instant.ts'
import { sendResolutions } from './pending-resolutions.ts'

test.each<[string, Alert[], Alert[], string[]]>([
  ['gets the resolution of an alert that it has as firing', [db1], [db1Resolved], ['0 -db-1']],
  ['is also told what still fires of its alerts', [db1, db2], [db1Resolved, db2], ['0 -db-1 db-2']],
  ['is not told of a firing alert that it never got', [db1], [db1Resolved, db2], ['0 -db-1']],
  ['gets no resolution of an alert that it never got', [db2], [db1Resolved, db2], []],
  ['gets no repeat', [db1], [db1], []],
])('an integration that gets only resolutions %s', async (_, known, alerts, expected) => {
  const scene = setUpLoops()
  await scene.notificationLog.importEntries([entryWith(known)])
  const results = await Promise.all(sendResolutions(flushOf(alerts, { repeatInterval: minute }), scene.group, scene))
  expect([scene.attempts, results]).toEqual([expected, [true, true]])
})

test('the group may forget a resolved alert that the integration never got', async () => {
  const scene = setUpLoops()
  expect(await Promise.all(sendResolutions(flushOf([db1Resolved]), scene.group, scene))).not.toContain(false)
})

test('the group keeps a resolved alert whose resolution is refused', async () => {
  const scene = setUpLoops([refused])
  await scene.notificationLog.importEntries([entryWith([db1])])
  expect(await Promise.all(sendResolutions(flushOf([db1Resolved]), scene.group, scene))).toContain(false)
})

test('the group keeps a resolved alert whose page is still being sent', async () => {
  const scene = setUpLoops(['hangs'])
  void scene.flush([db1])
  expect(await Promise.all(sendResolutions(flushOf([db1Resolved]), scene.group, scene))).toContain(false)
})
