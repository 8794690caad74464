// Aligns columns like Go's text/tabwriter with amtool's settings: a padding of two spaces, and no minimum width.

const padding = 2

/**
 * Replaces the tabs of a text by spaces. Each tab ends a cell. A column consists of the cells of adjacent lines, so a
 * line without a cell in that column starts a new one. The text after the last tab of a line belongs to no column.
 */
export function alignColumns(text: string, lengthOf = codePointsOf): string {
  const lines = text.split('\n').map((line) => line.split('\t'))
  const widths = lines.map((): number[] => [])
  const columns = lines.reduce((most, cells) => Math.max(most, cells.length - 1), 0)
  for (let column = 0; column < columns; column++) {
    for (let start = 0; start < lines.length; start++) {
      let end = start
      let width = 0
      for (; column < (lines[end]?.length ?? 0) - 1; end++) width = Math.max(width, lengthOf(lines[end]?.[column]))
      for (const cells of widths.slice(start, end)) cells.push(width + padding)
      start = end
    }
  }
  return lines
    .map((cells, line) => cells.map((cell, i) => cell + spaces((widths[line]?.[i] ?? 0) - lengthOf(cell))).join(''))
    .join('\n')
}

/** The number of code points, which Go counts too. */
function codePointsOf(text = ''): number {
  return [...text].length
}

function spaces(count: number): string {
  return ' '.repeat(Math.max(count, 0))
}

/** Formats a header and rows as amtool does: each cell is padded, even the last one of a line. Ends with a newline. */
export function formatTable(header: readonly string[], rows: readonly (readonly string[])[]): string {
  return alignColumns([header, ...rows].map((cells) => `${cells.join('\t')}\t\n`).join(''))
}

/** Splits a table into lines without the padding at their ends. The pattern `/ *\n/` would take quadratic time. */
export function trimmedLines(table: string): readonly string[] {
  return table.split('\n').map((line) => line.trimEnd())
}
