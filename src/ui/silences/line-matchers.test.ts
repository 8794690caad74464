import { expect, test } from 'vitest'
import { parseMatchers } from '../../model/matchers/matcher-parser.ts'
import { lineMatchers } from './line-matchers.ts'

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
