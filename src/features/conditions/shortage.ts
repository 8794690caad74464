// Says which alerts fill the memory, for the conditions `TocsinNearCapacity` and `TocsinAlertFlood`.

import { levels } from '../../alerting/capacity/admission.ts'
import type { Kind } from '../../alerting/capacity/alert-tally.ts'
import type { Problems } from '../../model/conditions.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { anyName, shortName } from '../../model/refusal-period.ts'
import type { Services } from '../feature.ts'

/** Counting the values of more labels would block the event loop. */
const maxCountedLabels = 400_000

/** A kind with a smaller share of the memory in use is not the cause. */
const minShare = 0.1

export class Shortage {
  readonly #sources: Pick<Services, 'alerts' | 'capacity' | 'clock'>
  /** The label with the most values, and how many alerts its kind had when they were counted. */
  readonly #labels = new WeakMap<Kind, { readonly count: number; readonly label: string }>()

  constructor(sources: Pick<Services, 'alerts' | 'capacity' | 'clock'>) {
    this.#sources = sources
  }

  /** The name of the alert that takes the most memory. Undefined if none stands out. */
  get alert(): string | undefined {
    const name = this.#largest()?.name
    return name && shortName(name)
  }

  /** Returns the condition that holds, if any, with its details. */
  problems(): Problems {
    const { alerts, capacity, clock } = this.#sources
    const { isRefusing, share } = capacity
    if (!isRefusing && share < levels.warning) return {}
    const kind = this.#largest()
    const receivers = capacity.tally.busiestReceivers().join(' and ')
    const cause = kind
      ? `${shortName(kind.name) || 'A rule without a name'} has ${kind.count} alerts, and its label with the most values is ${this.#labelOf(kind)}.`
      : `There are ${alerts.size} alerts, and no name stands out.${receivers && ` Most are for ${receivers}.`}`
    const usage = `${cause} ${Math.round(100 * share)} % of the capacity is in use.`
    if (!isRefusing) return { TocsinNearCapacity: usage }
    const names = capacity.refusals.periods(clock.now()).flatMap(({ cause, name }) => (cause === 'memory' ? name : []))
    const refused = names.includes(anyName) ? 'any name' : names.slice(0, 5).map(shortName).join(', ')
    return { TocsinAlertFlood: `${usage} Refused: ${refused}.` }
  }

  #largest(): Kind | undefined {
    const { tally, used } = this.#sources.capacity
    const [largest] = [...tally.largeKinds].sort((one, other) => other.bytes - one.bytes)
    return largest && largest.bytes >= minShare * used ? largest : undefined
  }

  #labelOf(kind: Kind): string {
    const known = this.#labels.get(kind)
    if (known !== undefined && kind.count < 2 * known.count) return known.label
    const { alerts, capacity } = this.#sources
    const sets = Iterator.from(alerts.includingPendingResolves())
      .map(({ labels }) => labels)
      .filter((labels) => capacity.tally.kindOf(labels) === kind)
      .take(Math.ceil(maxCountedLabels / kind.first.labels.size))
      .toArray()
    const label = shortName(labelWithMostValues(sets, kind.first.labels.names.slice(0, 100)))
    this.#labels.set(kind, { count: kind.count, label })
    return label
  }
}

function labelWithMostValues(sets: readonly LabelSet[], names: readonly string[]): string {
  const counts = names.map((name) => new Set(sets.map((labels) => labels.get(name))).size)
  return names[counts.indexOf(Math.max(...counts))] ?? ''
}
