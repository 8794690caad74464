// Prints `N passed, N failed` from the report that vitest's JSON reporter wrote; exits 1 when anything failed or nothing ran.
// A file that failed without a failing test (it did not load, a hook threw) counts as one failure; so does a missing report, and so does each
// skipped test that is not in the list below.

import { readFileSync } from 'node:fs'

/** The tests that may be skipped, each with the reason why CI cannot always provide what it needs. */
const allowedSkips = [
  {
    file: 'test/long/way-back.test.ts',
    reason: 'it builds the releases from their commits, which a shallow clone does not have',
  },
]

const { passed, failed, skipped } = count(process.argv[2])
console.log(`${skipped} skipped`)
console.log(`${passed} passed, ${failed} failed`)
process.exitCode = failed === 0 && passed > 0 ? 0 : 1

function count(file) {
  let report
  try {
    report = JSON.parse(readFileSync(file, 'utf8'))
  } catch {
    return { passed: 0, failed: 1, skipped: 0 }
  }
  const counts = { passed: report.numPassedTests, failed: report.numFailedTests, skipped: 0 }
  for (const { name, status, assertionResults: tests } of report.testResults) {
    if (status === 'failed' && !tests.some((test) => test.status === 'failed')) counts.failed++
    const allowed = allowedSkips.find((skip) => name.endsWith(`/${skip.file}`))
    for (const { fullName } of tests.filter((test) => test.status !== 'passed' && test.status !== 'failed')) {
      console.log(`skipped: ${name}: ${fullName}: ${allowed?.reason ?? 'this counts as a failure'}`)
      counts.skipped++
      if (allowed === undefined) counts.failed++
    }
  }
  return counts
}
