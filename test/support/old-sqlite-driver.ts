// Releases up to 0.17.0 import better-sqlite3, which this clone does not have.

import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync } from 'node:fs'
import { join } from 'node:path'

const name = 'better-sqlite3'

/** Puts the package beside the unpacked sources of a commit, if they need it. Its archive has the built libraries. */
export function addOldSqliteDriver(directory: string): void {
  const range = JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8')).devDependencies[name]
  const modules = join(directory, 'node_modules')
  if (range === undefined || existsSync(join(modules, name))) return
  mkdirSync(modules, { recursive: true })
  const cwd = mkdtempSync(join(modules, '.download-'))
  // `npm install` would try to compile it.
  const script = 'npm pack --prefer-offline --silent --pack-destination=. "$0" && tar -xf ./*.tgz && rm ./*.tgz'
  execFileSync('sh', ['-c', script, `${name}@${range.replace('^', '')}`], { cwd })
  renameSync(join(cwd, 'package'), join(modules, name))
}
