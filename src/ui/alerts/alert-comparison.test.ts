import { expect, test } from 'vitest'
import { clusterAlerts } from '../../../test/support/kubernetes/cluster-alerts.ts'
import type { Labels } from '../filter/labels.ts'
import { compareAlerts } from './alert-comparison.ts'

test.each<[Labels[], string[]]>([
  [[{ alertname: 'A', instance: 'i', severity: 'x' }], ['i']],
  [[{ alertname: 'A', severity: 'x' }], ['']],
  [[{ instance: 'ip-10-20-4-69', pod: 'node-exporter-8ptwt', container: 'kube-rbac-proxy' }], ['ip-10-20-4-69']],
  [[{ job: 'kubelet', service: 'kubelet' }], ['kubelet']],
  [
    [{ job: 'kube-state-metrics', instance: '10.20.3.41:8443', container: 'kube-rbac-proxy-main', namespace: 'n' }],
    ['n'],
  ],
  [[{ constructor: 'c' }], ['constructor=c']],
  [
    [
      { zone: 'y', job: 'j', instance: 'h' },
      { zone: 'z', job: 'j', instance: 'i' },
    ],
    ['h zone=y', 'i zone=z'],
  ],
  [
    [
      { pod: 'p', prometheus: 'x' },
      { pod: 'p', prometheus: 'y' },
    ],
    ['prometheus=x', 'prometheus=y'],
  ],
  [
    [
      { pod: 'p', uid: '1' },
      { pod: 'q', uid: '2' },
    ],
    ['p', 'q'],
  ],
  [
    ['eu', 'us'].map((cluster) => ({ pod: `db-${cluster}`, node: `ip-10-142-33-17.${cluster}.internal`, cluster })),
    ['db-eu eu', 'db-us us'],
  ],
  [
    [{ pod: 'x' }, { node: 'x' }],
    ['pod=x', 'node=x'],
  ],
])('the lines of %j', (sets, expected) => {
  const alerts = sets.map((labels) => ({ labels }))
  const lines = alerts.map(compareAlerts(alerts).labelsOf)
  const texts = lines.map((line) =>
    line.map(({ name, short, isNameOptional }) => (isNameOptional ? short : `${name}=${short}`)).join(' '),
  )
  expect(texts).toEqual(expected)
})

const volumes = clusterAlerts.slice(0, 3)

test('the header has what all alerts share, and a line the rest', () => {
  const comparison = compareAlerts(volumes, { title: { alertname: '', cluster: '' }, hidden: ['job'] })
  expect(comparison.sharedLabels.flat()).toEqual(['namespace', 'orders'])
  expect(comparison.sharedText).toBe('A persistent volume is nearly full.')
})

test('the header claims nothing about alerts that the server has not sent', () => {
  expect(compareAlerts(volumes, { isPartial: true })).toMatchObject({ sharedLabels: [], sharedText: '' })
})
