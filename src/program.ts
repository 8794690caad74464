// Runs the command line with the arguments and the standard streams of this process.

import { basename } from 'node:path'
import { processIo } from './app/cli/process-io.ts'
import { isForServer, runCli } from './app/cli/run-cli.ts'
import { adaptToMemoryLimit } from './app/memory-limit.ts'
import type { Options } from './app/options.ts'
import { adoptLocalZone } from './platform/local-zone.ts'

/**
 * Runs the command that the process arguments name, and sets the exit code when the command ends. A link with the name
 * `amtool` runs amtool's commands.
 */
export async function runProgram(): Promise<void> {
  adoptLocalZone()
  const [, path = '', ...argv] = process.argv
  const isAmtool = basename(path) === 'amtool'
  const words = isAmtool ? ['amtool', ...argv] : argv
  // Any other command ends with its terminal.
  if (!isForServer(words[0])) process.removeAllListeners('SIGHUP')
  process.exitCode = await runCli(words, processIo(serveOnDemand))
}

/** Loads the server only now, because commands start much faster without it. */
async function serveOnDemand(options: Options): Promise<number> {
  adaptToMemoryLimit(process.constrainedMemory())
  // Its thread starts on another core meanwhile.
  const disk = new (await import('./platform/storage/sqlite/disk-thread.ts')).DiskThread()
  const { serve } = await import('./app/serve.ts')
  const code = await serve(options, disk)
  // After a shutdown, everything is written and closed. A timer that was left behind must not keep the process alive.
  return code === 0 ? process.exit(code) : code
}
