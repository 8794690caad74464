// Turns a readable text into elements of an adaptive card that show it as it was written. Markdown cannot: Teams on a
// phone shows most escapes as they are (MarkDownParser.cpp in microsoft/Teams-AdaptiveCards-Mobile). The functions are
// pure.

import type { JsonValue } from '../../formats/go/json.ts'
import { type Markup, markups, webAddress } from '../../model/message/markup.ts'

// The marks are noncharacters of Unicode, which are meant for such internal use.
const boldMark = '\ufdd0'
const linkMark = '\ufdd1'
const marks = /[\ufdd0\ufdd1]/g

/** What `elementsOf` reads. Tocsin's links have lines of their own, which need no escapes, and stay Markdown. */
export const marked: Markup = {
  ...markups.teams,
  escape: (line) => line.replace(marks, ''),
  bold: (text) => boldMark + text + boldMark,
  link: (link) => linkMark + markups.teams.link(link),
  lineBreak: '\n',
}

/** Whether a text was written in `marked`. */
export function isMarked(text: string): boolean {
  return text.search(marks) >= 0
}

/** Returns one element for each line. */
export function elementsOf(text: string): JsonValue[] {
  return text.split('\n').map((line, index) => {
    const spacing = index === 0 ? 'Default' : 'Small'
    if (line.startsWith(linkMark)) return { type: 'TextBlock', text: line.replace(marks, ''), wrap: true, spacing }
    const inlines = line
      .split(boldMark)
      .flatMap((part, place) => runsOf(part, place % 2 === 1 ? { weight: 'Bolder' } : undefined))
    return { type: 'RichTextBlock', inlines: inlines.length > 0 ? inlines : [' '], spacing }
  })
}

/**
 * Returns the runs of a text, whose URLs can be clicked. iOS looks for Markdown even in a run, and all clients look for
 * entities and `{{DATE()}}`. So a run ends after each sign that could begin one of these.
 */
export function runsOf(text: string, style?: Readonly<Record<string, string>>): JsonValue[] {
  return text.split(new RegExp(`(${webAddress.source})`)).flatMap((part, place) => {
    const own =
      place % 2 === 0 ? style : { ...style, color: 'Accent', selectAction: { type: 'Action.OpenUrl', url: part } }
    const pieces = part.split(/(?<=[\\*_\]&{])|(?<=[-+.])(?= )/).filter((piece) => piece !== '')
    return pieces.map((piece) => (own === undefined ? piece : { type: 'TextRun', text: piece, ...own }))
  })
}
