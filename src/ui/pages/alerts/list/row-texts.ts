// Divides the texts of a group's alerts between its header and its rows. The function is pure.

import { textNames } from '../../../../model/annotation-names.ts'
import { cached } from '../../../cached.ts'
import { type Labels, labelOf } from '../../../filter/labels.ts'

interface Described {
  readonly labels: Labels
  readonly annotations: Labels
}

export interface RowTexts {
  readonly header: string
  /** Returns '' unless the alert's text says more than the header and its labels. */
  readonly textOf: (alert: Described) => string
}

/** "The instance db-1 is down" says no more than "db-1 down". */
const fillers = 'a an the is are has was on in of for at instance host'.split(' ')

/**
 * A text is shown whole or not at all. The header has one that all alerts share, and a row one that sets its alert
 * apart. "db-1 is down" is left out of the row db-1 of `HostDown`.
 * @param shownNames returns the labels by which an alert is named
 */
export function rowTexts(alerts: readonly Described[], shownNames: (alert: Described) => readonly string[]): RowTexts {
  const textsOf = cached((alert: Described) =>
    textNames
      .map((name) => tidy(labelOf(alert.annotations, name), alert.labels))
      .map((text) => ({ text, news: newWords(text, alert.labels, shownNames(alert)) }))
      .filter(({ news }) => news !== ''),
  )
  const sharedBy = (part: 'text' | 'news'): readonly string[] =>
    (alerts[0] ? textsOf(alerts[0]) : [])
      .map((each) => each[part])
      .filter((value) => alerts.every((alert) => textsOf(alert).some((each) => each[part] === value)))
  const [header = ''] = sharedBy('text')
  const sharedNews = sharedBy('news')
  const ownText = (alert: Described): string =>
    (textsOf(alert).find(({ news }) => !sharedNews.includes(news)) ?? textsOf(alert)[0])?.text ?? ''
  return { header, textOf: (alert) => (ownText(alert) === header ? '' : ownText(alert)) }
}

/** Returns the words of a text that are neither in the alert's name nor in the given labels. */
function newWords(text: string, labels: Labels, names: readonly string[]): string {
  const wordsOf = (any: string): string[] => any.toLowerCase().match(/[\p{L}\p{N}\p{So}]+/gu) ?? []
  const inName = wordsOf(labelOf(labels, 'alertname').replace(/[A-Z][a-z]+|\d+/g, ' $& '))
  const known = [...fillers, ...inName, ...names]
  // A number may be in a text by chance, as in a lag of 0 in the partition 0.
  const values = names.map((name) => labelOf(labels, name)).filter((value) => /\D/.test(value))
  const rest = [...values, ...values.map((value) => value.replace(/:\d+$/, ''))]
    .sort((one, other) => other.length - one.length)
    .reduce((left, value) => left.replaceAll(` ${wordsOf(value).join(' ')} `, ' '), ` ${wordsOf(text).join(' ')} `)
  const isKnown = (word: string) => known.includes(word) || (word.length > 3 && inName.join('').includes(word))
  return `${wordsOf(rest).filter((word) => !isKnown(word))}`
}

/** Many public rules end their texts with `(instance db-1)`, or with `VALUE = 0.0364349935 LABELS = map[…]`. */
function tidy(text: string, labels: Labels): string {
  return text
    .slice(0, 1000)
    .replace(/\s+/g, ' ')
    .replace(/ ?(?:LABELS = )?map\[.*/, '')
    .replace(` (instance ${labelOf(labels, 'instance')})`, '')
    .replace(/(?<=VALUE = )\d+\.\d{5,}(?!\S)/, (value) => String(Number(Number(value).toFixed(4))))
}
