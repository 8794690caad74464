// Recognises files that are not a configuration of Alertmanager, such as a configuration of Prometheus, or that only
// contain one, such as a Kubernetes Secret.

import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { outsideTexts } from './outside-texts.ts'

interface Kind {
  /** A key at the top level that only this kind of file has. */
  readonly key: RegExp
  readonly message: string
  readonly hint: string
}

const kinds: readonly Kind[] = [
  {
    key: /^(?:scrape_configs|rule_files|scrape_config_files|remote_write)$/,
    message: 'this is the configuration of Prometheus',
    hint: 'This file is for Prometheus. Tocsin needs its own file, with a route and receivers.',
  },
  {
    key: /^groups$/,
    message: 'this is a file of alerting rules',
    hint: 'This file is for Prometheus: add it to rule_files in prometheus.yml. Tocsin needs its own file, with a route and receivers.',
  },
  {
    key: /^tls_client_config$/,
    message: 'this is a TLS configuration of a cluster',
    hint: 'Pass it as --cluster.tls-config.',
  },
  {
    key: /^(?:tls_server_config|http_server_config|basic_auth_users)$/,
    message: 'this is a web configuration',
    hint: 'Pass it as --web.config.file.',
  },
  {
    key: /^alertmanager_config$/,
    message: 'this is a configuration for Mimir or Cortex, which contains one for Tocsin',
    hint: 'Put the contents of alertmanager_config in a separate file.',
  },
  {
    key: /^(?:contactPoints|policies|muteTimes)$/,
    message: 'this is a provisioning file of Grafana',
    hint: 'This file is for Grafana. Tocsin needs its own file, with a route and receivers.',
  },
  {
    key: /^alertmanager$/,
    message: 'these are the values of a Helm chart',
    hint: 'Put the alertmanager.config section in a separate file.',
  },
  {
    key: /^services$/,
    message: 'this is a Docker Compose file',
    hint: 'This file is for Docker Compose. Tocsin needs its own file, with a route and receivers.',
  },
]

/**
 * Describes what kind of file this is, if it is not a configuration of Alertmanager. Returns undefined for an unknown
 * kind of file, and for a file with a `route`, which every configuration has.
 */
export function findForeignFile(text: string): Finding | undefined {
  const keys = [...outsideTexts(text).matchAll(/^([A-Za-z_]\w*):/gm)].map(({ 1: name = '', index }) => ({
    name,
    index,
  }))
  if (keys.some(({ name }) => name === 'route')) return undefined
  const kubernetesKind = keys.find(({ name }) => name === 'kind')
  if (kubernetesKind !== undefined && keys.some(({ name }) => name === 'apiVersion')) {
    return describeKubernetesObject(text, kubernetesKind.index)
  }
  for (const { key, message, hint } of kinds) {
    const found = keys.find(({ name }) => key.test(name))
    if (found !== undefined)
      return { range: { start: found.index, end: found.index + found.name.length }, message, hint }
  }
  return undefined
}

/** @param start the offset of the key `kind` */
function describeKubernetesObject(text: string, start: number): Finding {
  const line = text.slice(start).split('\n', 1)[0] ?? ''
  const kind = /^kind: *["']?(\w+)/.exec(line)?.[1] ?? 'object'
  const name = /^metadata:(?:\n .*)*?\n +name: *["']?([\w.-]+)/m.exec(text)?.[1] ?? 'NAME'
  const range = { start, end: start + line.trimEnd().length }
  if (kind === 'AlertmanagerConfig') {
    return {
      range,
      message: 'this is an AlertmanagerConfig, which only the Prometheus Operator reads',
      hint: 'Check the configuration that the Operator generates from it. It is in the Secret alertmanager-NAME-generated.',
    }
  }
  const entry = /^ +["']?([\w.-]+\.ya?ml)["']?:/m.exec(text)
  if ((kind !== 'Secret' && kind !== 'ConfigMap') || entry === null) {
    return {
      range,
      message: `this is a Kubernetes ${kind}`,
      hint: 'This file is for Kubernetes. Tocsin needs its own file, with a route and receivers.',
    }
  }
  const key = entry[1] ?? ''
  const command = `kubectl get ${kind.toLowerCase()} ${name} -o jsonpath='{.data.${key.replaceAll('.', '\\.')}}'`
  return {
    range: { start: entry.index + entry[0].indexOf(key), end: entry.index + entry[0].indexOf(key) + key.length },
    message: `this is a Kubernetes ${kind}, which contains a configuration`,
    hint: `Put the contents of ${key} in a separate file: ${command}${kind === 'Secret' ? ' | base64 -d' : ''}`,
  }
}
