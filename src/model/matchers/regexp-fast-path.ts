// Matches simple patterns without a regular expression engine. A simple pattern is a literal, a literal with `.*` or
// `.+` around it, or an alternation of these. About nine in ten of the patterns that people write are simple.

/**
 * Returns a function that tests whether the pattern matches a whole text, with the same result as RE2. Returns
 * undefined if the pattern needs the regular expression engine.
 */
export function fastTest(source: string): ((text: string) => boolean) | undefined {
  // `match_re` puts these anchors around every pattern. In `^(?:a)|(b)$`, the rest is not simple.
  if (source.startsWith('^(?:') && source.endsWith(')$')) return unanchoredTest(source.slice(4, -2))
  return unanchoredTest(source)
}

function unanchoredTest(source: string): ((text: string) => boolean) | undefined {
  const alternatives = literalAlternatives(source)
  if (alternatives !== undefined) {
    if (alternatives.length > 1) {
      const set = new Set(alternatives)
      return (text) => set.has(text)
    }
    const [literal] = alternatives
    return (text) => text === literal
  }
  return aroundLiteral(source) ?? anyOf(withoutGroup(source).split('|'))
}

/** Returns a test for an alternation of simple patterns. Returns undefined if a `|` may be escaped or in brackets. */
function anyOf(alternatives: readonly string[]): ((text: string) => boolean) | undefined {
  if (alternatives.length < 2 || alternatives.some((source) => /\\$|[()[\]]/.test(source))) return undefined
  const tests = alternatives.map(fastTest)
  return tests.includes(undefined) ? undefined : (text) => tests.some((test) => test?.(text))
}

/**
 * Returns all texts that the pattern matches. Returns undefined if the pattern is not a literal or an alternation of
 * literals.
 */
export function literalAlternatives(source: string): readonly string[] | undefined {
  return literals(withoutGroup(source))
}

function aroundLiteral(source: string): ((text: string) => boolean) | undefined {
  const [, before = '', middle = '', after = ''] = /^(\.\*)?(.*?)(\.[*+])?$/s.exec(source) ?? []
  const [literal, ...more] = literals(middle) ?? []
  // `.` does not match a newline, so the tests below reject every text with a newline. That would be wrong if the
  // literal itself contains a newline. Such patterns are rare, and are left to the regular expression engine.
  if (literal === undefined || more.length > 0 || literal.includes('\n')) return undefined
  const shortest = literal.length + (after === '.+' ? 1 : 0)
  const fits = (text: string): boolean => text.length >= shortest && !text.includes('\n')
  if (before === '') return (text) => text.startsWith(literal) && fits(text)
  if (after === '') return (text) => text.endsWith(literal) && fits(text)
  if (after === '.*') return (text) => text.includes(literal) && fits(text)
  return (text) => text.lastIndexOf(literal, text.length - shortest) >= 0 && fits(text)
}

/** Removes the parentheses of `(a|b)` and `(?:a|b)`. */
function withoutGroup(source: string): string {
  return /^\((?:\?:)?([^()]*)\)$/.exec(source)?.[1] ?? source
}

/**
 * Returns the alternatives of a pattern that consists of literals and `|`, without the backslashes of escaped
 * characters. Returns undefined for any other pattern.
 */
function literals(source: string): string[] | undefined {
  const alternatives: string[] = []
  let literal = ''
  for (let i = 0; i < source.length; i++) {
    const character = source[i] as string
    if (character === '|') {
      alternatives.push(literal)
      literal = ''
    } else if (character === '\\') {
      const next = source[++i]
      // An escaped letter or digit has a special meaning, such as `\d`. An escaped non-ASCII character is a syntax
      // error.
      if (next === undefined || !/[\0-\x7f]/.test(next) || /[0-9A-Za-z]/.test(next)) return undefined
      literal += next
    } else if ('.+*?()[]{}^$'.includes(character)) {
      return undefined
    } else {
      literal += character
    }
  }
  return [...alternatives, literal]
}
