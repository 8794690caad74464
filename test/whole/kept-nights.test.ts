// Nights on which an escalation has once gone wrong. The oracle judges them, and the second line must be paged as often as each says.

import { expect, test } from 'vitest'
import { check } from './check.ts'
import type { Setup, Step } from './scenario.ts'
import { isAccepted } from './trace.ts'

const usual: Setup = {
  ...{ groupBy: 'team', groupWait: 30, groupInterval: 300, repeatInterval: 3600 },
  receivers: ['chat', 'second'].map((name) => ({ name, integrations: [{ kind: 'webhook', sendResolved: true }] })),
  escalate: [{ after: 900, receiver: 'second' }],
}

const alert = 'HighLatency'
const episode = (from: number, to: number, name = alert): Step[] => [
  { at: from, do: 'fire', alert: name },
  { at: to, do: 'resolve', alert: name },
]
const answer = (at: number, status: 200 | 403 | 503, receiver = 'second'): Step => ({
  at,
  do: 'answer',
  receiver,
  with: status,
})
const shifts = [
  { team: 'web', receiver: 'chat', isMuted: true },
  { team: 'web', receiver: 'chat', isNight: true },
] as const

test.each<[string, readonly Step[], number, Partial<Setup>?]>([
  ['two shifts of one receiver', episode(2200, 4000), 1, { routes: shifts }],
  ['pods that are replaced', [0, 1, 2].flatMap((pod) => episode(1 + pod * 400, 410 + pod * 400, `Pod${pod + 1}`)), 1],
  ['an alert that dips', [0, 1, 2].flatMap((dip) => episode(5 + dip * 400, 400 + dip * 400)), 1],
  [
    'an acknowledged alert that dips',
    [...episode(1, 400), { at: 60, do: 'acknowledge', alert }, ...episode(405, 3000)],
    0,
  ],
  ['an acknowledgement that runs out', [...episode(1, 7000), { at: 1000, do: 'acknowledge', alert, for: 4000 }], 2],
  ['a retry after the end', [...episode(1, 950), answer(2, 503), answer(951, 200)], 0],
  [
    'a retry of the first line after the end',
    [...episode(1, 340), answer(2, 503, 'chat'), answer(350, 200, 'chat')],
    0,
  ],
  [
    'a dead letter after an acknowledgement',
    [
      ...episode(1, 2000),
      answer(2, 403),
      { at: 950, do: 'acknowledge', alert },
      answer(951, 200),
      { at: 960, do: 'resend' },
    ],
    0,
  ],
])('%s', async (_, unsorted, pages, more = {}) => {
  const steps = unsorted.toSorted((one, other) => one.at - other.at)
  const { trace, violations } = await check({ members: 1, lifetime: 86_400, setup: { ...usual, ...more }, steps })
  expect(violations).toEqual([])
  expect(trace.messages.filter((each) => each.escalatedFrom && each.isFiring && isAccepted(each))).toHaveLength(pages)
})
