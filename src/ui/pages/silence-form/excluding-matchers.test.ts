import { expect, test } from 'vitest'
import { readTypedMatchers } from '../../../model/matchers/typed-matchers.ts'
import { findExcludingMatchers } from './excluding-matchers.ts'

const alerts = [
  { alertname: 'Crash', pod: 'cart-0', serial: '0', zone: 'a' },
  { alertname: 'Crash', pod: 'cart-1', serial: '1', zone: 'a' },
  { alertname: 'Crash', pod: 'cart-2', serial: '2', zone: 'b' },
  { alertname: 'Slow', pod: 'cart-3', serial: '3', zone: 'a' },
  { alertname: 'Lone', pod: 'web-0', serial: '9a7e-636172742d61' },
]

test.each([
  ['Crash pod=~cart-.* serial=0 zone=a', '1: serial="0"'],
  ['Crash pod=~cart-0|cart-2 serial=0 zone=a', '1: serial="0",zone="a"'],
  ['Crash pod=~cart-.* serial=gone', '3: serial="gone"'],
  ['Crash pod=cart-0 serial=0', undefined],
  ['Crash pod=~cart-.*', undefined],
  ['Crash pod=~cart-0|cart-1 zone=a', undefined],
  ['Lone pod=~web-.* serial=9a7e-636172742d61', '0: serial="9a7e-636172742d61"'],
  ['Lone serial=9a7e-636172742d61', '0: serial="9a7e-636172742d61"'],
  ['Lone pod=web-0 serial=9a7e-636172742d61', undefined],
  ['pod=~cart-.* zone=a', undefined],
])('which matchers of %s keep similar alerts out', (text, expected) => {
  const found = findExcludingMatchers(readTypedMatchers(text), alerts)
  expect(found && `${found.count}: ${found.matchers}`).toBe(expected)
})
