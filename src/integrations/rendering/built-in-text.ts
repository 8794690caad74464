// The text that replaces a title, a text or a detail whose template has failed:
//
//   FIRING: DiskFull in eu-1: db-1, db-2 and 3 more; resolved: db-7 (template failed)
//
// The author of the template may have kept annotations and secret URLs from these readers on purpose, so the text has
// neither. It is no template itself, because users can redefine those.

import type { Alert } from '../../model/alert.ts'
import { fires, type Section } from '../../model/message/outline.ts'
import { joined } from '../../model/message/outline-text.ts'
import { oneLine } from '../../model/message/shorten.ts'
import { markupOf } from '../../platform/template/data-extensions.ts'
import { reportLeftOut } from './fit-outline.ts'
import { largest } from './largest.ts'
import type { Payload } from './payload.ts'
import type { Limit } from './truncate.ts'

/** In characters. Every service accepts a title or a detail of this length, unless the caller passes a lower limit. */
const maxLineLength = 200

/** In characters. This is enough for a few hundred host names. */
const maxListLength = 4000

/** Returns the text for a title or a detail, in the markup of the payload. */
export function builtInLine(payload: Payload, limit?: Limit): string {
  return write(payload, maxLineLength, limit).text
}

/** Returns the longer text for the field that lists the alerts, and reports those that it has no room for. */
export function builtInList(payload: Payload, limit?: Limit): string {
  const { text, leftOut } = write(payload, payload.markup?.room ?? maxListLength, limit)
  reportLeftOut(payload, leftOut)
  return text
}

function write(
  payload: Payload,
  maxLength: number,
  limit: Limit | undefined,
): { readonly text: string; readonly leftOut: readonly Alert[] } {
  const { subject, sections, entryOf } = payload.outline()
  const entriesIn = (some: readonly Section[]) =>
    some.flatMap(({ change, alerts }) => alerts.map((alert) => ({ alert, change })))
  const firing = entriesIn(sections.filter(fires))
  const resolved = entriesIn(sections.filter((section) => !fires(section)))
  const names = (entries: typeof firing, count: number): string => {
    const named = entries.slice(0, count).map(({ alert, change }) => publicPart(entryOf(alert, change).name))
    return named.join(', ') + (entries.length > count ? ` and ${entries.length - count} more` : '')
  }
  const heading = `${payload.status.toUpperCase()}: ${publicPart(subject)}`
  const lineWith = (count: number): string => {
    // The subject of a single alert already has its name.
    if (firing.length + resolved.length <= 1) return heading
    return `${heading}: ${joined([names(firing, count), names(resolved, count)], '; resolved: ')}`
  }
  const finished = (line: string): string => markupOf(payload).escape(`${line} (template failed)`)
  const fits = (line: string): boolean =>
    line.length <= maxLength && (limit === undefined || limit.sizeOf(finished(line)) <= limit.max)
  const count = largest(Math.max(firing.length, resolved.length), (count) => fits(lineWith(count))) || 1
  const line = lineWith(count)
  const length = fits(line) ? line.length : largest(line.length, (length) => fits(oneLine(line, length)))
  const leftOut = [...firing.slice(count), ...resolved.slice(count)].map(({ alert }) => alert)
  return { text: finished(oneLine(line, length)), leftOut }
}

/** `token@` after `//`, or `user:password@`, whose password may contain any character. `host:8080/` is no login. */
const login = /(?<=^|[\s=]|\/\/)[^\s/?#:=]*:(?!\/\/|\d+[/?#])\S*@|(?<=\/\/)[^\s/?#]*@/g
const query = /\?\S+|#\S*=\S*/g

/** Removes the login and the query from URLs, such as the target of a probe in `instance`. */
function publicPart(name: string): string {
  return oneLine(
    name
      .slice(0, 10 * maxLineLength)
      .replace(login, '')
      .replace(query, ''),
    maxLineLength,
  )
}
