// Measures the start of the built server on the data directory of a killed one.

import { cp, mkdir, readFile } from 'node:fs/promises'
import { AlertStore } from '../../../src/alerting/alerts/alert-store.ts'
import { SilenceStore } from '../../../src/alerting/silences/silence-store.ts'
import type { Alert } from '../../../src/model/alert.ts'
import { EventBus } from '../../../src/model/events/event-bus.ts'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { Matcher } from '../../../src/model/matchers/matcher.ts'
import { hour, minute } from '../../../src/model/time/instant.ts'
import { timestampOf } from '../../../src/model/time/timestamp.ts'
import { openSqliteStorage } from '../../../src/platform/storage/sqlite/sqlite-storage.ts'
import { ManualClock } from '../manual-clock.ts'
import { scratchDirectory } from '../scratch-directory.ts'
import { dataDirectory, type RouterKind, startRouterProcess } from './alert-router.ts'
import { freePort } from './free-port.ts'

export interface StartSetting {
  readonly alerts: number
  /** The number of groups of these alerts. */
  readonly groups: number
  readonly silences: number
}

/** In milliseconds. */
export interface StartTimes {
  readonly wall: number
  /** The CPU time of the process, in user and system mode. */
  readonly cpu: number
}

/** Starts a server once with this much state. */
export async function startRun(setting: StartSetting): Promise<StartTimes> {
  await using scratch = await scratchDirectory()
  await fillDirectory(dataDirectory('tocsin', scratch.path), setting)
  return await measureStart('tocsin', scratch.path, await scratch.write('alertmanager.yml', startConfiguration))
}

/** No group of a filled directory flushes during a test. */
export const startConfiguration = `
route: { receiver: none, group_by: [group], group_wait: 1h, group_interval: 1h, repeat_interval: 4h }
receivers: [{ name: none }]
`

/** Starts a server, waits until it is ready, and kills it. */
async function measureStart(kind: RouterKind, directory: string, configFile: string): Promise<StartTimes> {
  const port = await freePort()
  const begun = performance.now()
  await using child = startRouterProcess(kind, { configFile, directory, port })
  const isReady = (): Promise<boolean> =>
    fetch(`http://127.0.0.1:${port}/-/ready`).then(
      ({ status }) => status === 200,
      () => false,
    )
  while (!(await isReady())) {
    if (!child.running) throw new Error(child.output())
    await new Promise((resolve) => setTimeout(resolve, 2))
  }
  const wall = performance.now() - begun
  const [user = 0, system = 0] = (await readFile(`/proc/${child.pid}/stat`, 'utf8'))
    .split(' ')
    .slice(13, 15)
    .map(Number)
  return { wall, cpu: (user + system) * 10 }
}

/** Creates a data directory as after a SIGKILL, by copying it while it is in use. */
export async function fillDirectory(directory: string, { alerts, groups, silences }: StartSetting): Promise<void> {
  await using work = await scratchDirectory()
  const clock = new ManualClock(Date.now())
  const bus = new EventBus()
  await using storage = await openSqliteStorage({ directory: work.path, bus, clock })
  await using store = new AlertStore({ clock, bus, storage, gcInterval: 30 * minute, perAlertnameLimit: 0 })
  for (let from = 0; from < alerts; from += 500) {
    const some = Array.from({ length: Math.min(500, alerts - from) }, (_, index) => from + index)
    await store.put(some.map((number) => alertOf(number, `${number % groups}`, clock.now())))
  }
  const limits = { maxSilences: 0, maxSilenceSizeBytes: 0 }
  const silenceStore = new SilenceStore({ clock, bus, storage, limits, retention: 120 * hour })
  await silenceStore.importSilences(Array.from({ length: silences }, (_, number) => silenceOf(number, clock.now())))
  await mkdir(directory, { recursive: true })
  await cp(work.path, directory, { recursive: true })
}

function alertOf(number: number, group: string, now: number): Alert {
  return {
    labels: LabelSet.fromRecord({
      alertname: `Alert${number % 50}`,
      group,
      instance: `host-${number}.example:9100`,
      job: 'node',
      severity: 'warning',
    }),
    annotations: LabelSet.fromRecord({
      summary: `Something is wrong on host ${number}`,
      description: 'This text has about the length of the descriptions that people write for their alerting rules.',
    }),
    startsAt: timestampOf(now - minute),
    endsAt: timestampOf(now + 10 * hour),
    updatedAt: timestampOf(now),
    generatorURL: 'http://prometheus.example:9090/graph',
    timeout: false,
  }
}

function silenceOf(number: number, now: number): Parameters<SilenceStore['importSilences']>[0][number] {
  const id = `00000000-0000-4000-8000-${String(number).padStart(12, '0')}`
  const silence = {
    id,
    matchers: [new Matcher('=', 'instance', `quiet-${number}`), new Matcher('=~', 'alertname', 'Alert.+')],
    startsAt: timestampOf(now),
    endsAt: timestampOf(now + 10 * hour),
    updatedAt: timestampOf(now),
    createdBy: 'me',
    comment: `silence number ${number}`,
    annotations: LabelSet.fromRecord({}),
  }
  return { key: id, updatedAt: now, expiresAt: now + 130 * hour, silence }
}
