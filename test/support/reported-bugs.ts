// Collects the bugs that are reported during a test. fail-on-bugs.ts fails the test unless it has taken them.

import { type BugReport, onBugReport } from '../../src/platform/bug-reports.ts'

const reported: BugReport[] = []
onBugReport((report) => void reported.push(report))

/** Returns and forgets the reports so far. A test that plants a bug must call this. */
export function takeReportedBugs(): BugReport[] {
  return reported.splice(0)
}

/** Adds the reports in the log of a server that runs in another process. */
export function collectLoggedBugs(log: string): void {
  if (!log.includes('Please report this bug')) return
  for (const stack of log.match(/Please report this bug.*/g) ?? []) reported.push({ where: 'another process', stack })
}
