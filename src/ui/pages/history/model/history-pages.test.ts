import { expect, test } from 'vitest'
import type { WireHistory, WireHistoryEntry } from '../../../../features/history/schema.ts'
import { type HistoryPages, withLatest } from './history-pages.ts'

/** An entry that happened `id` seconds after the hour. */
const entry = (id: number, times = 1): WireHistoryEntry => ({
  id,
  at: new Date(Date.UTC(2026, 10, 21, 14, 0, id)).toISOString(),
  times,
  kind: 'notification unnecessary',
  text: '',
  alerts: [],
  alertCount: 0,
})

/** A page with the entries of these ids. */
const page = (ids: readonly number[], next?: string): WireHistory => ({
  entries: ids.map((id) => entry(id)),
  ...(next !== undefined && { next }),
})

const known: HistoryPages = {
  pages: [page([9, 8], 'after 8'), page([7, 6], 'after 6')],
  pageParams: [undefined, 'after 8'],
}

test.each<[string, WireHistory, readonly number[], string | undefined]>([
  ['new entries precede the known ones', page([11, 10, 9], 'after 9'), [11, 10, 9, 8, 7, 6], 'after 6'],
  ['without new entries, all remain', page([9, 8], 'after 8'), [9, 8, 7, 6], 'after 6'],
  ['after too many new entries, the known ones are loaded again', page([20, 19], 'after 19'), [20, 19], 'after 19'],
  ['the only page has everything', page([10]), [10], undefined],
  ['a search that has found nothing yet changes nothing', page([], 'after 15'), [9, 8, 7, 6], 'after 6'],
])('%s', (_, latest, ids, next) => {
  const { pages, pageParams } = withLatest(known, latest)
  expect(pages.flatMap(({ entries }) => entries.map(({ id }) => id))).toEqual(ids)
  expect(pages.at(-1)?.next).toBe(next)
  expect(pageParams).toHaveLength(pages.length)
})

test('an entry that has happened again is updated', () => {
  const { pages } = withLatest(known, { entries: [entry(9, 5), entry(8)], next: 'after 8' })
  expect(pages[0]?.entries[0]?.times).toBe(5)
})

test('the first page may come from an update', () => {
  expect(withLatest(undefined, page([1]))).toEqual({ pages: [page([1])], pageParams: [undefined] })
})
