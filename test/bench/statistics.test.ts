// What is made of the figures of several rounds.

import { describe, expect, test } from 'vitest'
import { meanRatio, median, percentile } from './statistics.ts'

describe('median', () => {
  test.each([
    [[3, 1, 2], 2],
    [[4, 1, 3, 2], 2.5],
    [[10, 9], 9.5],
    [[7], 7],
    [[], Number.NaN],
  ])('of %j is %d', (values, expected) => {
    expect(median(values)).toBe(expected)
  })
})

describe('meanRatio', () => {
  test('a doubling and a halving cancel out, and two values have no interval', () => {
    expect(meanRatio([2, 0.5])).toEqual({ mean: 1 })
  })

  test("the interval agrees with a table of Student's t", () => {
    // The logarithms have the mean 0 and the standard error √0.5. The table has 2.776 for 4 degrees of freedom.
    const { interval: [low, high] = [] } = meanRatio([-2, -1, 0, 1, 2].map(Math.exp))
    expect(Math.log(low ?? 0) / Math.sqrt(0.5)).toBeCloseTo(-2.776, 1)
    expect(Math.log(high ?? 0) / Math.sqrt(0.5)).toBeCloseTo(2.776, 1)
  })
})

describe('percentile', () => {
  const hundred = Array.from({ length: 100 }, (_, index) => 100 - index)

  test.each([
    [hundred, 0.5, 50],
    [hundred, 0.99, 99],
    [hundred, 1, 100],
    [hundred, 0, 1],
    [[5, 1], 0.99, 5],
    [[], 0.5, Number.NaN],
  ])('of %j at %d is %d', (values, part, expected) => {
    expect(percentile(values, part)).toBe(expected)
  })
})
