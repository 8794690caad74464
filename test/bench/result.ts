// The result of a run: what `--json` writes, and what tables, pages and plots show.

import type { RouterKind } from '../support/processes/alert-router.ts'
import type { Form, Measure, Target } from './scenario.ts'
import { median } from './statistics.ts'
import type { Floor } from './studies/floors.ts'
import type { GrowthResult } from './studies/growth.ts'
import type { ProfileResult } from './studies/profile.ts'
import type { SoakResult } from './studies/soak.ts'

/** The figures of one server for one measure, with a value for each round. */
export interface Values {
  readonly values: readonly number[]
  /** CPU time in seconds. Empty if it is not measured. */
  readonly cpu: readonly number[]
}

export interface MeasureResult extends Measure {
  readonly of: Readonly<Partial<Record<RouterKind, Values>>>
}

export interface ScenarioResult {
  readonly name: string
  readonly title: string
  readonly rounds: number
  readonly measures: readonly MeasureResult[]
  /** Which rounds did not complete their work, and what was wrong. */
  readonly faults: readonly string[]
  /** The 99th percentile of the delay of Tocsin's event loop in each round, in milliseconds. */
  readonly loopDelays: readonly number[]
  /** The highest resident size of all rounds, in bytes. */
  readonly peakMemory: Readonly<Partial<Record<RouterKind, number>>>
}

/** Where and when a run took place. */
export interface Circumstances {
  readonly date: string
  readonly processor: string
  readonly cores: number
  /** The machine's load average of one minute when the run began. */
  readonly load: number
  /** In bytes. */
  readonly memory: number
  readonly system: string
  readonly node: string
  readonly tocsin: string
  readonly alertmanager: string
}

export interface BenchResult {
  readonly circumstances: Circumstances
  /** True if it combines several runs. */
  readonly isMerged?: boolean
  readonly form: Form
  readonly scenarios: readonly ScenarioResult[]
  readonly growth?: readonly GrowthResult[]
  readonly floors?: readonly Floor[]
  readonly soak?: SoakResult
  readonly profiles?: readonly ProfileResult[]
}

/** All faults of a result, each once. */
export function faultsOf({ scenarios, growth = [], soak, profiles = [] }: BenchResult): readonly string[] {
  const all = [...scenarios, ...growth, ...profiles, ...(soak === undefined ? [] : [soak])]
  return [...new Set(all.flatMap(({ faults }) => faults))]
}

/** Merges the results of several runs. Later measurements replace earlier ones; the circumstances are those of the first run. */
export function merged(results: readonly BenchResult[]): BenchResult {
  const [first, ...others] = results
  if (first === undefined) throw new Error('there is no result')
  let all = first
  for (const other of others) {
    const scenarios = withLater(all.scenarios, other.scenarios)
    const profiles = withLater(all.profiles ?? [], other.profiles ?? [])
    // The targets are for full sizes, so one short run makes the whole result a short one.
    const form = all.form === 'short' ? 'short' : other.form
    all = { ...all, ...other, circumstances: first.circumstances, isMerged: true, form, scenarios, profiles }
  }
  return all
}

/** Replaces what was measured again, and appends what is new. */
function withLater<T extends { readonly name: string }>(earlier: readonly T[], later: readonly T[]): readonly T[] {
  const again = new Map(later.map((each) => [each.name, each]))
  const kept = earlier.map((each) => again.get(each.name) ?? each)
  const known = new Set(earlier.map(({ name }) => name))
  return [...kept, ...later.filter(({ name }) => !known.has(name))]
}

/** Whether the median of a scenario's `loopDelays` reaches its target. Undefined if the delay was not measured. */
export function loopDelayVerdict({ name, loopDelays }: ScenarioResult): Verdict | undefined {
  const limit = /-cold$|^hostile|^after-restart|^memory/.test(name) ? maxLoopDelay.cold : maxLoopDelay.warm
  return loopDelays.length === 0 ? undefined : { target: `${limit} ms`, met: median(loopDelays) <= limit }
}

/** The targets for the delay of the event loop, in milliseconds: without a warm-up, and after one. */
const maxLoopDelay = { cold: 50, warm: 20 }

/** A target in words, and whether it was met: undefined if there was nothing to compare with. */
export interface Verdict {
  readonly target: string
  readonly met: boolean | undefined
}

/** How many times better Tocsin is than Alertmanager, by medians. NaN if one was not measured. */
export function ratioOf({ better, of }: MeasureResult): number {
  const ours = median(of.tocsin?.values ?? [])
  const theirs = median(of.alertmanager?.values ?? [])
  return better === 'more' ? ours / theirs : theirs / ours
}

/** How many times less CPU time Tocsin needs than Alertmanager, by medians. NaN if one was not measured. */
export function cpuRatioOf({ of }: MeasureResult): number {
  return median(of.alertmanager?.cpu ?? []) / median(of.tocsin?.cpu ?? [])
}

/** Whether the value of a measure, and its CPU time, reach their targets. */
export function verdictsOn(measure: MeasureResult, all: readonly MeasureResult[]): readonly Verdict[] {
  const verdicts = (measure.targets ?? []).map((target) => judge(target, { measure, all, ratio: ratioOf(measure) }))
  if (measure.cpu?.target !== undefined) {
    const { target, met } = judge(measure.cpu.target, { measure, all, ratio: cpuRatioOf(measure) })
    verdicts.push({ target: `CPU ${target}`, met })
  }
  return verdicts
}

function judge(
  target: Target,
  {
    measure,
    all,
    ratio,
  }: { readonly measure: MeasureResult; readonly all: readonly MeasureResult[]; readonly ratio: number },
): Verdict {
  const ours = median(measure.of.tocsin?.values ?? [])
  switch (target.kind) {
    case 'times':
      return { target: `${target.factor}×`, met: Number.isNaN(ratio) ? undefined : ratio >= target.factor }
    case 'at most':
      return {
        target: `at most ${target.value} ${measure.unit}`,
        met: Number.isNaN(ours) ? undefined : ours <= target.value,
      }
    case 'as good as': {
      const other = all.find(({ key }) => key === target.key)
      const value = median(other?.of.tocsin?.values ?? [])
      const slack = Math.max(value * target.slack, target.within ?? 0)
      const met = measure.better === 'more' ? ours >= value - slack : ours <= value + slack
      return { target: `as good as: ${other?.title}`, met: Number.isNaN(ours + value) ? undefined : met }
    }
    default:
      return target satisfies never
  }
}
