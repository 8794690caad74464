// What the oracle lets pass is a statement about the product, so the manual must make it too.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import * as waits from '../../src/model/longest-waits.ts'
import { minute, second } from '../../src/model/time/instant.ts'
import { isOrdinaryNight } from './complexity.ts'
import { generateScenario } from './generate.ts'
import { type Allowance, allowances } from './oracle/allowances.ts'

const guarantees = readFileSync(join(import.meta.dirname, '../../docs/reference/guarantees.md'), 'utf8')
const [delays = '', exceptions = ''] = guarantees.split('\n## Exceptions\n')

test.each<[string, Allowance]>(Object.entries(allowances))('"%s" is a row of the guarantees', (_, allowance) => {
  const [table, number] = allowance.row.split(' ')
  const row = (table === 'delay' ? delays : exceptions).split('\n').find((line) => line.startsWith(`| ${number} |`))
  expect(row).toContain(allowance.says)
  if (table === 'exception') expect(row?.includes("| Alertmanager's |")).toBe(allowance.isAlertmanagers === true)
})

test('a third of the seeds are ordinary nights', () => {
  const nights = Array.from({ length: 90 }, (_, seed) => generateScenario(seed)).filter(isOrdinaryNight)
  expect(nights.length).toBeGreaterThanOrEqual(30)
})

test.each<readonly [number, string]>([
  [5, `${(1.5 * waits.maxBackoff) / second} seconds, or ${waits.retryInterval / minute} minutes`],
  [6, `${waits.maxPause / second} seconds after its last refusal, or ${waits.connectionRatePause / minute} minutes`],
  [
    7,
    `${waits.slowAfter / second} seconds per 64 stuck messages ahead of it (mail: ${waits.slowMailAfter / second} seconds`,
  ],
  ...[10, 11, 12].map((row) => [row, `${waits.maxResendWait / minute} minutes`] as const),
  [13, `${waits.maxHeadStart / second} seconds`],
  [17, `${waits.maxRejoinWait / second} seconds`],
])('delay %i has the time that the server uses', (number, time) => {
  expect(delays.split('\n').find((line) => line.startsWith(`| ${number} |`))).toContain(`| ${time}`)
})
