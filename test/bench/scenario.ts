// What a scenario defines: its measures, and how to run one round.

import type { Stage } from './stage/stage.ts'

export type Unit =
  | 'alerts/s'
  | 'notifications/s'
  | 'silences/s'
  | 'µs'
  | 'ms'
  | 's'
  | 'kB'
  | 'MB'
  | '%'
  | 'tasks'
  | 'requests'
  | 'MiB'
  | 'alerts'

/** The CPU time that goes with a value. */
export interface CpuMeasure {
  /** The unit of work, such as `alert`: microseconds for each. Without one, the total in seconds. */
  readonly per?: string
}

/** One line of the table. */
export interface Measure {
  readonly key: string
  readonly title: string
  readonly unit: Unit
  readonly better: 'more' | 'less'
  readonly cpu?: CpuMeasure
}

/** The result of one round for a measure. CPU time is in seconds, for each unit of work if the measure has `per`. */
export interface Figure {
  readonly value: number
  readonly cpu?: number
}

/** By the keys of the measures. */
export type Figures = Readonly<Record<string, Figure>>

/** The figures of one round, and its faults: work that was not completed. */
export interface Round {
  readonly figures: Figures
  readonly faults: readonly string[]
}

/** A scenario as the runner sees it. */
export interface Scenario {
  readonly name: string
  /** What it measures, in a sentence. */
  readonly title: string
  readonly measures: (form: Form) => readonly Measure[]
  /** Limits the number of rounds, if one takes long. */
  readonly maxRounds?: number
  /** Whether the servers run at the same time. This suits a long scenario in which they mostly wait. */
  readonly isConcurrent?: boolean
  /** Runs one round against a server of `stage.kind`. */
  readonly round: (stage: Stage) => Promise<Round>
}

/** The sizes of docs/performance.md, or small ones to check the benchmark itself. */
export type Form = 'full' | 'short'

/** A scenario as its file defines it, with a type of its own for what it prepares. */
export interface ScenarioSource<Size, Prepared> {
  readonly name: string
  readonly title: string
  readonly sizes: Readonly<Record<Form, Size>>
  readonly maxRounds?: number
  readonly isConcurrent?: boolean
  measures(size: Size): readonly Measure[]
  /** Starts servers and prepares requests. This is not measured. */
  prepare(stage: Stage, size: Size): Promise<Prepared>
  run(prepared: Prepared, size: Size): Promise<Figures>
  /** Checks the work that was done, and returns what is wrong. */
  check(prepared: Prepared, size: Size): Promise<readonly (string | undefined)[]>
}

export function defineScenario<Size, Prepared>(source: ScenarioSource<Size, Prepared>): Scenario {
  const { name, title, sizes, maxRounds, isConcurrent = false } = source
  return {
    name,
    title,
    isConcurrent,
    ...(maxRounds === undefined ? {} : { maxRounds }),
    measures: (form) => source.measures(sizes[form]),
    async round(stage) {
      const size = sizes[stage.form]
      const prepared = await source.prepare(stage, size)
      await stage.beginMeasuring()
      const figures = await source.run(prepared, size)
      await stage.endMeasuring()
      const faults = await source.check(prepared, size)
      return { figures, faults: faults.filter((fault) => fault !== undefined) }
    },
  }
}

/** Returns a fault if a count differs from what is expected. */
export function expectCount(what: string, count: number, expected: number): string | undefined {
  return count === expected ? undefined : `${what}: ${count}, not ${expected}`
}
