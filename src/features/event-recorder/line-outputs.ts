// The outputs that write each event as a line: files and the standard output.

import { appendFile } from 'node:fs/promises'
import type { EventOutput, SerializedEvent } from './event-output.ts'

/**
 * Returns an output that appends to a file. It opens the file for each write. So it creates the file again after programs such as logrotate
 * have renamed it.
 */
export function fileOutput(path: string): EventOutput {
  return lineOutput(`file:${path}`, (text) => appendFile(path, text))
}

/** Returns an output that writes to the standard output, for containers whose output is collected. */
export function stdoutOutput(): EventOutput {
  return lineOutput(
    'stdout',
    (text) =>
      new Promise((resolve, reject) =>
        process.stdout.write(text, (error) => (error instanceof Error ? reject(error) : resolve())),
      ),
  )
}

function lineOutput(name: string, append: (text: string) => Promise<void>): EventOutput {
  return {
    name,
    async write(events: readonly SerializedEvent[]): Promise<readonly number[]> {
      const lines = events.map(({ json }) => `${json}\n`)
      await append(lines.join(''))
      return lines.map((line) => Buffer.byteLength(line))
    },
    close: async () => {},
  }
}
