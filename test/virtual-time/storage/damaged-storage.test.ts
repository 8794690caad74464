// A short run of test/support/corruption/corruption-run.ts.
// @module-tag bulk

import { expect, test } from 'vitest'
import { corruptionRun } from '../../support/corruption/corruption-run.ts'

for (const count of [20, 200])
  test(`with ${count} randomly damaged files it starts, reports the damage, and loses only damaged rows`, async () => {
    const { errors, ...counts } = await corruptionRun({ count, seed: 20260105 })
    expect(errors).toEqual([])
    expect(counts.corruptions).toBe(count)
    expect(counts.servers).toBe(count / 10)
    expect(counts.quarantined).toBeGreaterThanOrEqual(count / 4)
    expect(counts.damagedRows).toBeGreaterThan(count * 5)
    expect(counts.intactRows).toBeGreaterThan(count * 100)
  })
