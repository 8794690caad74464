import { expect, test } from 'vitest'
import { deliveredAlert } from '../../../test/support/delivery.ts'
import { randomNumbers } from '../../../test/support/random.ts'
import { randomAlerts, randomLabels } from '../../../test/support/random-alerts.ts'
import type { Alert } from '../alert.ts'
import { commonTo, LabelSet } from '../labels/label-set.ts'
import { markups } from './markup.ts'
import { type MessageAlert, outlineOf } from './outline.ts'
import { briefly, writeText } from './outline-text.ts'
import { titleOf } from './title.ts'

function outline(
  alerts: readonly Alert[],
  groupLabels = LabelSet.empty,
  state = (_: number): Partial<MessageAlert> => ({}),
) {
  return outlineOf({
    alerts: alerts.map((alert, index) => ({ alert, status: 'firing', isNew: true, ...state(index) })),
    kind: 'group',
    reason: 'first notification',
    receiver: 'team',
    externalURL: 'http://am.example',
    groupLabels,
    now: alerts[0]?.startsAt.at ?? 0,
    zone: undefined,
  })
}

const objects = { job: 'kube-state-metrics', container: 'kube-rbac-proxy-main', instance: '10.42.1.3:8443' }
const exporter = (job: string) => ({ job, pod: `${job}-5d8f`, instance: 'db-7', namespace: 'orders' })

test.each<[Record<string, string>, string, string[], string]>([
  [exporter('postgres-exporter'), '', ['namespace'], 'Bad on db-7 in orders: 1 new'],
  [exporter('node-exporter'), '', ['namespace'], 'Bad on db-7: 1 new - namespace=orders'],
  [{ ...objects, persistentvolume: 'pv-1', phase: 'Failed' }, 'pv-1 is Failed', [], 'Bad on pv-1: 1 new'],
  [{ ...objects, lease: 'lock-1' }, 'lock-1 is stale (10.42.1.3:8443)', [], 'Bad on lease=lock-1: 1 new'],
  [{ ...objects, namespace: 'orders' }, 'The quota is full', [], 'Bad in orders: 1 new'],
  [{ job: 'ceph-nodes', instance: 'db-7' }, '', [], 'Bad on db-7: 1 new'],
  [{ broker_cluster: 'billing' }, 'The broker of billing is blocked', [], 'Bad on broker_cluster=billing: 1 new'],
  [{ shard: '3', instance: 'db-7' }, 'Shard 3 lags', [], 'Bad on shard=3, db-7: 1 new'],
  [{ vhost: 'billing', team: 'pay', severity: 'x' }, '', ['team'], 'Bad on vhost=billing: 1 new (x) - team=pay'],
  [{ env: 'live', environment: 'live' }, '', [], 'Bad in live: 1 new'],
  [{ pod: 'search-0', instance: '10.42.0.9:9363' }, 'Slow (instance 10.42.0.9:9363)', [], 'Bad on search-0: 1 new'],
  [exporter('node-exporter'), 'Flapping on node-exporter-5d8f', [], 'Bad on db-7: 1 new'],
  [{ pod: 'pg-exporter-h2x7q', namespace: 'orders' }, '', [], 'Bad on pg-exporter-h2x7q in orders: 1 new'],
  [{ job: 'node-exporter', service: 'stack-node-exporter' }, '', [], 'Bad on stack-node-exporter: 1 new'],
  [{ job: 'pg-exporter', cluster: 'eu' }, '', [], 'Bad on pg-exporter in eu: 1 new'],
  [{ job: 'kube-state-metrics', namespace: 'orders' }, '', [], 'Bad in orders: 1 new'],
  [{ pod: 'pg-exporter-h2x7q', instance: 'db-7' }, '', [], 'Bad on db-7: 1 new'],
  [{ job: 'node-exporter', pod: 'node-exporter-5d8f', node: 'db-7' }, '', [], 'Bad on db-7: 1 new'],
  [{ pod: 'probe-0', node: 'db-7' }, 'db-7 is hot', [], 'Bad on db-7: 1 new'],
  [{ instance: 'db-7', job: 'node', state: 'failed' }, 'A node has failed', [], 'Bad on db-7: 1 new'],
  [{ __alert_rule_uid__: 'be2y8m0', rulename: 'Slow checkout' }, '', [], 'Bad on Slow checkout: 1 new'],
  [
    { instance: 'db-7', device: 'md127', state: 'failed' },
    '',
    ['device', 'state'],
    'Bad on db-7: 1 new - device=md127, state=failed',
  ],
  [
    { instance: 'db-7', path: 'x'.repeat(90), device: 'md127' },
    '',
    ['device', 'path'],
    'Bad on db-7: 1 new - device=md127 (group ID)',
  ],
])('%j with the text "%s", grouped by %j', (labels, description, groupBy, title) => {
  const alert = deliveredAlert({ alertname: 'Bad', ...labels }, { annotations: { description } })
  expect(titleOf(outline([alert], alert.labels.only(groupBy))).replace(/group \w+/, 'group ID')).toBe(title)
})

test.each([
  [['warning', 'critical'], '1 new (critical), 1 still firing'],
  [['critical', 'info'], '1 new, 1 still firing (critical)'],
  [['P0', 'info'], '1 new, 1 still firing (P0)'],
  [['s1', 's4'], '1 new, 1 still firing (s1)'],
  [['odd', 'info'], '1 new, 1 still firing (odd)'],
])('the title of %j has the highest severity', (severities, counts) => {
  const alerts = severities.map((severity) => deliveredAlert({ alertname: 'Bad', severity }))
  expect(outline(alerts, LabelSet.empty, (index) => ({ isNew: index === 1 })).counts).toBe(counts)
})

test("Sloth's page comes before a warning, whatever its severity is called", () => {
  const alerts = [{ severity: 'warning' }, { severity: 'home', sloth_severity: 'page' }].map((labels) =>
    deliveredAlert(labels),
  )
  expect(outline(alerts)).toMatchObject({ severity: 'critical', counts: '2 new (1 home)' })
})

test.each([[['alertname']], [['namespace']], [['alertname', 'severity', 'endpoint', 'uid']], [undefined]])(
  'groups by %j have different titles, also in little room',
  (groupBy) => {
    const random = randomNumbers(2)
    const groups = new Map<string, string>()
    for (let round = 0; round < 500; round++) {
      const alert = deliveredAlert(randomLabels(random))
      const groupLabels = alert.labels.only(groupBy ?? alert.labels.names)
      for (const room of [60, 200]) {
        const title = titleOf(outline([alert], groupLabels), room)
        expect(groups.get(title) ?? String(groupLabels), title).toBe(String(groupLabels))
        groups.set(title, String(groupLabels))
      }
    }
  },
)

test('resolved alerts can be distinguished, with their places, and a short text has the labels of the group', () => {
  const random = randomNumbers(3)
  for (let round = 0; round < 1000; round++) {
    const alerts = randomAlerts(random)
    const groupLabels = commonTo(alerts.map(({ labels }) => labels))
    const resolved = outline(alerts, groupLabels, () => ({ status: 'resolved' }))
    const names = alerts.map((alert) =>
      briefly({ entry: resolved.entryOf(alert, 'resolved'), change: 'resolved' }, resolved, { room: 1000 }),
    )
    expect(new Set(names).size, names.join('; ')).toBe(alerts.length)
    const message = titleOf(resolved) + writeText(resolved, markups.plain, 1000).text
    const places = alerts.flatMap(({ labels }) => [labels.get('namespace'), labels.get('cluster')])
    const { values } = groupLabels.filter((name) => !name.startsWith('__'))
    expect([...values, ...places].filter((value) => !message.includes(value))).toEqual([])
  }
})

test('a long text is whole if there is room, and otherwise leaves room for the rest', () => {
  const summary = 'word '.repeat(400).trim()
  const long = outline([deliveredAlert({ alertname: 'Bad' }, { annotations: { summary, impact: 'None' } })])
  expect(writeText(long, markups.plain, 3000).text).toContain(summary)
  expect(writeText(long, markups.plain, 1000).text).toMatch(/^NEW Bad: (word ){120,}\.\.\. .*\nimpact: None\nSilence/)
})

test('a text of several lines begins on its own', () => {
  const alert = deliveredAlert({ alertname: 'Bad' }, { annotations: { description: 'cd /var/old\r\n  rm -r cache\n' } })
  expect(writeText(outline([alert]), markups.plain, 1000).text).toContain(')\ncd /var/old\n  rm -r cache\n')
})

test.each([
  ['The disk is full', '*NEW* critical db-1:9187 - The disk is full (since'],
  ['Run `df`', '*NEW* critical db-1:9187 - ``` Run `df` ``` (since'],
])("in Slack, Tocsin's own words stay outside the code of: %s", (summary, start) => {
  const alert = deliveredAlert(
    { alertname: 'Bad', severity: 'critical', instance: 'db-1:9187' },
    { annotations: { summary } },
  )
  expect(writeText(outline([alert]), markups.slack, 1000).text).toContain(start)
})
