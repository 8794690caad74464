// Three Tocsins with the flags that the usual installations of Alertmanager in Kubernetes have. Each runs in a network
// namespace of its own, as in a pod.

import { expect, test } from 'vitest'
import { addressOf, commandOn, createNamespaces, hasNamespaces, machines } from '../support/cluster/namespaces.ts'
import { serverCommand } from '../support/processes/alert-router.ts'
import { startProcess } from '../support/processes/child-process.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'

interface Installation {
  readonly name: string
  /** The host name of a pod. */
  readonly podName: (index: number) => string
  /** The flags of a pod, except for those that name files. */
  readonly flags: (podIp: string) => readonly string[]
}

const installations: readonly Installation[] = [
  {
    // pkg/alertmanager/statefulset.go (makeStatefulSetSpec) of prometheus-operator/prometheus-operator
    name: 'the Prometheus Operator',
    podName: (index) => `alertmanager-main-${index}.alertmanager-operated`,
    flags: (podIp) => [
      '--data.retention=120h',
      `--cluster.listen-address=[${podIp}]:9094`,
      '--web.listen-address=:9093',
      '--web.route-prefix=/',
      '--cluster.label=monitoring/main',
      '--cluster.reconnect-timeout=5m',
    ],
  },
  {
    // charts/alertmanager/templates/statefulset.yaml of prometheus-community/helm-charts
    name: 'the Helm chart',
    podName: (index) => `alertmanager-${index}.alertmanager-headless`,
    flags: (podIp) => [`--cluster.advertise-address=[${podIp}]:9094`, '--cluster.listen-address=0.0.0.0:9094'],
  },
]

test.for(installations)(
  'three instances find each other with the flags of $name',
  async ({ podName, flags }, { skip }) => {
    skip(!hasNamespaces(), 'network namespaces need root and iproute2')
    using _ = createNamespaces(podName)
    await using scratch = await scratchDirectory()
    await using stack = new AsyncDisposableStack()
    const configFile = await scratch.write(
      'alertmanager.yml',
      'route: { receiver: team }\nreceivers: [{ name: team }]\n',
    )
    const webConfigFile = await scratch.write('web-config.yaml', '{}\n')
    for (const machine of machines) {
      const command = commandOn(machine, [
        ...serverCommand,
        `--config.file=${configFile}`,
        `--web.config.file=${webConfigFile}`,
        `--storage.path=${scratch.path}/${machine}`,
        ...flags(addressOf(machine)),
        ...machines.map((peer) => `--cluster.peer=${podName(peer)}:9094`),
      ])
      stack.use(startProcess(command))
    }
    const clusterOf = async (address: string): Promise<unknown> => {
      const signal = AbortSignal.timeout(1000)
      const response = await fetch(`http://${address}:9093/api/v2/status`, { signal }).catch(() => undefined)
      const { cluster } = ((await response?.json()) ?? {}) as { cluster?: { status: string; peers: unknown[] } }
      return `${cluster?.status} ${cluster?.peers.length}`
    }
    await expect
      .poll(() => Promise.all(machines.map((machine) => clusterOf(addressOf(machine)))), { timeout: 20_000 })
      .toEqual(['ready 3', 'ready 3', 'ready 3'])
  },
)
