// Runs a command for tests that compare what it prints.

import { runCommand } from '../../support/run-command.ts'

/** Returns all output, with paths relative to `folder`, and without the progress that a slow machine shows. */
export async function runInFolder(
  folder: string,
  argv: readonly string[],
): Promise<{ readonly code: number; readonly output: string }> {
  const { code, stdout, stderr } = await runCommand(argv)
  return {
    code,
    output: (stdout + stderr.replaceAll(/^(?:Running|Reading|Simulating) .*\n/gm, '')).replaceAll(`${folder}/`, ''),
  }
}
