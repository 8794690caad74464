import { expect, test } from 'vitest'
import { sampleAlert } from '../../../test/support/delivery.ts'
import type { Alert } from '../../model/alert.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { parseMatchers } from '../../model/matchers/matcher-parser.ts'
import { minute } from '../../model/time/instant.ts'
import { Inhibitor } from './inhibitor.ts'
import type { InhibitRule } from './rule-schema.ts'

const now = Date.UTC(2026, 0, 5)

function alert(labels: Record<string, string>, endsIn = 5 * minute): Alert {
  const time = (at: number) => ({ at, text: new Date(at).toISOString() })
  return sampleAlert({
    labels: LabelSet.fromRecord(labels),
    startsAt: time(now - minute),
    endsAt: time(now + endsIn),
    updatedAt: time(now),
  })
}

function rule(source: string, target: string, equal: string[] = []): InhibitRule {
  return {
    sourceMatchers: parseMatchers(source, 'fallback'),
    targetMatchers: parseMatchers(target, 'fallback'),
    equal,
  }
}

const severities = rule('severity="critical"', 'severity="warning"', ['cluster', 'service'])
const critical = { severity: 'critical', cluster: 'eu', service: 'db' }
const warning = { severity: 'warning', cluster: 'eu', service: 'db' }

const cases: readonly {
  name: string
  rules: InhibitRule[]
  sources: Alert[]
  target: Record<string, string>
  by: Alert | undefined
}[] = [
  { name: 'source fires', rules: [severities], sources: [alert(critical)], target: warning, by: alert(critical) },
  { name: 'no source', rules: [severities], sources: [], target: warning, by: undefined },
  { name: 'source resolved', rules: [severities], sources: [alert(critical, -1)], target: warning, by: undefined },
  {
    name: 'source resolves at this instant',
    rules: [severities],
    sources: [alert(critical, 0)],
    target: warning,
    by: undefined,
  },
  {
    name: 'an equal label differs',
    rules: [severities],
    sources: [alert({ ...critical, cluster: 'us' })],
    target: warning,
    by: undefined,
  },
  {
    name: 'an equal label is missing on one side',
    rules: [severities],
    sources: [alert({ severity: 'critical', cluster: 'eu' })],
    target: warning,
    by: undefined,
  },
  {
    name: 'an equal label is missing on both sides',
    rules: [severities],
    sources: [alert({ severity: 'critical', cluster: 'eu' })],
    target: { severity: 'warning', cluster: 'eu' },
    by: alert({ severity: 'critical', cluster: 'eu' }),
  },
  {
    name: 'values are compared one by one',
    rules: [severities],
    sources: [alert({ severity: 'critical', cluster: 'eud', service: 'b' })],
    target: warning,
    by: undefined,
  },
  {
    name: 'target matchers do not match',
    rules: [severities],
    sources: [alert(critical)],
    target: { ...warning, severity: 'info' },
    by: undefined,
  },
  {
    name: 'both alerts match both sides of the rule',
    rules: [rule('team="db"', 'team="db"')],
    sources: [alert({ team: 'db', n: '1' })],
    target: { team: 'db', n: '2' },
    by: undefined,
  },
  {
    name: 'the target matches both sides of the rule, the source only one',
    rules: [rule('team="db"', 'n="2"')],
    sources: [alert({ team: 'db', n: '1' })],
    target: { team: 'db', n: '2' },
    by: alert({ team: 'db', n: '1' }),
  },
  {
    name: 'a source that matches both sides does not hide one that matches only the source side',
    rules: [rule('team="db"', 'n="2"')],
    sources: [alert({ team: 'db', n: '1' }), alert({ team: 'db', n: '2' }, 10 * minute)],
    target: { team: 'db', n: '2' },
    by: alert({ team: 'db', n: '1' }),
  },
  {
    name: 'no source matchers: every other alert is a source',
    rules: [rule('', 'severity="warning"')],
    sources: [alert(warning), alert({ ...warning, n: '2' }), alert(critical)],
    target: warning,
    by: alert(critical),
  },
  {
    name: 'no source matchers: neither the alert itself nor another target is a source',
    rules: [rule('', 'severity="warning"')],
    sources: [alert(warning), alert({ ...warning, n: '2' })],
    target: warning,
    by: undefined,
  },
  {
    name: 'no matchers',
    rules: [rule('', '')],
    sources: [alert(critical)],
    target: warning,
    by: undefined,
  },
  {
    name: 'several sources: the one that has been firing longest',
    rules: [rule('severity="critical"', 'severity="warning"', ['cluster'])],
    sources: [
      alert({ ...critical, n: '1' }, -1),
      alert({ ...critical, n: '2' }),
      alert({ ...critical, n: '3' }, 9 * minute),
    ],
    target: warning,
    by: alert({ ...critical, n: '2' }),
  },
  {
    name: 'several rules: the first one decides',
    rules: [rule('n="1"', 'severity="warning"'), severities],
    sources: [alert(critical), alert({ n: '1' })],
    target: warning,
    by: alert({ n: '1' }),
  },
]

test.each(cases)('which alert inhibits the target: $name', ({ rules, sources, target, by }) => {
  const inhibitor = new Inhibitor(rules)
  for (const source of sources) inhibitor.alertChanged(source, now)
  const expected = by === undefined ? [] : [by.labels.fingerprint]
  expect(inhibitor.inhibitedBy(LabelSet.fromRecord(target), now)).toEqual(expected)
})

test('when a source resolves, another one with equal labels still inhibits', () => {
  const inhibitor = new Inhibitor([rule('severity="critical"', 'severity="warning"', ['cluster'])])
  const first = alert({ ...critical, n: '1' }, 9 * minute)
  const second = alert({ ...critical, n: '2' })
  inhibitor.alertChanged(first, now)
  inhibitor.alertChanged(second, now)
  inhibitor.alertChanged(alert({ ...critical, n: '1' }, -1), now)
  expect(inhibitor.inhibitedBy(LabelSet.fromRecord(warning), now)).toEqual([second.labels.fingerprint])
  expect(inhibitor.inhibitedBy(LabelSet.fromRecord(warning), now + 6 * minute)).toEqual([])
})

test('dropping resolved sources changes no result', () => {
  const inhibitor = new Inhibitor([severities])
  inhibitor.alertChanged(alert(critical), now)
  inhibitor.dropResolved(now + minute)
  expect(inhibitor.inhibitedBy(LabelSet.fromRecord(warning), now + minute)).toHaveLength(1)
  inhibitor.dropResolved(now + 6 * minute)
  expect(inhibitor.inhibitedBy(LabelSet.fromRecord(warning), now + minute)).toHaveLength(0)
})

test('the version grows when a result may change, but not when a source is resent, or a second one fires or resolves', () => {
  const inhibitor = new Inhibitor([severities])
  const second = { ...critical, n: '2' }
  const versions: number[] = []
  const look = (at: number) => versions.push(inhibitor.versionAt(at))
  look(now)
  inhibitor.alertChanged(alert(warning), now)
  look(now)
  inhibitor.alertChanged(alert(critical), now)
  look(now)
  inhibitor.alertChanged(alert(critical, 8 * minute), now)
  inhibitor.alertChanged(alert(second), now)
  inhibitor.alertChanged(alert(second, -1), now)
  look(now + minute)
  look(now + 8 * minute)
  expect(versions).toEqual([0, 0, 1, 1, 2])
})
