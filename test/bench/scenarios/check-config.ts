// How the time of check-config grows with the number of receivers, beside amtool's.

import { execFile } from 'node:child_process'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { defineScenario, type Figure } from '../scenario.ts'
import { monotonic } from '../stage/monotonic.ts'
import type { Stage } from '../stage/stage.ts'

interface Prepared {
  readonly command: readonly string[]
  readonly files: ReadonlyMap<number, string>
  readonly outputs: Map<number, string>
}

export const checkConfig = defineScenario<readonly number[], Prepared>({
  name: 'check-config',
  title: 'check-config with a route and a Slack receiver for each team, which has two templates',
  sizes: { full: [200, 2000], short: [5, 50] },
  measures: (counts) =>
    counts.map((count) => ({
      key: `${count}`,
      title: `check-config with ${count.toLocaleString('en')} receivers`,
      unit: 'ms',
      better: 'less',
    })),
  async prepare(stage, counts) {
    const files = new Map<number, string>()
    for (const count of counts) files.set(count, (await stage.files(configurationOf(count), `${count}`)).configFile)
    return { command: commandOf(stage), files, outputs: new Map() }
  },
  async run({ command: [program = '', ...parameters], files, outputs }) {
    const figures: Record<string, Figure> = {}
    for (const [count, file] of files) {
      const begun = monotonic()
      const { stdout } = await promisify(execFile)(program, [...parameters, 'check-config', file])
      figures[count] = { value: monotonic() - begun }
      outputs.set(count, stdout)
    }
    return figures
  },
  check: async ({ outputs }, counts) =>
    counts.map((count) => (outputs.get(count)?.includes(` ${count} receivers`) ? undefined : outputs.get(count))),
})

/** Returns Tocsin without the flags of a server, or the amtool that is installed beside Alertmanager. */
function commandOf({ kind, program }: Stage): readonly string[] {
  if (kind === 'tocsin') return program.slice(0, program.findIndex((word) => word.endsWith('.js')) + 1)
  return [join(dirname(program.at(-1) ?? ''), 'amtool')]
}

function configurationOf(count: number): string {
  const teams = Array.from({ length: count }, (_, index) => `team-${index}`)
  const receiverOf = (team: string): string => `
- name: ${team}
  slack_configs:
  - api_url: http://receiver.invalid/${team}
    channel: '#${team}'
    send_resolved: true
    title: '${team}: {{ .CommonLabels.alertname }}'
    text: 'For ${team}: {{ range .Alerts }}{{ .Annotations.summary }}{{ end }}'`
  return `route:
  receiver: team-0
  group_by: [alertname]
  routes:${teams.map((team) => `\n  - { receiver: ${team}, matchers: ['team="${team}"'] }`).join('')}
receivers:${teams.map(receiverOf).join('')}
`
}
