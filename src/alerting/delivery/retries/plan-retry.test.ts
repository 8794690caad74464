import { expect, test } from 'vitest'
import { planRetry, type RetryFacts } from './plan-retry.ts'

const usual: RetryFacts = { backoff: 10_000, hasChanged: false, retryAfter: 0, untilNextFlush: 300_000 }

test.each<[string, Partial<RetryFacts>, wait: number, announcedWait: number]>([
  ['the whole back-off follows', {}, 10_000, 10_000],
  ['a flush or reload during the attempt skips the back-off', { hasChanged: true }, 0, 0],
  ['other instances expect a retry by the next flush', { untilNextFlush: 3000 }, 10_000, 3000],
  ['an overdue flush does not shorten the announced wait', { untilNextFlush: -1000 }, 10_000, 10_000],
])('%s', (_, facts, wait, announcedWait) => {
  expect(planRetry({ ...usual, ...facts })).toEqual({ wait, announcedWait, isAsked: false })
})

test.each<[string, Partial<RetryFacts>, wait: number]>([
  ['replaces a shorter back-off', { retryAfter: 30_000 }, 30_000],
  ['does not shorten the back-off', { retryAfter: 1000 }, 10_000],
  ['is limited to a minute', { retryAfter: 3_600_000 }, 60_000],
  ['limits a longer back-off to a minute', { retryAfter: 1000, backoff: 90_000 }, 60_000],
  ['is kept after a flush or reload during the attempt', { retryAfter: 1000, hasChanged: true }, 1000],
  ['is announced in full, even if a flush comes first', { retryAfter: 30_000, untilNextFlush: 3000 }, 30_000],
])('Retry-After %s', (_, facts, wait) => {
  expect(planRetry({ ...usual, ...facts })).toEqual({ wait, announcedWait: wait, isAsked: true })
})
