// Prints `N passed, N failed` from reports of Vitest's JSON reporter; exits 1 when anything failed or nothing ran.
// A file that failed without a failing test (it did not load, a hook threw) counts as one failure; so does a missing report, and so does each
// test that all reports have skipped and that is not in the list below.

import { readFileSync } from 'node:fs'

/** The tests that may be skipped, each with the reason why CI cannot always provide what it needs. */
const allowedSkips = [
  {
    file: 'test/releases/way-back.test.ts',
    reason: 'it builds the releases from their commits, which a shallow clone does not have',
  },
]

const counts = { passed: 0, failed: 0, skipped: 0 }
/** What has become of each test, in each report that has it. */
const tests = new Map()

for (const report of process.argv.slice(2).map(read)) {
  if (report === undefined) counts.failed++
  for (const { name: file, status, assertionResults } of report?.testResults ?? []) {
    if (status === 'failed' && !assertionResults.some((test) => test.status === 'failed')) counts.failed++
    for (const [index, { fullName, status }] of assertionResults.entries()) {
      const key = `${file} ${index}`
      tests.set(key, { file, fullName, statuses: [...(tests.get(key)?.statuses ?? []), status] })
    }
  }
}
for (const { file, fullName, statuses } of tests.values()) {
  if (statuses.includes('failed')) counts.failed++
  else if (statuses.includes('passed')) counts.passed++
  else {
    const allowed = allowedSkips.find((skip) => file.endsWith(`/${skip.file}`))
    console.log(`skipped: ${file}: ${fullName}: ${allowed?.reason ?? 'this counts as a failure'}`)
    counts.skipped++
    if (allowed === undefined) counts.failed++
  }
}
console.log(`${counts.skipped} skipped`)
console.log(`${counts.passed} passed, ${counts.failed} failed`)
process.exitCode = counts.failed === 0 && counts.passed > 0 ? 0 : 1

function read(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch {
    return undefined
  }
}
