// The last step of .ci/run cannot be green unless the tests have run.

import { join } from 'node:path'
import { expect, test } from 'vitest'
import { run } from './support/processes/child-process.ts'
import { scratchDirectory } from './support/scratch-directory.ts'

test.each([
  ['test/system/dns.test.ts', ['passed'], 0, '0 skipped\n2 passed, 0 failed\n'],
  ['test/system/dns.test.ts', ['skipped', 'passed'], 0, '0 skipped\n2 passed, 0 failed\n'],
  ['test/system/dns.test.ts', ['failed', 'passed'], 1, '0 skipped\n1 passed, 1 failed\n'],
  ['test/system/dns.test.ts', ['skipped', 'skipped'], 1, '1 skipped\n1 passed, 1 failed\n'],
  ['test/system/dns.test.ts', ['todo'], 1, '1 skipped\n1 passed, 1 failed\n'],
  ['test/system/dns.test.ts', ['passed', 'without a report'], 1, '0 skipped\n2 passed, 1 failed\n'],
  ['test/releases/way-back.test.ts', ['skipped'], 0, '1 skipped\n1 passed, 0 failed\n'],
])('a test in %s whose runs end %j gives the exit code %i', async (file, statuses, code, end) => {
  await using scratch = await scratchDirectory()
  const reports = statuses.map((status, index) => {
    const assertionResults = [{ status: 'passed' }, { fullName: 'it', status }]
    const report = { testResults: [{ name: `/clone/${file}`, status: 'passed', assertionResults }] }
    return scratch.write(`${index}.json`, status === 'without a report' ? '' : JSON.stringify(report))
  })
  const count = join(import.meta.dirname, '../.ci/count.mjs')
  const result = await run([process.execPath, count, ...(await Promise.all(reports))])
  expect([result.code, result.stdout.slice(-end.length)]).toEqual([code, end])
})
