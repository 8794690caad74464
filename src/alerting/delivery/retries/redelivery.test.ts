import { expect, test, vi } from 'vitest'
import { accepted, db1, flushOf, hook, refused, setUpDelivery } from '../../../../test/support/delivery-examples.ts'
import { plainDelivery } from '../../../../test/support/plain-delivery.ts'
import { DeadLetterAttempt } from './redelivery.ts'

test.each([
  ['an accepted dead letter is announced as sent', accepted, 1],
  ['a refused dead letter is not announced as sent', refused, 0],
])('%s', (_, result, expected) => {
  const onSent = vi.fn()
  const redelivery = { integration: hook, notification: flushOf([db1]), unsent: () => [], onAttempt() {} }
  const resend = new DeadLetterAttempt(redelivery, { ...plainDelivery, ...setUpDelivery() }, onSent)
  resend.attempted(result)
  expect([resend.result, onSent.mock.calls.length]).toEqual([result, expected])
})
