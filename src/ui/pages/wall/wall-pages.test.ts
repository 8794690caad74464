import { expect, test } from 'vitest'
import { pageDuration, wallPage } from './wall-pages.ts'

const itemsOf = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index)

/** The first `critical` items are critical. */
function pageOf(length: number, { elapsed = 0, critical = 0 }) {
  const groups = itemsOf(length).map((id) => ({ id, worst: id < critical ? 'critical' : 'warning' }) as const)
  const page = wallPage(groups, elapsed * pageDuration)
  return { ...page, items: page.items.map(({ id }) => id) }
}

function allPages(length: number, critical: number): readonly (readonly number[])[] {
  return itemsOf(pageOf(length, { critical }).count).map((elapsed) => pageOf(length, { elapsed, critical }).items)
}

test.each([
  [0, 0, { items: [], lines: 6, number: 1, count: 1 }],
  [3, 5, { items: [0, 1, 2], lines: 6, number: 1, count: 1 }],
  [12, 1, { items: itemsOf(12), lines: 12, number: 1, count: 1 }],
  [13, 0, { items: [0, 1, 2, 3, 4, 5, 6], lines: 7, number: 1, count: 2 }],
  [13, 1, { items: [7, 8, 9, 10, 11, 12], lines: 7, number: 2, count: 2 }],
  [13, 2, { items: [0, 1, 2, 3, 4, 5, 6], lines: 7, number: 1, count: 2 }],
])('%d groups, after %d page durations', (count, elapsed, expected) => {
  expect(pageOf(count, { elapsed })).toEqual(expected)
})

test('critical items come first on a single page too', () => {
  const groups = [{ worst: 'info' }, { worst: 'warning' }, { worst: 'critical' }] as const
  expect(wallPage(groups, 0).items.map(({ worst }) => worst)).toEqual(['critical', 'info', 'warning'])
})

test('each item is on one page', () => {
  for (let length = 0; length < 100; length++) expect(allPages(length, 0).flat()).toEqual(itemsOf(length))
})

test.each([1, 4, 15])('%d critical items are on every page', (critical) => {
  const pages = allPages(40, critical)
  for (const page of pages) expect(page.slice(0, critical)).toEqual(itemsOf(critical))
  expect(pages.flatMap((page) => page.slice(critical))).toEqual(itemsOf(40).slice(critical))
})

test('critical items that do not fit take turns, and no page is without them', () => {
  const pages = allPages(60, 40)
  expect(new Set(pages.flat())).toEqual(new Set(itemsOf(60)))
  for (const page of pages) {
    expect(page[0]).toBeLessThan(40)
    expect(page.length).toBeLessThanOrEqual(18)
  }
})
