// The result of a run: what `--json` writes, and what tables, pages and plots show.

import type { RouterKind } from '../support/processes/alert-router.ts'
import type { Form, Measure } from './scenario.ts'
import { median } from './statistics.ts'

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
  readonly form: Form
  readonly scenarios: readonly ScenarioResult[]
}

/** All faults of a result. */
export function faultsOf({ scenarios }: BenchResult): readonly string[] {
  return scenarios.flatMap(({ faults }) => faults)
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
