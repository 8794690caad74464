// Renders text from labels, annotations and comments. URLs in the text become links if `safeHref` accepts them.

import type { ComponentProps } from 'react'
import { safeHref, splitLinks, type TextPart } from './safe-href.ts'

/** A link that opens a new tab. Renders nothing when `safeHref` rejects the URL. */
export function SafeLink({ href = '', ...props }: Pick<ComponentProps<'a'>, 'href' | 'className' | 'children'>) {
  const safe = safeHref(href)
  return safe !== undefined && <a href={safe} target="_blank" rel="noopener noreferrer" {...props} />
}

/** A text in which the URLs are links. */
export function TextWithLinks({ text }: { readonly text: string }) {
  return <TextParts parts={splitLinks(text)} />
}

/** The parts of a text, some of which are links. */
export function TextParts({ parts }: { readonly parts: readonly TextPart[] }) {
  let offset = 0
  return parts.map((part) => {
    const key = offset
    offset += part.text.length
    if (part.href === undefined) return part.text
    return (
      <a key={key} href={part.href} target="_blank" rel="noopener noreferrer">
        {part.text}
      </a>
    )
  })
}
