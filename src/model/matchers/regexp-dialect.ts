// Rewrites patterns where the syntax of the re2js library differs from Go's regexp/syntax. They differ in the names of
// Unicode classes, and in whether several capture groups may have the same name.

/** The long names of Unicode's general categories, by code. Go accepts them in any case, with or without `_`. */
const categoryNames: Readonly<Record<string, string>> = {
  C: 'other',
  Cc: 'control cntrl',
  Cf: 'format',
  Cn: 'unassigned',
  Co: 'privateuse',
  Cs: 'surrogate',
  L: 'letter',
  LC: 'casedletter',
  Ll: 'lowercaseletter',
  Lm: 'modifierletter',
  Lo: 'otherletter',
  Lt: 'titlecaseletter',
  Lu: 'uppercaseletter',
  M: 'mark combiningmark',
  Mc: 'spacingmark',
  Me: 'enclosingmark',
  Mn: 'nonspacingmark',
  N: 'number',
  Nd: 'decimalnumber digit',
  Nl: 'letternumber',
  No: 'othernumber',
  P: 'punctuation punct',
  Pc: 'connectorpunctuation',
  Pd: 'dashpunctuation',
  Pe: 'closepunctuation',
  Pf: 'finalpunctuation',
  Pi: 'initialpunctuation',
  Po: 'otherpunctuation',
  Ps: 'openpunctuation',
  S: 'symbol',
  Sc: 'currencysymbol',
  Sk: 'modifiersymbol',
  Sm: 'mathsymbol',
  So: 'othersymbol',
  Z: 'separator',
  Zl: 'lineseparator',
  Zp: 'paragraphseparator',
  Zs: 'spaceseparator',
  Any: '',
  Ascii: '',
  Assigned: '',
}

const categories: ReadonlyMap<string, string> = new Map(
  Object.entries(categoryNames).flatMap(([code, names]) =>
    [code.toLowerCase(), ...names.split(' ')].map((name) => [name, code] as const),
  ),
)

/** Unicode properties that re2js supports and Go does not. Go supports only categories and scripts. */
const notInGo =
  /^(asciihexdigit|alphabetic|dash|emoji.*|extendedpictographic|hexdigit|lowercase|math|quotationmark|terminalpunctuation|unknown|uppercase|whitespace)$/

/** Returns re2js's name for the Unicode class that Go calls `name`. Returns undefined if Go has no such class. */
function re2jsClassName(name: string): string | undefined {
  const canonical = name.replace(/[ _-]/g, '').toLowerCase()
  if (notInGo.test(canonical)) return undefined
  return categories.get(canonical) ?? (canonical === 'signwriting' ? 'SignWriting' : scriptName(name))
}

/**
 * Converts the name of a script to re2js's spelling: `OLD-ITALIC` and `OldItalic` become `Old_Italic`. `olditalic`
 * stays one word, because nothing shows where its second word begins.
 */
function scriptName(name: string): string {
  const words = name.replace(/([a-z])([A-Z])/g, '$1_$2').match(/[^ _-]+/g) ?? []
  return words.map((word) => word.charAt(0).toUpperCase() + word.slice(1).toLowerCase()).join('_')
}

/**
 * Replaces the name in each `\p{…}` by re2js's name for the class. If Go has no such class, the name gets blanks around
 * it, so that re2js rejects the pattern, too.
 */
export function withRe2jsClassNames(pattern: string): string {
  return rewrite(pattern, (token) => {
    const [, start, negated, name] = /^(\\[pP]\{?)(\^?)(.+?)\}?$/.exec(token) ?? []
    if (start === undefined || name === undefined) return token
    return `${start.slice(0, 2)}{${negated}${re2jsClassName(name) ?? ` ${name} `}}`
  })
}

/**
 * Replaces `(?P<name>` and `(?<name>` by `(`. Go allows several capture groups with the same name, but re2js does not.
 * Matching does not need the names.
 */
export function withoutGroupNames(pattern: string): string {
  return rewrite(pattern, (token, isInClass) => (!isInClass && /^\(\?P?<\w+>$/.test(token) ? '(' : token))
}

const tokens = /\\Q.*?(?:\\E|$)|\\[pP](?:\{[^}]*\}|[a-zA-Z])|\\.|\(\?P?<\w+>|\[:\^?\w*:\]|\[\^?\]?|\]|[^\\[\](]+|./gsu

/** Replaces each token of a pattern by the result of `replace`. `isInClass` is true for tokens inside of `[…]`. */
function rewrite(pattern: string, replace: (token: string, isInClass: boolean) => string): string {
  let isInClass = false
  return pattern.replace(tokens, (token) => {
    const replaced = replace(token, isInClass)
    if (/^\[\^?\]?$/.test(token)) isInClass = !isInClass || !token.endsWith(']')
    else if (token === ']') isInClass = false
    return replaced
  })
}
