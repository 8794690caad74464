import { expect, test } from 'vitest'
import { lacksLabel, parseChips, parseTypedStrictly } from './chip.ts'
import { LabelVocabulary } from './vocabulary.ts'

const vocabulary = new LabelVocabulary(() => [{ alertname: 'tocsin alert failed', job: 'tocsin' }])
const refusal = [{ error: expect.stringContaining('This is a command') }]

test.each([
  'amtool silence add alertname=DiskFull instance=db-1 --duration=2h',
  'amtool silence add DiskFull -d 2h -c "new disks, at last"',
  "$ ./amtool --alertmanager.url=http://localhost:9093 silence add 'job=~db.*'",
  'kubectl exec alertmanager-0 -- amtool silence add job=node',
  'bin/tocsin silence add \\\n  job=node \\\n  -d 2h',
  '```sh\namtool silence add job=node\n```',
  'job=node --duration=2h',
])('%j is refused as a command', (text) => {
  const chips = parseTypedStrictly(text, vocabulary)
  expect(chips).toMatchObject(refusal)
  expect(chips.filter((chip) => lacksLabel(chip, vocabulary))).toEqual([])
})

test('a command that returns from the URL has the same error', () => {
  expect(parseChips('amtool silence add job=node --duration=2h')).toMatchObject(refusal)
})

test.each([
  ['tocsin', 'job="tocsin"'],
  ['tocsin alert failed', 'alertname="tocsin alert failed"'],
  ['job=tocsin alert = x', 'job="tocsin" alert="x"'],
  ['args=java --heap=2g', 'args="java --heap=2g"'],
  ['fix="amtool silence add --duration=2h"', 'fix="amtool silence add --duration=2h"'],
  [' - args = stress --duration=2h', 'args="stress --duration=2h"'],
  ['Labels:\n - job = node\nAnnotations:\n - fix = amtool silence add --duration=2h', 'job="node"'],
])('%j is read as %s', (text, expected) => {
  const matchers = parseTypedStrictly(text, vocabulary).map(({ matcher }) => matcher)
  expect(matchers.join(' ')).toBe(expected)
})
