import { expect, test } from 'vitest'
import { FlushBench, longName, slowPattern } from '../../../test/support/flushes.ts'
import { labelsOf } from '../../../test/support/named-alerts.ts'
import { noon } from '../../../test/support/times-of-day.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { CoordinatorOptions } from '../coordinator/coordinator.ts'

const withWorker: Partial<CoordinatorOptions> = {
  runComposeJob: async () => ({
    routeLabels: { labels: { names: ['summary'], values: ['from the worker'] }, failed: [] },
  }),
}
const template = '{{ len .Alerts }} for {{ .Receiver }}'

test.each<[string, string, Partial<CoordinatorOptions>, number, string]>([
  ['a plain label of a route stays as it is', 'plain', withWorker, 200_000, 'plain'],
  ["a template is rendered with the group's alerts", template, withWorker, 10, '2 for a'],
  ["a worker thread renders a route's label for large alerts", template, withWorker, 200_000, 'from the worker'],
  [
    "without worker threads, the main thread renders a route's label for large alerts",
    template,
    {},
    200_000,
    '2 for a',
  ],
])('%s', async (_, summary, options, size, expected) => {
  const bench = await FlushBench.start({ route: { labels: { summary } } }, options)
  await bench.post('A B', { annotations: LabelSet.fromRecord({ description: 'x'.repeat(size) }) })
  const labels = await bench.coordinator.current.routeLabels(bench.group(), noon)
  expect(labels.get('summary')).toBe(expected)
})

test('the rule that inhibits an alert is found', async () => {
  const inhibit_rules = ['RackDown', 'HostDown'].map((source) => ({
    source_matchers: [`alertname="${source}"`],
    target_matchers: ['alertname="A"'],
  }))
  const bench = await FlushBench.start({ inhibit_rules })
  await bench.post('HostDown')
  const { current, config } = bench.coordinator
  expect(current.findInhibitRule(labelsOf('A'), noon)).toBe(config.inhibitRules[1])
  expect(current.findInhibitRule(labelsOf('B'), noon)).toBeUndefined()
})

test('only a slow match has to be waited for, and only once', async () => {
  const { coordinator } = await FlushBench.start({ route: { routes: [{ matchers: [`alertname=~"${slowPattern}"`] }] } })
  const { current } = coordinator
  const long = [labelsOf(longName)]
  expect(current.computeSlowMatches([labelsOf('short')])).toBeUndefined()
  await expect(current.computeSlowMatches(long)).resolves.toBeUndefined()
  expect(current.computeSlowMatches(long)).toBeUndefined()
})
