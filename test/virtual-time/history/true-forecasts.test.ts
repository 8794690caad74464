// What Tocsin says about the future comes true, in random situations. To play others:
//   FIRST_SEED=1000 SEEDS=2000 npm test -- true-forecasts --testTimeout=0
// @module-tag bulk

import { expect, test } from 'vitest'
import { checkForecasts } from '../../support/forecasts/check-forecasts.ts'

// The usual seeds include planned silences, `renotify`, steps to rotas, refusals, and digests that drop an alert.
const first = Number(process.env.FIRST_SEED ?? 70)
const seeds = Number(process.env.SEEDS ?? 30)

/** How many statements with a time each source must make in 100 seeds, so that saying nothing cannot pass. */
const leastTimed = { explain: 150, 'explain --at': 280, 'list of steps': 100, countdown: 100, badge: 15, link: 15 }

test('statements about the future come true', async () => {
  const results = []
  for (let seed = first; seed < first + seeds; seed++) results.push(await checkForecasts(seed))
  const statements = results.flatMap((each) => each.statements)
  const wrong = results.flatMap((each) => each.wrong)
  // The usual seeds make fewer than 500 statements. For the rare false ones, see "Explanations" in the manual.
  expect(wrong.length, wrong.join('\n')).toBeLessThanOrEqual(statements.length / 500)
  for (const [source, least] of Object.entries(leastTimed)) {
    const timed = statements.filter((each) => each.source === source && 'at' in each && each.at !== undefined)
    expect.soft(timed.length, source).toBeGreaterThanOrEqual((least * seeds) / 100)
  }
})
