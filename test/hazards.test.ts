// A package whose internals are used is updated only on purpose: see docs/HAZARDS.md.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const read = (path: string): string => readFileSync(join(import.meta.dirname, '..', path), 'utf8')

/** The names before a colon in the last column of the table, apart from those of the runtime. */
const packages = new Set(
  [...read('docs/HAZARDS.md').matchAll(/^\| `.*\| ([^|]+) \|$/gm)]
    .flatMap(([, cell = '']) => cell.match(/(?<=^|; )\S+(?=: )/g) ?? [])
    .filter((name) => name !== 'Node.js' && name !== 'V8'),
)

test('the table of hazards names its packages', () => {
  expect([...packages]).toEqual(expect.arrayContaining(['fastify', 'undici', 'yaml']))
})

test.each([...packages])('%s is pinned to the version in the lock file', (name) => {
  const locked = JSON.parse(read('package-lock.json')).packages
  const { version } = locked[`node_modules/${name}`]
  for (const { dependencies, devDependencies } of [JSON.parse(read('package.json')), locked['']])
    expect({ ...dependencies, ...devDependencies }[name]).toBe(version)
})
