// Hides the comments and strings of a YAML file, so that the rest can be searched. Works for files with syntax errors.

/** The indentation of a key or of an item in a list, including the dashes before it. */
const indentation = /^ *(?:- +)*/

/** The header of a block scalar (`|` or `>`) at the end of a line. */
const blockHeader = /(?:^|[:\-?] +)(?:[!&]\S+ +)*[|>][-+\d]* *$/

/**
 * Returns the text with comments and the contents of strings replaced by blanks, so that all offsets stay the same.
 * Strings are in quotes or in block scalars.
 */
export function outsideTexts(text: string): string {
  let quote = ''
  let block: number | undefined
  const lines = text.split('\n').map((line) => {
    if (quote === '' && block !== undefined) {
      if (line.trim() === '' || line.length - line.trimStart().length > block) return ' '.repeat(line.length)
      block = undefined
    }
    const hidden = hideQuoted(line, quote)
    quote = hidden.quote
    const visible = hidden.line.trimEnd()
    // The text below `key: |` is indented more than the key, and the text below `- |` more than the dash.
    if (blockHeader.test(visible)) {
      block = /^ *(?:- +)*[|>]/.test(visible) ? visible.lastIndexOf('-') : (indentation.exec(line)?.[0].length ?? 0)
    }
    return hidden.line
  })
  return lines.join('\n')
}

/** Returns the text with comments replaced by blanks, except comments that follow something else in their line. */
export function withoutComments(text: string): string {
  return text.replace(/^[ \t]*#.*$/gm, (comment) => ' '.repeat(comment.length))
}

/**
 * Hides the strings and the comment of a line.
 * @param open the quote of a string that began in an earlier line, or ''
 */
function hideQuoted(line: string, open: string): { readonly line: string; readonly quote: string } {
  let quote = open
  let shown = ''
  for (let i = 0; i < line.length; i++) {
    const character = line.charAt(i)
    if (quote !== '') {
      if (quote === '"' ? character === '\\' : line.startsWith("''", i)) {
        i++
        shown += '  '
        continue
      }
      if (character === quote) quote = ''
      shown += ' '
    } else if (character === '#' && /(?:^|\s)$/.test(line.slice(0, i))) {
      return { line: shown.padEnd(line.length), quote }
    } else if (/["']/.test(character) && /(?:^|[:\-[{,?]) *(?:[!&]\S+ +)*$/.test(line.slice(0, i))) {
      quote = character
      shown += ' '
    } else shown += character
  }
  return { line: shown.slice(0, line.length), quote }
}
