// Measures the built commands: 1,000 tests, and the simulation of a week with 100,000 events. Run `sh scripts/setup build` first.
//
//   node test/bench/simulation.ts [FOLDER]     With a folder, the files are written there, and stay.

import { execFileSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { parseConfig } from '../../src/alerting/config/config.ts'
import { HistoryDatabase } from '../../src/features/history/history-database.ts'
import type { EncodedBatch } from '../../src/features/history/history-entry.ts'
import { HistoryRecorder } from '../../src/features/history/history-recorder.ts'
import { decodeBatch } from '../../src/features/history/queue/batch-format.ts'
import { SimulatedServer } from '../../src/features/simulation/simulated-server.ts'
import { LabelSet } from '../../src/model/labels/label-set.ts'
import { day, hour } from '../../src/model/time/instant.ts'
import { serverCommand } from '../support/processes/alert-router.ts'
import { randomNumbers } from '../support/random.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { discardedHistory } from '../support/storage/history.ts'

const integrations = [
  { slack_configs: [{ api_url: 'http://slack.example', send_resolved: true }] },
  { pagerduty_configs: [{ routing_key: 'key' }] },
  { email_configs: [{ to: 'a@example.org', from: 'b@example.org', smarthost: 'mail.example.org:25' }] },
  { webhook_configs: [{ url: 'http://hook.example' }] },
]
const teams = Array.from({ length: 20 }, (_, index) => `team${index}`)
const config = stringify(
  {
    route: {
      receiver: 'team0',
      group_by: ['alertname'],
      routes: teams.map((team) => ({ matchers: [`team="${team}"`], receiver: team })),
    },
    inhibit_rules: [{ source_matchers: ['alertname="A0"'], target_matchers: ['alertname="A1"'], equal: ['team'] }],
    receivers: teams.map((name, index) => ({ name, ...integrations[index % integrations.length] })),
  },
  { aliasDuplicateObjects: false },
)

function testFile(): string {
  const tests = Array.from({ length: 1000 }, (_, index) => {
    const [alertname, team] = [`A${index}`, teams[index % teams.length]]
    return {
      alerts: [{ labels: { alertname, team }, until: '20m' }],
      silences: [{ at: '5m', matchers: [`team="${team}"`], for: '10m' }],
      expect: [{ at: '30s', receiver: team, alerts: [alertname], contains: [alertname] }],
    }
  })
  return stringify({ config_file: 'alertmanager.yml', tests })
}

/** Writes the history of 50,000 alerts, each of which fires for up to an hour. */
async function writeWeek(path: string): Promise<void> {
  const start = Date.now() - 7 * day + hour
  const server = await SimulatedServer.start({
    config: parseConfig(config, { file: '', mode: 'fallback' }),
    start,
    onAttempt: () => {},
  })
  const { clock, bus } = server
  const file = { path, retention: 30 * day, maxSize: 1e12 }
  using database = new HistoryDatabase({ ...file, clock })
  const store = {
    ...discardedHistory(file),
    write: async (batch: EncodedBatch) => database.write(decodeBatch(batch)),
  }
  // Without timers, the recorder only writes when it is flushed, and not once in each simulated second.
  const withoutTimers = { now: () => clock.now(), at: () => ({ cancel: () => {} }), onStep: () => {} }
  await using recorder = new HistoryRecorder({
    clock: withoutTimers,
    bus,
    store,
    configText: () => config,
    hasPayloads: false,
  })
  const random = randomNumbers(1)
  for (let index = 0; index < 50_000; index++) {
    await clock.advanceTo(start + index * 11_900 + random(11_900))
    const labels = LabelSet.fromRecord({
      alertname: `A${random(30)}`,
      team: `team${random(20)}`,
      instance: `host${index % 1000}`,
    })
    const annotations = LabelSet.fromRecord({ summary: `${random(100)} % used` })
    await server.postAlert({ labels, annotations, startsAt: clock.now(), endsAt: clock.now() + 1 + random(hour) })
    if (index % 500 === 0) await recorder.flush()
  }
  await clock.advance(1.25 * hour)
}

function measure(...argv: readonly string[]): void {
  const [program = '', ...args] = serverCommand
  const startedAt = performance.now()
  const output = execFileSync(program, [...args, ...argv], { encoding: 'utf8', stdio: 'pipe' })
  console.log(
    `${output.split('\n\n')[0]?.trimEnd()}\ntocsin ${argv[0]}: ${((performance.now() - startedAt) / 1000).toFixed(1)} s\n`,
  )
}

await using scratch = await scratchDirectory()
const [folder = scratch.path] = process.argv.slice(2)
mkdirSync(folder, { recursive: true })
writeFileSync(join(folder, 'alertmanager.yml'), config)
writeFileSync(join(folder, 'tests.yml'), testFile())
measure('test', join(folder, 'tests.yml'))
await writeWeek(join(folder, 'history.db'))
measure('simulate', `--config.file=${folder}/alertmanager.yml`, `--history.file=${folder}/history.db`, '--last=7d')
