// A program that follows the last release's manual keeps working: today's public surface has every line of surface.txt.
// If this fails, restore the name. If users gain by its removal, write "`NAME` is gone" and what to do instead under
// "Upgrading" in CHANGELOG.md. Do not edit surface.txt.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { declaredSurface } from './declared-surface.ts'
import { observedSurface } from './observed-surface.ts'
import { recordedSurface, today } from './release.ts'
import { unannouncedChanges } from './unannounced-changes.ts'

const changelog = readFileSync(join(today.directory, 'CHANGELOG.md'), 'utf8')
let surface: ReadonlySet<string>

beforeAll(async () => {
  surface = new Set((await Promise.all([declaredSurface(today), observedSurface(today)])).flat())
}, 300_000)

test('everything that the last release has is still there, or has an upgrade step', () => {
  const recorded = recordedSurface()
  expect(recorded.length).toBeGreaterThan(10_000)
  expect(unannouncedChanges(recorded, surface, changelog)).toEqual([])
})
