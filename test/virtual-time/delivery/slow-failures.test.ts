// The pause after an attempt that has failed slowly. The flush is at 30 s, and two attempts take 3 s each.
// Without jitter, the first pauses are 0.5 s and 0.75 s.

import { expect, test } from 'vitest'
import { fire, timelineOf } from '../../support/timeline/intervention-words.ts'
import { config, defaultTimings, receiver, reload } from '../../support/timeline/timeline-words.ts'

const yaml = config({ route: defaultTimings })
const failing = { '0s': [receiver('/a', { answers: 500, after: 3, times: 2 }), fire('A')] }

test.each([
  ['follows in full', {}, 37.3],
  ['is left out after a reload during the attempt', { '31s': reload(yaml) }, 36.8],
])('the pause %s', async (_, steps, expected) => {
  const requests = await timelineOf(yaml, { ...failing, ...steps })
    .until('1m')
    .play()
  expect(requests.at(-1)).toMatchObject({ at: expected, answer: 200 })
})
