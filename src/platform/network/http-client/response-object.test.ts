import { expect, test } from 'vitest'
import { parseResponseObject } from './response-object.ts'

test.each(['', 'no', 'null', '[]', '5', '"x"', '{'])('%s is not an object', (body) => {
  expect(parseResponseObject(body)).toBeUndefined()
})

test('an object', () => {
  expect(parseResponseObject(' {"a":[1]} ')).toEqual({ a: [1] })
})
