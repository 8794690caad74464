import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { ClosableClock } from '../closable-clock.ts'
import { EngineMembers } from './engine-members.ts'
import type { RedisDatabase } from './redis-database.ts'

test('descriptions that another program has written are ignored', async () => {
  const clock = new ClosableClock(new ManualClock())
  const scheduler = new FairScheduler(clock)
  const members = new EngineMembers({
    clock,
    scheduler,
    bus: new EventBus(),
    tables: [],
    random: () => 0.5,
    correctClock: () => {},
    version: '1.0.0',
    name: 'a',
    address: '10.0.0.1:9093',
  })
  const descriptions = [
    '{"address":"10.0.0.2:9093","version":"1.0.0","since":1}',
    'null',
    '5',
    '[]',
    '{}',
    'x',
    '{"address":1}',
  ]
  const database: Pick<RedisDatabase, 'keepAlive'> = {
    keepAlive: async () => ({
      isNew: false,
      now: clock.now(),
      lastEntry: '0-0',
      members: new Map(descriptions.map((text, index) => [`member ${index}`, text])),
    }),
  }
  await members.keepAlive(database as RedisDatabase)
  expect(members.all.map(({ name }) => name)).toEqual(['a', 'member 0'])
})
