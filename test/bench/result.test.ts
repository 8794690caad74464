// Tests of the verdicts on targets, and of merged results.

import { describe, expect, test } from 'vitest'
import { type BenchResult, loopDelayVerdict, type MeasureResult, merged, verdictsOn } from './result.ts'
import type { Target } from './scenario.ts'

interface Case {
  readonly better: 'more' | 'less'
  readonly target: Target
  readonly ours: readonly number[]
  readonly theirs: readonly number[]
  readonly met: boolean | undefined
}

const beside = measure({ key: 'beside', better: 'less', ours: [10], theirs: [] })

describe('a target', () => {
  test.each<Case>([
    { better: 'more', target: { kind: 'times', factor: 4 }, ours: [400, 1, 900], theirs: [100], met: true },
    { better: 'more', target: { kind: 'times', factor: 4 }, ours: [399], theirs: [100], met: false },
    { better: 'less', target: { kind: 'times', factor: 15 }, ours: [10], theirs: [150], met: true },
    { better: 'less', target: { kind: 'times', factor: 15 }, ours: [10], theirs: [149], met: false },
    { better: 'less', target: { kind: 'times', factor: 15 }, ours: [10], theirs: [], met: undefined },
    { better: 'less', target: { kind: 'at most', value: 80 }, ours: [80], theirs: [1], met: true },
    { better: 'less', target: { kind: 'at most', value: 0 }, ours: [0, 0, 1], theirs: [9], met: true },
    { better: 'less', target: { kind: 'at most', value: 0 }, ours: [1], theirs: [9], met: false },
    { better: 'less', target: { kind: 'at most', value: 80 }, ours: [], theirs: [1], met: undefined },
    { better: 'less', target: { kind: 'as good as', key: 'beside', slack: 0.2 }, ours: [12], theirs: [], met: true },
    { better: 'less', target: { kind: 'as good as', key: 'beside', slack: 0.2 }, ours: [12.1], theirs: [], met: false },
    {
      better: 'less',
      target: { kind: 'as good as', key: 'beside', slack: 0, within: 3 },
      ours: [13],
      theirs: [],
      met: true,
    },
    { better: 'more', target: { kind: 'as good as', key: 'beside', slack: 0.1 }, ours: [9], theirs: [], met: true },
    { better: 'more', target: { kind: 'as good as', key: 'beside', slack: 0.1 }, ours: [8.9], theirs: [], met: false },
  ])('$target is judged $met on $ours beside $theirs, where $better is better', ({ met, target, ...figures }) => {
    const judged = measure({ key: 'judged', ...figures, target })
    expect(verdictsOn(judged, [beside, judged]).map((verdict) => verdict.met)).toEqual([met])
  })

  test('on CPU time is judged by CPU time', () => {
    const judged: MeasureResult = {
      ...measure({ key: 'judged', better: 'more', ours: [1], theirs: [1] }),
      cpu: { per: 'alert', target: { kind: 'times', factor: 6 } },
      of: { tocsin: { values: [1], cpu: [0.00001] }, alertmanager: { values: [1], cpu: [0.0001] } },
    }
    expect(verdictsOn(judged, [judged])).toEqual([{ target: 'CPU 6×', met: true }])
  })
})

test('of what was measured twice, the later result counts, in the place of the first', () => {
  const short = { ...result('b', [60, 70, 80]), form: 'short', growth: [] } as const
  const all = merged([result('a', [1]), short, result('a', [9, 90])])
  expect(all.scenarios.map(({ name, loopDelays }) => [name, loopDelays])).toEqual([
    ['a', [9, 90]],
    ['b', [60, 70, 80]],
  ])
  expect(all.growth).toEqual([])
  expect(all.form).toBe('short')
})

test.each([
  ['ingest', [1, 20, 90], { target: '20 ms', met: true }],
  ['ingest', [21], { target: '20 ms', met: false }],
  ['ingest-cold', [21], { target: '50 ms', met: true }],
  ['ready', [], undefined],
])('judges the event loop in %s with delays of %j ms', (name, delays, verdict) => {
  expect(result(name, delays).scenarios.map(loopDelayVerdict)).toEqual([verdict])
})

function measure({
  key,
  better,
  target,
  ours,
  theirs,
}: { readonly key: string; readonly target?: Target } & Pick<Case, 'better' | 'ours' | 'theirs'>): MeasureResult {
  return {
    key,
    title: key,
    unit: 'ms',
    better,
    ...(target === undefined ? {} : { targets: [target] }),
    of: { tocsin: { values: ours, cpu: [] }, alertmanager: { values: theirs, cpu: [] } },
  }
}

function result(name: string, loopDelays: readonly number[]): BenchResult {
  return {
    circumstances: {
      date: '2026-01-05',
      processor: 'one',
      cores: 2,
      load: 0,
      memory: 1,
      system: 'Linux',
      node: '24',
      tocsin: '1',
      alertmanager: '1',
    },
    form: 'full',
    scenarios: [{ name, title: name, rounds: 1, measures: [], faults: [], loopDelays, peakMemory: {} }],
  }
}
