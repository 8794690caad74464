import { expect, test } from 'vitest'
import { deliveredAlert } from '../../../test/support/delivery.ts'
import { type AlertOrder, changesFirst, forPeople } from './alert-priority.ts'

/** Each word is an alert's severity. `+` marks a new alert, and `-` a resolved one. */
function sortedBy(order: AlertOrder, words: string): string {
  const alerts = words.split(' ').map((word) => ({
    alert: deliveredAlert({ word, severity: word.replace(/^[+-]/, '') }),
    status: word.startsWith('-') ? ('resolved' as const) : ('firing' as const),
    isNew: word.startsWith('+'),
  }))
  return order(alerts, words.startsWith('summary'))
    .map(({ alert }) => alert.labels.get('word'))
    .join(' ')
}

test.each([
  ['+warning +info +critical', '+critical +warning +info'],
  ['critical -critical +info', '+info -critical critical'],
  ['-warning warning -critical critical', 'critical -critical -warning warning'],
  ['-info -critical', '-critical -info'],
  ['summary warning -info +critical', 'summary +critical -info warning'],
  ['summary warning -info', 'summary -info warning'],
])('both orders sort %s alike', (given, expected) => {
  expect(sortedBy(changesFirst, given)).toBe(expected)
  expect(sortedBy(forPeople, given)).toBe(expected)
})

test.each([
  ['-a -b -critical d e', 'd -critical e -a -b', 'd -critical -a -b e'],
  ['-a -b c +d', '+d -a c -b', '+d -a -b c'],
  ['summary -a -b c', 'summary -a c -b', 'summary -a -b c'],
])('most alerts of %s have resolved, so people get the firing ones sooner', (given, people, programs) => {
  expect(sortedBy(forPeople, given)).toBe(people)
  expect(sortedBy(changesFirst, given)).toBe(programs)
})
