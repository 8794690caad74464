// Parses lists of email addresses: the part of RFC 5322 (3.4) that Alertmanager accepts, with UTF-8 as in RFC 6532.
// Nodemailer's parser accepts any text, so it cannot report a typo.

import { joinLines } from '../rendering/join-lines.ts'
import { isDotAtom, matchEnd, type Tokens, tokenize, tokenValue } from './tokenize.ts'

/** An address without its display name, such as `a@example.org` for `A <a@example.org>`. */
export type Address = string

/**
 * A display name, the name of a group, or the content of a comment. `start` and `end` are its offsets, and `name` has
 * no quotes.
 */
export interface NameInList {
  readonly start: number
  readonly end: number
  readonly name: string
}

// These patterns match the shape of a list (see Tokens), in which `Ops <ops@example.org>` is `a <a@a>`.
const word = '[aAqQs]' // atoms with any dots, or any quoted string
const wordsAndComments = '[aAqQsc ]*' // and white space
const comments = '[c ]*' // and white space
const localPart = '[aqs]' // ops, "ops" or "on call", but not .ops or ""
const localPartWithoutSpace = '[aq]'
const domain = '[al]' // example.org or [10.0.0.1]
const quotedWithSpace = 's'
const emptyQuotes = 'Q'
const misplacedDot = 'A'
const invalidDomainLiteral = 'L'
const unclosedComment = 'C'

const displayName = word + wordsAndComments
const opening = `(?:${displayName})?< ?`
const bareAddress = `${localPart}@ ?${domain}`
const mailbox = `(?:${bareAddress}|${opening}${bareAddress}>)${comments}`
const groupEnd = `;${comments}`
// In an invalid mailbox, `"Jane Doe"` without a `<` before it is taken for a display name.
const upToAtSign = `(?:${opening}${localPart}|${localPartWithoutSpace})`
const nameShapes = new RegExp(`${displayName}(?=[<:])`, 'g')

/** An entry of the list is a mailbox or a group. A member is a mailbox in a group. */
type State = 'entry' | 'afterEntry' | 'member' | 'afterMember'
type Transition = { readonly pattern: RegExp; readonly next: State }

/** What may follow in each state. The first match wins. */
const transitions: Readonly<Record<State, readonly Transition[]>> = {
  entry: [
    { pattern: sticky(`${mailbox}|${displayName}: ?${groupEnd}`), next: 'afterEntry' },
    { pattern: sticky(`${displayName}: ?`), next: 'member' },
  ],
  afterEntry: [{ pattern: sticky(',[, ]*'), next: 'entry' }],
  member: [{ pattern: sticky(mailbox), next: 'afterMember' }],
  afterMember: [
    { pattern: sticky(', ?'), next: 'member' },
    { pattern: sticky(groupEnd), next: 'afterEntry' },
  ],
}

/** The ways in which a mailbox can break off. The longest match wins, and the error points to its end. */
const brokenMailboxes: Readonly<Record<string, RegExp>> = {
  'missing <address>': sticky(`${word}${comments}${displayName}|${quotedWithSpace}${comments}`), // Database team
  'missing address': sticky(`${opening}${emptyQuotes}?|${emptyQuotes}`), // Ops <
  'missing @': sticky(upToAtSign), // ops
  'missing domain': sticky(`${upToAtSign}@ ?${invalidDomainLiteral}?`), // ops@
  'missing >': sticky(opening + bareAddress), // Ops <ops@example.org
  'misplaced dot': sticky(`(?:${upToAtSign}@ ?|${opening})?${misplacedDot}`), // ops@example..org
  'unclosed comment': sticky(displayName + unclosedComment), // Ops (day
}
const brokenSeparators: Readonly<Record<string, RegExp>> = { 'unclosed comment': sticky(unclosedComment) }

/**
 * Parses a list of addresses, including the members of groups. It may have several lines. Throws an Error that shows
 * the position of a syntax error.
 */
export function parseAddressList(text: string): readonly Address[] {
  const tokens = validTokens(joinLines(text))
  const { shape } = tokens
  const addresses: Address[] = []
  for (let at = shape.indexOf('@'); at >= 0; at = shape.indexOf('@', at + 1)) {
    const user = tokenValue(tokens, at - 1)
    const domain = tokenValue(tokens, shape[at + 1] === ' ' ? at + 2 : at + 1)
    addresses.push(`${shape[at - 1] === 'a' ? user : quoteIfNeeded(user)}@${domain}`)
  }
  return addresses
}

/**
 * Returns the names in a list of addresses, in their order. A comment within a name, as in `Monitoring (prod)`, is a
 * part of that name, and also follows it. Throws like parseAddressList.
 */
export function findNames(text: string): readonly NameInList[] {
  const tokens = validTokens(text)
  const offset = (index: number): number => tokens.offsets[index] ?? text.length
  const names: NameInList[] = []
  for (const { 0: shape, index } of tokens.shape.matchAll(nameShapes)) {
    const words = Array.from(shape.matchAll(/[^ ]/g), (match) => tokenValue(tokens, index + match.index))
    names.push({ start: offset(index), end: offset(index + shape.length), name: words.join(' ') })
  }
  for (const { index } of tokens.shape.matchAll(/c/g)) {
    names.push({ start: offset(index) + 1, end: offset(index + 1) - 1, name: tokenValue(tokens, index).slice(1, -1) })
  }
  return names.sort((a, b) => a.start - b.start)
}

function quoteIfNeeded(user: string): string {
  return isDotAtom(user) ? user : `"${user.replace(/["\\]/g, '\\$&')}"`
}

function validTokens(text: string): Tokens {
  const tokens = tokenize(text)
  const { shape } = tokens
  let state: State = 'entry'
  let at = shape.search(/[^, ]|$/)
  // A list may end with a comma, but only if it has an address.
  const finalStates: readonly State[] = shape.includes('@') ? ['afterEntry', 'entry'] : ['afterEntry']
  while (at < shape.length || !finalStates.includes(state)) {
    const step: Transition | undefined = transitions[state].find(({ pattern }) => matchEnd(pattern, shape, at) >= 0)
    if (step === undefined) throw new Error(describeError(tokens, { state, at }))
    state = step.next
    at = matchEnd(step.pattern, shape, at)
  }
  return tokens
}

/** Says why the tokens from `at` on cannot follow in this state. */
function describeError({ text, shape, offsets }: Tokens, { state, at }: { state: State; at: number }): string {
  const needsMailbox = state === 'entry' || state === 'member'
  if (needsMailbox && at === shape.length) return 'missing address'
  let longest = { message: needsMailbox ? 'missing address or name' : 'missing comma', end: at }
  for (const [message, pattern] of Object.entries(needsMailbox ? brokenMailboxes : brokenSeparators)) {
    const end = matchEnd(pattern, shape, at)
    if (end > longest.end) longest = { message, end }
  }
  const rest = text.slice(offsets[longest.end])
  return rest === '' ? `${longest.message} at the end` : `${longest.message} before ${JSON.stringify(rest)}`
}

function sticky(pattern: string): RegExp {
  return new RegExp(pattern, 'y')
}
