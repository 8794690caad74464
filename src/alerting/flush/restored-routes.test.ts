import { expect, test } from 'vitest'
import { configOf } from '../../../test/support/flushes.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import type { YamlObject } from '../../../test/support/timeline/timeline-words.ts'
import { noon } from '../../../test/support/times-of-day.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { day } from '../../model/time/instant.ts'
import { RecordStore } from '../../platform/records/record-store.ts'
import { NotificationLog } from '../notification-log/notification-log.ts'
import { walkRoutes } from '../routing/route.ts'
import { RestoredRoutes } from './restored-routes.ts'

const db = { matchers: ['team="db"'] }

/** Reloads at noon, when the log has an entry of the route `db`. Returns when the new route counts as restored. */
async function reloaded(before: readonly YamlObject[], after: YamlObject) {
  const shared = { clock: new ManualClock(noon), bus: new EventBus(), storage: memoryStorage(), retention: day }
  const notificationLog = new NotificationLog(shared)
  const entry = { groupKey: '{}/{team="db"}:{}', integration: { receiver: 'a', name: 'webhook', index: 0 } }
  await notificationLog.record({ ...entry, at: noon, firing: [], resolved: [], repeatInterval: day })
  const restored = new RestoredRoutes({ notificationLog, records: new RecordStore(shared), retention: day })
  const { route: root } = configOf({ route: { routes: [after] } })
  restored.reloaded(configOf({ route: { routes: before } }).route, root, noon)
  return { clock: shared.clock, times: () => [...walkRoutes(root)].flatMap((route) => restored.timeOf(route) ?? []) }
}

test.each<[string, YamlObject[], YamlObject, boolean]>([
  ['a route that has notified before is restored when it comes back', [], db, true],
  ['a route that has never notified is just new', [], { matchers: ['team="web"'] }, false],
  ['a route that stays is not restored, whatever its timings', [db], { ...db, group_wait: '1m' }, false],
  ['a route is restored when its receiver comes back', [{ ...db, receiver: 'b' }], db, true],
  ['a route is restored when its group_by comes back', [{ ...db, group_by: ['job'] }], db, true],
  ['a route is restored when its grouping by all labels comes back', [db], { ...db, group_by: ['...'] }, true],
  ['the order in group_by does not count', [{ ...db, group_by: ['x', 'y'] }], { ...db, group_by: ['y', 'x'] }, false],
])('%s', async (_, before, after, isRestored) => {
  const { times } = await reloaded(before, after)
  expect(times()).toEqual(isRestored ? [noon] : [])
})

test('the time of a restoration is forgotten once the log can have no entry from before it', async () => {
  const { clock, times } = await reloaded([], db)
  await clock.advance(day + 1)
  expect(times()).toEqual([])
})
