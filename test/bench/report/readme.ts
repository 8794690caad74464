// Writes the figures of both READMEs, so that they are from the same run as docs/performance.md.

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { markerOf, sectionsOf } from '../../support/translation-markers.ts'
import type { BenchResult } from '../result.ts'
import { median } from '../statistics.ts'
import { figure } from './figures.ts'

const project = join(import.meta.dirname, '../../..')

interface Comparison {
  readonly scenario: string
  readonly title: RegExp
  /** How many significant digits one run supports. */
  readonly digits: number
}

/** In the order of the READMEs. They omit the day's CPU time, because which server needs less varies between runs. */
const comparisons: readonly Comparison[] = [
  { scenario: 'day', title: /at the end of the day/, digits: 2 },
  { scenario: 'memory', title: /100,000/, digits: 2 },
  { scenario: 'reads', title: /^GET \/alerts, 10,000 alerts$/, digits: 1 },
  { scenario: 'storm-10k-webhook', title: /other team's page/, digits: 1 },
]

const measuredNumber = /\d[\d,.]*(?= (?:MiB|s\b|秒))/g

const measuredVersion = /(?<=Tocsin )\d+\.\d+\.\d+/

/** Rounds a measured value for the READMEs, which give times in seconds: 98.7 ms with one digit is `0.1`. */
export function roundedFigure(value: number, unit: string, digits: number): string {
  return figure(Number((unit === 'ms' ? value / 1000 : value).toPrecision(digits)))
}

/** Throws an Error if the run lacks a figure, or a README has no place for it. */
export function writeReadmes({ scenarios, circumstances }: BenchResult): void {
  const figures = comparisons.flatMap(({ scenario, title, digits }) => {
    const found = scenarios.find(({ name }) => name === scenario)?.measures.find((each) => title.test(each.title))
    if (found === undefined) throw new Error(`no figure for ${scenario} and ${title}`)
    const { of, unit } = found
    return [of.tocsin, of.alertmanager].map((each) => roundedFigure(median(each?.values ?? []), unit, digits))
  })
  const read = (name: string): string => readFileSync(join(project, name), 'utf8')
  const marker = (text: string): string => markerOf(performanceSection(text))
  const before = read('README.md')
  const english = withFigures(before, figures, circumstances.tocsin)
  const chinese = withFigures(read('README.zh-CN.md'), figures, circumstances.tocsin)
  writeFileSync(join(project, 'README.md'), english)
  writeFileSync(join(project, 'README.zh-CN.md'), chinese.replace(marker(before), marker(english)))
}

/**
 * Replaces the sizes and times in a README's section on performance, in order, and keeps its wording.
 * @param version the version of Tocsin that was measured, which replaces the one in that section
 * @throws if the section has more or fewer of them than `figures`
 */
export function withFigures(readme: string, figures: readonly string[], version: string): string {
  const section = performanceSection(readme)
  const count = section.match(measuredNumber)?.length ?? 0
  if (count !== figures.length)
    throw new Error(`a README has ${count} performance figures, but the benchmark writes ${figures.length}`)
  const remaining = [...figures]
  const updated = section.replace(measuredNumber, (old) => remaining.shift() ?? old).replace(measuredVersion, version)
  return readme.replace(section, () => updated)
}

function performanceSection(readme: string): string {
  return sectionsOf(readme).find((section) => section.includes('(docs/performance.md)')) ?? ''
}
