// Names the problem of a message, and each of its alerts, by their labels. What is known about a label only decides where it stands: those
// that are in no name are listed. The functions are pure.

import type { Alert } from '../alert.ts'
import { byImportance, compareLabels, isIdentifying, isMinor } from '../labels/distinguishing-labels.ts'
import { isExporterLabel } from '../labels/exporter-labels.ts'
import { alertNameLabel, LabelSet } from '../labels/label-set.ts'
import { ownWords } from './annotation-texts.ts'

/** Labels that say where something is, from the narrowest to the widest. */
const placeNames: readonly string[] = [
  'namespace',
  'cluster',
  'zone',
  'site',
  'datacenter',
  'dc',
  'region',
  'env',
  'environment',
]

/** Labels that say little without the host, even if a text names them. */
const partNames: readonly string[] = ['container', 'mountpoint', 'device', 'volume', 'job']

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

/** How the alerts of one rule are named. */
interface Pattern {
  readonly order: (names: Iterable<string>) => readonly string[]
  /** The names of the first alert's labels, in that order. */
  readonly ordered: readonly string[]
  /** The label that says best what they are on. */
  readonly host: readonly string[]
  /** The host, and the labels that distinguish them. */
  readonly names: readonly string[]
  /** Those of `names` that some of them lack. Without its name, such a value could be taken for that of another label. */
  readonly partial: readonly string[]
}

/** @param alerts the most important first */
export function nameAlerts(alerts: readonly Described[], groupLabels: LabelSet): Naming {
  const [first = { labels: LabelSet.empty, annotations: LabelSet.empty }] = alerts
  const kinds = Map.groupBy(alerts, ({ labels }) => labels.get(alertNameLabel))
  const patterns = new Map<string, Pattern>()
  const patternFor = (labels: LabelSet): Pattern => {
    const kind = labels.get(alertNameLabel)
    const pattern = patterns.get(kind) ?? patternOf(kinds.get(kind) ?? [first])
    patterns.set(kind, pattern)
    return pattern
  }
  const { labels: sample } = first
  const { ordered, host: bestHost } = patternFor(sample)
  const shared = ordered.filter((name) => {
    const value = sample.get(name)
    return value !== '' && alerts.every(({ labels }) => labels.get(name) === value)
  })
  const isOfGroup = (name: string): boolean => groupLabels.get(name) === sample.get(name)
  const host = bestHost.filter((name) => shared.includes(name))
  // A machine or a volume is in no namespace: that of its alert is the exporter's.
  const hasNamespace =
    !sample.get('job').endsWith('node-exporter') && !/^(?:node|persistentvolume)$/.test(bestHost.join())
  const places = placeNames
    .filter((name) => shared.includes(name) && (name !== 'namespace' || hasNamespace))
    .slice(0, maxPlaces)
  const what = listed([...kinds.keys()])
  const subject = what + phrase('on', host, sample) + phrase('in', places, sample)
  const inSubject = [alertNameLabel, ...host, ...places]
  const groupRest = shared.filter((name) => isOfGroup(name) && !inSubject.includes(name))
  const ownAmong = (names: readonly string[], labels: LabelSet): readonly string[] =>
    names.filter((name) => labels.get(name) !== '' && !shared.includes(name))
  const changingHost = host.filter((name) => !isOfGroup(name))
  return {
    subject,
    changing: groupLabels.has(alertNameLabel)
      ? changingHost.map((name) => worded(sample, name)).join()
      : what + phrase('on', changingHost, sample),
    groupRest: groupRest.map((name) => pair(sample, name)),
    shared: Array.from(new Set([...groupRest, ...shared]), (name) => ({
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
        (words.join(' ') || labels.get(alertNameLabel) || 'alert') + phrase('in', ownAmong(placeNames, labels), labels)
      )
    },
    ownLabels(labels) {
      const pattern = patternFor(labels)
      const inName = [alertNameLabel, ...pattern.names, ...placeNames]
      return pattern
        .order(ownAmong(labels.names, labels))
        .map((name) => ({ pair: pair(labels, name), isRepeated: inName.includes(name) }))
    },
  }
}

function patternOf(alerts: readonly Described[]): Pattern {
  const [{ labels, annotations } = { labels: LabelSet.empty, annotations: LabelSet.empty }] = alerts
  const text = ownWords(annotations)
  const ranks = new Map(labels.names.map((name) => [name, rankOf(name, labels, text)]))
  const rank = (name: string): number => ranks.get(name) ?? rankOf(name, LabelSet.empty, '')
  const order: Pattern['order'] = (names) => byImportance(names).toSorted((one, other) => rank(one) - rank(other))
  const ordered = order(labels.names)
  const isName = (name: string): boolean => name !== alertNameLabel && name !== 'severity' && !placeNames.includes(name)
  const host = ordered.filter((name) => isName(name) && rank(name) <= Rank.identifying).slice(0, 1)
  if (alerts.length <= 1) return { order, ordered, host, names: host, partial: [] }
  const sets = alerts.map((alert) => alert.labels)
  // A name has the places in any case, so they come first, and spare other labels.
  const { distinguishing } = compareLabels(sets, (names) => [
    ...new Set([...host, ...placeNames.filter((name) => names.has(name)), ...order(names)]),
  ])
  const names = [...new Set([...host, ...distinguishing.filter(isName)])]
  return { order, ordered, host, names, partial: names.filter((name) => sets.some((each) => each.get(name) === '')) }
}

const Rank = { named: 0, identifying: 1, unknown: 2, exporters: 3, minor: 4 } as const

/** Guesses how much a label says about what is broken. The best sign is that the rule's own text names its value. */
function rankOf(name: string, labels: LabelSet, text: string): number {
  if (isMinor(name)) return Rank.minor
  const [value, isKnown] = [labels.get(name), isIdentifying(name)]
  // A plain word, such as `failed`, is rather a state than a thing, and may be in the text by chance.
  const isThing = isKnown ? !partNames.includes(name) : /^(?=.*[a-z])\S+[-_./:]\S+$/i.test(value.slice(0, 100))
  const isOfExporter = isExporterLabel(name, labels)
  // Many rules name the instance in every text, also where it is that of the exporter. Some name the pod in place of its machine.
  const isMisleading = isOfExporter && (name === 'instance' || labels.get('job').endsWith('exporter'))
  if (isThing && hasWord(text, value) && !isMisleading) return Rank.named
  if (isOfExporter) return Rank.exporters
  return isKnown ? Rank.identifying : Rank.unknown
}

function hasWord(text: string, word: string): boolean {
  const at = word === '' ? -1 : text.indexOf(word)
  return at >= 0 && !/[\w-]/.test(text.charAt(at - 1) + text.charAt(at + word.length))
}

/** The place and the counts must still fit on a locked phone. */
function listed(kinds: readonly string[]): string {
  const names = kinds.map((kind) => kind || 'Alert')
  return names.length > 2 ? `${names[0]} and ${names.length - 1} more` : names.join(', ')
}

function phrase(preposition: string, names: readonly string[], labels: LabelSet): string {
  return names.length === 0 ? '' : ` ${preposition} ${names.map((name) => worded(labels, name)).join(', ')}`
}

function worded(labels: LabelSet, name: string): string {
  return isIdentifying(name) || placeNames.includes(name) ? labels.get(name) : pair(labels, name)
}

function pair(labels: LabelSet, name: string): string {
  return `${name}=${labels.get(name)}`
}
