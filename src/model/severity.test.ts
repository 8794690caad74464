import { expect, test } from 'vitest'
import { LabelSet } from './labels/label-set.ts'
import { maybeSerious, rankOfValue, severityOf, valuesOfLevel } from './severity.ts'

const labelsOf = (severity: string) => LabelSet.fromRecord({ severity })

test.each([
  ['P0 P1 P2 P3 P4 P5'],
  ['s1 s2 s3 s4'],
  ['sev-0 SEV1 sev_2'],
  ['critical error high warning unheard-of info none'],
])('%s are in order', (values) => {
  const sorted = values.split(' ').toReversed()
  expect(sorted.sort((one, other) => rankOfValue(one) - rankOfValue(other)).join(' ')).toBe(values)
})

test.each([
  ['PAGE', 'critical', true],
  ['P0', 'critical', true],
  ['high', 'warning', true],
  ['s2', 'warning', false],
  ['s4', 'info', false],
  ['none', 'info', false],
  ['1', 'other', true],
  ['', 'other', false],
] as const)('"%s" has the level %s, in templates too', (value, level, isSerious) => {
  expect([severityOf(labelsOf(value)), maybeSerious(labelsOf(value))]).toEqual([level, isSerious])
  const levels = ['critical', 'warning', 'info'] as const
  expect(levels.find((each) => new RegExp(`^(${valuesOfLevel(each)})$`, 'i').test(value)) ?? 'other').toBe(level)
})
