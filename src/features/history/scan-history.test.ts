import { expect, test } from 'vitest'
import { HistoryDatabase } from './history-database.ts'
import type { HistoryPosition, ScannedColumns } from './history-entry.ts'

test.each([
  { what: 'many entries', count: 9000, alerts: 1 },
  { what: 'entries with many alerts', count: 60, alerts: 2000 },
])('$what are scanned in several pages, each once and in the order of time', ({ count, alerts }) => {
  using database = new HistoryDatabase({ path: ':memory:', retention: 1e9, maxSize: 2 ** 30, clock: { now: () => 0 } })
  const named = Array.from({ length: alerts }, (_, index) => ({ fingerprint: `${index}` }))
  // Seven entries share each time, and later ones were written first.
  const entries = Array.from({ length: count }, (_, index) => ({
    id: index + 1,
    at: 5000.5 - Math.floor(index / 7),
    kind: 'notification sent' as const,
    receiver: `${index}`,
    alerts: named,
  }))
  database.write({ entries, repetitions: [] })

  const pages: ScannedColumns[] = []
  for (let after: HistoryPosition | undefined = { at: 0, id: 0 }; after !== undefined;) {
    const page = database.scan({ kinds: ['notification sent'], after, to: 6000 })
    pages.push(JSON.parse(page.columns))
    after = page.next
  }

  expect(pages).toHaveLength(2)
  expect(pages.flatMap(({ receiver }) => receiver)).toEqual(
    entries.toSorted((a, b) => a.at - b.at).map(({ receiver }) => receiver),
  )
  expect(pages.flatMap((page) => page.alerts.flat())).toHaveLength(count * alerts)
})
