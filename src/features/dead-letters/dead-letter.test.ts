import { expect, test } from 'vitest'
import { db1, db2, fingerprintsOf, flushOf, hook, now } from '../../../test/support/delivery-examples.ts'
import { newLetter, withOnly } from './dead-letter.ts'

const letter = newLetter(flushOf([db1, db2]), { integration: hook, error: 'refused', owed: [db1, db2], now })

// The callers compare by identity. With a copy, they would store and replicate the letter at each check.
test('a letter whose alerts all remain is the same object', () => {
  expect(withOnly(letter, [db2, db1])).toBe(letter)
})

test('a letter keeps only the alerts that remain', () => {
  expect(withOnly(letter, [db2])).toMatchObject({
    notification: { alerts: [db2] },
    alertCount: 1,
    owed: fingerprintsOf(db2),
  })
})

test('a letter without remaining alerts is gone', () => {
  expect(withOnly(letter, [])).toBeUndefined()
})
