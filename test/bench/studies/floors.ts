// Lower bounds: what Node.js and the libraries need for Tocsin's work without any code of Tocsin.

import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import Database from 'better-sqlite3'
import { nodeExecutable } from '../../support/processes/alert-router.ts'
import { startProcess } from '../../support/processes/child-process.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { Connection } from '../load/connection.ts'
import { type Load, send } from '../load/load.ts'
import { alertBatches } from '../load/prometheus-alerts.ts'
import { getRequest, postRequest } from '../load/request.ts'
import { silenceRequests } from '../load/silence-requests.ts'
import type { RunOptions } from '../rounds.ts'
import type { CpuMeasure, Figure, Form, Unit } from '../scenario.ts'
import { routesConfiguration } from '../scenarios/routes.ts'
import { monotonic, sleepUntil } from '../stage/monotonic.ts'
import { withPollers } from '../stage/pollers.ts'
import { CpuMeter, memory } from '../stage/process-figures.ts'
import type { BareMode } from '../stage/processes/bare-server.ts'
import { announced, readyTime } from '../stage/ready-time.ts'
import { openSink } from '../stage/sink.ts'
import { median, percentile } from '../statistics.ts'

/** One line of the table. */
export interface Floor extends Figure {
  readonly title: string
  readonly unit: Unit
  readonly cpuPer?: CpuMeasure['per']
  /** The scenario that this is the lower bound for. */
  readonly scenario: string
}

interface Size {
  readonly starts: number
  readonly alerts: number
  readonly listed: number
  readonly notifications: number
  readonly rows: number
  readonly kept: number
  /** How long a steady load lasts. */
  readonly seconds: number
}

const sizes: Readonly<Record<Form, Size>> = {
  full: { starts: 5, alerts: 60_000, listed: 10_000, notifications: 300, rows: 10_000, kept: 100_000, seconds: 6 },
  short: { starts: 2, alerts: 5_000, listed: 1_000, notifications: 30, rows: 1_000, kept: 10_000, seconds: 1 },
}

const project = join(import.meta.dirname, '../../..')

const count = (number: number): string => number.toLocaleString('en')

export async function measureFloors({ form, programs, progress, interrupted }: RunOptions): Promise<readonly Floor[]> {
  const node = programs.get('tocsin')?.find((word) => word === nodeExecutable)
  if (node === undefined) throw new Error('it is Tocsin of which the floors are measured')
  const size = sizes[form]
  const floors: Floor[] = []
  const studies = [
    bareStart,
    bareMemory,
    bareRows,
    bareIngest,
    bareAnswer,
    barePolling,
    bareNotification,
    bareGroupWait,
    bareSending,
    bareSilences,
    bareReload,
  ]
  for (const study of studies) {
    interrupted.throwIfAborted()
    floors.push(...(await study(node, size)))
    progress(`floors: ${floors.at(-1)?.title} ${floors.at(-1)?.value.toPrecision(4)} ${floors.at(-1)?.unit}`)
  }
  return floors
}

async function bareStart(node: string, { starts }: Size): Promise<readonly Floor[]> {
  const program = "require('node:http').createServer((_, answer) => answer.end()).listen(process.argv[1], '127.0.0.1')"
  const times: number[] = []
  const resident: number[] = []
  for (let start = 0; start < starts; start++) {
    const port = await freePort()
    await using child = startProcess(announced([node, '-e', program, `${port}`]))
    times.push(await readyTime(child, port))
    await sleep(500)
    resident.push(memory(child.pid).resident / 2 ** 20)
  }
  return [
    { title: 'an HTTP server of Node.js: ready', scenario: 'ready', unit: 'ms', value: median(times) },
    { title: 'an HTTP server of Node.js: RSS', scenario: 'memory', unit: 'MiB', value: median(resident) },
  ]
}

async function bareMemory(node: string, { kept }: Size): Promise<readonly Floor[]> {
  await using folder = await scratchDirectory()
  await using server = await bareServer(node, 'keep', join(folder.path, 'alerts'))
  await send({ port: server.port, requests: alertBatches({ count: kept, batchSize: 256 }) })
  const title = `${count(kept)} alerts, kept as JSON.parse returns them: RSS`
  return [{ title, scenario: 'memory', unit: 'MiB', value: server.resident() / 2 ** 20 }]
}

async function bareRows(node: string, { starts, rows }: Size): Promise<readonly Floor[]> {
  await using folder = await scratchDirectory()
  const path = join(folder.path, 'rows.db')
  fillRows(path, rows)
  const program = `
    const file = new (require('better-sqlite3'))(process.argv[1])
    for (const { value } of file.prepare('SELECT value FROM rows').iterate()) JSON.parse(value)
    console.log('read')`
  const times: number[] = []
  for (let start = 0; start < starts; start++) {
    await using child = startProcess(announced([node, '-e', program, path]), { cwd: project })
    await child.printed(/^about to exec$/m)
    const begun = monotonic()
    await child.printed(/^read$/m)
    times.push(monotonic() - begun)
  }
  const title = `a start of Node.js that reads ${count(rows)} rows from SQLite and parses them with JSON.parse`
  return [{ title, scenario: 'ready-silences', unit: 'ms', value: median(times) }]
}

/** About the length of a silence on disk. */
function fillRows(path: string, rows: number): void {
  const file = new Database(path)
  file.exec('CREATE TABLE rows (value TEXT)')
  const insert = file.prepare('INSERT INTO rows VALUES (?)')
  const texts = Array.from({ length: rows }, (_, row) => {
    const time = new Date(Date.now() + row).toISOString()
    const matchers = ['alertname', 'pod'].map((name) => ({ type: '=', name, value: `checkout-backend-${row}` }))
    return JSON.stringify({
      id: randomUUID(),
      matchers,
      startsAt: time,
      endsAt: time,
      updatedAt: time,
      comment: 'Known',
    })
  })
  file.transaction(() => {
    for (const text of texts) insert.run(text)
  })()
  file.close()
}

async function bareIngest(node: string, { alerts }: Size): Promise<readonly Floor[]> {
  const floors: Floor[] = []
  for (const [batchSize, mode, work] of [
    [64, 'read', 'read'],
    [64, 'parse', 'read and parsed'],
    [64, 'keep', 'parsed, kept by fingerprint, appended to a file'],
    [1, 'keep', 'parsed, kept by fingerprint, appended to a file'],
  ] as const) {
    await using folder = await scratchDirectory()
    await using server = await bareServer(node, mode, join(folder.path, 'alerts'))
    const count = batchSize === 1 ? alerts / 4 : alerts
    const cold = { count: Math.round(count / 6), batchSize }
    const warm = { from: count, count, batchSize }
    const passes = { 'new, cold': cold, 'resent, cold': cold, new: warm, resent: warm }
    for (const [pass, batches] of Object.entries(passes)) {
      const rate = await rateOf(server, { requests: alertBatches(batches), units: batches.count })
      if (mode !== 'keep' && pass !== 'new') continue
      const title = `${batchSize} per request, ${pass}: ${work}`
      floors.push({ title, scenario: `ingest-${batchSize}`, unit: 'alerts/s', cpuPer: 'alert', ...rate })
    }
  }
  return floors
}

async function bareSilences(node: string, { rows }: Size): Promise<readonly Floor[]> {
  await using folder = await scratchDirectory()
  await using server = await bareServer(node, 'persist', join(folder.path, 'silences'))
  const floors: Floor[] = []
  for (const [pass, units] of Object.entries({ cold: rows / 10, warm: rows })) {
    const requests = silenceRequests({ count: units, matching: 0 })
    const rate = await rateOf(server, { requests, units, connections: 8 })
    const title = `a request that is parsed, appended to a file and synced, ${pass}`
    floors.push({ title, scenario: 'silences-made', unit: 'silences/s', cpuPer: 'silence', ...rate })
  }
  return floors
}

async function bareReload(node: string): Promise<readonly Floor[]> {
  await using server = await bareServer(node, 'parse YAML')
  const requests = Array.from({ length: 20 }, () => postRequest('/', routesConfiguration(1000)))
  const { latencies } = await send({ port: server.port, requests, connections: 1 })
  const title = 'parsing the text of 1,000 routes with the yaml package'
  return [{ title, scenario: 'reload', unit: 'ms', value: median(latencies.slice(10)) }]
}

async function bareSending(node: string): Promise<readonly Floor[]> {
  await using sink = await openSink()
  await using server = await bareServer(node, 'repeat', `${sink.url}/team`)
  const begun = monotonic()
  await send({ port: server.port, requests: alertBatches({ count: 2, batchSize: 2 }) }) // as long as a notification of one alert
  await sleep(2000)
  const from = monotonic()
  const before = server.cpu()
  await sleep(2000)
  const cpu = server.cpu() - before
  const to = monotonic()
  const arrivals = await sink.arrivals()
  const arrived = arrivals.filter(({ at }) => at >= from && at < to).length
  const p50Since = (start: number): number =>
    median(
      arrivals
        .filter(({ at }) => at >= start)
        .slice(0, 5000)
        .map(({ at }) => at - start),
    )
  return [
    ...Object.entries({ cold: begun, warm: from }).map(
      ([pass, start]): Floor => ({
        title: `5,000 POSTs of a prepared body with undici, ${pass}: p50`,
        scenario: 'notifications-due',
        unit: 'ms',
        value: p50Since(start),
      }),
    ),
    {
      title: 'POSTs of a prepared body with undici, over 64 connections',
      scenario: 'continuous-flushes',
      unit: 'notifications/s',
      value: (arrived * 1000) / (to - from),
      cpu: cpu / arrived,
      cpuPer: 'notification',
    },
  ]
}

/** Sends requests that contain this many units of work. Returns the units per second, and the CPU time for each. */
async function rateOf(
  server: BareServer,
  { units, ...load }: Omit<Load, 'port'> & { readonly units: number },
): Promise<Figure> {
  const before = server.cpu()
  const { seconds } = await send({ port: server.port, ...load })
  return { value: units / seconds, cpu: (server.cpu() - before) / units }
}

async function bareAnswer(node: string, { listed }: Size): Promise<readonly Floor[]> {
  const bytes = alertBatches({ count: listed, batchSize: listed })[0]?.length
  await using server = await bareServer(node, 'answer', `${bytes}`)
  using connection = await Connection.open(server.port)
  const ask = async (): Promise<number> => (await connection.request(getRequest('/'))).milliseconds
  for (let warmUp = 0; warmUp < 20; warmUp++) await ask()
  const before = server.cpu()
  const times: number[] = []
  for (let time = 0; time < 20; time++) times.push(await ask())
  return [
    {
      title: `a prepared response with the size of ${count(listed)} alerts`,
      scenario: 'reads-10k',
      unit: 'ms',
      value: median(times),
      cpu: (server.cpu() - before) / times.length,
      cpuPer: 'GET',
    },
  ]
}

async function barePolling(node: string, { listed, seconds }: Size): Promise<readonly Floor[]> {
  await using folder = await scratchDirectory()
  await using server = await bareServer(node, 'keep', join(folder.path, 'alerts'))
  const { port } = server
  const batches = alertBatches({ count: listed, batchSize: 64 })
  await send({ port, requests: batches })
  using connection = await Connection.open(port)
  const first = await connection.request(getRequest('/'))
  const perSecond = 100
  const requests = Array.from({ length: seconds * perSecond }, (_, i) => batches[i % batches.length] as Buffer)
  const { result } = await withPollers({ port, path: '/', clients: 4 }, () => send({ port, requests, perSecond }))
  return [
    {
      title: `${count(listed)} alerts, serialized with one call of JSON.stringify, cold`,
      scenario: 'reads-10k',
      unit: 'ms',
      value: first.milliseconds,
    },
    {
      title: 'POSTs that are parsed and looked up, while 4 clients poll a prepared response: p99',
      scenario: 'paced',
      unit: 'ms',
      value: percentile(result.latencies, 0.99),
    },
  ]
}

async function bareGroupWait(node: string, { seconds }: Size): Promise<readonly Floor[]> {
  await using sink = await openSink()
  await using server = await bareServer(node, 'forward later', `${sink.url}/team`)
  using connection = await Connection.open(server.port)
  const begun = monotonic()
  const due: number[] = []
  for (const request of alertBatches({ count: 40 * seconds, batchSize: 2 })) {
    await sleepUntil(begun + 50 * due.length)
    await connection.request(request)
    due.push(monotonic() + 1000)
  }
  await sleep(1200)
  const late = (await sink.arrivals()).map(({ at }, index) => at - (due[Math.floor(index / 10)] ?? Number.NaN))
  const passes = { cold: late.slice(0, late.length / 3), warm: late.slice(late.length / 3) }
  return Object.entries(passes).map(([pass, times]) => ({
    title: `ten timers that each POST a prepared body, ${pass}: from their time to the arrival, p99`,
    scenario: 'hanging-receiver',
    unit: 'ms',
    value: percentile(times, 0.99),
  }))
}

async function bareNotification(node: string, { notifications }: Size): Promise<readonly Floor[]> {
  await using sink = await openSink()
  await using server = await bareServer(node, 'forward', `${sink.url}/team`)
  using connection = await Connection.open(server.port)
  const sent: number[] = []
  for (const request of alertBatches({ count: 2 * notifications, batchSize: 1 })) {
    sent.push(monotonic())
    await connection.request(request)
    await sleep(20)
  }
  const arrivals = await sink.arrivals()
  const times = arrivals.map(({ at }, index) => at - (sent[index] ?? Number.NaN)).slice(notifications)
  return [
    {
      title: 'a request that is forwarded to the webhook: until it arrives, p50',
      scenario: 'notification-latency',
      unit: 'ms',
      value: median(times),
    },
  ]
}

interface BareServer extends AsyncDisposable {
  readonly port: number
  cpu(): number
  /** In bytes. */
  resident(): number
}

async function bareServer(node: string, mode: BareMode, detail = ''): Promise<BareServer> {
  const port = await freePort()
  const program = fileURLToPath(import.meta.resolve('../stage/processes/bare-server.ts'))
  const child = startProcess([node, program, `${port}`, mode, detail])
  await child.printed(/^listening$/m)
  const meter = new CpuMeter(child.pid)
  return {
    port,
    cpu: () => meter.seconds(),
    resident: () => memory(child.pid).resident,
    [Symbol.asyncDispose]: () => child[Symbol.asyncDispose](),
  }
}
