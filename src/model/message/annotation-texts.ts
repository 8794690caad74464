// What the author of a rule has written about an alert. The functions are pure.

import { sentenceNames } from '../annotation-names.ts'
import type { LabelSet } from '../labels/label-set.ts'
import { isLinkAnnotation } from './links.ts'

/**
 * Returns the sentences, and then each other annotation as `name: value`. Of Grafana's internal ones, only
 * `__values__` is kept, in last place, because it has the measured values. Links, and the annotations that Tocsin has
 * added, are said in another way.
 */
export function textsOf(annotations: LabelSet): readonly string[] {
  const read = (name: string): string => annotations.get(name).trim()
  const others = annotations.names
    .filter((name) => !sentenceNames.includes(name) && !name.startsWith('tocsin_') && read(name) !== '')
    .filter((name) => !isLinkAnnotation(name, annotations) && (name === '__values__' || !/^__\w+__$/.test(name)))
    .sort((one, other) => Number(isInternal(one)) - Number(isInternal(other)))
  return [...sentencesOf(annotations), ...others.map((name) => `${name}: ${read(name)}`)]
}

/** Whether a label, an annotation or its text is one that Grafana has added for itself. */
export function isInternal(text: string): boolean {
  return /^__\w+__/.test(text)
}

/** Returns the summary, the description and the like, each once. */
export function sentencesOf(annotations: LabelSet): readonly string[] {
  return [...new Set(sentenceNames.map((name) => annotations.get(name).trim()))].filter(Boolean)
}
