// Gives commands access to the standard streams and the environment of this process. No other file in src/app/cli uses
// them directly.

import { fstatSync } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { decodeKeepingBytes } from '../../formats/byte-order-mark.ts'
import { CommandLineError } from '../../platform/command-line/command-line.ts'
import type { CliIo } from './command.ts'

export function processIo(serve: CliIo['serve']): CliIo {
  // A reader may close the pipe early (`| head`), which must not crash the process.
  process.stdout.on('error', () => {})
  process.stderr.on('error', () => {})
  let lastWrite: Promise<void> = Promise.resolve()
  let failure: NodeJS.ErrnoException | undefined
  return {
    stdout(written) {
      lastWrite = new Promise((resolve) => {
        process.stdout.write(written, (error) => {
          failure ??= error ?? undefined
          resolve()
        })
      })
    },
    async flushStdout() {
      await lastWrite
      if (failure === undefined) return true
      if (failure.code === 'EPIPE' || failure.code === 'ECONNRESET') return false
      throw new CommandLineError(`cannot write to standard output: ${failure.message}`)
    },
    stderr: (written) => void process.stderr.write(written),
    terminals: { stdout: process.stdout.isTTY, stderr: process.stderr.isTTY, columns: process.stdout.columns },
    // Like amtool, Tocsin reads no input from a character device, such as a terminal or /dev/null.
    readStdin: async () =>
      fstatSync(0).isCharacterDevice() ? undefined : decodeKeepingBytes(await buffer(process.stdin)),
    serve,
    environment: process.env,
  }
}
