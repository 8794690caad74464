// Recognises a file that was pasted together with the backticks of its Markdown code block.

import type { Finding } from '../diagnostics.ts'

/**
 * Finds the first line that begins with three backticks. Ask only about a text with syntax errors. Indented backticks
 * do not count, because they usually belong to a message for Slack.
 */
export function findMarkdownFence(text: string): Finding | undefined {
  const start = text.search(/(?<=^\ufeff?|\n)```/)
  if (start < 0) return undefined
  return {
    range: { start, end: start + 3 },
    message: 'this line is the fence of a Markdown code block, and not YAML',
    hint: 'Remove the fences, and anything outside them. If the backticks belong to a message, indent them like its text.',
  }
}
