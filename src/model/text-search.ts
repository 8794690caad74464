// Finds alerts by words, in the server and in the web page alike.

import { sentenceNames } from './annotation-names.ts'
import type { LabelSet } from './labels/label-set.ts'

/** Further words are ignored, so that a search takes little time. */
const maxWords = 12

/** Whether an alert has what was searched for. */
export type TextSearch = (labelValues: readonly string[], annotations: Pick<LabelSet, 'get'>) => boolean

/**
 * Each word, and each phrase in quotes, must be in a label's value or in the alert's text, in any case. A `*` stands
 * for any text. Returns undefined if there is no word.
 */
export function textSearch(text: string): TextSearch | undefined {
  const terms = text.matchAll(/["“„]([^"“”]{1,200})["“”]|['‘]([^'’]{1,200})['’](?!\S)|\S{1,200}/g).take(maxWords)
  const patterns = Array.from(terms, ([word, inDouble, inSingle]) => patternOf(inDouble ?? inSingle ?? word))
  if (patterns.length === 0) return undefined
  return (values, annotations) =>
    patterns.every(
      (pattern) =>
        values.some((value) => pattern.test(value)) ||
        sentenceNames.some((name) => pattern.test(annotations.get(name))),
    )
}

/**
 * The pieces between stars are looked for one after the other, because one expression with many `.*` could take very
 * long.
 */
function patternOf(word: string): Pick<RegExp, 'test'> {
  const sourceOf = (piece: string): string => piece.replace(/[\\^$.+?()[\]{}|]/g, '\\$&').replace(/(?<=\S)\s+/g, '\\s+')
  const pieces = word.split('*').map((piece) => new RegExp(sourceOf(piece), 'gi'))
  const test = (text: string): boolean => {
    let position = 0
    return pieces.every((piece) => {
      piece.lastIndex = position
      const isFound = piece.test(text)
      position = piece.lastIndex
      return isFound
    })
  }
  return { test }
}
