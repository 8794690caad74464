// The syntax of one directive of a printf format, such as `%s`, `%-8.2f` or `%[2]*[1]d`.

/** A directive as it is written. An index includes its brackets. A width or a precision is `*` or digits. */
export interface Directive {
  readonly flags: string
  readonly widthIndex: string | undefined
  readonly width: string | undefined
  readonly precisionIndex: string | undefined
  /** Empty for a point without digits, and undefined without a point. */
  readonly precision: string | undefined
  readonly verbIndex: string | undefined
  /** Any one character, or empty if the format ends first. */
  readonly verb: string
  /** The position in the format after the directive. */
  readonly end: number
}

/** The largest width, precision or index that Go accepts in a format. */
const maxNumber = 10_000_009
const digitsOfMax = String(maxNumber).length

/** Every part is optional, so the pattern matches at any `%`. A final point is the verb. */
function directivePattern({ source: index }: RegExp): RegExp {
  const width = String.raw`(${index})?(\*|\d+)?`
  const precision = String.raw`(?:\.(?!$)(${index})?(\*|\d*))?`
  const verb = String.raw`(${index})?([\ud800-\udbff][\udc00-\udfff]|.?)`
  return new RegExp(`%([-+# 0]*)${width}${precision}${verb}`, 'sy')
}

/** An index extends to the next `]`. Without one, and in a final `[]`, the `[` alone counts as an invalid index. */
const withClosingBracket = directivePattern(/\[(?!\]$)[^\]]*\]|\[/)
const withoutClosingBracket = directivePattern(/\[/)

/**
 * Reads the directive whose `%` is at `start`.
 * @param lastBracket the position of the format's last `]`, or -1. Without it, `%[d%[d%[d…` would take quadratic time.
 */
export function directiveAt(format: string, start: number, lastBracket: number): Directive {
  const pattern = start < lastBracket ? withClosingBracket : withoutClosingBracket
  pattern.lastIndex = start
  const groups = pattern.exec(format) ?? []
  const directive: Directive = {
    flags: groups[1] ?? '',
    widthIndex: groups[2],
    width: groups[3],
    precisionIndex: groups[4],
    precision: groups[5],
    verbIndex: groups[6],
    verb: groups[7] ?? '',
    end: pattern.lastIndex,
  }
  const { width, precision, verbIndex, verb } = directive

  // A number that is too large swallows the rest of the format.
  if (isTooLarge(width) || isTooLarge(precision)) {
    const cutOff = { ...directive, precision: undefined, verbIndex: undefined, verb: '', end: format.length }
    return isTooLarge(width) ? { ...cutOff, precisionIndex: undefined } : cutOff
  }
  // The verb cannot have two indexes, so in `%[1][2]d`, the second `[` is the verb.
  if (verbIndex !== undefined && hasEarlierVerbIndex(directive)) {
    return { ...directive, verbIndex: undefined, verb: '[', end: directive.end - verb.length - verbIndex.length + 1 }
  }
  return directive
}

/** Returns 2 for `[2]`, and undefined for a malformed index. */
export function numberInIndex(index: string): number | undefined {
  const digits = index.slice(1, -1)
  return /^\d+$/.test(digits) && !isTooLarge(digits) ? Number(digits) : undefined
}

/** Whether an index is followed by a literal width or by a point, as in `%[1]8f` and `%[1].2f`. */
export function hasMisplacedIndex({ widthIndex, width, precision }: Directive): boolean {
  return widthIndex !== undefined && width !== '*' && (width !== undefined || precision !== undefined)
}

/** An index that no `*` follows belongs to the verb. */
function hasEarlierVerbIndex({ widthIndex, width, precisionIndex, precision }: Directive): boolean {
  const index = precision === undefined ? widthIndex : precisionIndex
  return index !== undefined && (precision ?? width) !== '*' && numberInIndex(index) !== undefined
}

function isTooLarge(digits: string | undefined): boolean {
  return digits !== undefined && digits.length >= digitsOfMax && Number(digits) > maxNumber
}
