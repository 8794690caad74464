import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import type { HttpResponse } from '../../platform/network/network.ts'
import type { SendResult } from '../contract.ts'
import { sendOnce } from './over-http.ts'

const refused: SendResult = { sent: false, retry: false, reason: 'clientError', error: 'no ok' }

test.each([
  ['delivered, by its status', 200, undefined, { sent: true }],
  [
    'retried when the body decides',
    200,
    refused,
    { sent: false, retry: true, error: 'incomplete response', mayHaveArrived: true },
  ],
  ['a refusal after a refusing status', 400, refused, refused],
] as const)('an incomplete response is %s', async (_, status, classified, expected) => {
  const response: HttpResponse = { status, headers: {}, body: '', isIncomplete: true }
  const attempt = {
    clock: new ManualClock(),
    config: { sendResolved: true },
    request: async () => response,
    signal: new AbortController().signal,
  }
  const request = { method: 'POST', url: 'http://x/', headers: {} } as const
  const handling = { name: 'x', ...(classified && { classify: () => classified }) }
  expect((await sendOnce(attempt, request, handling)).result).toMatchObject(expected)
})
