// Functions that create the flags of a flag table. Each function is for one kind of value.

import { type Duration, day, hour, millisecond, minute, second } from '../../model/time/instant.ts'
import { CommandLineError, type Flag, type FlagPurpose } from './command-line.ts'

type Common = FlagPurpose & {
  readonly short?: string
  readonly aliases?: readonly string[]
  readonly hidden?: boolean
}

type WithDefault = Common & { readonly default?: string; readonly placeholder?: string }

/** Creates a switch: `--x` or `--no-x`. It is off by default. */
export function toggle(about: Common & { readonly default?: 'true' }): Flag<boolean> {
  return { ...about, kind: 'switch', repeatable: false, read: ([text = 'false']) => readBoolean(text) }
}

/**
 * Parses a boolean like Go's strconv.ParseBool. Only the configuration files of commands contain other texts than
 * `true` and `false`.
 */
function readBoolean(text: string): boolean {
  if (/^(?:1|t|true)$/i.test(text)) return true
  if (/^(?:0|f|false)$/i.test(text)) return false
  throw new CommandLineError(`"${text}" is neither true nor false`)
}

/** Creates a flag whose value is any text. */
export function text(about: WithDefault): Flag<string> {
  return { ...about, kind: 'text', repeatable: false, read: (texts) => texts[0] ?? '' }
}

/**
 * Creates a flag whose value is any text, and that a later one overrides. A service's own arguments can then precede
 * those of its user.
 */
export function lastText(about: WithDefault): Flag<string> {
  return { ...about, kind: 'text', repeatable: false, isOverridable: true, read: (texts) => texts.at(-1) ?? '' }
}

/** Creates a flag for which an empty text differs from none. Its value is undefined if the flag is not given. */
export function textIfGiven(about: Common & { readonly placeholder: string }): Flag<string | undefined> {
  return { ...about, kind: 'text', repeatable: false, read: (texts) => texts[0] }
}

/** Creates a flag whose value is any text, and that can be repeated. */
export function texts(about: WithDefault): Flag<readonly string[]> {
  return { ...about, kind: 'text', repeatable: true, read: (given) => given }
}

/**
 * Creates a flag for a number in decimal notation, with an optional exponent. If `whole` is true, the number is
 * truncated to an integer, as in Alertmanager.
 */
export function number(about: WithDefault & { readonly default: string; readonly whole: boolean }): Flag<number> {
  return { ...about, kind: 'number', repeatable: false, read: (given) => readNumber(given[0] ?? '', about.whole) }
}

function readNumber(given: string, whole: boolean): number {
  if (!/^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(given)) throw new CommandLineError(`"${given}" is not a number`)
  const value = Number(given)
  return whole ? Math.trunc(value) : value
}

interface DurationRules {
  readonly default: string
  /** Accepts a number without a unit as seconds, because prometheus-operator passes `--web.timeout=30`. */
  readonly bareSeconds?: boolean
  /** Rejects zero and negative values, as Alertmanager does for intervals (app/options.go). */
  readonly positive?: boolean
}

/** Creates a flag for a duration, such as `1m30s`, `500ms`, `5d` or `2w`. */
export function duration(about: WithDefault & DurationRules): Flag<Duration> {
  const read = (given: readonly string[]): Duration => {
    const written = given[0] ?? ''
    const span = about.bareSeconds && /^\d+$/.test(written) ? Number(written) * second : readDuration(written)
    if (about.positive && span <= 0) throw new CommandLineError('must be more than zero')
    return span
  }
  return { ...about, kind: 'duration', repeatable: false, read }
}

const units: Readonly<Record<string, Duration>> = {
  ns: 1e-6 * millisecond,
  us: 1e-3 * millisecond,
  µs: 1e-3 * millisecond, // U+00B5
  μs: 1e-3 * millisecond, // U+03BC
  ms: millisecond,
  s: second,
  m: minute,
  h: hour,
  d: day,
  w: 7 * day,
}

/**
 * Parses a duration like kingpin, which extends Go's format by days and weeks. Throws a CommandLineError with a message
 * like Go's if the text is invalid.
 */
export function readDuration(written: string): Duration {
  const signed = /^([+-]?)(.*)$/s.exec(written) as RegExpExecArray
  const sign = signed[1] === '-' ? -1 : 1
  const body = signed[2] as string
  if (body === '0') return 0
  if (body === '') throw new CommandLineError(`invalid duration "${written}"`)
  let total = 0
  const part = /(\d+\.?\d*|\.\d+)([^\d.]*)/y
  while (part.lastIndex < body.length) {
    const found = part.exec(body)
    if (found === null) throw new CommandLineError(`invalid duration "${written}"`)
    const unit = found[2] as string
    if (unit === '') throw new CommandLineError(`missing unit in duration "${written}" (write 30s, 5m, 2h or 1d)`)
    if (!Object.hasOwn(units, unit)) throw new CommandLineError(`unknown unit "${unit}" in duration "${written}"`)
    total += Number(found[1]) * (units[unit] as number)
  }
  return sign * total
}

/** Creates a flag for a number of bytes, such as `1048576`, `32MiB` or `10MB`. */
export function bytes(about: WithDefault & { readonly default: string }): Flag<number> {
  return { ...about, kind: 'bytes', repeatable: false, read: (given) => readBytes(given[0] ?? '') }
}

const powers = ['', 'k', 'm', 'g', 't']

function readBytes(written: string): number {
  const found = /^(\d+)\s*([kmgt]?)(i?)b?$/i.exec(written)
  if (found === null) throw new CommandLineError(`"${written}" is not a size (write 32MiB, 10MB or a number of bytes)`)
  const base = found[3] === '' ? 1000 : 1024
  return Number(found[1]) * base ** powers.indexOf((found[2] as string).toLowerCase())
}

interface Choices<T extends string> {
  readonly default: T
  readonly choices: readonly T[]
  /** The name of the value in error messages, such as `log level` in `unrecognized log level bad`. */
  readonly noun: string
}

/** Creates a flag whose value is one of a few words, in upper or lower case. */
export function choice<T extends string>(about: Common & Choices<T>): Flag<T> {
  const read = (given: readonly string[]): T => {
    const word = given[0] ?? ''
    const found = about.choices.find((one) => one.toLowerCase() === word.toLowerCase())
    if (found === undefined) {
      throw new CommandLineError(`unrecognized ${about.noun} ${word} (one of ${about.choices.join(', ')})`)
    }
    return found
  }
  return { ...about, kind: 'choice', repeatable: false, read }
}
