import { expect, test } from 'vitest'
import { deliveredAlert } from '../../../test/support/delivery.ts'
import { byPriority } from './alert-priority.ts'

// Each word is an alert's severity. `+` marks a new alert, and `-` a resolved one.
test.each([
  ['+warning +info +critical', '+critical +warning +info'],
  ['critical -critical +info', '+info -critical critical'],
  ['-warning warning -critical critical', 'critical -critical -warning warning'],
  ['-info -critical', '-critical -info'],
  ['summary warning -info +critical', 'summary +critical -info warning'],
  ['summary warning -info', 'summary -info warning'],
])('%s', (given, expected) => {
  const alerts = given.split(' ').map((word) => ({
    alert: deliveredAlert({ word, severity: word.replace(/^[+-]/, '') }),
    status: word.startsWith('-') ? ('resolved' as const) : ('firing' as const),
    isNew: word.startsWith('+'),
  }))
  const sorted = byPriority(alerts, given.startsWith('summary'))
  expect(sorted.map(({ alert }) => alert.labels.get('word')).join(' ')).toBe(expected)
})
