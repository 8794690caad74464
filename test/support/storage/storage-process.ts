// A process that writes rows until a test kills it, with an account of what it had acknowledged.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { createInterface } from 'node:readline'

const mainFile = join(import.meta.dirname, 'storage-process-main.ts')

export interface StorageProcess {
  readonly pid: number
  /** Keys of rows whose `put` resolved, and of those whose `put` rejected. */
  readonly written: ReadonlySet<string>
  readonly failed: ReadonlySet<string>
  /** Resolves when `condition` holds; it is checked after each row. */
  until(condition: () => boolean): Promise<void>
  /** With SIGKILL. */
  kill(): Promise<void>
}

/**
 * Starts it on a directory. Resolves after the first row.
 * @param fileSizeLimit makes writes beyond this many bytes fail, as on a full disk
 */
export async function startStorageProcess(
  directory: string,
  { fileSizeLimit }: { readonly fileSizeLimit?: number } = {},
): Promise<StorageProcess> {
  const command = [process.execPath, mainFile, directory]
  // Node ignores SIGXFSZ, so a write beyond the limit only fails.
  const [program = '', ...args] =
    fileSizeLimit === undefined ? command : ['prlimit', `--fsize=${fileSizeLimit}:unlimited`, ...command]
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit'] })
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  const written = new Set<string>()
  const failed = new Set<string>()
  const until = async (condition: () => boolean): Promise<void> => {
    while (!condition()) {
      const { value, done } = await lines.next()
      if (done === true) throw new Error('the process has ended')
      const [result, key = ''] = value.split(' ')
      if (result === 'written') written.add(key)
      else failed.add(key)
    }
  }
  await until(() => written.size + failed.size > 0)
  return {
    pid: child.pid ?? 0,
    written,
    failed,
    until,
    kill: async () => {
      const exited = once(child, 'exit')
      child.kill('SIGKILL')
      await exited
    },
  }
}
