// Words what a message is about, and each of its alerts, by their labels. The labels that are in no name are listed,
// except for Grafana's internal ones, such as `__alert_rule_uid__`. The functions are pure.

import type { Alert } from '../alert.ts'
import { isIdentifying } from '../labels/distinguishing-labels.ts'
import { placeNames } from '../labels/label-ranks.ts'
import { alertNameLabel, LabelSet } from '../labels/label-set.ts'
import { type NamingLabels, namingLabels } from '../labels/naming-labels.ts'
import { isInternal } from './annotation-texts.ts'

/** A longer subject may be cut, so the list of labels repeats what it says. */
const maxSubjectLength = 120
const maxPlaces = 3

export interface ListedLabel {
  /** `name=value` */
  readonly pair: string
  /** Whether the subject, or the alert's name, already has its value. */
  readonly isRepeated: boolean
}

/** What the labels of a message's alerts say. */
export interface Naming {
  /** What is broken, and where: `DiskFull on db-7 in eu-1`. */
  readonly subject: string
  /** The alert names and the host of the subject, as far as they are not labels of the group. */
  readonly changing: string
  /** The labels of the group that the subject lacks, each as `name=value`. */
  readonly groupRest: readonly string[]
  /** The labels that all alerts share, beginning with `groupRest`. */
  readonly shared: readonly ListedLabel[]
  /** Returns what distinguishes an alert from the others, such as `db-7 /var in eu-1`. */
  nameOf(labels: LabelSet): string
  /** Returns the labels of an alert that not all share. */
  ownLabels(labels: LabelSet): readonly ListedLabel[]
}

type Described = Pick<Alert, 'labels' | 'annotations'>

/** @param alerts the most important first */
export function nameAlerts(alerts: readonly Described[], groupLabels: LabelSet): Naming {
  const [first = { labels: LabelSet.empty, annotations: LabelSet.empty }] = alerts
  const kinds = Map.groupBy(alerts, ({ labels }) => labels.get(alertNameLabel))
  const patterns = new Map<string, NamingLabels>()
  const patternFor = (labels: LabelSet): NamingLabels => {
    const kind = labels.get(alertNameLabel)
    const [one = first, ...others] = patterns.has(kind) ? [] : (kinds.get(kind) ?? [])
    return patterns.getOrInsertComputed(kind, () => namingLabels([one, ...others], groupLabels.names))
  }
  const { labels: sample } = first
  const best = patternFor(sample)
  const shared = best.order(sample.names).filter((name) => {
    const value = sample.get(name)
    return value !== '' && alerts.every(({ labels }) => labels.get(name) === value)
  })
  const isOfGroup = (name: string): boolean => groupLabels.get(name) === sample.get(name)
  const host = best.host.filter((name) => shared.includes(name))
  const places = best.places.filter((name) => shared.includes(name)).slice(0, maxPlaces)
  const what = listed([...kinds.keys()])
  const subject = what + phrase('on', host, sample) + phrase('in', places, sample)
  const inSubject = [alertNameLabel, ...host, ...places]
  const listedShared = shared.filter((name) => !isInternal(name))
  const groupRest = listedShared.filter((name) => isOfGroup(name) && !inSubject.includes(name))
  const ownAmong = (names: readonly string[], labels: LabelSet): readonly string[] =>
    names.filter((name) => labels.get(name) !== '' && !shared.includes(name))
  const changingHost = host.filter((name) => !isOfGroup(name))
  return {
    subject,
    changing: groupLabels.has(alertNameLabel)
      ? changingHost.map((name) => worded(sample, name)).join()
      : what + phrase('on', changingHost, sample),
    groupRest: groupRest.map((name) => pair(sample, name)),
    shared: Array.from(new Set([...groupRest, ...listedShared]), (name) => ({
      pair: pair(sample, name),
      isRepeated: inSubject.includes(name) && subject.length <= maxSubjectLength,
    })),
    nameOf(labels) {
      const pattern = patternFor(labels)
      const own = ownAmong([alertNameLabel, ...pattern.names], labels)
      const words = (own.length > 0 ? own : pattern.host.filter((name) => labels.has(name))).map((name) =>
        pattern.partial.includes(name) ? pair(labels, name) : worded(labels, name),
      )
      return (
        ([...new Set(words)].join(' ') || labels.get(alertNameLabel) || 'alert') +
        phrase('in', ownAmong(placeNames, labels), labels)
      )
    },
    ownLabels(labels) {
      const pattern = patternFor(labels)
      const inName = [alertNameLabel, ...pattern.names, ...placeNames]
      const shown = labels.names.filter((name) => !isInternal(name) || inName.includes(name))
      return pattern
        .order(ownAmong(shown, labels))
        .map((name) => ({ pair: pair(labels, name), isRepeated: inName.includes(name) }))
    },
  }
}

/** The place and the counts must still fit on a locked phone. */
function listed(kinds: readonly string[]): string {
  const names = kinds.map((kind) => kind || 'Alert')
  return names.length > 2 ? `${names[0]} and ${names.length - 1} more` : names.join(', ')
}

function phrase(preposition: string, names: readonly string[], labels: LabelSet): string {
  const words = new Set(names.map((name) => worded(labels, name)))
  return words.size === 0 ? '' : ` ${preposition} ${[...words].join(', ')}`
}

function worded(labels: LabelSet, name: string): string {
  return isIdentifying(name) || placeNames.includes(name) ? labels.get(name) : pair(labels, name)
}

function pair(labels: LabelSet, name: string): string {
  return `${name}=${labels.get(name)}`
}
