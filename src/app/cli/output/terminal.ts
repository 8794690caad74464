// What commands print only for a person at a terminal: colours, and the progress of long work. Pipes and files get
// amtool's output.

import type { CliIo, Invocation } from '../command.ts'

/** The parameters of the escape sequence Select Graphic Rendition (ECMA-48). */
const styles = { bold: 1, red: 31, yellow: 33 } as const

type Stream = 'stdout' | 'stderr'

/** Returns a function that colours texts for a stream, if it is a terminal and NO_COLOR is not set. */
export function painter(io: CliIo, stream: Stream): (style: keyof typeof styles, text: string) => string {
  const hasColours = isTerminal(io, stream) && !io.environment.NO_COLOR
  return (style, text) => (hasColours ? `\x1b[${styles[style]}m${text}\x1b[0m` : text)
}

/**
 * Prints formatted alerts or silences. On a terminal, the header of a table is bold, and the states of alerts have
 * colours.
 */
export function printList(text: string, { io, flags }: Pick<Invocation, 'io' | 'flags'>): void {
  if (flags.output === 'json' || !isTerminal(io, 'stdout')) {
    io.stdout(text)
    return
  }
  const paint = painter(io, 'stdout')
  // Anyone who posts an alert could otherwise send escape sequences to the terminal.
  const [header = '', ...rows] = text.split('\n').map((line) => line.replace(/\p{Cc}/gu, '\ufffd'))
  const paintState = (row: string): string =>
    row.replace(/(?:active|suppressed)(?= +$)/, (state) => paint(state === 'active' ? 'red' : 'yellow', state))
  // With --quiet, there are only ids.
  const first = header.includes(' ') ? paint('bold', header) : header
  io.stdout([first, ...(/State +$/.test(header) ? rows.map(paintState) : rows)].join('\n'))
}

/** Adds a remark for a person, such as why a list is empty. A script gets nothing. */
export function printNote(io: CliIo, text: string): void {
  if (isTerminal(io, 'stdout')) io.stderr(`${text}\n`)
}

/** Replaces the last line of the terminal by a text. An empty text clears the line, so that other output can follow. */
export function showProgress(io: CliIo, text: string): void {
  if (isTerminal(io, 'stderr')) io.stderr(`\r\x1b[K${text}`)
}

/** Whether a person reads this stream. */
export function isTerminal(io: CliIo, stream: Stream): boolean {
  return io.terminals?.[stream] === true && io.environment.TERM !== 'dumb'
}
