// Runs a command line in this process.

import { runCli } from '../../src/app/cli/run-cli.ts'
import type { Options } from '../../src/app/options.ts'

interface Outcome {
  readonly code: number
  readonly stdout: string
  readonly stderr: string
  /** The options of each server that was started. */
  readonly served: readonly Options[]
}

/** Returns what a command has printed. A server is not started, and ends with the code 7. */
export async function runCommand(
  argv: readonly string[],
  stdin?: string,
  { isTerminal = false, isCaptured = false, columns = 0 } = {},
): Promise<Outcome> {
  let stdout = ''
  let stderr = ''
  const served: Options[] = []
  const code = await runCli(argv, {
    stdout: (text) => {
      stdout += text
    },
    stderr: (text) => {
      stderr += text
    },
    environment: {},
    terminals: { stdout: isTerminal && !isCaptured, stderr: isTerminal, columns },
    readStdin: async () => stdin,
    serve: async (options) => {
      served.push(options)
      return 7
    },
  })
  return { code, stdout, stderr, served }
}
