// Compares Tocsin with a baseline: another build, or the same build with other flags. Single rounds differ by more than
// most changes do, so the result is the mean of many pairs of rounds, with its confidence interval.

import { figure, unitAfter } from './report/figures.ts'
import type { ScenarioResult } from './result.ts'
import { type RunOptions, runScenario } from './rounds.ts'
import type { Scenario } from './scenario.ts'
import { meanRatio, median } from './statistics.ts'

export interface ComparisonOptions extends Omit<RunOptions, 'programs'> {
  /** The commands that start the two servers. */
  readonly baseline: readonly string[]
  readonly candidate: readonly string[]
}

/** One round of each server, right after one another. */
export interface Pair {
  readonly baseline: ScenarioResult
  readonly candidate: ScenarioResult
}

/** Runs the pairs of rounds. The servers take turns in going first, so that neither profits from its position. */
export async function comparePairs(scenario: Scenario, options: ComparisonOptions): Promise<readonly Pair[]> {
  const pairs: Pair[] = []
  for (let round = 1; round <= options.rounds; round++) {
    const run = (side: keyof Pair): Promise<ScenarioResult> =>
      runScenario(scenario, {
        ...options,
        rounds: 1,
        programs: new Map([['tocsin', options[side]]]),
        progress: (line) => options.progress(line.replace('tocsin 1/1', `${side} ${round}/${options.rounds}`)),
      })
    if (round % 2 === 1) pairs.push({ baseline: await run('baseline'), candidate: await run('candidate') })
    else pairs.push({ candidate: await run('candidate'), baseline: await run('baseline') })
  }
  return pairs
}

/**
 * Returns a line for each measure, and one for its CPU time: the two medians, and the change. Pairs with a fault are
 * left out.
 */
export function comparisonLines(all: readonly Pair[]): readonly string[] {
  const pairs = all.filter(({ baseline, candidate }) => baseline.faults.length + candidate.faults.length === 0)
  return (pairs[0]?.baseline.measures ?? []).flatMap(({ key, title, unit, cpu }) => {
    const valuesOf = (field: 'values' | 'cpu', factor: number): readonly (readonly [number, number])[] => {
      const read = ({ measures }: ScenarioResult): number =>
        factor * (measures.find((measure) => measure.key === key)?.of.tocsin?.[field][0] ?? Number.NaN)
      return pairs.map(({ baseline, candidate }) => [read(baseline), read(candidate)])
    }
    const lines = [lineAbout(title, unit, valuesOf('values', 1))]
    if (cpu?.per !== undefined) lines.push(lineAbout(`  CPU per ${cpu.per}`, 'µs', valuesOf('cpu', 1e6)))
    else if (cpu !== undefined) lines.push(lineAbout('  CPU', 's', valuesOf('cpu', 1)))
    return lines
  })
}

function lineAbout(
  title: string,
  unit: string,
  pairs: readonly (readonly [baseline: number, candidate: number])[],
): string {
  const [baseline = '', candidate = ''] = [0, 1].map((side) =>
    figure(median(pairs.map((pair) => pair[side] as number))),
  )
  const { mean, interval } = meanRatio(pairs.map(([from, to]) => to / from))
  const range = interval === undefined ? '' : ` (95 % interval: ${change(interval[0])} to ${change(interval[1])})`
  return `${title}: ${baseline} → ${candidate} ${unitAfter(candidate, unit)}, ${change(mean)}${range}`
}

/** `+4.5 %` for the ratio 1.045. A dash if there is no ratio, because a value was 0 or was not measured. */
function change(ratio: number): string {
  if (!Number.isFinite(ratio)) return '–'
  return `${ratio < 1 ? '-' : '+'}${Math.abs(100 * (ratio - 1)).toFixed(1)} %`
}
