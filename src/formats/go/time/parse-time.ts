// Parses a time by one of Go's layouts, such as `2006-01-02 15:04`. Results and messages are those of time.Parse.

import { civilTimeOf, daysInMonth, utcDate } from './civil-time.ts'
import { GoTime } from './go-time.ts'
import { isFraction, type LayoutPart, layoutParts } from './layout.ts'
import { quoteTimeText } from './quote-time-text.ts'
import { type TimeFields, timeElement } from './time-elements.ts'
import { Zone } from './zone.ts'

/** Thrown when a text does not fit the layout. The message is the same as Go's. */
export class TimeParseError extends Error {
  override readonly name = 'TimeParseError'
}

/**
 * Parses a time by a layout. A time without a zone is in UTC. Throws a TimeParseError if the text does not fit the
 * layout.
 */
export function parseTime(layout: string, text: string): GoTime {
  const fields = readFields(layout, text)
  const date = dateOf(fields)
  if (typeof date === 'string') throw invalid(text, date)
  const { minute = 0, second = 0, nanosecond = 0 } = fields
  return GoTime.of(
    { ...date, hour: hourOf(fields), minute, second },
    { nanosecond: BigInt(nanosecond), zone: zoneOf(fields) },
  )
}

function invalid(text: string, reason: string): TimeParseError {
  return new TimeParseError(`parsing time ${quoteTimeText(text)}: ${reason}`)
}

function readFields(layout: string, text: string): TimeFields {
  const fields: TimeFields = {}
  let position = 0
  const mismatch = (expected: string): TimeParseError => {
    const [whole, form, found, wanted] = [text, layout, text.slice(position), expected].map(quoteTimeText)
    return new TimeParseError(`parsing time ${whole} as ${form}: cannot parse ${found} as ${wanted}`)
  }
  for (const { literal, element } of layoutParts(layout).flatMap(withOptionalFraction)) {
    for (const { 0: piece, index } of literal.matchAll(/ +|[^ ]/g)) {
      const length = matchingLength(piece, text, position)
      if (length === undefined) throw mismatch(literal.slice(index))
      position += length
    }
    if (element === undefined) break
    const { pattern, meaning } = timeElement(element)
    const match = matchAt(pattern, text, position)
    if (match === null) throw mismatch(element)
    const found = meaning(match)
    if (found === undefined) throw mismatch(element)
    if (typeof found === 'string') throw invalid(text, `${found} out of range`)
    Object.assign(fields, found)
    position += match[0].length
  }
  if (position < text.length) throw invalid(text, `extra text: ${quoteTimeText(text.slice(position))}`)
  return fields
}

/** Seconds may have a fraction even if the layout shows none: `04:05` accepts `30:59.25`. */
function withOptionalFraction(part: LayoutPart, index: number, parts: readonly LayoutPart[]): LayoutPart[] {
  const isSecond = part.element === '5' || part.element === '05'
  const next = parts[index + 1]
  const hasFraction = next?.literal === '' && isFraction(next.element)
  return isSecond && !hasFraction ? [part, { literal: '', element: '.9' }] : [part]
}

/** A literal character matches itself. Spaces match any number of spaces, or the end of the text. */
function matchingLength(piece: string, text: string, position: number): number | undefined {
  if (piece.startsWith(' ')) return matchAt(/ +|$/y, text, position)?.[0].length
  return text[position] === piece ? 1 : undefined
}

function matchAt(pattern: RegExp, text: string, position: number): RegExpExecArray | null {
  pattern.lastIndex = position
  return pattern.exec(text)
}

/** Returns the date, or the reason why there is no such date. */
function dateOf(fields: TimeFields): { year: number; month: number; day: number } | string {
  const { year = 0, month = 1, day = 1, yearDay } = fields
  if (yearDay === undefined) {
    return day >= 1 && day <= daysInMonth(year, month) ? { year, month, day } : 'day out of range'
  }
  const date = civilTimeOf(utcDate(year, 1, yearDay))
  if (date.year !== year) return 'day-of-year out of range'
  const conflict = (['month', 'day'] as const).find((name) => name in fields && fields[name] !== date[name])
  return conflict === undefined ? date : `day-of-year does not match ${conflict}`
}

function hourOf({ hour = 0, am, pm }: TimeFields): number {
  if (hour === 12) return am ? 0 : 12
  return pm ? (hour % 12) + 12 : hour
}

/** An abbreviation is only a label, and `CET` has no offset. The exception is a name such as `GMT+3`. */
function zoneOf({ isUtc, offset, zoneName = '' }: TimeFields): Zone {
  if (isUtc || (!offset && zoneName === '')) return Zone.utc
  return Zone.fixed(offset ?? Number(/^GMT(.+)/.exec(zoneName)?.[1] ?? 0) * 3600, zoneName)
}
