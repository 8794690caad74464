// What commands print only for a person at a terminal: colours, and the progress of long work. Pipes and files get
// amtool's output.

export interface Streams {
  /** Writes text without adding a newline. */
  stdout(text: string): void
  stderr(text: string): void
  /** Which streams lead to a terminal, and the width of the first if it has one. By default, none does. */
  readonly terminals?: { readonly stdout: boolean; readonly stderr: boolean; readonly columns?: number }
  /** The environment variables, as in process.env. */
  readonly environment: Readonly<Record<string, string | undefined>>
  readonly screen?: { wrap(line: string): string } | undefined
}

/** The escape sequences that Tocsin itself prints (ECMA-48). */
const sequences = {
  reset: '\x1b[0m',
  bold: '\x1b[1m',
  red: '\x1b[31m',
  yellow: '\x1b[33m',
  clearLine: '\r\x1b[K',
  clearScreen: '\x1b[2J\x1b[H',
}

type Stream = 'stdout' | 'stderr'

/** Returns what stands for a sequence until it is printed on a terminal: a lone surrogate, which no label can have. */
export function markOf(name: keyof typeof sequences): string {
  return String.fromCharCode(0xd800 + Object.keys(sequences).indexOf(name))
}

/** Colours a text for a terminal. */
export function styled(style: 'bold' | 'red' | 'yellow', text: string): string {
  return markOf(style) + text + markOf('reset')
}

/**
 * Returns streams that send a terminal only Tocsin's own sequences, because anyone can post an alert with others. Those
 * are escaped as in JSON, which so keeps its meaning. Tabs and line ends stay.
 */
export function withSafeTerminals<Io extends Streams>(io: Io): Io {
  const filter = (stream: Stream) => (text: string) => {
    const hasColours = isTerminal(io, stream) && !io.environment.NO_COLOR
    const replace = (character: string): string => {
      const code = character.charCodeAt(0)
      const sequence = Object.values(sequences)[code - 0xd800] ?? `\\u${code.toString(16).padStart(4, '0')}`
      return sequence.endsWith('m') && !hasColours ? '' : sequence
    }
    io[stream](io.terminals?.[stream] ? text.replace(/(?!\r\n)[^\P{Cc}\t\n]|[\ud800-\ud805]/gu, replace) : text)
  }
  return { ...io, stdout: filter('stdout'), stderr: filter('stderr') }
}

/** Prints lines on standard output. */
export function printLines(io: Streams, lines: readonly string[]): void {
  io.stdout(lines.map((line) => `${line}\n`).join(''))
}

/** Adds a remark for a person, such as why a list is empty. A script gets nothing. */
export function printNote(io: Streams, text: string): void {
  if (isTerminal(io, 'stdout')) printRemark(io, text)
}

/** Prints lines on standard error. They are wrapped if the command has a Screen. */
export function printRemark(io: Streams, text: string): void {
  io.stderr(`${text.replace(/.+/g, (line) => (io.terminals?.stderr && io.screen?.wrap(line)) || line)}\n`)
}

/** Replaces the last line of the terminal by a text. An empty text clears the line, so that other output can follow. */
export function showProgress(io: Streams, text: string): void {
  if (isTerminal(io, 'stderr')) io.stderr(markOf('clearLine') + text)
}

/** Whether a person reads this stream. */
export function isTerminal(io: Streams, stream: Stream): boolean {
  return io.terminals?.[stream] === true && io.environment.TERM !== 'dumb'
}
