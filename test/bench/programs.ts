// The commands that start the measured servers: the built Tocsin, and an Alertmanager.

import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { type RouterKind, tocsinCommand } from '../support/processes/alert-router.ts'
import type { MemoryLimit } from '../support/processes/memory-limit.ts'
import { alertmanagerCommand } from '../support/processes/peers.ts'

const project = join(import.meta.dirname, '../..')

export interface ProgramOptions {
  /** The dist/main.js of another build. */
  readonly tocsin?: string | undefined
  /** More flags for Tocsin. */
  readonly flag?: readonly string[] | undefined
  /** The path of an Alertmanager. Without it: .peers, /usr/bin, PATH. */
  readonly alertmanager?: string | undefined
  /** Runs Tocsin with this memory limit. */
  readonly memoryLimit?: MemoryLimit | undefined
  /** Measures only this server. */
  readonly only?: string | undefined
}

/**
 * In the order in which they are measured.
 * @throws if an Alertmanager is needed and none is found
 */
export function programs(options: ProgramOptions): ReadonlyMap<RouterKind, readonly string[]> {
  const { alertmanager, only } = options
  const found = new Map<RouterKind, readonly string[]>()
  if (only !== 'alertmanager') found.set('tocsin', tocsinProgram(options))
  if (only !== 'tocsin') found.set('alertmanager', alertmanagerCommand(resolve(alertmanager ?? findAlertmanager())))
  return found
}

/** The command that starts Tocsin. */
export function tocsinProgram({ tocsin, flag = [], memoryLimit }: ProgramOptions): readonly string[] {
  const main = resolve(tocsin ?? join(project, 'dist/main.js'))
  return [...(memoryLimit?.prefix ?? []), ...tocsinCommand(main), ...flag]
}

function findAlertmanager(): string {
  const folders = [join(project, '.peers/root/usr/bin'), '/usr/bin', ...(process.env.PATH ?? '').split(':')]
  const places = folders.flatMap((folder) => [join(folder, 'prometheus-alertmanager'), join(folder, 'alertmanager')])
  const place = places.find((path) => existsSync(path))
  if (place === undefined) {
    throw new Error(
      'missing: Alertmanager. Run test/support/processes/peers.sh, or name it: npm run bench -- --alertmanager PATH',
    )
  }
  return place
}
