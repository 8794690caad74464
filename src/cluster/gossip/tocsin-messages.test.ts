import { expect, test } from 'vitest'
import { decodeGreeting, decodeReports, encodeMessage } from './tocsin-messages.ts'

const report = { type: 'failed', key: '{}:{a="ü"}', member: 'a', logVersion: 0, failures: 3, retryAfter: 1500 } as const

test('reports are read as they were written', () => {
  expect(decodeReports(encodeMessage([report]))).toEqual([report])
})

const damages = [
  { type: 'other' },
  { key: 1 },
  { member: null },
  { logVersion: '1' },
  { failures: -1 },
  { failures: 0.5 },
  { retryAfter: 1e9 },
]

test.each(['', '{}', '[null]', ...damages.map((damage) => JSON.stringify([{ ...report, ...damage }]))])(
  '%s is refused',
  (text) => {
    expect(() => decodeReports(Buffer.from(text))).toThrow()
  },
)

test('only a name with a version and a time is a greeting', () => {
  const greeting = { name: 'a', version: '1.2.3', now: 1.5 }
  expect(decodeGreeting(encodeMessage(greeting))).toEqual(greeting)
  for (const text of ['', 'null', '{}', '{"name":"a","now":1}', '{"name":"a","version":"1","now":"1"}'])
    expect(() => decodeGreeting(Buffer.from(text)), text).toThrow(Error)
})
