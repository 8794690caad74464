// Decides which labels distinguish alerts from each other, for the lines of a message and the rows of the web page. The
// functions are pure.

import { alertNameLabel, type LabelSet } from './label-set.ts'

/** Labels, whether of the server or of the page. */
export type NamedValues = Pick<LabelSet, 'names' | 'get'>

/**
 * Labels whose values people understand without the label's name, the most specific first. The objects of Kubernetes
 * come before `pod` and `instance`, which in their alerts are those of the exporter.
 */
const identifyingNames: readonly string[] = [
  alertNameLabel,
  'rulename',
  'persistentvolumeclaim',
  'persistentvolume',
  'horizontalpodautoscaler',
  'poddisruptionbudget',
  'deployment',
  'statefulset',
  'daemonset',
  'cronjob',
  'job_name',
  'heartbeat',
  'consumergroup',
  'topic',
  'queue',
  'host',
  'hostname',
  'pod',
  'node',
  'instance',
  'server',
  'container',
  'mountpoint',
  'device',
  'volume',
  'namespace',
  'service',
  'job',
  'cluster',
]

const identifyingRanks: ReadonlyMap<string, number> = new Map(identifyingNames.map((name, rank) => [name, rank]))

/** Labels that are shown in another way, or that say little to people. So do Grafana's, which begin with `__`. */
const minorNames: readonly string[] = 'severity endpoint metrics_path prometheus prometheus_replica id uid'.split(' ')

/** Whether people understand the value of a label without its name. */
export function isIdentifying(name: string): boolean {
  return identifyingRanks.has(name)
}

/** Whether a label is worth showing only if nothing else distinguishes two alerts. */
export function isMinor(name: string): boolean {
  return minorNames.includes(name) || name.startsWith('__')
}

/** Sorts the names of labels, so that those which say most about an alert come first. */
export function byImportance(names: Iterable<string>): readonly string[] {
  const rank = (name: string): number =>
    identifyingRanks.get(name) ??
    // Exporters give the object the label `name`, as cAdvisor and node_exporter's systemd collector do.
    identifyingNames.length +
      (name === 'name' ? 1 : 2) +
      (name.startsWith('__') ? minorNames.length : minorNames.indexOf(name))
  return [...names].sort((one, other) => rank(one) - rank(other) || (one < other ? -1 : 1))
}

/** Alerts that each have labels of their own would otherwise take quadratic time. */
const maxNames = 100

/** What a list of alerts has in common, and what distinguishes them. Each list has names of labels, by importance. */
export interface LabelComparison {
  /** The labels that have the same value in all alerts. */
  readonly shared: readonly string[]
  /** All other labels. */
  readonly differing: readonly string[]
  /**
   * Enough labels to distinguish all alerts. It has `cluster` whenever that differs, because no one knows a cluster by
   * the names of its nodes.
   */
  readonly distinguishing: readonly string[]
}

/**
 * Compares the labels of alerts, in time proportional to the alerts times the names. A missing label equals an empty
 * one.
 * @param order sorts the names of labels, the most important first
 */
export function compareLabels(
  sets: readonly NamedValues[],
  order: (names: ReadonlySet<string>) => readonly string[] = byImportance,
): LabelComparison {
  const all = new Set<string>()
  for (const labels of sets) for (const name of labels.names) all.add(name)
  const differs = (some: typeof sets, name: string): boolean =>
    some.some((labels) => labels.get(name) !== some[0]?.get(name))
  const { shared = [], differing = [] } = Object.groupBy(order(all).slice(0, maxNames), (name) =>
    differs(sets, name) ? 'differing' : 'shared',
  )
  const needed = new Set(differing.filter((name, index) => index === 0 || name === 'cluster'))
  let lookalikes = [sets]
  for (const name of needed.union(new Set(differing))) {
    if (!lookalikes.some((some) => differs(some, name))) continue
    needed.add(name)
    lookalikes = lookalikes
      .flatMap((some) => [...Map.groupBy(some, (labels) => labels.get(name)).values()])
      .filter((some) => some.length > 1)
  }
  return { shared, differing, distinguishing: differing.filter((name) => needed.has(name)) }
}
