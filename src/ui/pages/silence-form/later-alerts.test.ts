import { expect, test } from 'vitest'
import { readTypedMatchers } from '../../../model/matchers/typed-matchers.ts'
import { laterAlertsText } from './later-alerts.ts'

const alerts = [
  { alertname: 'Crash', pod: 'cart-0', serial: '0', zone: 'a' },
  { alertname: 'Crash', pod: 'cart-1', serial: '1', zone: 'a' },
  { alertname: 'Crash', pod: 'cart-2', serial: '2', zone: 'b' },
  { alertname: 'Slow', pod: 'cart-3', serial: '3', zone: 'a' },
]

test.each([
  ['Crash pod=cart-0 serial=0 zone=a', /^undefined$/],
  ['Crash zone=a', /with a different pod or serial\.$/],
  ['pod=healthy', /with a different alertname\.$/],
  ['Crash pod=~cart-.* serial=0 zone=a', /a different pod, as long as/],
  ['Crash pod=~cart-0|cart-1 serial=~0|1 zone=a', /combinations .* pod and serial\.$/],
])('what %s says about later alerts', (text, sentence) => {
  expect(`${laterAlertsText([readTypedMatchers(text)], alerts)}`).toMatch(sentence)
})
