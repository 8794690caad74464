// Scenarios on which the simulation has once failed, as it has printed them. The oracle alone judges them.

import { expect, test } from 'vitest'
import { bulkIf } from '../support/bulk.ts'
import { check, report } from './check.ts'
import scenarios from './kept-scenarios.json' with { type: 'json' }
import type { Scenario } from './scenario.ts'

for (const [index, [name, scenario]] of Object.entries(scenarios).entries())
  test(name, bulkIf(index % 20 > 0), async () => {
    const verdict = await check(scenario as Scenario)
    expect(verdict.violations.length > 0 ? report(verdict) : '').toBe('')
  })
