// Chooses the labels that name an alert, for messages and the web page alike. Evidence comes first: the label that the
// alert's own text names, then those in which its neighbours differ, then known names. The functions are pure.

import { sentenceNames } from '../annotation-names.ts'
import { byImportance, compareLabels, isIdentifying, isMinor, type NamedValues } from './distinguishing-labels.ts'
import { alertNameLabel } from './label-set.ts'

/** Labels that say where something is, from the narrowest to the widest. */
export const placeNames: readonly string[] = 'namespace cluster zone site datacenter dc region env environment'.split(
  ' ',
)

/** Labels that say little without the host, even if a text names them. */
const partNames: readonly string[] = 'container mountpoint device volume job state status phase reason'.split(' ')

/** Labels that name a host. */
export const machineNames: readonly string[] = ['host', 'hostname', 'node', 'instance', 'server']
const diskNames: readonly string[] = ['mountpoint', 'device', 'volume']
const regionNames: readonly string[] = ['zone', 'site', 'datacenter', 'dc', 'region']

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

const Rank = { named: 0, known: 1, part: 2, unknown: 3, exporters: 4, minor: 5 } as const

/** @param title the labels that are shown in any case */
export function namingLabels(
  [first, ...others]: readonly [Described, ...Described[]],
  title: readonly string[] = [],
): NamingLabels {
  const { labels, annotations } = first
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
  const isName = (name: string): boolean => name !== alertNameLabel && name !== 'severity' && !placeNames.includes(name)
  const candidates = order(labels.names).filter((name) => isName(name) && labels.get(name) !== '')
  // After a label that only the text names, the machine still matters.
  const evident = candidates.filter((name) => rank(name) <= Rank.known)
  let host = [...new Set([...evident.slice(0, 1), ...evident.filter(isIdentifying).slice(0, 1)])]
  // A text may have a service's name by chance, as in "ssh is down", and people then need the machine.
  const machine = evident.find((name) => machineNames.includes(name) && !/^[\d.:]+$/.test(labels.get(name)))
  if (host.join() === 'service' && machine !== undefined) host = [machine]
  // Outside Kubernetes, the address may be all that says where a queue is.
  const lacksMachine = labels.get('namespace') === '' && !host.some((name) => machineNames.includes(name))
  if (text !== written && lacksMachine && evident.includes('instance')) host.push('instance')
  // cAdvisor has the container in `name`, and the systemd collector the unit.
  if (host.join() === 'instance' && machine === undefined && candidates.includes('name')) host.push('name')
  host.push(...evident.filter((name) => (name === 'name' || name === 'id') && !host.includes(name)))
  const sets = [labels, ...others.map((alert) => alert.labels)]
  // A name has the places in any case, so they come first, and spare other labels.
  const { distinguishing } = compareLabels(others.length === 0 ? [] : sets, (names) => [
    ...new Set([...host, ...placeNames.filter((name) => names.has(name)), ...order(names)]),
  ])
  // A machine or a volume is in no namespace: that of its alert is the exporter's.
  const isOutside = /^(?:node|persistentvolume)$/.test(host.join()) || /node[-_]exporter$/.test(labels.get('job'))
  let places = placeNames.filter(
    (name) => distinguishing.includes(name) || (ranks.has(name) && !(isOutside && name === 'namespace')),
  )
  const differing = distinguishing.filter(isName)
  if (host.length + differing.length === 0) {
    const isLeft = (name: string): boolean =>
      places.length === 0 ? rank(name) < Rank.minor : rank(name) === Rank.part && isIdentifying(name)
    host = candidates.filter((name) => isLeft(name) && !title.includes(name)).slice(0, 2)
  }
  // A title has little room, and the disk says more than the region.
  const part = candidates.find((name) => diskNames.includes(name))
  const region = places.findLast((name) => regionNames.includes(name) && !distinguishing.includes(name))
  if (part && region && host.length > 0 && ![...host, ...differing].some((name) => diskNames.includes(name))) {
    host = [...host, part]
    places = places.filter((name) => name !== region)
  }
  const unnamed = sets.find((each) => differing.length > 0 && differing.every((name) => each.get(name) === ''))
  const names = [
    ...new Set([
      ...host,
      ...differing,
      ...order(unnamed?.names.filter((name) => isName(name) && !name.startsWith('__')) ?? []).slice(0, 1),
    ]),
  ]
  return { order, host, names, places, partial: names.filter((name) => sets.some((each) => each.get(name) === '')) }
}

function rankOf(name: string, labels: NamedValues, text: string): number {
  const value = labels.get(name)
  const isNamed = (): boolean => mentions(text, value)
  // `id` is often a hash, but may be the guest `qemu/104`. A single character is in many texts by chance.
  if (isMinor(name)) return name === 'id' && value.length > 1 && isNamed() ? Rank.named : Rank.minor
  if (isExporterLabel(name, labels)) return Rank.exporters
  if (partNames.includes(name)) return Rank.part
  if (isNamed()) return Rank.named
  return isIdentifying(name) ? Rank.known : Rank.unknown
}

/** Whether a text has a label's value as words of their own. */
export function mentions(text: string, value: string): boolean {
  return value !== '' && text.split(value).some(endsBetweenWords)
}

/** Whether what stood between a piece of a text and the one before it was a word of its own, and no part of a URL. */
function endsBetweenWords(piece: string, index: number, pieces: readonly string[]): boolean {
  return index > 0 && !/[\w-]$|:\/\/\S*$/.test(pieces[index - 1]?.slice(-100) ?? '') && !/^[\w-]/.test(piece)
}

/**
 * Guesses whether a label is about whatever has measured the problem. In Kubernetes, an alert also has the labels of
 * the pod that was scraped, which has the name of its job. Many rules name them in every text.
 */
export function isExporterLabel(name: string, labels: Pick<NamedValues, 'get'>): boolean {
  const job = labels.get('job')
  // A rule that drops the address has chosen its labels, so `KubePodNotReady{pod="pg-exporter-0"}` is about that pod.
  // With `job` and `node`, the address was only renamed.
  const lacksAddress = (job === '' ? ['instance'] : machineNames).every((each) => labels.get(each) === '')
  // `ignoring(instance)` chooses nothing: such an alert still has all other labels of the pod that was scraped.
  const hasScrapeLabels = ['pod', 'container', 'service'].every((each) => labels.get(each) !== '')
  if (lacksAddress && !hasScrapeLabels) return name === 'job' && job.includes('kube-state-metrics')
  const pod = labels.get('pod')
  const isOwn = (value: string): boolean =>
    /exporter|kube-state-metrics/.test(value) && value.replaceAll('_', '-').includes(job.replaceAll('_', '-'))
  // An exporter's address is that of what it measures, unless it reports on a whole cluster. Any other pod says more
  // than its address.
  if (name === 'instance')
    return job.endsWith('kube-state-metrics') || (pod !== '' && !isOwn(pod) && /^[\d.:]+$/.test(labels.get(name)))
  if (name === 'container') return isOwn(pod || job)
  return (name === 'pod' || name === 'service' || name === 'job') && isOwn(labels.get(name))
}
