// Starts the real Prometheus with alerting rules.

import { dirname } from 'node:path'
import type { ScratchDirectory } from '../scratch-directory.ts'
import { type ChildProcess, startProcess } from './child-process.ts'
import { freePort } from './free-port.ts'
import { peer } from './peers.ts'

interface Prometheus extends AsyncDisposable {
  /** The samples of /metrics, by name with labels. */
  samples(): Promise<ReadonlyMap<string, number>>
  /** Evaluates an expression now. */
  query(expression: string): Promise<readonly { readonly labels: Record<string, string>; readonly value: number }[]>
}

/** Evaluates a list of rules, and sends their alerts to `target`. */
export async function startPrometheus(
  scratch: ScratchDirectory,
  { target, rule, interval = '1s' }: { readonly target: string; readonly rule: string; readonly interval?: string },
): Promise<Prometheus> {
  const rules = await scratch.write('rules.yml', `groups:\n  - name: e2e\n    rules:${rule}\n`)
  const config = await scratch.write(
    'prometheus.yml',
    `
global: { evaluation_interval: ${interval}, external_labels: { monitor: e2e } }
rule_files: ['${rules}']
alerting: { alertmanagers: [{ static_configs: [{ targets: ['${target}'] }] }] }
`,
  )
  return startPrometheusWith(config, await freePort())
}

/** Starts Prometheus with a configuration file. Its data goes beside that file. */
export async function startPrometheusWith(
  config: string,
  port: number,
  flags: readonly string[] = [],
): Promise<Prometheus> {
  const child: ChildProcess = startProcess([
    ...peer('prometheus'),
    `--config.file=${config}`,
    `--storage.tsdb.path=${dirname(config)}/tsdb`,
    `--web.listen-address=127.0.0.1:${port}`,
    '--rules.alert.resend-delay=2s',
    ...flags,
  ])
  await child.printed(/Server is ready to receive web requests/)
  return {
    async samples() {
      const text = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text()
      const lines = text.split('\n').filter((line) => line !== '' && !line.startsWith('#'))
      return new Map(
        lines.map((line) => {
          const space = line.lastIndexOf(' ')
          return [line.slice(0, space), Number(line.slice(space + 1))]
        }),
      )
    },
    async query(query) {
      const response = await fetch(`http://127.0.0.1:${port}/api/v1/query?${new URLSearchParams({ query })}`)
      const { data } = (await response.json()) as {
        data: { result: { metric: Record<string, string>; value: [number, string] }[] }
      }
      return data.result.map(({ metric, value }) => ({ labels: metric, value: Number(value[1]) }))
    },
    [Symbol.asyncDispose]: () => child[Symbol.asyncDispose](),
  }
}
