import { expect, test } from 'vitest'
import { healthPenalty } from './failure-detector.ts'

test.each([
  { versions: [], nacks: 0, penalty: 1 },
  { versions: [3, 3], nacks: 0, penalty: 1 },
  { versions: [3, 4, 5], nacks: 0, penalty: 2 },
  { versions: [5, 5], nacks: 2, penalty: 0 },
  // The network has duplicated a packet.
  { versions: [5], nacks: 2, penalty: -1 },
])('$nacks nacks from helpers with the versions $versions cost $penalty', ({ versions, nacks, penalty }) => {
  const helpers = versions.map((newest) => ({ versions: Buffer.of(1, newest, 2, 0, 0, 0) }))
  expect(healthPenalty(helpers, nacks)).toBe(penalty)
})
