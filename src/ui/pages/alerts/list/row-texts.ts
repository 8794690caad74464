// Divides the texts of a group's alerts between its header and its rows. The function is pure.

import { quoteMeta } from '../../../../formats/go/text/quote-meta.ts'
import { textNames } from '../../../../model/annotation-names.ts'
import { cached } from '../../../cached.ts'
import { type Labels, labelOf, summaryOf } from '../../../filter/labels.ts'

interface Described {
  readonly labels: Labels
  readonly annotations: Labels
}

export interface RowTexts {
  readonly header: string
  /** Returns '' unless the alert's text says more than the header and its labels. */
  readonly textOf: (alert: Described) => string
}

/** How many of the words with which all texts begin a row keeps. */
const contextWords = 2

/** As in "38% throttling in namespace … for container …." */
const placesAtEnd = /(?: (?:in|on|for|of|at)(?: \w+)? …[^\s\w]*){1,5}$/

/**
 * "db-1 is down" and "db-2 is down" differ only in a label, so the header says "… is down", and the rows nothing. If
 * the descriptions are "The disk of db-1 has 4% free" and "The disk of db-2 has 2% free", a row says "has 4% free".
 */
export function rowTexts(alerts: readonly Described[]): RowTexts {
  const [first] = alerts
  const isShared = (textOf: RowTexts['textOf']): boolean => new Set(alerts.map(textOf)).size === 1
  const differs = cached((name: string) => !isShared(({ labels }) => labelOf(labels, name)))
  if (first === undefined || differs('alertname'))
    return { header: '', textOf: ({ annotations, labels }) => tidy(summaryOf(annotations), labels) }
  const withoutValues = (text: string, { labels }: Described): string =>
    Object.entries(labels)
      // A small number is in many texts by chance.
      .flatMap(([name, value]) => (differs(name) && !/^\d{0,2}$/.test(value) && text.includes(value) ? value : []))
      .sort((one, other) => other.length - one.length)
      .reduce((rest, value) => rest.replace(asWord(value), '…'), tidy(text, labels))
  const summary = (alert: Described): string => withoutValues(summaryOf(alert.annotations), alert)
  const header = isShared(summary) ? summary(first) : ''
  const textIn = (name: string) => cached((alert: Described) => withoutValues(labelOf(alert.annotations, name), alert))
  const whole = textNames.map(textIn).find((textOf) => !isShared(textOf))
  if (whole === undefined || header === '') return { header, textOf: whole ?? (() => '') }
  const trimmed = (alert: Described): string => whole(alert).replace(placesAtEnd, '')
  const end = (alert: Described): string => trimmed(alert).replace(/^.*…\S* /, '')
  const own = isShared(end) ? trimmed : end
  const [some = [], ...others] = alerts.map((alert) => own(alert).split(' '))
  const shared = some.findIndex((word, index) => others.some((words) => words[index] !== word))
  const skipped = Math.max(shared - contextWords, 0)
  return { header, textOf: (alert) => own(alert).split(' ').slice(skipped).join(' ') }
}

function asWord(value: string): RegExp {
  return new RegExp(`(?<![a-z\\d])${quoteMeta(value.slice(0, 1000))}(?![a-z\\d])`, 'g')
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
