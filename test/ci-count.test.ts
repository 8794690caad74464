// The last step of .ci/run cannot be green unless the tests have run.

import { join } from 'node:path'
import { expect, test } from 'vitest'
import { run } from './support/processes/child-process.ts'
import { scratchDirectory } from './support/scratch-directory.ts'

test.each([
  ['test/e2e/dns.test.ts', 'passed', 0, '0 skipped\n1 passed, 0 failed\n'],
  ['test/e2e/dns.test.ts', 'skipped', 1, '1 skipped\n1 passed, 1 failed\n'],
  ['test/e2e/dns.test.ts', 'todo', 1, '1 skipped\n1 passed, 1 failed\n'],
  ['test/long/way-back.test.ts', 'skipped', 0, '1 skipped\n1 passed, 0 failed\n'],
])('a test in %s that is %s gives the exit code %i', async (file, status, code, end) => {
  await using scratch = await scratchDirectory()
  const testResults = [{ name: `/clone/${file}`, status: 'passed', assertionResults: [{ fullName: 'it', status }] }]
  const report = await scratch.write(
    'report.json',
    JSON.stringify({ numPassedTests: 1, numFailedTests: 0, testResults }),
  )
  const result = await run([process.execPath, join(import.meta.dirname, '../.ci/count.mjs'), report])
  expect([result.code, result.stdout.slice(-end.length)]).toEqual([code, end])
})
