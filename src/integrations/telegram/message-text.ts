// The text of a message, within Telegram's limits.

import { type Markup, markups } from '../../model/message/markup.ts'
import type { RequestInput } from '../contract.ts'
import { builtInList } from '../rendering/built-in-text.ts'
import { mayRepair, repairing } from '../rendering/field-renderer.ts'
import { fitAlerts } from '../rendering/fit-alerts.ts'
import { payloadOf } from '../rendering/payload.ts'
import { listRenderer, truncateList } from '../rendering/render-within.ts'
import { codePoints } from '../rendering/truncate.ts'
import { defaultMessage, type TelegramConfig } from './schema.ts'

/**
 * The limits for the code points that a reader sees (tdlib, MessageContent.cpp), and for the bytes with markup
 * (telegram-bot-api, Client.cpp).
 */
const maxVisibleLength = 4096
const maxBytes = 32_768

/**
 * Telegram refuses a message whose hidden addresses take about 9,500 bytes, and ignores all formats and links after the
 * hundredth. Only a readable message is shortened for that second limit, because no alert is lost beyond it.
 */
const maxHiddenBytes = 9000
const maxEntities = 100

const byParseMode: Readonly<Record<string, Markup>> = {
  HTML: markups.telegramHtml,
  Markdown: markups.telegramMarkdown,
  MarkdownV2: markups.telegramMarkdownV2,
}

export interface MessageText {
  readonly text: string
  /** '' for plain text. */
  readonly parseMode: string
  /** What to send without `parseMode` if Telegram cannot parse the text. Absent if there is no second request. */
  readonly plain?: string
}

/**
 * Renders the message with as many alerts as fit. If not even one fits, returns its beginning as plain text, because a
 * cut could break the markup.
 */
export function messageText(input: RequestInput<TelegramConfig>): MessageText {
  const payload = payloadOf(input)
  const { message, parseMode } = payload.isShort ? { message: '{{ .ReadableMessage }}', parseMode: '' } : input.config
  const isHtml = parseMode === 'HTML'
  const source = isHtml ? { ...input, render: input.renderHtml } : input
  const visible = (text: string): string => (isHtml ? visibleText(text) : text)
  const hasRoom = (text: string): boolean =>
    text.length <= maxVisibleLength ||
    (Buffer.byteLength(text) <= maxBytes && [...visible(text)].length <= maxVisibleLength)
  const fits = (text: string): boolean =>
    hasRoom(text) &&
    hiddenBytes(text, parseMode) <= maxHiddenBytes &&
    (!payload.isReadable || countEntities(text) <= maxEntities)
  const data = { ...payload, markup: byParseMode[parseMode] ?? markups.inert }
  const render = listRenderer(source, payload, { option: 'message', template: message })
  const limit = codePoints(maxVisibleLength)
  const fitted = repairing(data, () => fitAlerts(data, { max: maxVisibleLength + maxHiddenBytes, render, fits }))
  if (fitted === undefined) return { text: builtInList(data, limit), parseMode }
  const { message: text, isShortened } = fitted
  if (!fits(text) || (isShortened && !isBalanced(text, parseMode)))
    return { text: truncateList(visible(text), payload, limit), parseMode: '' }
  // The readable style has a short version of its own, which shows no markup.
  const hasShortVersion = payload.isReadable && message === defaultMessage
  if (parseMode === '' || hasShortVersion || !mayRepair(payload)) return { text, parseMode }
  // A plain text would show `&amp;`, also inside its URLs.
  const plain = isHtml ? decodeEntities(text) : text
  // Tags count towards the limit of a plain text. Dropping them keeps all alerts, which a cut would not.
  return { text, parseMode, plain: limit.sizeOf(plain) <= limit.max ? plain : visible(text) }
}

/**
 * Whether all markup is closed. Telegram refuses a message otherwise, and shortening an annotation can remove the
 * second of two signs that are far apart.
 */
function isBalanced(text: string, parseMode: string): boolean {
  if (parseMode === 'HTML') return text.match(/<[^/]/g)?.length === text.match(/<\//g)?.length
  // In the older Markdown, formats are not nested, so `*disk_full*` is complete.
  if (parseMode === 'Markdown')
    return !/[*_`[]/.test(text.replace(/\\[*_`[]|(```|[*_`]).*?\1|\[[^[\]]*\](?:\([^()]*\))?/gs, ''))
  const signs = text.replace(/\\.|(```|`)(?:\\.|[^\\`])*\1|(?<=\])\((?:\\.|[^\\)])*\)/gs, '')
  return [/\*/g, /__/g, /_/g, /~/g, /`/g, /\|\|/g, /[[\]]/g].every((sign) => (signs.match(sign)?.length ?? 0) % 2 === 0)
}

/** Counts links, also bare ones, and formats. */
function countEntities(text: string): number {
  return text.match(/<a href="[^"]*|\]\([^)\s]*|<[bc]|(?<!\\)(?:\*[^*\n]*\*|`[^`]*`)|:\/\//g)?.length ?? 0
}

/** Telegram drops a link to a host without a dot, such as `http://prometheus:9090`, unless that is an IPv6 address. */
const droppedLink = /^[^:]*https?:\/\/[^/?#.[]*(?:[/?#]|$)/i

/** Estimates the bytes that Telegram stores beside the text: the addresses of links, and about 20 for each entity. */
function hiddenBytes(text: string, parseMode: string): number {
  if (parseMode === '') return 0
  // In HTML, each `+` of a query takes five characters, but Telegram stores one.
  const links = parseMode === 'HTML' ? text.match(/<a\s[^<>]*/gi)?.map(decodeEntities) : text.match(/\]\([^)\s]*/g)
  const { kept = [], dropped = [] } = Object.groupBy(links ?? [], (link) =>
    droppedLink.test(link) ? 'dropped' : 'kept',
  )
  const entities = Math.max(kept.length, Math.min(countEntities(text) - dropped.length, maxEntities))
  return Buffer.byteLength(kept.join('')) + 20 * entities
}

const namedEntities: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"' }

function visibleText(html: string): string {
  return decodeEntities(html.replace(/<[^<>]*>/g, ''))
}

/** Decodes the entities that Telegram knows (tdlib, decode_html_entity). */
function decodeEntities(html: string): string {
  return html.replace(/&(?:(lt|gt|amp|quot)|#(\d{1,6}|x[0-9a-fA-F]{1,5}));/g, (_, name?: string, code?: string) =>
    name === undefined ? String.fromCodePoint(Number(`0${code}`)) : (namedEntities[name] as string),
  )
}
