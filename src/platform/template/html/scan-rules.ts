// The syntax of HTML, CSS and JavaScript, as far as escaping depends on it.
//
// Of a mode's rules, the one that matches earliest in the text applies, and of those the first in the table. Text that
// no rule matches is copied. Patterns get the flags i and s, and must not have capturing groups.

import { attributeContent } from './attribute-content.ts'
import { rejected } from './escapers/escaper.ts'
import { inText, type Mode, type ScanState } from './scan-state.ts'

/** The next mode, or the fields of the state that change, or why the text is invalid. */
export type Effect = Mode | Partial<ScanState> | { readonly mistake: string }

export type Rule = readonly [
  modes: Mode | readonly Mode[],
  pattern: RegExp,
  effect: Effect | ((match: string, state: ScanState) => Effect),
  /** What is written instead of the match. */
  output?: string | ((match: string, next: ScanState) => string),
]

const stay: Effect = {}
const inEndTag: Effect = { ...inText, mode: 'tag' }

/** The elements with rules of their own, and the mode of their content. */
const specialElements: ReadonlyMap<string, Mode> = new Map([
  ['script', 'js'],
  ['style', 'css'],
  ['title', 'text only'],
  ['textarea', 'text only'],
  ['meta', 'text'],
])

const endTag = /<\/[a-z]+(?=[ \t\n\f/>])/
const spaces = /[ \t\n\f\r]+/
const attributeName = /[^ \t\n\f\r=>"'<]+/
const nextAttribute = /(?=[-\w:]+[ \t\n\f\r]*=)/
const inTag: readonly Mode[] = ['tag', 'name', 'name and space']
const beforeValue: readonly Mode[] = ['equals', 'equals and space']

const markupRules: readonly Rule[] = [
  ['text', /<\/?[a-z](?:[:-]?[a-z\d])*/, startTag], // `<b`, `</b`, `<o:p`
  ['text', /<!--/, 'comment', ''], // `<!-- a -->`
  // In a title, `</title>` ends it, and `</b>` is escaped.
  ['text only', endTag, endElement, (tag, { mode }) => (mode === 'tag' ? tag : tag.replace('<', '&lt;'))],
  [['text', 'text only'], /<(?!!doctype)/, stay, '&lt;'], // any other `<`, as in `a < b`, but not `<!DOCTYPE html>`
  ['comment', /.*?-->/, 'text', ''], // `<!-- a -->`
  ['comment', /.+/, stay, ''], // `<!-- a {{ .B }}`, where the end is in a later text

  [inTag, />/, startContent],
  [['tag', 'name and space'], attributeName, startAttribute],
  ['name', /\/(?![^ \t\n\f\r=])/, 'tag'], // `<input {{ .Name }}/ id="a">`, but not `<a {{ .Name }}/b>`
  ['name', spaces, 'name and space'],
  [['name', 'name and space'], /=/, 'equals'],
  // In `{{ if … }}bgcolor{{ end }}="…"`, the name may be missing. A browser would then ignore the quotes.
  ['tag', /(?<=^|\/)[ \t\n\f\r]*=/, { mode: 'equals', valueMode: 'plain' }, ` ${rejected}=`],
  ['tag', /=/, { mistake: 'an attribute has no name before its =' }], // `<a id="b" ="c">`
  // Alertmanager accepts `<title</title>`.
  [inTag, endTag, (tag, state) => (isOwnEndTag(tag, state) ? inEndTag : strayInTag('<'))],
  [inTag, /["'<]/, strayInTag], // `<a id="b"">`, `<a <b>`

  // If `bgcolor={{ if … }}red{{ end }} align="…"` has no colour, a browser would take the next attribute as the value.
  ['equals', new RegExp(`(?=${spaces.source}${nextAttribute.source})`), 'tag', '""'],
  [beforeValue, /^(?=[ \t\n\f\r]+(?:data|aria)-[-\w]*$)/, 'tag', '""'], // before `data-{{ .Name }}="…"`
  ['equals and space', nextAttribute, 'tag', '"" '], // `bgcolor= {{ if … }}red{{ end }} align="…"`
  [beforeValue, spaces, 'equals and space'], // `id= "a"`
  [beforeValue, /["']?/, (quote, { valueMode }) => ({ mode: valueMode, quote })], // any other value: `id="a"`, `id=a`

  ['meta', /url[ \t\n\f\r]*=/, 'meta url'],
  ['meta url', /;/, 'meta'],
  ['url', /[?#]/, { url: 'query' }],
  ['url', /[^ \t\n\f\r?#]+/, extendUrl],
]

function strayInTag(sign: string): Effect {
  return { mistake: `unexpected ${sign} in a tag; look for a missing >, = or quote before it` }
}

function startTag(tag: string): Effect {
  const name = tag.slice(1).toLowerCase()
  return { mode: 'tag', element: specialElements.has(name) ? name : '' }
}

function startAttribute(written: string, { element }: ScanState): Effect {
  // For a browser, a slash ends the attribute, so no value can follow.
  if (written.endsWith('/')) return 'tag'
  const name = written.toLowerCase()
  if (element === 'script' && name === 'type') return { mode: 'name', valueMode: 'script type' }
  if (element === 'meta' && name === 'content') return { mode: 'name', valueMode: 'meta' }
  const content = attributeContent(name)
  return { mode: 'name', valueMode: content === 'unsafe' ? 'plain' : content }
}

function startContent(_: string, { element }: ScanState): Effect {
  const mode = specialElements.get(element) ?? 'text'
  return mode === 'text' ? inText : { ...inText, mode, element }
}

function endElement(tag: string, state: ScanState): Effect {
  return isOwnEndTag(tag, state) ? inEndTag : stay
}

function isOwnEndTag(tag: string, { element, quote }: ScanState): boolean {
  return quote === undefined && tag.toLowerCase() === `</${element}`
}

function extendUrl(_: string, { url }: ScanState): Effect {
  return url === 'empty' ? { url: 'path' } : stay
}

const danglingBackslash: Effect = { mistake: 'a backslash would escape what follows this text; double or remove it' }

/** Any string in CSS may be used as a URL. */
const inCssLiteral: readonly Mode[] = ['css string', 'css url']

const cssRules: readonly Rule[] = [
  [['css', ...inCssLiteral], endTag, endElement], // `</style>`, even in a string, but not `</styles>`
  ['css', /["']/, (closer, { carriedUrl }) => ({ mode: 'css string', closer, url: carriedUrl })],
  ['css', /(?<![-\w\x80-\uffff])url[ \t\n\f\r]*\([ \t\n\f\r]*["']?/, startCssUrl], // `url(`, but not `image-url(`
  [inCssLiteral, /["') \t\n\f\r]/, endCssLiteral], // the end of `"a"` or `url(a)`
  [inCssLiteral, /\\$/, danglingBackslash], // `"a\{{ .B }}"`
  // A scheme can still follow escaped white space.
  [inCssLiteral, /\\(?:[ \t\n\f\r]|0{0,5}(?:[9acd]|20)(?![\da-f]))/, stay], // `url(\20{{ .Link }})`, but not `\201c`
  [inCssLiteral, /\\?[?#]/, { url: 'query' }], // `url(/a?b={{ .C }})`
  [inCssLiteral, /[\w/+]+|\\[^<]|./, extendUrl], // anything else: `url(/a.png)`

  ['css', /\/\*/, 'css /*', ''],
  ['css /*', /.*?(?:\*\/|(?=<\/style[ \t\n\f/>]))/, 'css', ' '], // `/* a */`, or `/* a` before `</style>`
  ['css /*', /.+/, stay, ' '], // `/* a {{ .B }}`
  ['css', /\/\//, 'css //', ''],
  ['css //', /.*?(?=[\n\f\r]|<\/style[ \t\n\f/>])/, 'css', ''], // `// a` before a line break or `</style>`
  ['css //', /.+/, stay, ''], // `// a {{ .B }}`
]

function startCssUrl(start: string): Effect {
  return { mode: 'css url', closer: /["']/.exec(start)?.[0] ?? ')' }
}

/** A URL without quotes also ends at a space. */
function endCssLiteral(character: string, state: ScanState): Effect {
  const isSpace = spaces.test(character)
  if (state.closer === (isSpace ? ')' : character)) return { mode: 'css', closer: '', url: 'empty' }
  return isSpace ? stay : extendUrl(character, state)
}

/** An operand can follow these words, as in `return /a/`. Any other word is an operand itself. */
const operatorWords = /^(?:break|case|continue|delete|do|else|finally|in|instanceof|return|throw|try|typeof|void)$/
const maxBraces = 1000
const afterOperand: Effect = { mode: 'js', closer: '', followsOperand: true }
const inScriptLiteral: readonly Mode[] = ['js string', 'js template', 'js regexp', 'js class']

const scriptRules: readonly Rule[] = [
  ['js', /\/\*/, 'js /*', ''], // `/* a */` is no division or regular expression
  ['js /*', /.*?\*\//, 'js', commentAsSpace], // `/* a */`
  ['js /*', /.+/, stay, commentAsSpace], // `/* a {{ .B }}`
  ['js', /\/\/|<!--|-->|#!/, 'js //', ''], // `// a` and `<!-- a` are comments, not operators
  ['js //', /[\n\r\u2028\u2029]/, 'js'],
  ['js //', /[^\n\r\u2028\u2029]+/, stay, ''],

  ['js', /<\/script(?=[ \t\n\f/>])/, endElement], // `</script>`, but not `</scripts>`
  ['js', /["']/, (closer) => ({ mode: 'js string', closer })], // `"a"`
  ['js', /`/, 'js template'], // `a ${b}`
  // `a / 2`, `= /a/`
  ['js', /\//, (_, { followsOperand }) => (followsOperand ? { followsOperand: false } : 'js regexp')],
  ['js', /\{/, openBrace], // `if (a) {`
  ['js', /\}/, closeBrace], // the end of `{ a: 1 }` or `${b}`
  ['js', /\+\+|--|(?<=\d)\./, afterOperand], // the slash divides in `i++ / 2` and `1. / 2`
  // A stray `</b>` is more likely than a comparison with a regular expression.
  ['js', /<\/(?=[a-z])|[-+*%=<>&|^!~?:;,.([]/, { followsOperand: false }], // a slash after `=` or `(` does not divide
  ['js', /[\w$]+|\S/, (word) => ({ followsOperand: !operatorWords.test(word) })], // anything else: `a`, `)`, `return`

  // A browser looks for these even inside a string.
  [inScriptLiteral, /<(?=\/?script|!--)/, stay, '\\x3C'], // `"</script>"`, `"<!--"`
  [inScriptLiteral, /\\[^<]/, stay], // `"a\"b"` is one string
  [inScriptLiteral, /\\$/, danglingBackslash], // `"a\{{ .B }}"`
  ['js string', /["']/, (quote, { closer }) => (quote === closer ? afterOperand : stay)],
  ['js template', /`/, afterOperand],
  ['js template', /\$\{/, openBrace],
  // As in Alertmanager, the slash of `</script` does not end a regular expression.
  ['js regexp', /(?<!<)\/|\/(?!script)/, afterOperand], // the last slash of `/a</` or `/a</script>/`
  ['js regexp', /\[/, 'js class'],
  ['js class', /\]/, 'js regexp'],
]

/** A line break in a comment can end a statement, so one is kept. */
function commentAsSpace(comment: string): string {
  return /[\n\r\u2028\u2029]/.test(comment) ? '\n' : ' '
}

function openBrace(opener: string, { braces }: ScanState): Effect {
  if (braces.length === maxBraces) return { mistake: `a template literal nests more than ${maxBraces} braces` }
  const isInLiteral = braces !== '' || opener !== '{'
  return { mode: 'js', followsOperand: false, braces: isInLiteral ? braces + opener.charAt(0) : '' }
}

/** What precedes the brace suggests what a slash means: it divides after `{ a: 1 }`, but not after `{ f(); }`. */
function closeBrace(_: string, { braces }: ScanState): Effect {
  return { mode: braces.endsWith('$') ? 'js template' : 'js', braces: braces.slice(0, -1) }
}

/** The rules of all modes. */
export const scanRules: readonly Rule[] = [...markupRules, ...cssRules, ...scriptRules]
