// The scenarios on which something has once gone wrong. Each is a file in `scenarios`, named after what it shows.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { readScenarioFile } from './scenario-file.ts'

const folder = join(import.meta.dirname, 'scenarios')

export const keptNames: readonly string[] = readdirSync(folder).map((file) => file.replace(/\.txt$/, ''))

export function keptScenario(name: string): ReturnType<typeof readScenarioFile> & { readonly path: string } {
  const path = join(folder, `${name}.txt`)
  return { path, ...readScenarioFile(readFileSync(path, 'utf8')) }
}
