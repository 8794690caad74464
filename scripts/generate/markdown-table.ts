// Formats the tables of the references.

/** Returns the lines of a table, without the columns that are empty in every row. */
export function markdownTable(header: readonly string[], rows: readonly (readonly string[])[]): string[] {
  const isUsed = (_: string, column: number): boolean => rows.some((row) => row[column] !== '')
  return [header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.filter(isUsed).map(cell).join(' | ')} |`)
}

/** A bar would end the cell, even in code. */
function cell(text: string): string {
  return text.replaceAll('|', '\\|').replaceAll('\n', ' ')
}
