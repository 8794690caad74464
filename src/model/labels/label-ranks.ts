// Ranks the labels of an alert by how much they say about it. Evidence comes first: a label that the alert's own text
// names, and then the known names. The functions are pure.

import { isIdentifying, isMinor, type NamedValues } from './distinguishing-labels.ts'

/** Labels that say where something is, from the narrowest to the widest. */
export const placeNames: readonly string[] = 'namespace cluster zone site datacenter dc region env environment'.split(
  ' ',
)

/** Labels that say little without the host, even if a text names them. */
const partNames: readonly string[] = 'container mountpoint device volume job state status phase reason'.split(' ')

/** Labels that Prometheus gives the series of a pod that it has scraped. */
const scrapeNames: readonly string[] = ['instance', 'job', 'pod', 'container', 'service']

/** Labels that name a host. */
export const machineNames: readonly string[] = ['host', 'hostname', 'node', 'instance', 'server']

/** Labels that name a disk. */
export const diskNames: readonly string[] = ['mountpoint', 'device', 'volume']

/** Those of `placeNames` that are geographic. */
export const regionNames: readonly string[] = ['zone', 'site', 'datacenter', 'dc', 'region']

/** A lower rank says more. */
export const Rank = {
  /** The alert's text has the value: `datname=orders` in "orders has deadlocks". */
  named: 0,
  /** The label usually names an object: `pod`, `instance`. */
  known: 1,
  /** It says little without the host: `container`, `mountpoint`. */
  part: 2,
  /** Any other label: `team`. */
  unknown: 3,
  /** It is about whatever has measured the problem: `pod=node-exporter-x7k2p`. */
  exporters: 4,
  /** It means nothing to a reader: `uid`. */
  minor: 5,
} as const

/** @param text the alert's own sentences */
export function rankOf(name: string, labels: NamedValues, text: string): number {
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
  return value !== '' && text.includes(value) && text.split(value).some(endsBetweenWords)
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
  if (!scrapeNames.includes(name)) return false
  const service = labels.get('service')
  // `CPUThrottlingHigh` drops `job`, and keeps the kubelet's service. Any other service may be the team's own label.
  const job = labels.get('job') || (service.endsWith('kubelet') ? service : '')
  // A rule that drops the address has chosen its labels, so `KubePodNotReady{pod="pg-exporter-0"}` is about that pod.
  // With `job` and `node`, the address was only renamed.
  const lacksAddress = (job === '' ? ['instance'] : machineNames).every((each) => labels.get(each) === '')
  // `ignoring(instance)` chooses nothing: such an alert still has all other labels of the pod that was scraped.
  const hasScrapeLabels = ['pod', 'container', 'service'].every((each) => labels.get(each) !== '')
  if (lacksAddress && !hasScrapeLabels) return name === 'job' && job.includes('kube-state-metrics')
  const pod = labels.get('pod')
  // `pod=pg-exporter-0` was scraped if the job is `pg-exporter` or is missing, but not if it is `kubelet`.
  const isOwn = (value: string): boolean =>
    /exporter|kube-state-metrics/.test(value) && value.replaceAll('_', '-').includes(job.replaceAll('_', '-'))
  // An exporter's address is that of what it measures, unless it reports on a whole cluster. Any other pod says more
  // than its address.
  if (name === 'instance')
    return job.endsWith('kube-state-metrics') || (pod !== '' && !isOwn(pod) && /^[\d.:]+$/.test(labels.get(name)))
  if (name === 'container') return isOwn(pod || job)
  return isOwn(labels.get(name))
}
