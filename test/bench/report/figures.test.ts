import { expect, test } from 'vitest'
import { withUnit } from './figures.ts'

test.each([
  [[1], 'tasks', '1 task'],
  [[1], 'alerts/s', '1 alert/s'],
  [[1], 'ms', '1 ms'],
  [[2], 'tasks', '2 tasks'],
  [[0, 1, 3], 'tasks', '1 (0–3) tasks'],
  [[], 'tasks', '–'],
])('%j %s is written as %s', (values, unit, expected) => {
  expect(withUnit(values, unit)).toBe(expected)
})
