import { expect, test } from 'vitest'
import { joinHostPort, splitHostPort } from './host-port.ts'

test.each([
  ['mail:25', { host: 'mail', port: '25' }],
  ['[::1]:587', { host: '::1', port: '587' }],
  ['[mail]:25', { host: 'mail', port: '25' }, 'mail:25'],
  [':25', { host: '', port: '25' }],
  ['mail:submission', { host: 'mail', port: 'submission' }],
])('%s', (text, expected, printed = text) => {
  expect(splitHostPort(text)).toEqual(expected)
  expect(joinHostPort(expected)).toBe(printed)
})

test.each([
  ['mail', 'this address has no port'],
  ['mail:', 'this address has no port'],
  ['[::1]', 'this address has no port'],
  ['::1:25', 'this address has too many colons'],
  ['[::1:25', 'this address has no port'],
  ['ma]il:25', 'this address has a misplaced bracket'],
])('rejects %s', (text, message) => {
  expect(() => splitHostPort(text)).toThrow(new Error(message))
})
