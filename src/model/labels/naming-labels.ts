// Chooses the labels that name an alert, for messages and the web page alike. Ranks the first alert's labels
// (label-ranks.ts), and applies the rules in naming-rules.ts. `nameAlerts` (../message/subject.ts) turns the result
// into words. The functions are pure.

import { sentenceNames } from '../annotation-names.ts'
import { byImportance, type NamedValues } from './distinguishing-labels.ts'
import { Rank, rankOf } from './label-ranks.ts'
import { type Choice, type Evidence, isName, namingRules } from './naming-rules.ts'

/** Only so many labels are looked for in the text, because thousands would block the event loop. */
const maxSought = 100

export interface Described {
  readonly labels: NamedValues
  readonly annotations: Pick<NamedValues, 'get'>
}

/** How the alerts of one rule are named. Each list has names of labels. */
export interface NamingLabels {
  /** Sorts names, so that those which say most about these alerts come first. */
  readonly order: (names: Iterable<string>) => readonly string[]
  /** What they are on. */
  readonly host: readonly string[]
  /** The host, and the labels that distinguish them. */
  readonly names: readonly string[]
  /**
   * Those of `names` that some of them lack. Without its name, such a value could be taken for that of another label.
   */
  readonly partial: readonly string[]
  readonly places: readonly string[]
}

/** @param title the labels that are shown in any case */
export function namingLabels(
  alerts: readonly [Described, ...Described[]],
  title: readonly string[] = [],
): NamingLabels {
  const evidence = evidenceOf(alerts, title)
  let choice: Choice = { host: [], places: [], distinguishing: [], extra: [] }
  for (const rule of namingRules) choice = { ...choice, ...rule(choice, evidence) }
  const { order, sets } = evidence
  const { host, places, distinguishing, extra } = choice
  const names = [...new Set([...host, ...distinguishing.filter(isName), ...extra])]
  return { order, host, names, places, partial: names.filter((name) => sets.some((each) => each.get(name) === '')) }
}

function evidenceOf(alerts: readonly [Described, ...Described[]], title: readonly string[]): Evidence {
  const [{ labels, annotations }] = alerts
  // Many rules end their texts with a dump of all labels.
  const written = sentenceNames
    .map((name) =>
      annotations
        .get(name)
        .slice(0, 1000)
        .replace(/\bmap\[.*/, ''),
    )
    .join('\n')
  // Many also end each summary with the instance, whatever it is about. A host name is worth showing even so.
  const text = written.replace(/\(instance (?:[\d.]+|\[[\da-f:]+\])(?::\d+)?\)/g, '')
  const ranks = new Map(labels.names.map((name, index) => [name, rankOf(name, labels, index < maxSought ? text : '')]))
  const rank = (name: string): number => ranks.get(name) ?? rankOf(name, labels, '')
  const order: NamingLabels['order'] = (names) => byImportance(names).toSorted((one, other) => rank(one) - rank(other))
  const candidates = order(labels.names).filter((name) => isName(name) && labels.get(name) !== '')
  return {
    labels,
    sets: alerts.map((alert) => alert.labels),
    title,
    rank,
    order,
    candidates,
    evident: candidates.filter((name) => rank(name) <= Rank.known),
    endsWithAddress: text !== written,
  }
}
