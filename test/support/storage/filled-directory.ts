// The data directory of a killed server with much state.

import { cp, mkdir } from 'node:fs/promises'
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

export interface Contents {
  readonly alerts: number
  /** The number of groups of these alerts. */
  readonly groups: number
  readonly silences: number
}

/** No group of a filled directory flushes during a test. */
export const startConfiguration = `
route: { receiver: none, group_by: [group], group_wait: 1h, group_interval: 1h, repeat_interval: 4h }
receivers: [{ name: none }]
`

/** Creates a data directory as after a SIGKILL, by copying it while it is in use. */
export async function fillDirectory(directory: string, { alerts, groups, silences }: Contents): Promise<void> {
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
