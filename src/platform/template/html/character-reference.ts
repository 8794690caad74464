// Decodes character references in attribute values, such as &quot; and &#39;. Named references are only decoded exactly
// if the character can be syntax in a script, a style or a URL.

/** The named references to characters that can be syntax in a script, a style or a URL. */
const syntactic: Readonly<Record<string, string>> = {
  AMP: '&',
  amp: '&',
  apos: "'",
  ast: '*',
  bne: '=\u20e5',
  bsol: '\\',
  colon: ':',
  comma: ',',
  commat: '@',
  DiacriticalGrave: '`',
  dollar: '$',
  emsp: '\u2003',
  emsp13: '\u2004',
  emsp14: '\u2005',
  ensp: '\u2002',
  equals: '=',
  excl: '!',
  fjlig: 'fj',
  grave: '`',
  GT: '>',
  gt: '>',
  hairsp: '\u200a',
  Hat: '^',
  lbrace: '{',
  lbrack: '[',
  lcub: '{',
  lowbar: '_',
  lpar: '(',
  lsqb: '[',
  LT: '<',
  lt: '<',
  MediumSpace: '\u205f',
  midast: '*',
  nbsp: '\u00a0',
  NewLine: '\n',
  NonBreakingSpace: '\u00a0',
  num: '#',
  numsp: '\u2007',
  nvgt: '>\u20d2',
  nvlt: '<\u20d2',
  percnt: '%',
  period: '.',
  plus: '+',
  puncsp: '\u2008',
  quest: '?',
  QUOT: '"',
  quot: '"',
  rbrace: '}',
  rbrack: ']',
  rcub: '}',
  rpar: ')',
  rsqb: ']',
  semi: ';',
  sol: '/',
  Tab: '\t',
  ThickSpace: '\u205f\u200a',
  ThinSpace: '\u2009',
  thinsp: '\u2009',
  UnderBar: '_',
  verbar: '|',
  Verbar: '\u2016',
  VeryThinSpace: '\u200a',
  vert: '|',
  VerticalLine: '|',
}

/** The named references that browsers also decode without a semicolon. */
const lax = /^(?:AMP|amp|GT|gt|LT|lt|QUOT|quot|nbsp)/

/** The characters for the numeric references 128 to 159. Browsers decode these numbers as Windows-1252. */
const windows1252 =
  '\u20ac\u0081\u201a\u0192\u201e\u2026\u2020\u2021\u02c6\u2030\u0160\u2039\u0152\u008d\u017d\u008f' +
  '\u0090\u2018\u2019\u201c\u201d\u2022\u2013\u2014\u02dc\u2122\u0161\u203a\u0153\u009d\u017e\u0178'

/**
 * Decodes the references in a text. HTML has about two thousand named references that are not in `syntactic`. All of
 * them become the letter é, since their characters have no meaning in the syntax of scripts, styles and URLs.
 */
export function decodeCharacterReferences(text: string): string {
  return text.replace(
    /&(?:#(?:[xX]([0-9a-fA-F]+)|([0-9]+));?|([A-Za-z0-9]+)(;?))/g,
    (whole, hex, decimal, name, end) => {
      if (hex !== undefined) return numbered(Number.parseInt(hex, 16))
      if (decimal !== undefined) return numbered(Number.parseInt(decimal, 10))
      if (end === ';') return Object.hasOwn(syntactic, name) ? (syntactic[name] as string) : 'é'
      const known = lax.exec(name)?.[0]
      return known === undefined ? whole : `${syntactic[known]}${name.slice(known.length)}`
    },
  )
}

function numbered(code: number): string {
  if (code >= 0x80 && code <= 0x9f) return windows1252[code - 0x80] as string
  const isCharacter = code !== 0 && code <= 0x10ffff && !(code >= 0xd800 && code <= 0xdfff)
  return isCharacter ? String.fromCodePoint(code) : '\ufffd'
}
