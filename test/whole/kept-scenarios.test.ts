// Each kept scenario satisfies the oracle, and leads to the messages in its file. `npm test -- kept-scenarios --update`
// rewrites them.
// @module-tag bulk

import { expect, test } from 'vitest'
import { check, report } from './check.ts'
import { keptNames, keptScenario } from './kept-scenarios.ts'
import { writeOutcome } from './scenario-file.ts'

for (const name of keptNames)
  test(name, async () => {
    const { scenario, head, path } = keptScenario(name)
    const verdict = await check(scenario)
    expect(verdict.violations.length > 0 ? report(verdict) : '').toBe('')
    await expect(head + writeOutcome(verdict.trace)).toMatchFileSnapshot(path)
  })
