import { expect, test } from 'vitest'
import { isBlocked, isPermanent, parseReply } from './smtp-reply.ts'

test.each([
  ['554 5.7.1 Service unavailable; Client host [192.0.2.1] blocked using zen.spamhaus.org', true],
  ['550 5.7.606 Access denied, banned sending IP [192.0.2.1]', true],
  ['554 mail.example.org: you are blacklisted', true],
  ['550 5.7.1 Mail from 192.0.2.1 refused, see our DNSBL', true],
  ['554 Your IP is blocked, try again later', false],
  ['421 4.7.0 Your IP is blocked for now', false],
  ['550 5.1.1 <blocked@example.org>: Recipient address rejected: User unknown', false],
  ['554 5.7.1 <ops@blockchain.example>: Relay access denied', false],
  ['554 mx.blockworks.example No SMTP service here', false],
  ['550 5.7.1 Sender address is blocked', false],
  ['552 5.7.0 This message was blocked because its content presents a potential security issue', false],
  ['554 5.7.1 The message has a URL that is on a blacklist', false],
  ['530 5.7.0 Client blocked: authentication required', false],
])('whether "%s" blocks this machine', (text, expected) => {
  expect(isBlocked(parseReply(text))).toBe(expected)
})

test.each([
  ['550 Connection frequency limited', false],
  ['554 5.7.1 Too many messages from this sender', false],
  ['550 too many mails', false],
  ['550 5.7.0 Too many emails per second', false],
  ['550-5.2.1 The user gets mail too quickly. Please try\n550 5.2.1 again later', false],
  ['554 5.7.1 Rate limit exceeded', false],
  ['550 5.7.1 <ops@example.org>: Sender is rate-limited', false],
  ['550 Ratelimit reached', false],
  ['550 5.7.28 See https://mail.example/?p=UnsolicitedRateLimitError', false],
  ['554 SENDER_RATE_LIMIT', false],
  ['550-5.7.1 You have reached the rate\n550 5.7.1 limit', false],
  ['552 5.5.3 Too many recipients', false],
  ['450 greylisted', false],
  ['550 5.1.1 User unknown. Check the address and try again', true],
  ['552 5.3.4 Message size exceeds fixed limit', true],
  ['552 5.3.4 The message is larger than the corporate limit', true],
  ['550 5.1.1 <rate-limit@example.org>: User unknown', true],
  ['552 5.2.2 Mailbox quota limit exceeded', true],
  ['554 5.4.6 Too many hops', true],
  ['554 5.4.6 Too many mailboxes in the alias', true],
])('whether %j is permanent', (text, expected) => {
  expect(isPermanent(parseReply(text))).toBe(expected)
})
