// The summary of .ci/run cannot be green unless all tests have run, and says where the time has gone.
// @module-tag bulk

import { mkdirSync, realpathSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { run } from './support/processes/child-process.ts'
import { type ScratchDirectory, scratchDirectory } from './support/scratch-directory.ts'

const project = join(import.meta.dirname, '..')

const summarize = ({ path }: ScratchDirectory) =>
  run([process.execPath, join(project, '.ci/summary.mjs'), '.'], { cwd: path })

/** Each status is that of the file's second test in one part, which takes 70 s. */
async function summaryOf(file: string, statuses: readonly string[]) {
  await using scratch = await scratchDirectory()
  mkdirSync(join(scratch.path, dirname(file)), { recursive: true })
  await scratch.write(file, '')
  const parts = statuses.map(
    (status, n) => `part${n} ${Number(/failed|crashed/.test(status))} ${70 * n} ${70 * n + 70}`,
  )
  await scratch.write('parts', `${parts.join('\n')}\n`)
  for (const [index, status] of statuses.entries()) {
    if (status === 'crashed' || status === 'no report') continue
    const assertionResults = ['passed', status].map((status) => ({ fullName: 'it', status, failureMessages: [] }))
    const name = join(realpathSync(scratch.path), file)
    const testResults = [{ name, status: 'passed', startTime: 0, endTime: 31_000, assertionResults }]
    await scratch.write(`part${index}.json`, JSON.stringify({ testResults }))
  }
  return await summarize(scratch)
}

test.each([
  ['test/a.test.ts', ['passed'], 0, '2 passed, 0 failed'],
  ['test/a.test.ts', ['skipped', 'passed'], 0, '2 passed, 0 failed'],
  ['test/a.test.ts', ['passed', 'skipped'], 0, '2 passed, 0 failed'],
  ['test/a.test.ts', ['failed', 'passed'], 1, '1 passed, 1 failed'],
  ['test/a.test.ts', ['skipped', 'skipped'], 1, '1 passed, 1 failed'],
  ['test/a.test.ts', ['todo'], 1, '1 passed, 1 failed'],
  ['test/a.test.ts', ['passed', 'crashed'], 1, '2 passed, 1 failed'],
  ['test/a.test.ts', ['no report'], 1, '0 passed, 1 failed'],
  ['test/releases/way-back.test.ts', ['skipped'], 0, '1 passed, 0 failed'],
])('a test in %s whose runs end %j gives the exit code %i', async (file, statuses, code, lastLine) => {
  const result = await summaryOf(file, statuses)
  expect([result.code, result.stdout.trimEnd().split('\n').at(-1)]).toEqual([code, lastLine])
})

test('the summary has the time of each part, and of each file in all parts', async () => {
  const { stdout } = await summaryOf('test/a.test.ts', ['skipped', 'passed'])
  expect(stdout).toContain('Parts, 2:20 in all:\n   1:10  part0, from 0:00\n   1:10  part1, from 1:10\n')
  expect(stdout).toContain('Slowest files:\n   1:02  test/a.test.ts\n')
})

test('the summary has the whole first error of a test that the real Vitest has retried, and names one that has failed', async () => {
  await using scratch = await scratchDirectory()
  await scratch.write(
    'a.test.mjs',
    `let runs = 0; test('flaky', () => expect(++runs, 'one\\ntwo').toBe(2)); test('steady', () => expect(runs).toBe(2))
    test('broken', () => expect(runs).toBe(3))`,
  )
  const vitest = [process.execPath, join(project, 'node_modules/vitest/vitest.mjs'), 'run', '--globals', '--retry=1']
  await run([...vitest, '--reporter=json', '--outputFile=browser.json'], { cwd: scratch.path })
  await scratch.write('parts', 'browser 0 0 1\n')
  const { stdout } = await summarize(scratch)
  expect(stdout).toContain(
    'Passed only in a retry:\n  a.test.mjs: flaky\n    AssertionError: one\n    two: expected 1 to be 2',
  )
  expect(stdout).toContain('Failed:\n  a.test.mjs: broken\n    AssertionError: expected 2 to be 3')
})
