// A record with another form is ignored, and never misread.

import { expect, test } from 'vitest'
import { decodeProgress } from './progress.ts'
import { decodeGroupWait } from './wait.ts'

const progress = { createdAt: 1, alertStartsAt: 1, since: 2, reached: [{ id: 'lead', since: 2 }] }
const wait = { changedAt: 1, requestedAt: 0, since: 2 }

test.each<[string, (json: unknown) => unknown, object, unknown[]]>([
  [
    'progress',
    decodeProgress,
    progress,
    ['text', { ...progress, createdAt: 'now' }, { ...progress, renotify: {} }, { ...progress, reached: [{}] }],
  ],
  ['wait', decodeGroupWait, wait, [null, { ...wait, changedAt: 'now' }]],
])('a stored %s record is decoded only if it has the right form', (_, decode, valid, invalid) => {
  expect(decode(valid)).toMatchObject(valid)
  expect(invalid.map(decode)).toEqual(invalid.map(() => undefined))
})
