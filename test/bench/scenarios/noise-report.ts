// How long the report on noisy alerts takes with a large history, and how long other clients wait meanwhile. Only
// Tocsin has it.

import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { HistoryDatabase } from '../../../src/features/history/history-database.ts'
import type { HistoryBatch, HistoryEntry } from '../../../src/features/history/history-entry.ts'
import type { WireReport } from '../../../src/features/report/schema.ts'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { day, hour, minute, second } from '../../../src/model/time/instant.ts'
import { dataDirectory } from '../../support/processes/alert-router.ts'
import { expectCount, type Scenario } from '../scenario.ts'
import { withProbes } from '../stage/probes.ts'

const sizes = { full: 1_000_000, short: 10_000 }
const entriesPerFiring = 6
const names = 50
const instances = 40
const periods = [
  { days: 7, query: '', keys: ['counts', 'replay'] },
  { days: 31, query: '&by=instance', keys: ['month', 'month replay'] },
]

const configuration = `
route: { receiver: hook, group_by: [alertname, instance], routes: [{ matchers: [alertname=Probe], receiver: none }] }
receivers: [{ name: none }, { name: hook, webhook_configs: [{ url: 'http://receiver.invalid' }] }]
`

export const noiseReport: Scenario = {
  name: 'report',
  title: `The report on a week and a month in which ${names} rules were short-lived`,
  maxRounds: 1,
  measures: (form) => [
    {
      key: 'counts',
      title: `counts of ${sizes[form].toLocaleString('en')} entries`,
      unit: 'ms',
      better: 'less',
      cpu: {},
    },
    { key: 'replay', title: 'the counts and one replay', unit: 'ms', better: 'less', cpu: {} },
    { key: 'month', title: 'counts of as many entries in a month, by instance', unit: 'ms', better: 'less', cpu: {} },
    { key: 'month replay', title: 'those counts and one replay', unit: 'ms', better: 'less', cpu: {} },
    { key: 'health', title: 'slowest /-/healthy meanwhile', unit: 'ms', better: 'less' },
  ],
  async round(stage) {
    if (stage.kind !== 'tocsin') return { figures: {}, faults: [] }
    const firings = Math.ceil(sizes[stage.form] / entriesPerFiring)
    const figures: Record<string, { value: number; cpu: number }> = {}
    const faults: (string | undefined)[] = []
    let health = 0
    for (const { days, query, keys } of periods) {
      const directory = `report-${days}`
      await writeHistory(dataDirectory(stage.kind, (await stage.files(configuration, directory)).path), firings, days)
      const server = await stage.start({ configuration, flags: ['--history.retention=40d'] }, directory)
      const { worst } = await withProbes(server, async () => {
        for (const [replays, key] of keys.entries()) {
          const startedAt = performance.now()
          const cpu = server.cpu()
          const { total, alerts }: WireReport = JSON.parse(
            String(await server.read(`/api/tocsin/v1/report?last=${days}d&replays=${replays}${query}`)),
          )
          figures[key] = { value: performance.now() - startedAt, cpu: server.cpu() - cpu }
          faults.push(expectCount('notifications', total.notifications, 2 * firings))
          faults.push(
            expectCount('saved', alerts[0]?.findings[0]?.saved ?? 0, replays * 2 * (Math.ceil(firings / names) - 1)),
          )
        }
      })
      health = Math.max(health, worst.health)
    }
    return { figures: { ...figures, health: { value: health } }, faults: faults.filter((fault) => fault !== undefined) }
  },
}

async function writeHistory(folder: string, firings: number, days: number): Promise<void> {
  await mkdir(folder, { recursive: true })
  using database = new HistoryDatabase({
    path: join(folder, 'history.db'),
    retention: 40 * day,
    maxSize: Number.MAX_SAFE_INTEGER,
    clock: Date,
  })
  database.writeAll(batches(firings, days))
}

/** Yields what a server records of each firing. */
function* batches(firings: number, days: number): Generator<HistoryBatch> {
  const length = days * day - 2 * hour
  const start = Date.now() - hour - length
  for (let index = 0; index < firings; index++) {
    const labels = LabelSet.fromRecord({
      alertname: `Rule${index % names}`,
      instance: `node-${Math.floor(index / names) % instances}`,
    })
    const at = start + Math.round((index * length) / firings)
    // The first firing of each rule is long. Otherwise, the report would advise nothing, because the rule would never
    // fire again.
    const longer = index < names ? 30 * minute : 0
    const endsAt = at + longer + 2 * minute
    const closedAt = at + longer + 330 * second
    const alerts = [{ fingerprint: labels.fingerprint, labels }]
    const details = { startsAt: new Date(at).toISOString(), endsAt: new Date(endsAt).toISOString() }
    const group = { groupKey: `{}:${labels}`, receiver: 'hook' }
    const sent = { kind: 'notification sent', ...group, integration: 'webhook[0]', alerts } as const
    const entries: readonly Omit<HistoryEntry, 'id'>[] = [
      { at, kind: 'alert firing', alerts, details },
      { at, kind: 'group opened', ...group },
      { at: at + 30 * second, ...sent, details: { reason: 'first notification', ended: [] } },
      { at: endsAt, kind: 'alert resolved', alerts, details },
      { at: closedAt, ...sent, details: { reason: 'all alerts resolved', ended: [labels.fingerprint] } },
      { at: closedAt, kind: 'group closed', ...group },
    ]
    yield {
      entries: entries.map((entry, offset) => ({ ...entry, id: index * entriesPerFiring + offset + 1 })),
      repetitions: [],
    }
  }
}
