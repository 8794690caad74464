// Formats a table of flags for --help as kingpin does: flags in the left column, help texts in the right one.

import type { Flag, FlagTable } from './command-line.ts'

const width = 80
/**
 * The left column is narrower than this. If a flag does not fit into it, the help text starts on the line below the
 * flag.
 */
const maxLeftWidth = 30

/** Returns the text for --help: one row for each flag, wrapped at 80 columns. */
export function describeFlags(flags: FlagTable): string {
  const rows = Object.entries(flags)
    .filter(([, flag]) => flag.hidden !== true)
    .map(([name, flag]) => [describeFlag(name, flag), flag.help ?? `No effect: ${flag.noEffect}.`] as const)
  return twoColumns(rows)
}

/** Formats two columns, and wraps the right one. */
export function twoColumns(rows: readonly (readonly [left: string, right: string])[]): string {
  const left = Math.max(...rows.map(([text]) => text.length).filter((length) => length < maxLeftWidth), 0)
  const margin = ' '.repeat(left + 4)
  const lines: string[] = []
  for (const [text, about] of rows) {
    const wrapped = wrap(about, width - margin.length)
    const fits = text.length <= left
    lines.push(fits ? `  ${text.padEnd(left)}  ${wrapped[0] ?? ''}`.trimEnd() : `  ${text}`)
    for (const line of fits ? wrapped.slice(1) : wrapped) lines.push(margin + line)
  }
  return lines.join('\n')
}

function describeFlag(name: string, flag: Flag<unknown>): string {
  const short = flag.short === undefined ? '    ' : `-${flag.short}, `
  if (flag.kind === 'switch') return `${short}--[no-]${name}`
  return `${short}--${name}=${describeValue(name, flag)}${flag.repeatable ? ' ...' : ''}`
}

function describeValue(name: string, flag: Flag<unknown>): string {
  if (flag.default === undefined) return flag.placeholder ?? name.toUpperCase()
  return flag.kind === 'text' && !flag.repeatable ? `"${flag.default}"` : flag.default
}

function wrap(text: string, columns: number): readonly string[] {
  const lines: string[] = []
  let line = ''
  for (const word of text.split(' ')) {
    if (line !== '' && line.length + 1 + word.length > columns) {
      lines.push(line)
      line = word
    } else {
      line = line === '' ? word : `${line} ${word}`
    }
  }
  return [...lines, line]
}
