// Shortens an annotation without breaking a URL or the markup in it. A template may print the annotation in any
// markup, so the rules cover what Markdown, HTML and Slack's format have in common. The functions are pure.

import { urlInText } from '../../model/message/shorten.ts'

export interface Shortening {
  /** Where to cut, in UTF-16 code units. The result can be longer, so the caller has to measure it. */
  readonly length: number
  /** Whether a link at the cut is kept. Otherwise it is dropped. */
  readonly keepsLinks: boolean
  readonly ellipsis: string
}

/** An annotation that is one URL. Rules put label values into its query without encoding their blanks. */
const onlyUrl = /^\s*https?:\/\/[^\s?]*(?:\?.*)?\n*$/i

/** The parts of a text that a cut must not divide. */
const indivisible = new RegExp(
  [
    /\[[^[\]\n]*\]\((?:[^()\n]|\([^()\n]*\))*\)/, // [text](url)
    /<[/@#!a-z][^<>\n]*>/, // an HTML tag, or Slack's <url|text>
    urlInText,
    /&#?\w+;|\\.|```/,
    /(?<![\w*_~])(\*\*?|__?|~~?)[^\s*_~][^*_~\n]{0,200}\1/, // emphasis
  ]
    .map(({ source }) => source)
    .join('|'),
  'gi',
)

/** How far from the cut such a part may begin or end. A longer link is dropped. */
const maxPartLength = 8000

/** The markup of a text with more signs is not closed, because reading them all would block the event loop. */
const maxMarkupSigns = 300

/** The share of the length that the last lines may take. A stack trace often ends with the error, or with a link. */
const tailShare = 1 / 3

/**
 * Returns the beginning of an annotation, an ellipsis, and its last lines if they are short. Returns '' if it is a URL
 * that is dropped.
 */
export function shortenAnnotation(text: string, shortening: Shortening): string {
  const { length, keepsLinks, ellipsis } = shortening
  if (text.length <= length) return text
  if (onlyUrl.test(text)) return keepsLinks ? text : ''
  const lineBreak = text.indexOf('\n', text.length - Math.floor(length * tailShare))
  const tail = lineBreak < 0 ? '' : text.slice(lineBreak)
  const body = text.slice(0, text.length - tail.length)
  const end = safeEnd(body, { ...shortening, length: length - tail.length })
  if (end === body.length) return text
  const head = body.slice(0, end).replace(/[\ud800-\udbff]$/, '')
  // Without a blank, the ellipsis would become part of a URL before it.
  const marked = head + (head.lastIndexOf('://') > head.lastIndexOf(' ') ? ' ' : '') + ellipsis
  const openInHead = closersOf(head)
  const openInBody = tail === '' ? [] : closersOf(body)
  if (`${openInHead}` === `${openInBody}`) return marked + tail
  const closing = openInHead.filter((closer) => text.includes(closer, end)).join('')
  return marked + closing.replace('```', '\n```') + (openInBody.length === 0 ? tail : '')
}

function safeEnd(text: string, { length, keepsLinks }: Shortening): number {
  const cut = length - 1
  const from = Math.max(0, cut - maxPartLength, text.lastIndexOf('\n', cut))
  for (const { 0: part, index } of text.slice(from, cut + maxPartLength).matchAll(indivisible)) {
    const start = from + index
    if (start >= cut) break
    const end = start + part.length
    if (end > cut) return keepsLinks && part.includes('://') && end < cut + maxPartLength ? end : start
  }
  return cut
}

/** Returns what closes the code and the HTML elements that are open at the end of a text, the innermost first. */
function closersOf(text: string): readonly string[] {
  const closers: string[] = []
  let signs = 0
  for (const [token, tag] of text.matchAll(/\\.|```|`|<(\/?(?:[abisu]|pre|code|strong|em|blockquote))(?=[ >])/g)) {
    if (++signs > maxMarkupSigns) return []
    const closer = tag === undefined ? token : `</${tag.replace('/', '')}>`
    const innermost = closers.at(-1)
    if (closer === innermost && (tag === undefined || tag.startsWith('/'))) closers.pop()
    else if (!/^(?:\\|<\/)/.test(token) && !innermost?.startsWith('`')) closers.push(closer)
  }
  return [...new Set(closers.reverse())]
}
