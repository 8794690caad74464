// A chart of how many times better Tocsin is in each measure, as SVG text.

import { type MeasureResult, ratioOf } from '../result.ts'
import { ratio } from './figures.ts'
import { logScale } from './scale.ts'
import { colors, svgDocument, svgText } from './svg.ts'

/** The average for a label in a wide font, such as DejaVu Sans. */
const characterWidth = 6.5
const barsWidth = 380
const right = 70
const top = 92
const rowHeight = 24

export function ratioChart(measures: readonly MeasureResult[]): string {
  const rows = measures
    .map((measure) => ({ label: measure.title, ratio: ratioOf(measure) }))
    .sort((one, other) => other.ratio - one.ratio)
  const labels = Math.ceil(characterWidth * Math.max(...rows.map(({ label }) => label.length)))
  const width = labels + barsWidth + right
  const values = rows.map(({ ratio }) => ratio)
  const scale = logScale(Math.min(0.5, ...values), Math.max(10, ...values))
  const across = (value: number): number => labels + scale.place(value) * barsWidth
  const bottom = top + rows.length * rowHeight
  const even = across(1)
  return svgDocument({ width, height: bottom + 40, title: 'How many times better Tocsin is than Alertmanager' }, [
    svgText({ x: 24, y: 30, content: 'How many times better Tocsin is than Alertmanager', size: 17, weight: 600 }),
    `<rect x="24" y="43" width="20" height="10" rx="2" fill="${colors.tocsin}"/>`,
    svgText({ x: 51, y: 52, content: 'Tocsin is better' }),
    `<rect x="166" y="43" width="20" height="10" rx="2" fill="${colors.alertmanager}"/>`,
    svgText({ x: 193, y: 52, content: 'Alertmanager is better' }),
    svgText({ x: 363, y: 52, content: 'The axis is logarithmic.', color: colors.faint }),
    ...scale.ticks.flatMap((tick) => [
      `<line x1="${across(tick)}" x2="${across(tick)}" y1="${top - 6}" y2="${bottom}" stroke="${tick === 1 ? colors.faint : colors.line}"/>`,
      svgText({ x: across(tick), y: top - 12, content: ratio(tick), color: colors.faint, anchor: 'middle' }),
    ]),
    ...rows.flatMap((row, index) => {
      const y = top + index * rowHeight
      const end = across(row.ratio)
      return [
        svgText({ x: labels - 12, y: y + 16, content: row.label, anchor: 'end', size: 12 }),
        `<rect x="${Math.min(even, end).toFixed(1)}" y="${y + 5}" width="${Math.max(1, Math.abs(end - even)).toFixed(1)}" height="14" rx="2" fill="${row.ratio < 1 ? colors.alertmanager : colors.tocsin}"/>`,
        svgText({ x: width - 12, y: y + 16, content: ratio(row.ratio), anchor: 'end', size: 12, weight: 600 }),
      ]
    }),
  ])
}
