// A program that was written against a release keeps working: today's public surface has every line of surface.txt.
// If this fails, restore the name beside the new one (deprecated-names.ts). Do not remove a line from that file.

import { beforeAll, expect, test } from 'vitest'
import { declaredSurface } from './declared-surface.ts'
import { observedSurface } from './observed-surface.ts'
import { recordedSurface, today } from './release.ts'

/** Wrong results of a release that have been corrected, each with its reason. */
const corrected: Readonly<Record<string, string>> = {
  'tocsin template render --template.text= exits with 1': 'amtool and the release before it exit with 0',
  'flag of serve: --history.retention has the default 30d': 'the report of last month needs 40 days',
}

let surface: ReadonlySet<string>

beforeAll(async () => {
  surface = new Set((await Promise.all([declaredSurface(today), observedSurface(today)])).flat())
}, 300_000)

test('everything that a release has had is still there', () => {
  const recorded = recordedSurface()
  expect(recorded.length).toBeGreaterThan(10_000)
  expect(recorded.filter((line) => !surface.has(line) && !(line in corrected))).toEqual([])
})
