// The links and colours of labels, which the views file defines, and the links of tickets. The functions are pure.

import type { WireColor, WireViews } from '../../api/tocsin/views-schema.ts'
import { safeHref, splitLinks, type TextPart } from '../components/text/safe-href.ts'

export type LabelStyles = NonNullable<WireViews['labels']>

/** Returns undefined if the value has no colour. */
export function labelColor(styles: LabelStyles, name: string, value: string): WireColor | undefined {
  const colors = own(styles, name)?.colors
  return colors && own(colors, value)
}

/** Returns the URL of a value. Undefined if the label has no link, or if the URL would not be an HTTP URL. */
export function labelHref(styles: LabelStyles, name: string, value: string): string | undefined {
  const template = own(styles, name)?.link
  return template === undefined ? undefined : fill(template, { value })
}

/** Splits a text at its URLs and tickets, which become links. */
export function splitTickets(text: string, tickets: NonNullable<WireViews['tickets']>): readonly TextPart[] {
  return splitLinks(text).flatMap((part) => (part.href === undefined ? ticketsIn(part.text, tickets) : [part]))
}

function ticketsIn(text: string, tickets: NonNullable<WireViews['tickets']>): readonly TextPart[] {
  const prefixes = Object.keys(tickets).map((prefix) => prefix.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&'))
  if (prefixes.length === 0) return [{ text }]
  // A ticket is a prefix and a number, such as OPS-412. No letter or digit stands directly before or after it.
  const pattern = new RegExp(`(?<![\\p{L}\\p{N}])(${prefixes.join('|')})(\\d+)(?![\\p{L}\\p{N}])`, 'gu')
  const parts: TextPart[] = []
  let end = 0
  for (const { 0: ticket, 1: prefix = '', 2: number = '', index } of text.matchAll(pattern)) {
    const template = own(tickets, prefix)
    const href = template === undefined ? undefined : fill(template, { ticket, number })
    if (href === undefined) continue
    if (index > end) parts.push({ text: text.slice(end, index) })
    parts.push({ text: ticket, href })
    end = index + ticket.length
  }
  if (end < text.length) parts.push({ text: text.slice(end) })
  return parts
}

/** Replaces the placeholders of a URL. Returns undefined if the result is not an HTTP URL. */
function fill(template: string, values: Readonly<Record<string, string>>): string | undefined {
  const url = template.replace(/\{(\w+)\}/g, (whole, name: string) => {
    const value = own(values, name)
    return value === undefined ? whole : encodeURIComponent(value.toWellFormed())
  })
  const href = safeHref(url)
  return href?.startsWith('http') ? href : undefined
}

/** Names and values come from alerts, so they may be names of properties that every object has. */
function own<T>(record: Readonly<Record<string, T>>, name: string): T | undefined {
  return Object.hasOwn(record, name) ? record[name] : undefined
}
