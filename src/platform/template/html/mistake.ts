// Describes a mistake in the HTML of a template, and where it is.

import type { Site, Text, Tree } from '../syntax/tree.ts'
import { HtmlMistake } from './scan-html.ts'
import type { ScanState } from './scan-state.ts'

export interface Mistake {
  readonly tree: Tree
  readonly site: Site
  /** What is wrong. After a semicolon, it may say what to do. */
  readonly reason: string
}

/** Where a tag or a comment begins. */
export interface Opening {
  readonly tree: Tree
  readonly text: Text
  readonly index: number
}

/** How many characters of a text an error message shows. */
const excerptLength = 40

/** Converts what the scan of a text has thrown. Throws anything but an HtmlMistake again. */
export function mistakeInText(error: unknown, tree: Tree, text: Text): Mistake {
  if (!(error instanceof HtmlMistake)) throw error
  return { tree, site: partOf(text, error.index, excerptLength / 2), reason: error.message }
}

/**
 * Returns the mistake that a tag or a comment is still open.
 * @param subject what has ended, such as `the HTML`
 */
export function unfinished(subject: string, { tree, text, index }: Opening, state: ScanState): Mistake {
  return { tree, site: partOf(text, index, 0), reason: `${subject} ends inside ${unfinishedPart(state)}` }
}

/** Returns a site at an index of a text. Its excerpt begins up to `lead` characters earlier. */
function partOf({ text, offset }: Text, index: number, lead: number): Text {
  const start = Math.max(0, index - lead)
  const shown = text.slice(start, start + excerptLength).replace(/\s+/g, ' ')
  return { kind: 'text', offset: offset + index, text: shown.toWellFormed() }
}

function unfinishedPart({ mode, element, quote }: ScanState): string {
  if (quote) return `an attribute of this tag; close it with ${quote}`
  if (mode === 'comment') return 'this comment; close it with -->'
  const isInContent = quote === undefined && /^(?:text only|css|js)/.test(mode)
  if (!isInContent) return 'this tag; close it with >'
  if (mode.startsWith('js ')) return 'a string, regular expression or comment of this script'
  return `this element; close it with </${element}>`
}
