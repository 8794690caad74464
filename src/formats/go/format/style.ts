// What a directive of a printf format asks for, once its width and precision are known.

/** How to print a value. The style of a list, a map or a struct applies to each of its elements. */
export interface Style {
  readonly verb: string
  /** The minimum number of characters. */
  readonly width: number
  readonly precision: number | undefined
  readonly padding: 'spaces-before' | 'spaces-after' | 'zeros'
  /** The flag `+`: positive numbers have a sign, and quoted texts are ASCII. */
  readonly isExplicit: boolean
  /** The flag ` `: a space precedes positive numbers, and separates hexadecimal bytes. */
  readonly isSpaced: boolean
  /** The flag `#`, whose meaning depends on the verb. */
  readonly isAlternate: boolean
  /** `%+v` prints the names of fields, and `%#v` prints Go source code. */
  readonly notation: 'plain' | 'field-names' | 'source'
  /** True inside an error such as `%!t(time.Month=3)`, which ignores the value's `String` method. */
  readonly isRaw: boolean
}

/** Returns the style of a verb without flags, width and precision. */
export function plainStyle(verb: string): Style {
  return {
    verb,
    width: 0,
    precision: undefined,
    padding: 'spaces-before',
    isExplicit: false,
    isSpaced: false,
    isAlternate: false,
    notation: 'plain',
    isRaw: false,
  }
}

/** Interprets the flags of a directive. A negative width is the same as the flag `-`. */
export function styleOf(parts: Pick<Style, 'verb' | 'width' | 'precision'> & { readonly flags: string }): Style {
  const { verb, flags, width, precision } = parts
  const notation = verb === 'v' || verb === 'w' ? notationOf(flags) : 'plain'
  const leftPadding = has(flags, '0') ? 'zeros' : 'spaces-before'
  return {
    verb,
    width: Math.abs(width),
    precision,
    padding: width < 0 || has(flags, '-') ? 'spaces-after' : leftPadding,
    isExplicit: notation === 'plain' && has(flags, '+'),
    isSpaced: has(flags, ' '),
    isAlternate: notation === 'plain' && has(flags, '#'),
    notation,
    isRaw: false,
  }
}

/** For the usual one flag or none, comparing is faster than searching. */
function has(flags: string, flag: string): boolean {
  return flags.length > 1 ? flags.includes(flag) : flags === flag
}

function notationOf(flags: string): Style['notation'] {
  if (has(flags, '#')) return 'source'
  return has(flags, '+') ? 'field-names' : 'plain'
}
