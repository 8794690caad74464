// Makes what other people and services have written safe to print.

/** Replaces line breaks, tabs and the control characters of terminals by spaces. */
export function singleLine(text: string): string {
  return text.replace(/\p{Cc}+/gu, ' ').trim()
}
