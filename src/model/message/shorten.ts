// Cuts users' texts to a length, and takes out what would disturb a message: control characters, and changes of
// direction. A cut is marked with three dots, because one `…` would make an SMS take twice as many parts. The functions
// are pure.

const mark = '...'

/** Matches a URL in a text. Chinese has no blanks, so its punctuation ends a URL too. */
export const urlInText = /https?:\/\/[^\s<>`\u3000-\u303f\uff00-\uffef]*/

/** Returns a text without line breaks, in at most `max` characters. */
export function oneLine(text: string, max: number): string {
  const line = text
    .slice(0, 4 * max)
    .replace(/[\p{Cc}\u2028-\u202e\u2066-\u2069]+/gu, ' ')
    .trim()
  return line.length <= max ? line : cutAt(line, max)
}

/**
 * Returns the lines of a text, with at most `max` characters in all. It is cut between two words if possible, and
 * never inside a URL.
 */
export function linesOf(text: string, max: number): readonly string[] {
  const kept = text.length <= max ? text : cutBetweenWords(text, max)
  return kept.replace(/[^\P{Cc}\t\n\r]|[\u202a-\u202e\u2066-\u2069]/gu, '').split(/\r\n?|[\n\u2028\u2029]/)
}

/** A long name loses its middle, because similar names differ at their ends. */
export function nameWithin(name: string, max: number): string {
  if (name.length <= max) return oneLine(name, max)
  const half = Math.floor(max / 2)
  return oneLine(name, half) + oneLine(name.slice(-half).replace(/^[\udc00-\udfff]/, ''), half)
}

function cutBetweenWords(text: string, max: number): string {
  const lastSpace = text.lastIndexOf(' ', max - mark.length - 1)
  if (lastSpace > max / 2) return text.slice(0, lastSpace + 1) + mark
  const cut = cutAt(text, max)
  const lastUrl = [...cut.matchAll(new RegExp(urlInText, 'gi'))].at(-1)
  return lastUrl && cut.endsWith(lastUrl[0]) ? cut.slice(0, lastUrl.index) + mark : cut
}

function cutAt(text: string, max: number): string {
  return text.slice(0, Math.max(0, max - mark.length)).replace(/[\ud800-\udbff]$/, '') + mark
}
