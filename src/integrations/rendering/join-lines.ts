// Makes one line of a header, a list of addresses, or a title.

/**
 * Joins the trimmed lines of a text with a space. A `define` on three lines, or YAML's `to: >`, adds line breaks that
 * their author does not mean. A text without a line break stays as it is.
 */
export function joinLines(text: string): string {
  const lines = text.split(/[\r\n]/)
  return lines.length === 1 ? text : lines.flatMap((line) => line.trim() || []).join(' ')
}
