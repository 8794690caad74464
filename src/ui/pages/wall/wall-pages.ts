// Divides the groups of alerts into pages that fit on a wall display. The functions are pure.

import { type Duration, type Instant, second } from '../../../model/time/instant.ts'
import type { Severity } from '../../alerts/severity.ts'

/** How long the display shows each page. */
export const pageDuration: Duration = 10 * second

/** The most lines that are still legible from a few metres away. */
const maxLines = 12

/** For critical groups the lines become lower, up to this number. If there are even more, they take turns. */
const maxCriticalLines = 15

/** How many lines are left for the other groups, however many are critical. */
const minOtherLines = 3

/** With fewer groups than this, the lines do not become higher, because long texts would not fit. */
const minLines = 6

export interface WallPage<Item> {
  readonly items: readonly Item[]
  /** How many lines fill the display, which determines their height. There may be fewer items. */
  readonly lines: number
  /** The number of this page, which starts at 1. */
  readonly number: number
  readonly count: number
}

/**
 * Returns the page for the current time. Displays with the same items show the same page at the same time. Each page
 * begins with the critical items, and the others take turns below them.
 */
export function wallPage<Item extends { readonly worst: Severity }>(
  items: readonly Item[],
  now: Instant,
): WallPage<Item> {
  const { first = [], rest = [] } = Object.groupBy(items, ({ worst }) => (worst === 'critical' ? 'first' : 'rest'))
  if (items.length <= maxLines)
    return { items: [...first, ...rest], lines: Math.max(minLines, items.length), number: 1, count: 1 }
  const critical = divide(first, maxCriticalLines)
  const others = divide(rest, Math.max(minOtherLines, maxLines - critical.size))
  const count = Math.max(critical.count, others.count)
  const index = Math.floor(now / pageDuration) % count
  return {
    items: [...critical.at(index), ...others.at(index)],
    lines: critical.size + others.size,
    number: index + 1,
    count,
  }
}

/** Divides items into parts of about equal size. After the last part, `at` returns the first one again. */
function divide<Item>(items: readonly Item[], maxSize: number) {
  const count = Math.max(1, Math.ceil(items.length / maxSize))
  const size = Math.ceil(items.length / count)
  return { count, size, at: (index: number) => items.slice((index % count) * size, ((index % count) + 1) * size) }
}
