// Runs test files, and prints their results.

import { writeFile } from 'node:fs/promises'
import { Coverage } from '../../../features/simulation/testing/coverage.ts'
import { coverageReport, lcovReport } from '../../../features/simulation/testing/coverage-report.ts'
import {
  hasPassed,
  jsonReport,
  junitReport,
  tapReport,
  textReport,
} from '../../../features/simulation/testing/test-report.ts'
import {
  type FileResult,
  TestRunner,
  type TestRunnerOptions,
} from '../../../features/simulation/testing/test-runner.ts'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { SystemClock } from '../../../platform/event-loop/clock.ts'
import type { CliIo } from '../command.ts'
import { findTestFiles } from './find-test-files.ts'
import { progressPrinter } from './progress-printer.ts'

export interface RunTestsOptions extends Omit<TestRunnerOptions, 'clock' | 'coverage' | 'onProgress' | 'onRecorded'> {
  /** Test files, folders and patterns. */
  readonly paths: readonly string[]
  readonly output: 'simple' | 'extended' | 'json' | 'junit' | 'tap'
  readonly showsCoverage: boolean
  /** The file for the results in the format of JUnit, or ''. */
  readonly junitFile: string
  /** The file for the coverage in the format of lcov, or ''. */
  readonly lcovFile: string
}

/** Resolves with the exit code: 0 if all files are valid, and all tests have passed. */
export async function runTests(
  { paths, output, showsCoverage, junitFile, lcovFile, ...options }: RunTestsOptions,
  io: CliIo,
): Promise<number> {
  const coverage = showsCoverage || lcovFile !== '' ? new Coverage() : undefined
  const clock = new SystemClock()
  const print = progressPrinter(io, clock)
  const runner = new TestRunner({
    ...options,
    clock,
    coverage,
    onProgress: ({ file, done, total }) => print(`Running ${file}: ${done} of ${total} tests`),
    onRecorded(file, removed) {
      for (const { line, list, description } of removed)
        io.stderr(`${file}:${line}: removed from ${list}, because it is not met: ${description}\n`)
      io.stderr(`Recorded the expectations in ${file}. Review them before you commit.\n`)
    },
  })
  const isText = output === 'simple' || output === 'extended'
  const results: FileResult[] = []
  for (const { file, error } of await findTestFiles(paths)) {
    const result = error === undefined ? await runner.run(file) : { file, results: [], error }
    results.push(result)
    if (isText) io[result.error === undefined ? 'stdout' : 'stderr'](textReport(result))
  }
  if (!isText) io.stdout({ json: jsonReport, junit: junitReport, tap: tapReport }[output](results, coverage?.files))
  const covered = coverage?.files ?? []
  if (showsCoverage && output !== 'json') io[isText ? 'stdout' : 'stderr'](covered.map(coverageReport).join(''))
  if (junitFile !== '') await writeReport(junitFile, junitReport(results))
  if (lcovFile !== '') await writeReport(lcovFile, covered.map(lcovReport).join(''))
  return results.every(hasPassed) ? 0 : 1
}

async function writeReport(file: string, text: string): Promise<void> {
  await writeFile(file, text).catch((error: Error) => {
    throw new CommandLineError(`cannot write the report: ${error.message}`)
  })
}
