// Runs a server for a long time with 10,000 alerts a second, of which some resolve and others begin, and with a dead webhook.
// The load is constant, so the heap, the memory and the files must not keep growing.

import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { Connection } from '../load/connection.ts'
import { alertBatches } from '../load/prometheus-alerts.ts'
import { monotonic, sleepUntil } from '../stage/monotonic.ts'
import type { Server } from '../stage/server.ts'
import type { Stage } from '../stage/stage.ts'
import { median } from '../statistics.ts'

/** In bytes. */
export interface SoakSample {
  readonly second: number
  readonly heap: number
  readonly resident: number
  readonly files: number
}

export interface SoakResult {
  readonly minutes: number
  readonly alertsPerSecond: number
  /** The number of notifications that the working webhook received. */
  readonly notifications: number
  readonly samples: readonly SoakSample[]
  readonly faults: readonly string[]
}

const alive = 20_000
/** About half of the rate at which Tocsin can receive new alerts on two cores. */
const alertsPerSecond = 10_000
const batchSize = 64
/** The number of alerts that resolve each second. As many begin. */
const replacedPerSecond = 100
const sampleSeconds = 5

/** All retention periods are a twelfth of the run, so data expires many times before the end. */
export async function soak(
  stage: Stage,
  { minutes, progress }: { readonly minutes: number; readonly progress: (line: string) => void },
): Promise<SoakResult> {
  const kept = Math.max(20, Math.round((minutes * 60) / 12))
  const sink = await stage.sink()
  const configuration = `
route: { receiver: team, group_by: [alertname], group_wait: 1s, group_interval: 1m, repeat_interval: ${Math.round(kept / 2)}s }
receivers:
  - name: team
    webhook_configs: [{ url: '${sink.url}/team' }, { url: 'http://127.0.0.1:9/dead' }]
`
  const flags = [
    `--data.retention=${kept}s`,
    `--history.retention=${kept}s`,
    `--data.maintenance-interval=${Math.round(kept / 3)}s`,
    `--alerts.gc-interval=${Math.round(kept / 3)}s`,
  ]
  const server = await stage.start({ configuration, flags }, 'soak')
  const { path } = await stage.files(configuration, 'soak')
  const samples: SoakSample[] = []
  using connection = await Connection.open(server.port)
  const begun = monotonic()
  const startsAt = Date.now() - 60_000
  for (let second = 0; second < minutes * 60; second++) {
    for (const request of requestsOf(second, startsAt)) {
      const { status } = await connection.request(request)
      if (status !== 200) throw new Error(`POST was answered ${status}`)
    }
    if (second % sampleSeconds === 0) samples.push(await sample(server, { second, path }))
    if (second % 60 === 0) progress(`soak: minute ${second / 60} of ${minutes}, ${inShort(samples.at(-1))}`)
    await sleepUntil(begun + (second + 1) * 1000)
  }
  const notifications = (await sink.arrivals()).length
  const listed = (await server.read('/api/v2/alerts')).toString().split('"fingerprint":"').length - 1
  const faults = [
    ...(['heap', 'resident', 'files'] as const).map((what) => growthOf(what, samples)),
    listed > alive * 1.1 ? `${listed} alerts are listed, and ${alive} are alive` : undefined,
    notifications === 0 ? 'there were no notifications' : undefined,
    monotonic() - begun > minutes * 61_000 ? 'the server did not keep up with the load' : undefined,
  ]
  return { minutes, alertsPerSecond, notifications, samples, faults: faults.filter((fault) => fault !== undefined) }
}

/** Sends each firing alert every two seconds, and each resolved alert once more. */
function requestsOf(second: number, startsAt: number): readonly Buffer[] {
  const now = Date.now()
  const first = second * replacedPerSecond
  const turns = alive / alertsPerSecond
  return [
    ...alertBatches({
      from: first + (second % turns) * alertsPerSecond,
      count: alertsPerSecond - replacedPerSecond,
      batchSize,
      startsAt,
      endsAt: now + 240_000,
    }),
    ...alertBatches({
      from: first,
      count: replacedPerSecond,
      batchSize,
      startsAt,
      endsAt: now - 1,
    }),
  ]
}

async function sample(
  server: Server,
  { second, path }: { readonly second: number; readonly path: string },
): Promise<SoakSample> {
  const heap = (await server.metric('nodejs_heap_size_used_bytes')) ?? Number.NaN
  return { second, heap, resident: server.memory().resident, files: bytesIn(path) }
}

function bytesIn(folder: string): number {
  let bytes = 0
  for (const name of readdirSync(folder, { recursive: true })) {
    const stat = statSync(join(folder, String(name)), { throwIfNoEntry: false })
    if (stat?.isFile()) bytes += stat.size
  }
  return bytes
}

/** Returns a fault if the last quarter of the run is well above the second one. */
function growthOf(what: 'heap' | 'resident' | 'files', samples: readonly SoakSample[]): string | undefined {
  const quarter = samples.length / 4
  const early = median(samples.slice(quarter, 2 * quarter).map((each) => each[what]))
  const late = median(samples.slice(3 * quarter).map((each) => each[what]))
  if (late <= early * 1.15 + 4 * 1024 * 1024) return undefined
  return `${what} grew from ${mebibytes(early)} in the second quarter to ${mebibytes(late)} in the last`
}

function inShort(sample: SoakSample | undefined): string {
  if (sample === undefined) return ''
  return `heap ${mebibytes(sample.heap)}, resident ${mebibytes(sample.resident)}, files ${mebibytes(sample.files)}`
}

function mebibytes(bytes: number): string {
  return `${(bytes / 1024 / 1024).toFixed(1)} MiB`
}
