// Divides many chosen alerts among as few silences as possible. A silence lists values for each label, and so matches
// every combination of them: alerts can share one only if no other firing alert has such a combination.

import { byImportance } from '../../../../model/labels/distinguishing-labels.ts'
import { cached } from '../../../cached.ts'
import { type Labels, labelOf } from '../../../filter/labels.ts'

/** The values that a silence lists, by the name of the label. '' stands for an absent label. */
export type ValueLists = ReadonlyMap<string, ReadonlySet<string>>

/**
 * The fewest silences are a minimum set cover, so the search is limited. Beyond that, the result is still exact, but
 * may have more.
 */
const limits = { alerts: 100, steps: 20_000 }

/** The alerts of one silence, to which the search adds one at a time. */
class Part {
  readonly lists: ReadonlyMap<string, Set<string>>

  constructor(names: readonly string[]) {
    this.lists = new Map(names.map((name) => [name, new Set()]))
  }

  /**
   * Adds an alert, unless the silence would then match another one, or be invalid.
   * @returns a function that takes the alert out again, or undefined if it was not added
   */
  tryToAdd(labels: Labels, othersWith: OthersWith): (() => void) | undefined {
    const lists = [...this.lists]
    const grown = lists.filter(([name, values]) => !values.has(labelOf(labels, name)))
    for (const [name, values] of grown) values.add(labelOf(labels, name))
    const undo = (): void => {
      for (const [name, values] of grown) values.delete(labelOf(labels, name))
    }
    // Only an alert with one of the new values can have begun to match.
    const isExact = !grown.some(([name]) =>
      othersWith(name)
        .get(labelOf(labels, name))
        ?.some((other) => isListed(other, this.lists)),
    )
    // The server refuses a silence whose matchers all match an absent label.
    if (isExact && lists.some(([, values]) => !values.has(''))) return undo
    undo()
    return undefined
  }
}

/** Returns the alerts that were not chosen, by their value of a label. */
type OthersWith = (name: string) => ReadonlyMap<string, readonly Labels[]>

/** Returns the value lists of each silence. They have every label of every alert. */
export function divideAlerts(chosen: readonly Labels[], others: readonly Labels[]): readonly ValueLists[] {
  const names = byImportance(new Set([...chosen, ...others].flatMap(Object.keys)))
  const ofAll = listValues(chosen, names)
  const atRisk = others.filter((labels) => isListed(labels, ofAll))
  const search = { names, othersWith: cached((name: string) => Map.groupBy(atRisk, (labels) => labelOf(labels, name))) }

  // Alerts that share a value of a coarse label, such as the cluster, mostly fit together, so they are tried one after
  // the other.
  const coarseFirst = names.toSorted((a, b) => (ofAll.get(a)?.size ?? 0) - (ofAll.get(b)?.size ?? 0))
  let runs = [chosen]
  for (const name of coarseFirst)
    runs = runs.flatMap((run) => [...Map.groupBy(run, (labels) => labelOf(labels, name)).values()])
  const sorted = runs.flat()

  let best = firstFit(sorted, search)
  while (best.length > 1 && sorted.length <= limits.alerts) {
    const fewer = fitInto(best.length - 1, sorted, search)
    if (fewer === undefined) break
    best = fewer
  }
  return best.map(({ lists }) => lists)
}

interface Search {
  readonly names: readonly string[]
  readonly othersWith: OthersWith
}

function firstFit(alerts: readonly Labels[], { names, othersWith }: Search): readonly Part[] {
  const parts = new Set<Part>()
  for (const labels of alerts) {
    const part = [...parts, new Part(names)].find((each) => each.tryToAdd(labels, othersWith))
    if (part !== undefined) parts.add(part)
  }
  return [...parts]
}

/**
 * Backtracks until the alerts fit into at most `count` parts. Undefined if they do not, or if the search takes too
 * long.
 */
function fitInto(count: number, alerts: readonly Labels[], { names, othersWith }: Search): readonly Part[] | undefined {
  let steps = 0
  const place = (index: number, parts: readonly Part[]): readonly Part[] | undefined => {
    const labels = alerts[index]
    if (labels === undefined) return parts
    for (const part of parts.length < count ? [...parts, new Part(names)] : parts) {
      if (++steps > limits.steps) return undefined
      const undo = part.tryToAdd(labels, othersWith)
      const found = undo && place(index + 1, parts.includes(part) ? parts : [...parts, part])
      if (found !== undefined) return found
      undo?.()
    }
    return undefined
  }
  return place(0, [])
}

/** Returns the values that the alerts have for these labels. */
export function listValues(alerts: readonly Labels[], names: readonly string[]): ValueLists {
  return new Map(names.map((name) => [name, new Set(alerts.map((labels) => labelOf(labels, name)))]))
}

/** Whether a silence with these lists matches an alert. */
export function isListed(labels: Labels, lists: ValueLists): boolean {
  for (const [name, values] of lists) if (!values.has(labelOf(labels, name))) return false
  return true
}
