// A disk that is full or read-only: the server reports it, refuses what it cannot write, still notifies, and recovers
// by itself.
// @module-tag root

import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { type AlertRouter, dataDirectory, startRouter } from '../support/processes/alert-router.ts'
import { type ScratchDirectory, scratchDirectory } from '../support/scratch-directory.ts'
import { openWebhookSink, type WebhookSink } from '../support/servers/webhook-sink.ts'
import { mountSmallDisk, type SmallDisk } from '../support/storage/small-disk.ts'

let stack: AsyncDisposableStack
let scratch: ScratchDirectory
let sink: WebhookSink
let disk: SmallDisk
let configFile: string

beforeEach(async () => {
  stack = new AsyncDisposableStack()
  scratch = stack.use(await scratchDirectory())
  sink = stack.use(await openWebhookSink())
  disk = stack.use(await mountSmallDisk(data()))
  configFile = await scratch.write(
    'alertmanager.yml',
    `
route: { receiver: team, group_by: [alertname], group_wait: 200ms, group_interval: 1s, repeat_interval: 4h }
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url}hook' }] }]
`,
  )
})
afterEach(() => stack.disposeAsync())

const data = (): string => dataDirectory('tocsin', scratch.path)

async function start(): Promise<AlertRouter> {
  return stack.use(await startRouter('tocsin', { configFile, directory: scratch.path }))
}

const at = (seconds: number): string => new Date(Date.now() + seconds * 1000).toISOString()

function fire(router: AlertRouter, alertname: string): Promise<Response> {
  return router.post('/api/v2/alerts', [{ labels: { alertname }, startsAt: at(0), endsAt: at(3600) }])
}

function silence(router: AlertRouter, comment: string): Promise<Response> {
  const matchers = [{ name: 'alertname', value: 'Nothing', isRegex: false, isEqual: true }]
  return router.post('/api/v2/silences', { matchers, startsAt: at(0), endsAt: at(3600), createdBy: 'me', comment })
}

async function comments(router: AlertRouter): Promise<readonly string[]> {
  return ((await router.get('/api/v2/silences')) as { comment: string }[]).map(({ comment }) => comment).sort()
}

async function alertNames(router: AlertRouter): Promise<readonly string[]> {
  const alerts = (await router.get('/api/v2/alerts')) as { labels: { alertname: string } }[]
  return alerts.map(({ labels }) => labels.alertname).sort()
}

async function problem(router: AlertRouter): Promise<string | undefined> {
  return ((await router.get('/api/tocsin/v1/operation')) as { storage: { problem?: string } }).storage.problem
}

async function failures(router: AlertRouter): Promise<number> {
  const text = await (await fetch(`${router.url}/metrics`)).text()
  const samples = text.split('\n').filter((line) => line.startsWith('tocsin_storage_failures_total{'))
  return samples.reduce((sum, line) => sum + Number(line.split(' ').at(-1)), 0)
}

const notifications = (alertname: string): number =>
  sink.arrivals.filter(({ payload }) => payload.groupLabels.alertname === alertname).length

/** The error has to say where the problem is, why, and what to do. */
async function expectRefusal(reply: Response, message: RegExp): Promise<void> {
  expect(reply.status).toBe(500)
  const text = await reply.text()
  expect(text).toMatch(message)
  expect(text).toContain(data())
}

test('a full disk: notifications are sent, unwritable changes are refused, and everything is written when there is space', async () => {
  const first = await start()
  expect((await fire(first, 'Before')).status).toBe(200)
  const before = (await (await silence(first, 'before')).json()) as { silenceID: string }
  await sink.waitFor(({ payload }) => payload.groupLabels.alertname === 'Before')

  disk.fill()
  const full = /no space left on the disk.*free some space in .*as soon as there is some/
  await expectRefusal(await silence(first, 'refused'), full)
  await expectRefusal(await fire(first, 'Meanwhile'), full)
  const deletion = await fetch(`${first.url}/api/v2/silence/${before.silenceID}`, { method: 'DELETE' })
  await expectRefusal(deletion, full)
  await sink.waitFor(({ payload }) => payload.groupLabels.alertname === 'Meanwhile')
  expect(await comments(first)).toEqual(['before'])
  expect(await failures(first)).toBeGreaterThanOrEqual(3)
  expect(await problem(first)).toMatch(full)
  expect(first.process.output()).toMatch(/level=ERROR msg="Storage failed".*no space left/)

  disk.free()
  expect((await silence(first, 'after')).status).toBe(200)
  expect((await fire(first, 'After')).status).toBe(200)
  await sink.waitFor(({ payload }) => payload.groupLabels.alertname === 'After')
  // Alerts that could not be written are retried every ten seconds.
  await sleep(11_000)
  await expect.poll(() => problem(first)).toBeUndefined()
  await expect.poll(() => first.process.output()).toMatch(/level=INFO msg="Storage recovered"/)
  first.process.signal('SIGKILL')
  await first.process.exited

  const second = await start()
  expect(await comments(second)).toEqual(['after', 'before'])
  expect(await alertNames(second)).toEqual(['After', 'Before', 'Meanwhile'])
  for (const name of ['Before', 'Meanwhile', 'After']) expect((await fire(second, name)).status).toBe(200)
  await sleep(2500)
  expect(['Before', 'Meanwhile', 'After'].map(notifications)).toEqual([1, 1, 1])
})

test('a damaged file on a full disk: recovered rows are there, and are written when there is space', async () => {
  const first = await start()
  for (const comment of ['one', 'two']) expect((await silence(first, comment)).status).toBe(200)
  await first.process.stop()
  const file = join(data(), 'silences.db')
  const bytes = await readFile(file)
  await writeFile(file, bytes.fill(0, 0, 100))
  disk.fill()
  const second = await start()
  expect(await comments(second)).toEqual(['one', 'two'])
  await expectRefusal(await silence(second, 'refused'), /no space left/)
  disk.free()
  expect((await silence(second, 'three')).status).toBe(200)
  second.process.signal('SIGKILL')
  await second.process.exited
  expect(await comments(await start())).toEqual(['one', 'three', 'two'])
})

test('the server starts with the state on a read-only disk, and writes as soon as it can', async () => {
  const first = await start()
  await fire(first, 'Before')
  await silence(first, 'before')
  await sink.waitFor(({ payload }) => payload.groupLabels.alertname === 'Before')
  // The server records a notification after the response.
  await sleep(2500)
  first.process.signal('SIGKILL')
  await first.process.exited

  await disk.setWritable(false)
  const second = await start()
  expect(await comments(second)).toEqual(['before'])
  expect(await alertNames(second)).toEqual(['Before'])
  await expectRefusal(await silence(second, 'refused'), /a directory that this process may write to/)
  await expectRefusal(await fire(second, 'Meanwhile'), /a directory that this process may write to/)
  await sink.waitFor(({ payload }) => payload.groupLabels.alertname === 'Meanwhile')
  expect(await failures(second)).toBeGreaterThanOrEqual(2)
  expect(await problem(second)).toMatch(/read-only file system/i)

  await disk.setWritable(true)
  expect((await silence(second, 'after')).status).toBe(200)
  expect((await fire(second, 'Meanwhile')).status).toBe(200)
  await fire(second, 'Before')
  await sleep(2500)
  second.process.signal('SIGKILL')
  await second.process.exited

  const third = await start()
  expect(await comments(third)).toEqual(['after', 'before'])
  expect(await alertNames(third)).toEqual(['Before', 'Meanwhile'])
  expect(['Before', 'Meanwhile'].map(notifications)).toEqual([1, 1])
})
