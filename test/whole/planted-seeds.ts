// Finds the seeds with which the simulation notices the planted faults. A change of the generator makes seeds stale.
//
//   node test/whole/planted-seeds.ts     replaces each stale seed in planted-faults.ts

import { readFileSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { run } from '../support/processes/child-process.ts'
import { plantedFaults } from './planted-faults.ts'
import { inParallel } from './workers.ts'

const folder = import.meta.dirname
const faultsFile = join(folder, 'planted-faults.ts')

/** Each search loads all sources twice. Without a cache, that would take longer than its seeds. */
const compileCache = join(folder, '../../node_modules/.cache/planted-faults')

/** Runs seeds until one fails, with the named fault or without any. Throws if the simulation itself breaks. */
async function firstFailure(fault: string, from: number, to: number) {
  const flags = [`--from=${from}`, `--seeds=${to - from + 1}`, '--failures=1', '--no-shrink', '--jobs=1']
  const { stdout, stderr } = await run([process.execPath, '--import', faultsFile, `${folder}/run.ts`, ...flags], {
    env: { PLANTED_FAULT: fault, NODE_COMPILE_CACHE: compileCache },
  })
  if (!/ tolerated, \d+ failed$/m.test(stdout)) throw new Error(stdout + stderr)
  const [, seed, tolerated, invariant] = /^Seed (\d+)(, tolerated)?: (.*?):/m.exec(stdout) ?? []
  return seed === undefined ? undefined : { seed: Number(seed), isTolerated: tolerated !== undefined, invariant }
}

/** Returns the first seed between `from` and `to` that fails with the named fault, and passes without it. */
export async function seedThatNotices(fault: string, from: number, to: number): Promise<number | undefined> {
  const failure = from > to ? undefined : await firstFailure(fault, from, to)
  if (failure === undefined) return undefined
  const { seed, isTolerated, invariant } = failure
  // The tests of the fixed seeds already show that these pass without the fault.
  const isKnownToPass = seed <= 300 && !isTolerated
  // If the fault only makes the server throw, the oracle has noticed nothing.
  if (invariant !== 'no error' && (isKnownToPass || (await firstFailure('', seed, seed)) === undefined)) return seed
  return seedThatNotices(fault, seed + 1, to)
}

async function replaceStaleSeeds(): Promise<void> {
  await inParallel(Object.entries(plantedFaults), availableParallelism(), async (next) => {
    for (const [name, { seed }] of next) {
      const found = (await seedThatNotices(name, seed, seed)) ?? (await seedThatNotices(name, 1, 5000))
      process.stdout.write(`${name}: ${found === seed ? seed : `${seed} -> ${found ?? 'none up to 5000'}`}\n`)
      if (found === undefined) process.exitCode = 1
      const source = readFileSync(faultsFile, 'utf8')
      const at = source.indexOf(name)
      writeFileSync(faultsFile, source.slice(0, at) + source.slice(at).replace(/seed: \d+/, `seed: ${found ?? seed}`))
    }
  })
}

if (import.meta.main) await replaceStaleSeeds()
