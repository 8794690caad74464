// The fixed seeds, of which `npm test` runs the first five. Two files share them, so that they run on two cores.

import { expect, test } from 'vitest'
import { bulkIf } from '../support/bulk.ts'
import { check, isTolerated, report, shrink } from './check.ts'
import { generateScenario, withQuestions } from './generate.ts'

const perTest = 5

export function testSeeds(first: number, last: number): void {
  const starts = Array.from({ length: (last - first + 1) / perTest }, (_, index) => first + index * perTest)
  for (const from of starts)
    test(`${perTest} seeds from ${from} keep the invariants`, bulkIf(from > 1), async () => {
      for (let seed = from; seed < from + perTest; seed++) {
        const scenario = generateScenario(seed)
        const verdict = await check(seed % 6 === 0 ? withQuestions(scenario, seed, 40) : scenario)
        const violation = verdict.violations.find((each) => !isTolerated(each, scenario))
        expect(violation && `Seed ${seed}: ${report(await shrink(verdict, violation.invariant))}`).toBeUndefined()
      }
    })
}
