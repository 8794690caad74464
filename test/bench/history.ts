// Measures how long searches of a long history take, and how much space an entry needs:
//
//   node test/bench/history.ts             1,000,000 entries over 30 days
//   node test/bench/history.ts 50000       fewer entries
//
// Counts the CPU time of the thread, which is the time that a search takes on an idle machine. Exits with 1 if the 99th percentile of a search
// is above 300 ms.

import { HistoryDatabase } from '../../src/features/history/history-database.ts'
import type { HistoryEntry, HistoryQuery } from '../../src/features/history/history-entry.ts'
import { LabelSet } from '../../src/model/labels/label-set.ts'
import { day, hour, minute } from '../../src/model/time/instant.ts'
import { randomNumbers } from '../support/random.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { percentile } from './statistics.ts'

const count = Number(process.argv[2] ?? 1_000_000)
const maxTime = 300
const searchesOfEachKind = 100

const end = Date.UTC(2026, 0, 31)
const span = 30 * day
const random = randomNumbers(1)

const alerts = Array.from({ length: 20_000 }, (_, i) =>
  LabelSet.fromRecord({
    alertname: `Alert${i % 200}`,
    cluster: `cluster-${i % 7}`,
    instance: `host-${i % 3000}.example.org:9100`,
    job: `job-${i % 40}`,
    namespace: `namespace-${i % 150}`,
    pod: `pod-${i}-${(i * 7919) % 65_536}`,
    severity: ['critical', 'warning', 'info'][i % 3] ?? '',
    team: `team-${i % 25}`,
  }),
)
const payload = JSON.stringify({
  receiver: 'team-1',
  alerts: alerts.slice(0, 4).map((labels) => ({ status: 'firing', labels, annotations: { summary: 'x'.repeat(100) } })),
})

/** The story of one alert: it fires, its receiver is notified or not, and it resolves. */
function* story(at: number): Generator<Omit<HistoryEntry, 'id'>> {
  const labels = alerts[random(alerts.length)] as LabelSet
  const { fingerprint } = labels
  const team = labels.get('team')
  const group = { groupKey: `{}/{team="${team}"}:{alertname="${labels.get('alertname')}"}`, receiver: team }
  const known = [{ fingerprint }]
  const summary = `The value ${random(1000)} of ${labels.get('instance')} is above its limit`
  yield {
    at,
    kind: 'alert firing',
    alerts: [{ fingerprint, labels: { names: labels.names, values: labels.values } }],
    details: {
      startsAt: new Date(at).toISOString(),
      annotations: { summary, runbook: 'https://runbooks.example.org/x' },
    },
  }
  if (random(4) === 0) {
    const details = { reason: 'silenced', by: ['b8f4f6c6-35ba-4d3f-8a0e-2f2c0f0f1a5b'] }
    yield { at: at + minute, kind: 'alerts suppressed', ...group, alerts: known, details }
  } else if (random(50) === 0) {
    const details = { error: 'Post "<redacted>": connect ECONNREFUSED 10.0.0.1:443' }
    yield { at: at + minute, kind: 'attempt failed', ...group, integration: 'webhook[0]', alerts: known, details }
  } else {
    const details = { reason: 'new alerts added', attempts: 1 }
    const others = Array.from({ length: random(8) }, () => ({
      fingerprint: alerts[random(alerts.length)]?.fingerprint ?? '',
    }))
    const all = [...known, ...others]
    yield {
      at: at + minute,
      kind: 'notification sent',
      ...group,
      integration: 'webhook[0]',
      alerts: all,
      details,
      payload,
    }
    yield { at: at + 6 * minute, kind: 'notification unnecessary', ...group, integration: 'webhook[0]', alerts: all }
  }
  yield { at: at + hour, kind: 'alert resolved', alerts: known, details: { endsAt: new Date(at + hour).toISOString() } }
}

function write(database: HistoryDatabase): number {
  let id = 0
  let size = 0
  let entries: HistoryEntry[] = []
  while (id < count) {
    for (const entry of story(end - span + (span * id) / count)) entries.push({ ...entry, id: ++id })
    if (entries.length < 5000 && id < count) continue
    size = database.write({ entries, repetitions: [] }).size
    entries = []
  }
  return size
}

const pick = <T>(items: readonly T[]): T => items[random(items.length)] as T
const someAlert = (): LabelSet => pick(alerts)
const someTime = (): number => end - random(span)
const equals = (name: string, value: string) => ({ type: '=', name, value }) as const

const searches: Readonly<Record<string, () => Partial<HistoryQuery>>> = {
  'the newest entries': () => ({}),
  'a page in the middle': () => ({ before: { at: someTime(), id: 0 } }),
  'an alert': () => ({ fingerprint: someAlert().fingerprint }),
  'an alert until a time': () => ({ fingerprint: someAlert().fingerprint, to: someTime(), limit: 50 }),
  'a group': () => ({ groupKey: `{}/{team="team-${random(25)}"}:{alertname="Alert${random(200)}"}` }),
  'a group, and an alert that is not in it': () => ({
    groupKey: `{}/{team="team-1"}:{alertname="Alert1"}`,
    matchers: [equals('pod', 'none')],
  }),
  'a rare label': () => ({ matchers: [equals('pod', someAlert().get('pod'))] }),
  'a frequent label': () => ({ matchers: [equals('severity', 'critical')] }),
  'a frequent label and a kind': () => ({ matchers: [equals('team', 'team-3')], kinds: ['notification sent'] }),
  'a regular expression': () => ({ matchers: [{ type: '=~', name: 'instance', value: `host-${random(3000)}\\..*` }] }),
  'a matcher that nothing meets': () => ({ matchers: [{ type: '=~', name: 'instance', value: 'nowhere.*' }] }),
  'a word': () => ({ text: `host-${random(3000)}` }),
  'a frequent word': () => ({ text: 'limit' }),
  'a word that does not occur': () => ({ text: 'kangaroo' }),
  failures: () => ({ kinds: ['attempt failed', 'notification failed'] }),
  'a receiver on a day': () => {
    const from = someTime()
    return { receiver: `team-${random(25)}`, from, to: from + day }
  },
}

/** The CPU time of this process, in milliseconds. */
function cpuTime(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

await using scratch = await scratchDirectory()
using database = new HistoryDatabase({
  path: `${scratch.path}/history.db`,
  retention: 1e13,
  maxSize: 1e12,
  clock: { now: cpuTime },
})
const size = write(database)
const perEntry = cpuTime() / count
console.log(`${count} entries: ${Math.round(size / count)} bytes and ${Math.round(perEntry * 1000)} µs each`)

function measure(name: string, run: () => number): void {
  const times: number[] = []
  let found = 0
  for (let i = 0; i < searchesOfEachKind; i++) {
    const before = cpuTime()
    found += run()
    times.push(cpuTime() - before)
  }
  const [middle, last] = [percentile(times, 0.5), percentile(times, 0.99)]
  console.log(
    `${name}: p50 ${middle.toFixed(1)} ms, p99 ${last.toFixed(1)} ms, ${Math.round(found / times.length)} entries`,
  )
  if (last > maxTime) process.exitCode = 1
}

for (const [name, query] of Object.entries(searches)) {
  measure(name, () => database.search({ limit: 100, ...query() }).entries.length)
}
measure('the summary of a day', () => database.summarize({ from: end - day, to: end }).notifications.length)
