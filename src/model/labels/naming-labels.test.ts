// People filter their mail by titles, so a row of these tables changes only with a line in the changelog.

import { expect, test } from 'vitest'
import { LabelSet } from './label-set.ts'
import { namingLabels } from './naming-labels.ts'

/** The labels of each alert as `name=value name=value`, the summary of the first, and the expected names. */
type Row = readonly [about: string, alerts: string | readonly string[], summary: string, expected: string]

function namesOf([, alerts, summary]: Row): string {
  const [first, ...others] = [alerts].flat().map((text) => ({
    labels: LabelSet.fromEntries(text.split(' ').map((pair) => pair.split('=') as [string, string])),
    annotations: LabelSet.fromRecord({ summary }),
  }))
  const { names, places } = namingLabels([first!, ...others])
  return [names.join(' '), places.length > 0 && `in ${places.join(' ')}`].filter(Boolean).join(' ')
}

const rules: readonly Row[] = [
  ['mostEvidentLabel', 'datname=orders job=postgres', 'orders has deadlocks', 'datname'],
  ['knownObject', 'datname=orders instance=db-1:9187', 'orders has deadlocks', 'datname instance'],
  ['machineInsteadOfService', 'service=ssh instance=web-1', 'ssh is down', 'instance'],
  [
    'addressOutsideKubernetes',
    'queue=mails instance=10.0.0.7:15692',
    'Full (instance 10.0.0.7:15692)',
    'queue instance',
  ],
  ['nameBesideAddress', 'instance=10.0.0.7:8080 name=redis', '', 'instance name'],
  ['mentionedNameOrId', 'host=pve-1 id=qemu/104', 'pve-1 cannot start qemu/104', 'host id'],
  ['distinguishingLabels', ['instance=db-1 mountpoint=/', 'instance=db-1 mountpoint=/var'], '', 'instance mountpoint'],
  ['knownPlaces', 'pod=api-0 namespace=shop cluster=eu-1', '', 'pod in namespace cluster'],
  ['noNamespaceForMachines', 'node=worker-1 namespace=monitoring cluster=eu-1', '', 'node in cluster'],
  ['anyLabelIfUnnamed', 'job=backup team=db', '', 'job team'],
  ['diskInsteadOfRegion', 'instance=db-1 mountpoint=/var region=eu env=prod', '', 'instance mountpoint in env'],
  ['labelForTheRest', ['cluster=eu-1 queue=mails', 'cluster=eu-1 team=db'], '', 'queue team in cluster'],
]

const stateMetrics = 'job=kube-state-metrics instance=10.42.0.9:8080 service=stack-kube-state-metrics endpoint=http'
const nodeExporter =
  'job=node-exporter instance=10.0.0.7:9100 namespace=monitoring pod=stack-node-exporter-x7k2p container=node-exporter service=stack-node-exporter'
const throttled = 'instance=10.0.0.7:10250 node=worker-1 service=stack-kubelet namespace=monitoring'

const usualAlerts: readonly Row[] = [
  [
    'KubePodCrashLooping',
    `${stateMetrics} namespace=shop pod=api-0 container=api reason=CrashLoopBackOff`,
    'Pod is crash looping.',
    'pod in namespace',
  ],
  [
    'KubePodNotReady',
    'job=kube-state-metrics namespace=shop pod=api-0',
    'Pod has been in a non-ready state.',
    'pod in namespace',
  ],
  ['KubePodNotReady of an exporter', 'namespace=databases pod=pg-exporter-0', '', 'pod in namespace'],
  [
    'KubeDeploymentReplicasMismatch',
    `${stateMetrics} namespace=shop deployment=api pod=stack-kube-state-metrics-0 container=kube-state-metrics`,
    '',
    'deployment in namespace',
  ],
  [
    'KubeJobFailed',
    `${stateMetrics} namespace=shop job_name=backup-2914 pod=stack-kube-state-metrics-0`,
    '',
    'job_name in namespace',
  ],
  ['KubeNodeNotReady', `${stateMetrics} namespace=monitoring node=worker-1 condition=Ready status=true`, '', 'node'],
  [
    'KubeQuotaExceeded',
    'namespace=shop resource=pods resourcequota=default pod=stack-kube-state-metrics-0 container=kube-state-metrics service=stack-kube-state-metrics',
    '',
    'in namespace',
  ],
  [
    'KubePersistentVolumeFillingUp',
    'job=kubelet instance=10.0.0.7:10250 node=worker-1 namespace=shop persistentvolumeclaim=data-db-0 service=stack-kubelet',
    '',
    'persistentvolumeclaim in namespace',
  ],
  ['CPUThrottlingHigh', `${throttled} pod=api-0 container=api`, '', 'pod in namespace'],
  [
    'CPUThrottlingHigh of an exporter',
    `${throttled} pod=stack-node-exporter-x7k2p container=node-exporter`,
    '',
    'pod in namespace',
  ],
  [
    "an exporter's alert with the team's service",
    'instance=10.0.0.7:9187 pod=pg-exporter-0 container=exporter service=billing',
    '',
    'instance',
  ],
  ['TargetDown', 'job=node-exporter namespace=monitoring service=stack-node-exporter', '', 'service'],
  ['Watchdog', 'severity=none', '', ''],
  ['NodeFilesystemAlmostOutOfSpace', `${nodeExporter} device=/dev/sda1 fstype=ext4 mountpoint=/`, '', 'instance'],
  [
    'NodeFilesystemAlmostOutOfSpace on two disks',
    [`${nodeExporter} mountpoint=/`, `${nodeExporter} mountpoint=/var`],
    '',
    'instance mountpoint',
  ],
  ['NodeSystemdServiceFailed', `${nodeExporter} name=cron.service state=failed`, '', 'instance name'],
  ['HostOutOfMemory', 'job=node instance=db-1:9100', 'Host out of memory (instance db-1:9100)', 'instance'],
  [
    'BlackboxProbeFailed',
    'job=blackbox instance=https://example.org',
    'Probe failed (instance https://example.org)',
    'instance',
  ],
  [
    'BlackboxProbeFailed in Kubernetes',
    'job=blackbox-exporter instance=https://example.org namespace=monitoring pod=blackbox-exporter-0 target=shop',
    '',
    'instance in namespace',
  ],
]

test.each([...rules, ...usualAlerts])('%s', (...row) => {
  expect(namesOf(row)).toBe(row[3])
})

const nodeExporterDown = 'job=node-exporter namespace=monitoring'
const onNode = 'node=worker-1 namespace=shop'

test.each<[about: string, alerts: readonly string[], summary: string, kept: readonly string[]]>([
  ["a job's namespace", [nodeExporterDown, 'job=api namespace=shop'], '', ['namespace']],
  ['a shared namespace', [nodeExporterDown, 'job=grafana namespace=monitoring'], '', ['namespace']],
  [
    'a namespace that the host makes needless',
    [`${nodeExporterDown} service=stack-node-exporter`, 'job=api namespace=shop service=api'],
    '',
    ['service', 'namespace'],
  ],
  ["a pod's namespace beside a node", [onNode, 'node=worker-2 namespace=shop pod=api-0'], '', ['namespace']],
  ['a place that one lacks', ['instance=db-1', 'instance=db-2 cluster=eu-1'], '', ['instance', 'cluster']],
  ['a region without a disk', ['instance=db-1 mountpoint=/ region=eu', 'instance=db-2 region=eu'], '', ['region']],
  ['a service without a machine', ['service=ssh instance=web-1', 'service=ssh instance=10.0.0.7'], 'ssh', ['service']],
  [
    "a pod beside the exporter's own",
    [`${stateMetrics} namespace=monitoring pod=kube-state-metrics-0`, `${stateMetrics} namespace=shop pod=api-0`],
    '',
    ['pod', 'namespace'],
  ],
  [
    "a node's address beside a pod",
    [nodeExporter, 'job=api instance=10.42.0.3:8080 namespace=shop pod=api-0'],
    '',
    ['instance', 'pod', 'namespace'],
  ],
])('whichever alert comes first, %s stays', (about, alerts, summary, kept) => {
  for (const order of [alerts, alerts.toReversed()])
    expect(namesOf([about, order, summary, '']).split(' ')).toEqual(expect.arrayContaining([...kept]))
})

test.each<Row>([
  ['node exporters', [nodeExporter, nodeExporter.replace('0.7', '0.8')], '', 'instance'],
  ['nodes', [`${stateMetrics} ${onNode}`, `${stateMetrics} node=worker-2 namespace=shop`], '', 'node'],
  [
    'disks',
    ['instance=db-1 mountpoint=/ region=eu', 'instance=db-2 mountpoint=/ region=eu'],
    '',
    'instance mountpoint',
  ],
])('a label goes if all alerts are about %s', (...row) => {
  expect(namesOf(row)).toBe(row[3])
})
