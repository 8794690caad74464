// Gives commands access to the standard streams and the environment of this process. No other file in src/app/cli uses
// them directly.

import { fstatSync } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { decodeKeepingBytes } from '../../formats/byte-order-mark.ts'
import type { CliIo } from './command.ts'

export function processIo(serve: CliIo['serve']): CliIo {
  // A reader may close the pipe early (`| head`), which must not crash the process.
  process.stdout.on('error', () => {})
  process.stderr.on('error', () => {})
  return {
    stdout: (written) => void process.stdout.write(written),
    stderr: (written) => void process.stderr.write(written),
    terminals: { stdout: process.stdout.isTTY, stderr: process.stderr.isTTY, columns: process.stdout.columns },
    // Like amtool, Tocsin reads no input from a character device, such as a terminal or /dev/null.
    readStdin: async () =>
      fstatSync(0).isCharacterDevice() ? undefined : decodeKeepingBytes(await buffer(process.stdin)),
    serve,
    environment: process.env,
  }
}
