// Plays scenarios with the sources of another commit and with the present ones, and finds the first difference in their
// messages, stored records, dead letters and explanations. Both get the present `test` folder.

import { execFileSync } from 'node:child_process'
import { hash } from 'node:crypto'
import { cpSync, existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { addOldSqliteDriver } from '../support/old-sqlite-driver.ts'
import type { Scenario } from './scenario.ts'
import { inParallel, workerIn } from './workers.ts'

const project = join(import.meta.dirname, '../..')

/** Prints each difference. Resolves with their number. */
export async function compareRevisions(
  commit: string,
  scenarios: readonly (readonly [string, Scenario])[],
  cores: number,
): Promise<number> {
  const other = checkOut(commit)
  let differences = 0
  await inParallel(scenarios, cores, async (next) => {
    using here = workerIn()
    using there = workerIn(join(other, 'test/whole'))
    for (const [name, scenario] of next) {
      const lines = await here.run('observe', scenario)
      // A refactoring is compared with one commit many times, so what has been equal once is not played there again.
      const mark = join(other, 'equal', hash('sha256', JSON.stringify([scenario, lines])))
      if (existsSync(mark)) continue
      const expected = await there.run('observe', scenario)
      const at = [...lines, ''].findIndex((line, index) => line !== (expected[index] ?? ''))
      if (at < 0) writeFileSync(mark, '')
      else process.stdout.write(`${name}\n${describe(expected[at], lines[at])}\n`)
      differences += Number(at >= 0)
    }
  })
  return differences
}

function checkOut(commit: string): string {
  const git = (...args: string[]) => execFileSync('git', args, { cwd: project, maxBuffer: 2 ** 30 })
  const harness = globSync(['test/whole/*.ts', 'test/support/**/*.ts'], { cwd: project }).sort()
  const version = hash('sha256', harness.map((file) => readFileSync(join(project, file), 'utf8')).join())
  const folder = join(
    project,
    '.peers/revisions',
    `${String(git('rev-parse', '--short', commit)).trim()}-${version.slice(0, 8)}`,
  )
  mkdirSync(join(folder, 'equal'), { recursive: true })
  execFileSync('tar', ['-x', '-C', folder], { input: git('archive', commit, 'src', 'package.json') })
  addOldSqliteDriver(folder)
  for (const part of ['test/whole', 'test/support'])
    cpSync(join(project, part), join(folder, part), { recursive: true })
  return folder
}

/** Shows the beginnings of two lines, and the place where they differ. */
function describe(expected = '', found = ''): string {
  const at = [...expected, ''].findIndex((sign, index) => sign !== found[index])
  const excerpt = (line: string) =>
    at < 200 ? line.slice(0, 400) : `${line.slice(0, 100)} … ${line.slice(at - 100, at + 200)}`
  return `  before: ${excerpt(expected)}\n  now:    ${excerpt(found)}`
}
