// `tocsin test` agrees with what a real Alertmanager was recorded to do.
// @module-tag bulk

import { expect, test } from 'vitest'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { runInFolder } from './run-in-folder.ts'
import { translateTimelines } from './translate-timelines.ts'

test('the recorded timelines pass as test files', async () => {
  await using scratch = await scratchDirectory()
  const count = await translateTimelines(scratch.path)
  const { output } = await runInFolder(scratch.path, ['test', scratch.path])
  expect(count).toBeGreaterThanOrEqual(100)
  expect(output.replaceAll(/^.*: 1 test, passed\n/gm, '.')).toBe('.'.repeat(count))
})
