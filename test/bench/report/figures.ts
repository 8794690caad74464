// Formats figures for people.

import type { Values } from '../result.ts'
import { median } from '../statistics.ts'

/** Three significant digits, and commas between thousands: `16,200`, `1.35`, `0.012`. */
export function figure(value: number): string {
  if (!Number.isFinite(value)) return '–'
  if (value === 0) return '0'
  const magnitude = Math.floor(Math.log10(Math.abs(value)))
  const step = 10 ** (magnitude - 2)
  return (Math.round(value / step) * step).toLocaleString('en', { maximumFractionDigits: Math.max(0, 2 - magnitude) })
}

/** Median and range: `1.35 (1.30–1.50)`. Only the median after a single round. */
export function medianAndRange(values: readonly number[]): string {
  if (values.length === 0) return '–'
  const middle = figure(median(values))
  if (values.length === 1) return middle
  return `${middle} (${figure(Math.min(...values))}–${figure(Math.max(...values))})`
}

/** Like `medianAndRange`, followed by the unit if anything was measured. */
export function withUnit(values: readonly number[], unit: string): string {
  if (values.length === 0) return '–'
  const amount = medianAndRange(values)
  return `${amount} ${unitAfter(amount, unit)}`
}

/** Puts a unit that is a word into the singular after 1: `1 task` and `1 alert/s`, but `1 ms`. */
export function unitAfter(amount: string, unit: string): string {
  return amount === '1' ? unit.replace(/^([a-z]{3,})s\b/, '$1') : unit
}

/** `12.3×`, or a dash if there is nothing to compare with. */
export function ratio(value: number): string {
  return Number.isFinite(value) ? `${figure(value)}×` : '–'
}

/** CPU time: for each unit of work in a suitable unit, or the total in seconds. */
export function cpuTime({ cpu }: Values, per: string | undefined): string {
  if (cpu.length === 0) return '–'
  const middle = median(cpu)
  if (per === undefined) return `${figure(middle)} s`
  return middle < 0.001 ? `${figure(middle * 1e6)} µs` : `${figure(middle * 1e3)} ms`
}

/** Bytes as MiB without the unit, or a dash if nothing was measured. */
export function mebibytes(bytes: number | undefined): string {
  return bytes === undefined ? '–' : figure(bytes / 2 ** 20)
}
