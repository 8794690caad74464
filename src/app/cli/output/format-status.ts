// The output of `config show` and `cluster show`, in the formats of amtool (cli/format).

import type { WireClusterStatus, WirePeer, WireStatus } from '../../../api/v2/schema.ts'
import { splitHostPort } from '../../../formats/go/host-port.ts'
import { alignColumns } from './align-columns.ts'
import { jsonLine, type OutputFlags } from './output-format.ts'

/** Formats the configuration of the server. The extended format adds its version. */
export function formatConfig(status: WireStatus, { output }: OutputFlags): string {
  if (output === 'json') return jsonLine(status)
  const { config, versionInfo, uptime } = status
  if (output === 'simple') return `${config.original}\n`
  const names = ['buildUser', 'goVersion', 'revision', 'version', 'branch', 'buildDate'] as const
  return [config.original, ...names.map((name) => `${name} ${versionInfo[name]}`), `uptime ${uptime}`, ''].join('\n')
}

/** Formats the state of the cluster. The extended format adds its instances. */
export function formatCluster(cluster: WireClusterStatus, { output }: OutputFlags): string {
  if (output === 'json') return jsonLine(cluster)
  const { status, name = '', peers } = cluster
  const state = `Cluster Status:\t${status}\nNode Name:\t${name}\n`
  if (output === 'simple') return alignColumns(state)
  const rows = peers.toSorted(compareAddresses).map(({ address, name }) => `${address}\t${name}\t\n`)
  return alignColumns(`${state}\nAddress\tName\n${rows.join('')}`)
}

/** Compares IP addresses by their numbers, and then ports. */
function compareAddresses(a: WirePeer, b: WirePeer): number {
  const x = splitHostPort(a.address)
  const y = splitHostPort(b.address)
  const byHost = x.host.localeCompare(y.host, 'en', { numeric: true })
  return byHost || Number(x.port) - Number(y.port)
}
