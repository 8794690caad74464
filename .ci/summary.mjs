// Prints the summary of .ci/run, which ends with `N passed, N failed`. Exits with 1 if anything has failed, or if
// nothing has run.
//
//   node .ci/summary.mjs FOLDER     in the root of the clone
//
// The folder has the reports of Vitest's JSON reporter, and the file `parts` with a line `NAME EXIT-CODE START END` for
// each part, in seconds.

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'

/** The files whose tests may be skipped, each with the reason why CI cannot always provide what it needs. */
const allowedSkips = {
  'test/releases/way-back.test.ts': 'it runs the releases from their commits, which a shallow clone does not have',
}

const [folder] = process.argv.slice(2)
const parts = readParts()
const files = readFiles()
const tests = [...files.values()].flatMap(({ tests }) => tests)

const passed = tests.filter(({ status }) => status === 'passed')
const skipped = tests.filter(({ status }) => status !== 'passed' && status !== 'failed')
const failures = [
  ...tests.filter(({ status }) => status === 'failed').map(withError),
  ...skipped.filter(({ file }) => !(file in allowedSkips)).map(({ name }) => `${name}: skipped`),
  ...[...files].filter(([, { isBroken }]) => isBroken).map(([file]) => `${file}: did not load, or a hook threw`),
  ...testFiles().flatMap((file) => (files.has(file) ? [] : `${file}: no part has run it`)),
]
const failedParts = parts.filter(({ hasFailed }) => hasFailed).map(({ name }) => `the part ${name}`)
// A part that has failed because of its tests is no further failure.
const failed = failures.length > 0 ? failures.length : failedParts.length

const slowest = [...files].sort(([, a], [, b]) => b.seconds - a.seconds).slice(0, 10)
printList(
  `Parts, ${time(Math.max(0, ...parts.map(({ end }) => end))).trim()} in all`,
  parts.map(({ name, start, end }) => `${time(end - start)}  ${name}, from ${time(start).trim()}`),
)
printList(
  'Slowest files',
  slowest.map(([file, { seconds }]) => `${time(seconds)}  ${file}`),
)
printList('Passed only in a retry', passed.filter(({ error }) => error !== undefined).map(withError))
printList(
  'Skipped with a reason',
  skipped.filter(({ file }) => file in allowedSkips).map(({ file, name }) => `${name}: ${allowedSkips[file]}`),
)
printList('Failed', [...failedParts, ...failures])
console.log(`\n${passed.length} passed, ${failed} failed`)
process.exitCode = failed === 0 && passed.length > 0 ? 0 : 1

/** Returns the parts in the order of their starts. */
function readParts() {
  return readFileSync(join(folder, 'parts'), 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => line.split(' '))
    .map(([name, code, start, end]) => ({ name, hasFailed: code !== '0', start: Number(start), end: Number(end) }))
    .sort((a, b) => a.start - b.start)
}

/**
 * Merges the reports by file. `npm test` runs some tests of a file, and a later part the others. Each part lists the
 * rest as skipped.
 */
function readFiles() {
  const files = new Map()
  const reports = parts.map(({ name }) => join(folder, `${name}.json`)).filter((path) => existsSync(path))
  for (const result of reports.flatMap((path) => JSON.parse(readFileSync(path, 'utf8')).testResults)) {
    const file = relative('', result.name)
    const merged = files.get(file) ?? { seconds: 0, isBroken: false, tests: [] }
    files.set(file, merged)
    merged.seconds += (result.endTime - result.startTime) / 1000
    merged.isBroken ||= result.status === 'failed' && !result.assertionResults.some(({ status }) => status === 'failed')
    for (const [index, { fullName, status, failureMessages }] of result.assertionResults.entries()) {
      const known = merged.tests[index]?.status
      if (known === 'failed' || (known === 'passed' && status !== 'failed')) continue
      // Vitest keeps the errors of the attempts before the one that has passed.
      merged.tests[index] = { file, name: `${file}: ${fullName}`, status, error: failureMessages[0] }
    }
  }
  return files
}

function testFiles() {
  return ['src', 'scripts', 'test']
    .filter((root) => existsSync(root))
    .flatMap((root) => readdirSync(root, { recursive: true }).map((path) => join(root, path)))
    .filter((path) => /\.test\.tsx?$/.test(path))
}

/**
 * The error is that of the test's first attempt. Vitest has printed the whole error of a failed test already, but
 * nothing about a test that has passed in its retry.
 */
function withError({ name, status, error = '' }) {
  const lines = error.split('\n')
  return [name, ...(status === 'failed' ? lines.slice(0, 1) : lines)].join('\n    ')
}

function printList(title, lines) {
  console.log(lines.length === 0 ? `\n${title}: none` : [`\n${title}:`, ...lines].join('\n  '))
}

function time(seconds) {
  const whole = Math.round(seconds)
  return `${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, '0')}`.padStart(5)
}
