import { expect, test } from 'vitest'
import { summarizeProblems } from './summarize-problems.ts'

const on = (day: number) => ({ at: `2026-01-0${day}T00:00:00Z`, groupKey: '', error: '' })
const failing = { name: 'email', index: 0, lastSent: on(1), lastFailed: on(2) }

test.each<[Partial<Parameters<typeof summarizeProblems>[0]>, number, string]>([
  [{ receivers: [{ name: 'a', integrations: [{ ...failing, lastSent: on(3) }] }] }, 0, ''],
  [{ receivers: [{ name: 'a', integrations: [failing, { ...failing, index: 1 }] }] }, 1, '1 failing receiver'],
  [
    { receivers: [{ name: 'a', integrations: [{ ...failing, lastSentByOther: on(3) }] }] },
    1,
    '1 receiver failed on this replica',
  ],
  [{ deadLetters: 2, config: { refused: { ...on(1), file: '' } } }, 3, '2 dead letters, configuration rejected'],
])('%j', (sources, count, text) => {
  expect(summarizeProblems({ receivers: [], deadLetters: 0, config: {}, ...sources })).toEqual({ count, text })
})
