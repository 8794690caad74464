import { expect, test } from 'vitest'
import { AlertnameLimit } from './alertname-limit.ts'

/** A limit of two, which is reached by alerts `a` and `b` of the name Disk. They end at the times 20 and 10. */
function fullLimit() {
  const limit = new AlertnameLimit(2)
  const admit = (fingerprint: string, now: number, { alertname = 'Disk', endsAt = 100 } = {}) =>
    limit.admit({ alertname, fingerprint, endsAt, now })
  admit('a', 0, { endsAt: 20 })
  admit('b', 0, { endsAt: 10 })
  return { limit, admit }
}

test.each([
  ['a new alert is refused', 'c', 'Disk', false],
  ['a resend is admitted', 'a', 'Disk', true],
  ['an alert with another name is admitted', 'c', 'Load', true],
])('at the limit, %s', (_, fingerprint, alertname, expected) => {
  expect(fullLimit().admit(fingerprint, 5, { alertname })).toBe(expected)
})

test('a new alert takes the place of a resolved one, which cannot come back', () => {
  const { admit } = fullLimit()
  expect([admit('c', 15), admit('b', 15), admit('a', 15)]).toEqual([true, false, true])
})

test('an alertname with a firing alert is still counted after a clean-up', () => {
  const { limit, admit } = fullLimit()
  limit.dropStale(15)
  expect([admit('c', 15), admit('d', 15)]).toEqual([true, false])
})
