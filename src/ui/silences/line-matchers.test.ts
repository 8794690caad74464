import { expect, test } from 'vitest'
import { parseMatchers } from '../../model/matchers/matcher-parser.ts'
import { coverageText, lineMatchers } from './line-matchers.ts'

test.each([
  [
    '{alertname="DiskFull",pod="node-exporter-bstsq",job="node-exporter",instance="db-1:9100",severity="warning"}',
    ['DiskFull', ['db-1:9100'], ['job', 'pod', 'severity']],
  ],
  ['{alertname=~"A|B",instance!="db-1"}', ['A, B', [], ['instance']]],
  ['{instance=~"db-.*",alertname!="Watchdog"}', ['', ['db-.*'], ['alertname']]],
  ['{instance=~"(db-10|db-2)(:[0-9]+)?"}', ['', ['db-2, db-10'], []]],
  ['{instance=~"db-1(:[0-9]+)?",instance=~"db-2(:[0-9]+)?"}', ['', ['db-1(:[0-9]+)?', 'db-2(:[0-9]+)?'], []]],
  ['{instance="db-1, db-2"}', ['', ['"db-1, db-2"'], []]],
])('%s', (text, expected) => {
  const { name, object, tags } = lineMatchers(parseMatchers(text, 'fallback'))
  expect([name, object.map(({ value }) => value), tags.map(({ name }) => name).sort()]).toEqual(expected)
})

test.each([
  ['{instance="db-9"}', 'Any alert'],
  ['{instance=~"db-9(:[0-9]+)?"}', 'Any port, any alert'],
  ['{instance=~"(db-1|db-2)([.:].+)?"}', '2 hosts, any port, any alert'],
  ['{instance=~"db-1|db-2(:[0-9]+)?"}', '2 hosts, any alert'],
  ['{instance=~"(db-1|db-2)(:[0-9]+)?",severity!="critical"}', '2 hosts, any port'],
  ['{namespace=~"shop|search"}', 'Any alert'],
  ['{namespace="shop",alertname!="Watchdog"}', ''],
])('%s covers "%s"', (text, expected) => {
  const matchers = parseMatchers(text, 'fallback')
  expect(coverageText(lineMatchers(matchers).object, matchers)).toBe(expected)
})
