// Formats a result for the terminal.

import { formatTable } from '../../../src/app/cli/output/align-columns.ts'
import { type BenchResult, cpuRatioOf, faultsOf, type MeasureResult, ratioOf } from '../result.ts'
import { cpuTime, mebibytes, medianAndRange, ratio, withUnit } from './figures.ts'

export function terminalTable(result: BenchResult): string {
  const measures = result.scenarios.flatMap(({ name, measures }) =>
    measures.map((measure) => [name, ...cellsOf(measure)]),
  )
  const scenarios = result.scenarios.map(({ name, loopDelays, peakMemory }) => [
    name,
    medianAndRange(loopDelays),
    mebibytes(peakMemory.tocsin),
    mebibytes(peakMemory.alertmanager),
  ])
  return [
    formatTable(['scenario', '', 'Tocsin', 'Alertmanager', 'ratio', 'CPU', 'CPU', 'ratio'], measures),
    formatTable(['scenario', 'event loop p99, ms', 'peak RSS of Tocsin, MiB', 'of Alertmanager'], scenarios),
    ...faultsOf(result).map((fault) => `FAULT ${fault}\n`),
  ].join('\n')
}

function cellsOf(measure: MeasureResult): readonly string[] {
  const { title, unit, cpu, of } = measure
  const both = [of.tocsin, of.alertmanager].map((each) => each ?? { values: [], cpu: [] })
  return [
    title,
    ...both.map(({ values }) => withUnit(values, unit)),
    ratio(ratioOf(measure)),
    ...both.map((each) => cpuTime(each, cpu?.per)),
    ratio(cpuRatioOf(measure)),
  ]
}
