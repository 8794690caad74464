// The simulation of the whole must notice each of these faults by itself. Without BEFORE_RELEASE=1, every fourth fault is planted.
// @module-tag bulk

import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { plantedFaults } from './planted-faults.ts'

const folder = join(import.meta.dirname, '.')

/** Runs seeds until one fails, with the named fault or without any. */
function search(fault: string, from: number, seeds: number) {
  const flags = [`--from=${from}`, `--seeds=${seeds}`, '--failures=1', '--no-shrink', '--jobs=1']
  return spawnSync(process.execPath, ['--import', `${folder}/planted-faults.ts`, `${folder}/run.ts`, ...flags], {
    env: { ...process.env, PLANTED_FAULT: fault },
    encoding: 'utf8',
  })
}

const all = Object.entries(plantedFaults)
const planted = all.filter((_, index) => index % 4 === 0 || process.env.BEFORE_RELEASE === '1')

test('each fault has its place in the source', () => {
  const isGone = ({ file, right }: (typeof plantedFaults)[string]) =>
    !readFileSync(join(folder, '../../src', file), 'utf8').includes(right)
  expect(all.filter(([, fault]) => isGone(fault))).toEqual([])
})

test.each(planted)('the simulation notices it if %s', (name, { seed }) => {
  const { stdout, stderr } = search(name, seed, 2000)
  const [, failed, tolerated] = /^Seed (\d+)(, tolerated)?: (?!no error)/m.exec(stdout) ?? []
  expect(failed, stdout + stderr).toBeDefined()
  // A seed that fails anyway would show nothing. The tests of the fixed seeds already say that these do not.
  if (Number(failed) <= 200 && !tolerated) return
  const control = search('', Number(failed), 1)
  expect(control.stdout).toContain('0 tolerated, 0 failed')
})
