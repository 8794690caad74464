import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { packageFile } from '../package-files.ts'
import { budgets } from './budgets.ts'

test('the documentation has the same budgets', () => {
  const page = readFileSync(packageFile('docs/architecture/event-loop.md'), 'utf8')
  const rows = [...page.matchAll(/^\| `(\w+)` \| ([\d.]+)(?: ms)? \|/gm)].map(([, name, value]) => [
    name,
    Number(value),
  ])
  expect(Object.fromEntries(rows)).toEqual(budgets)
})
