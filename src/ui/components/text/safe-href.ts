// Decides which text may become a link.

/** Returns the normalized URL if it is absolute and its scheme is http, https or mailto, or else undefined. */
export function safeHref(text: string): string | undefined {
  // Most URLs match this pattern, which is faster than parsing them. The speed matters for long lists with many URLs.
  if (/^https?:\/\/[\w.:-]+(?:\/[\x21-\x7e]*)?$/.test(text)) return text
  if (!URL.canParse(text)) return undefined
  const { protocol, href } = new URL(text)
  return protocol === 'http:' || protocol === 'https:' || protocol === 'mailto:' ? href : undefined
}

/** A part of a text. Only a URL has an `href`. */
export interface TextPart {
  readonly text: string
  readonly href?: string
}

/** Splits a text at its http and https URLs. A URL does not include the punctuation after it. */
export function splitLinks(text: string): readonly TextPart[] {
  const parts: TextPart[] = []
  let end = 0
  for (const found of text.matchAll(/\bhttps?:\/\/[^\s<>"'`]+/gi)) {
    const url = trimPunctuation(found[0])
    const href = safeHref(url)
    if (href === undefined) continue
    if (found.index > end) parts.push({ text: text.slice(end, found.index) })
    parts.push({ text: url, href })
    end = found.index + url.length
  }
  if (end < text.length) parts.push({ text: text.slice(end) })
  return parts
}

function trimPunctuation(url: string): string {
  let text = url.replace(/[.,;:!?]+$/, '')
  while (text.endsWith(')') && !text.includes('(')) text = text.slice(0, -1).replace(/[.,;:!?]+$/, '')
  return text
}
