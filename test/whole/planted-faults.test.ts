// The simulation of the whole must notice each of these faults by itself.
// @module-tag bulk

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { plantedFaults } from './planted-faults.ts'
import { seedThatNotices } from './planted-seeds.ts'

const all = Object.entries(plantedFaults)

test('each fault has its place in the source', () => {
  const isGone = ({ file, right }: (typeof plantedFaults)[string]) =>
    !readFileSync(join(import.meta.dirname, '../../src', file), 'utf8').includes(right)
  expect(all.filter(([, fault]) => isGone(fault))).toEqual([])
})

test.each(all)('the simulation notices it if %s', async (name, { seed }) => {
  const advice = 'If the generator has changed, find new seeds with: node test/whole/planted-seeds.ts'
  expect(await seedThatNotices(name, seed, seed + 9), advice).toBeDefined()
})
