// Prints a list in the form that its reader needs: JSON, amtool's table, or a layout for the terminal's width.

import type { Invocation } from '../command.ts'
import { formatTable } from './align-columns.ts'
import { jsonLine } from './output-format.ts'
import { isTerminal, printLines, styled } from './terminal.ts'

interface List<Item> {
  readonly header: readonly string[]
  readonly rowOf: (item: Item) => readonly string[]
  /** JSON keeps the order of the API. */
  readonly order?: (one: Item, other: Item) => number
  /** Returns an item's lines, for a Screen that is too narrow for the table. Without it, the table is amtool's. */
  readonly blockOf?: (item: Item) => readonly string[]
  /** Whether amtool's table has no colours, even on a terminal. */
  readonly isPlain?: boolean
}

/** On a terminal, the header of a table is bold, and the states of alerts have colours. Returns the form it chose. */
export function printList<Item>(
  items: readonly Item[],
  list: List<Item>,
  { io, flags }: Pick<Invocation, 'io' | 'flags'>,
): 'json' | 'table' | 'blocks' {
  const { header, rowOf, order, blockOf, isPlain } = list
  const { screen } = io
  if (flags.output === 'json') {
    io.stdout(jsonLine(items))
    return 'json'
  }
  const sorted = order ? items.toSorted(order) : items
  const rows = sorted.map(rowOf)
  if (screen && blockOf) {
    const lines = screen.table(header, rows)
    printLines(io, lines ?? sorted.flatMap(blockOf).flatMap((line) => screen.wrap(line) || []))
    return lines ? 'table' : 'blocks'
  }
  // A line break in a comment must not look like another row.
  const clean = (cell: string): string => cell.replace(/\r?\n|\t/g, ' ').replace(/\p{Cc}/gu, '\ufffd')
  const table = formatTable(header, io.terminals?.stdout ? rows.map((cells) => cells.map(clean)) : rows)
  io.stdout(isPlain || !isTerminal(io, 'stdout') ? table : withColours(table, header.at(-1) === 'State'))
  return 'table'
}

function withColours(table: string, hasStates: boolean): string {
  const paint = (state: string): string => styled(state === 'active' ? 'red' : 'yellow', state)
  const text = hasStates ? table.replace(/(?:active|suppressed)(?= +$)/gm, paint) : table
  return text.replace(/.*/, (header) => styled('bold', header))
}
