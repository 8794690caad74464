// Finds the programs of others that tests run.

import { spawnSync } from 'node:child_process'

/**
 * Returns the first command that runs here, or undefined. A file may exist and still not run, for lack of a library or
 * a permission.
 * @param oldest the oldest version that will do, such as `0.33`
 */
export function findProgram(commands: readonly (readonly string[])[], oldest = '0'): readonly string[] | undefined {
  // With this variable, .ci/run checks that `npm test` passes on a machine that lacks these programs.
  if (process.env.HIDE_PROGRAMS === '1') return undefined
  return commands.find(([program = '', ...args]) => {
    const { status, stdout, stderr } = spawnSync(program, [...args, '--version'], { encoding: 'utf8' })
    const version = status === 0 ? /\d+\.\d+/.exec(stdout || stderr)?.[0] : undefined
    return version !== undefined && version.localeCompare(oldest, 'en', { numeric: true }) >= 0
  })
}
