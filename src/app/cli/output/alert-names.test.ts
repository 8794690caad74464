import { expect, test } from 'vitest'
import { labelChooser } from './alert-names.ts'

const exporter = { alertname: 'Crash', job: 'kube-state-metrics', instance: '10.0.3.7:8080' }

function textsOf(sets: readonly Record<string, string>[], options = {}): readonly string[] {
  const alerts = sets.map((labels) => ({ labels }))
  return alerts.map(labelChooser(alerts, options)).map((labels) => labels.join(' '))
}

test("a pod stays although the first alert is about the exporter's own", () => {
  const sets = [
    { ...exporter, namespace: 'monitoring', pod: 'kube-state-metrics-6d7-abc' },
    { ...exporter, namespace: 'checkout', pod: 'checkout-1' },
  ]
  expect(textsOf(sets)[1]).toBe('pod=checkout-1 namespace=checkout')
})

test('a minor label appears only if nothing else tells two alerts apart', () => {
  const sets = ['1', '2'].map((uid) => ({ ...exporter, pod: 'web-0', uid }))
  expect(textsOf(sets)).toEqual(['pod=web-0 uid=1', 'pod=web-0 uid=2'])
  expect(textsOf(sets.slice(1))).toEqual(['pod=web-0'])
})

test('an alert of a partial list keeps the labels that may tell it from others', () => {
  const labels = { ...exporter, pod: 'rabbit-0', vhost: 'orders', uid: '1' }
  expect(textsOf([labels], { isPartial: true })).toEqual(['pod=rabbit-0 vhost=orders'])
})

test.each([
  [{ namespace: 'databases', pod: 'orders-pg-exporter-h2x7q' }, 'pod=orders-pg-exporter-h2x7q'],
  [{ job: 'node-exporter', service: 'stack-node-exporter', namespace: 'monitoring' }, 'service=stack-node-exporter'],
])('an alert about an exporter keeps its subject: %j', (labels, subject) => {
  for (const isPartial of [false, true])
    expect(textsOf([{ alertname: 'Down', cluster: 'prod-eu', ...labels }], { isPartial })[0]).toContain(subject)
})

test.each([
  { pod: 'kube-state-metrics-6d7', container: 'kube-state-metrics', service: 'kube-state-metrics' },
  { pod: 'quota-exporter-6d7', container: 'quota-exporter', service: 'quota-exporter', job: 'quota-exporter' },
])('a rule that only ignores the address is not about the pod that was scraped: %j', (scraped) => {
  const labels = { alertname: 'KubeQuotaExceeded', namespace: 'pay', resource: 'pods', ...scraped }
  expect(textsOf([labels], { isPartial: true })).toEqual(['namespace=pay resource=pods'])
})

test("a job keeps its namespace although the first alert is the node exporter's", () => {
  const sets = [
    { alertname: 'TargetDown', job: 'node-exporter', service: 'stack-node-exporter', namespace: 'monitoring' },
    { alertname: 'TargetDown', job: 'api', namespace: 'shop' },
  ]
  expect(textsOf(sets)[1]).toBe('job=api namespace=shop')
})
