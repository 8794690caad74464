import { expect, test } from 'vitest'
import { accessAdvice } from './smtp-advice.ts'
import { parseReply } from './smtp-reply.ts'

test.each([
  ['504 5.5.2 <localhost>: Helo command rejected: need fully-qualified hostname', true],
  ['450 4.7.1 <a.b>: Helo command rejected: Host not found', true],
  ['550 5.1.1 <helo@example.org>: User unknown', false],
])('whether %s is about hello', (text, expected) => {
  const advice = accessAdvice(parseReply(text), { couldEncrypt: false, login: 'done' }) ?? ''
  expect(advice.includes('hello, or smtp_hello')).toBe(expected)
})

test.each([
  ['450 4.7.1 Error: too much mail from 192.0.2.1', 'a limit of the server'],
  ['550 5.7.1 Ratelimit exceeded', 'a limit of the server'],
  ['550 5.7.1 192.0.2.1 is on a block list', 'unblock'],
  ['554 5.7.1 Relay access denied', 'set auth_username'],
])('the advice for %s', (text, expected) => {
  expect(accessAdvice(parseReply(text), { couldEncrypt: false, login: 'not configured' })).toContain(expected)
})
