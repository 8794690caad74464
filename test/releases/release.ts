// The releases, and where their public surface and their data directories are recorded.

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { addOldSqliteDriver } from '../support/old-sqlite-driver.ts'
import { nodeExecutable } from '../support/processes/alert-router.ts'
import { run } from '../support/processes/child-process.ts'

const project = join(import.meta.dirname, '../..')

/** Has a folder `VERSION-COMMIT` for each release. */
export const recordings = join(import.meta.dirname, 'recorded')

/** Has the public surface of the last release, one line for each thing that a program may rely on. */
export const surfaceFile = join(import.meta.dirname, 'surface.txt')

/** Returns the lines of `surfaceFile`. */
export function recordedSurface(): readonly string[] {
  return readFileSync(surfaceFile, 'utf8').trimEnd().split('\n')
}

/** A version of Tocsin that can be run. */
export interface Checkout {
  readonly directory: string
  /** The command `tocsin`. */
  readonly program: readonly string[]
}

/** The sources as they are now. They run without a build, so no test can pass on an outdated one. */
export const today: Checkout = { directory: project, program: [nodeExecutable, join(project, 'src/main.ts')] }

/** The names of the recorded releases. */
export function recordedReleases(): readonly string[] {
  const { compare } = new Intl.Collator('en', { numeric: true })
  const versionOf = (name: string): string => name.slice(0, name.indexOf('-'))
  return readdirSync(recordings)
    .sort()
    .sort((one, other) => compare(versionOf(one), versionOf(other)))
}

/** Whether the clone has a commit. A shallow one may not. */
export async function hasCommit(commit: string): Promise<boolean> {
  return (await run(['git', 'cat-file', '-e', `${commit}^{commit}`], { cwd: project })).code === 0
}

/**
 * Unpacks a commit into .peers/sources. There its sources run as today's do: without a build, and with the packages of
 * this clone.
 */
export async function sourcesOf(commit: string): Promise<Checkout> {
  const directory = join(project, '.peers/sources', commit)
  mkdirSync(directory, { recursive: true })
  await mustRun(['sh', '-c', 'git archive "$0" src config package.json | tar -x -C "$1"', commit, directory], project)
  addOldSqliteDriver(directory)
  return { directory, program: [nodeExecutable, join(directory, 'src/main.ts')] }
}

/** Builds a commit in .peers/releases with its own packages, unless it is built already. */
export async function buildRelease(commit: string): Promise<Checkout> {
  const directory = join(project, '.peers/releases', commit)
  if (!existsSync(join(directory, 'dist/ui/index.html'))) {
    rmSync(directory, { recursive: true, force: true })
    await mustRun(['git', 'clone', '--quiet', '--no-checkout', project, directory], project)
    await mustRun(['git', 'checkout', '--quiet', commit], directory)
    await mustRun(['npm', 'run', 'build'], directory)
  }
  return { directory, program: [nodeExecutable, join(directory, 'dist/main.js')] }
}

/** Runs a command, and returns its output. Throws if it fails. */
export async function mustRun(command: readonly string[], cwd: string): Promise<string> {
  // An outer `npm test` sets this variable, which would make npm use the project's folder.
  const { code, stdout, stderr } = await run(command, { cwd, env: { npm_config_local_prefix: '' } })
  if (code !== 0) throw new Error(`${command.join(' ')} failed:\n${stdout}${stderr}`)
  return stdout
}
