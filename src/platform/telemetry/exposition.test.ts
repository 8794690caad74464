import { expect, test } from 'vitest'
import { formatMetrics } from './exposition.ts'

test('writes help, type and samples, and escapes what the format asks for', async () => {
  const text = await formatMetrics([
    { name: 'a_total', help: 'A \\ and\na line.', type: 'counter', samples: () => [{ value: 1 }] },
    {
      name: 'b',
      help: 'Values.',
      type: 'gauge',
      samples: async () => [
        { labels: { x: 'a"b\\c\nd', y: '' }, value: 0.5 },
        { value: Number.POSITIVE_INFINITY },
        { value: Number.NEGATIVE_INFINITY },
        { value: Number.NaN },
      ],
    },
    { name: 'c', help: 'A sum.', type: 'summary', samples: () => [{ suffix: '_sum', value: 3 }] },
    { name: 'd', help: 'No samples.', type: 'counter', samples: () => [] },
  ])
  expect(text).toBe(`# HELP a_total A \\\\ and\\na line.
# TYPE a_total counter
a_total 1
# HELP b Values.
# TYPE b gauge
b{x="a\\"b\\\\c\\nd",y=""} 0.5
b +Inf
b -Inf
b NaN
# HELP c A sum.
# TYPE c summary
c_sum 3
# HELP d No samples.
# TYPE d counter
`)
})
