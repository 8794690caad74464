import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import type { WireSilence } from '../../api/v2/schema.ts'
import { second } from '../../model/time/instant.ts'
import { OwnWrites } from './own-writes.ts'

// Only these two fields identify a version.
const seen = { id: 'one', updatedAt: '2026-11-21T12:00:00.000Z' } as WireSilence

test('a write waits for the previous one, but not for long if that hangs', async () => {
  const clock = new ManualClock()
  const writes = new OwnWrites({ after: (delay, task) => clock.at(clock.now() + delay, task).cancel })
  const started: WireSilence[] = []
  void writes.inTurn(seen, () => new Promise(() => {}))
  void writes.inTurn(seen, async (current) => started.push(current))
  await clock.advance(0)
  await clock.advance(9 * second)
  expect(started).toEqual([])
  await clock.advance(second)
  expect(started).toEqual([seen])
})
