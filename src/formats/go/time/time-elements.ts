// What each element of a time layout accepts, such as `Jan` or `-07:00`, and what it says about the time.

import { dayNames, monthNames } from './layout.ts'

type Quantity = 'year' | 'month' | 'day' | 'yearDay' | 'hour' | 'minute' | 'second' | 'nanosecond' | 'offset'

/** What a text says about a time. `offset` is in seconds east of UTC. */
export type TimeFields = { [name in Quantity]?: number } & { zoneName?: string; isUtc?: true; am?: true; pm?: true }

export interface TimeElement {
  /** A sticky pattern for the element's text. */
  readonly pattern: RegExp
  /** Returns what a match means, or the name of what is out of range in it, or undefined if it is malformed. */
  readonly meaning: (match: RegExpExecArray) => TimeFields | string | undefined
}

const oneOrTwoDigits = /\d\d?/y
const twoDigits = /\d\d/y
const shortened = (names: readonly string[]): string[] => names.map((name) => name.slice(0, 3))

/** The elements with a fixed spelling. A day is checked later, because its range depends on the month and the year. */
const elements: Readonly<Record<string, TimeElement>> = {
  2006: number('year', /\d{4}/y),
  '06': { pattern: twoDigits, meaning: ([year]) => ({ year: Number(year) + (Number(year) < 69 ? 2000 : 1900) }) },
  January: oneOf(monthNames, (index) => ({ month: index + 1 })),
  Jan: oneOf(shortened(monthNames), (index) => ({ month: index + 1 })),
  1: number('month', oneOrTwoDigits, [1, 12]),
  '01': number('month', twoDigits, [1, 12]),
  Monday: oneOf(dayNames, () => ({})),
  Mon: oneOf(shortened(dayNames), () => ({})),
  2: number('day', oneOrTwoDigits),
  _2: number('day', / ?\d\d?/y),
  '02': number('day', twoDigits),
  __2: number('yearDay', / {0,2}\d{1,3}/y),
  '002': number('yearDay', /\d{3}/y),
  15: number('hour', oneOrTwoDigits, [0, 23]),
  3: number('hour', oneOrTwoDigits, [0, 12]),
  '03': number('hour', twoDigits, [0, 12]),
  4: number('minute', oneOrTwoDigits, [0, 59]),
  '04': number('minute', twoDigits, [0, 59]),
  5: number('second', oneOrTwoDigits, [0, 59]),
  '05': number('second', twoDigits, [0, 59]),
  PM: { pattern: /[AP]M/y, meaning: ([half]) => ({ [half.toLowerCase()]: true }) },
  pm: { pattern: /[ap]m/y, meaning: ([half]) => ({ [half]: true }) },
  MST: {
    // An abbreviation has three capitals, or up to five that end in T. Some zones are only named by their hours: `+03`.
    pattern: /UTC|(?:GMT[-+]|[-+]0*)(?:[01]?\d|2[0-3])(?!\d)|GMT|ChST|MeST|(?:[A-Z]{3,4}T|WITA|[A-Z]{3})(?![A-Z])/y,
    meaning: ([zoneName]) => (zoneName === 'UTC' ? { isUtc: true } : { zoneName }),
  },
}

/** Returns how to read an element that `layoutParts` has found. */
export function timeElement(spelling: string): TimeElement {
  return elements[spelling] ?? (spelling.includes('7') ? offset(spelling) : fraction(spelling))
}

function number(name: Quantity, pattern: RegExp, [min, max]: [number, number] = [0, 9999]): TimeElement {
  return { pattern, meaning: ([text]) => (Number(text) < min || Number(text) > max ? name : { [name]: Number(text) }) }
}

function oneOf(names: readonly string[], fields: (index: number) => TimeFields): TimeElement {
  return {
    pattern: new RegExp(names.join('|'), 'iy'),
    meaning: ([text]) => fields(names.findIndex((name) => name.toLowerCase() === text.toLowerCase())),
  }
}

/** `.000` requires three digits. `.999` accepts any number of them, or no fraction at all. */
function fraction(spelling: string): TimeElement {
  return {
    pattern: spelling[1] === '9' ? /(?:[.,]\d+)?/y : new RegExp(`[.,]\\d{${spelling.length - 1}}`, 'y'),
    meaning: ([text]) => (text === '' ? {} : { nanosecond: Number(text.slice(1, 10).padEnd(9, '0')) }),
  }
}

/** An offset has the form of its element, such as `-07:00`. With `Z07:00`, it may also be `Z`. */
function offset(spelling: string): TimeElement {
  const form = `(.)${spelling.slice(1).replace(/\d\d/g, '(\\d\\d)')}`
  return {
    pattern: new RegExp(spelling[0] === 'Z' ? `Z|${form}` : form, 'sy'),
    meaning: ([, sign, ...digits]) => {
      if (sign === undefined) return { isUtc: true }
      const [hours = 0, minutes = 0, seconds = 0] = digits.map(Number)
      if (hours > 24) return 'time zone offset hour'
      if (minutes > 60) return 'time zone offset minute'
      if (seconds > 60) return 'time zone offset second'
      if (sign !== '+' && sign !== '-') return undefined
      return { offset: Number(`${sign}1`) * (hours * 3600 + minutes * 60 + seconds) }
    },
  }
}
