// The built server on what a small installation has: little memory, a small volume, or a network disk that stalls.

import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { sizeOf } from '../../src/platform/storage/sqlite/data-directory.ts'
import { day } from '../bench/scenarios/day.ts'
import { Stage } from '../bench/stage/stage.ts'
import { type AlertRouter, dataDirectory, serverCommand, startRouter } from '../support/processes/alert-router.ts'
import { startProcess } from '../support/processes/child-process.ts'
import { createMemoryLimit } from '../support/processes/memory-limit.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { recordingServer } from '../support/servers/recording-server.ts'
import { mountSmallDisk } from '../support/storage/small-disk.ts'

const inAnHour = () => new Date(Date.now() + 3_600_000).toISOString()
const postAlert = (router: AlertRouter, alertname: string) =>
  router.post('/api/v2/alerts', [{ labels: { alertname }, endsAt: inAnHour() }])
const postSilence = (router: AlertRouter, comment: string) =>
  router.post('/api/v2/silences', {
    matchers: [{ name: 'a', value: 'b', isRegex: false }],
    startsAt: new Date().toISOString(),
    endsAt: inAnHour(),
    createdBy: 'me',
    comment,
  })

test.for([
  [100, 1000],
  [128, 5000],
] as const)(
  'in %i MiB, all of %i alerts are notified, and their history is read',
  async ([mebibytes, alerts], { skip }) => {
    using limit = createMemoryLimit(mebibytes)
    if (limit === undefined) return skip('a cgroup cannot be created here: that needs root on Linux')
    const round = await (async () => {
      await using stage = new Stage({ kind: 'tocsin', program: [...limit.prefix, ...serverCommand], form: 'short' })
      const result = await day(alerts).round(stage)
      // This starts the thread that indexes the history. Otherwise, the speed of the machine would decide whether it
      // runs before the test ends.
      for (const server of stage.servers) await server.get('/api/tocsin/v1/history?limit=1')
      return result
    })().catch((error: Error) => ({ faults: [error.message] }))
    expect({ kills: limit.kills(), faults: round.faults }).toEqual({ kills: 0, faults: [] })
  },
)

test.each(['recovers', 'is killed'])(
  'while the disk stalls, the server notifies and answers, and loses nothing if it %s',
  async (end) => {
    const receiver = await recordingServer()
    await using scratch = await scratchDirectory()
    const configFile = await scratch.write(
      'a.yml',
      `route: { receiver: a, group_by: [alertname], group_wait: 2s, group_interval: 1s }
receivers: [{ name: a, webhook_configs: [{ url: '${receiver.url}' }] }]`,
    )
    await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
    expect([(await postSilence(router, 'before')).status, (await postAlert(router, 'Before')).status]).toEqual([
      200, 200,
    ])
    const data = dataDirectory('tocsin', scratch.path)
    // Each write to the directory would take a minute. Ending strace lets it go on.
    await using stall = startProcess([
      'strace',
      '-f',
      '-p',
      `${router.process.pid}`,
      '-o',
      '/dev/null',
      '-e',
      'trace=pwrite64,write',
      ...['alerts.db-wal', 'silences.db-wal', 'history.db-log.1'].flatMap((name) => ['-P', join(data, name)]),
      '-e',
      'inject=pwrite64,write:delay_enter=60s',
    ])
    await stall.printed(/attached/)

    expect((await postAlert(router, 'During')).status).toBe(503)
    expect((await postSilence(router, 'during')).status).toBe(503)
    await expect.poll(() => receiver.requests.length).toBe(2)
    await router.post('/api/v2/alerts', [{ labels: { alertname: 'During' }, endsAt: new Date().toISOString() }])
    await expect.poll(() => receiver.requests.length).toBe(3)
    expect([(await fetch(`${router.url}/-/healthy`)).status, await router.metric('tocsin_storage_stalled')]).toEqual([
      200, 1,
    ])
    expect(await router.get('/api/tocsin/v1/operation')).toMatchObject({
      storage: { problem: expect.stringContaining('does not respond') },
    })

    expect(await router.get('/api/tocsin/v1/explain?labels=alertname="Before"')).toMatchObject({
      groups: [{ receiver: 'a' }],
    })

    if (end === 'is killed') router.process.signal('SIGKILL')
    stall.signal('SIGKILL')
    if (end === 'recovers') {
      await expect.poll(() => router.metric('tocsin_storage_stalled')).toBe(0)
      expect((await postAlert(router, 'After')).status).toBe(200)
      router.process.signal('SIGKILL')
    }
    await router.process.exited
    await using next = await startRouter('tocsin', { configFile, directory: scratch.path })
    const alerts = (await next.get('/api/v2/alerts')) as { labels: { alertname: string } }[]
    expect(alerts.map(({ labels }) => labels.alertname)).toEqual(
      expect.arrayContaining(end === 'recovers' ? ['Before', 'After'] : ['Before']),
    )
    expect(await next.get('/api/v2/silences')).toMatchObject([{ comment: 'before' }])
    await receiver.close()
  },
)

test('on a volume as small as its limit, the history leaves room for silences, and gives way to others', async () => {
  await using scratch = await scratchDirectory()
  const data = dataDirectory('tocsin', scratch.path)
  await using disk = await mountSmallDisk(data, { size: '24m' })
  const receiver = await recordingServer()
  const configFile = await scratch.write(
    'a.yml',
    `route: { receiver: a, group_by: ['...'], group_wait: 0s, group_interval: 100ms, repeat_interval: 1ms }
receivers: [{ name: a, webhook_configs: [{ url: '${receiver.url}' }] }]`,
  )
  await using router = await startRouter('tocsin', {
    configFile,
    directory: scratch.path,
    flags: ['--history.max-size=24MiB'],
  })
  const historySize = () =>
    readdirSync(data).reduce((sum, name) => sum + (name.startsWith('history') ? sizeOf(join(data, name)) : 0), 0)
  // Each notification differs from the one before, and cannot be compressed: 40 MiB in all.
  const noise = () => crypto.getRandomValues(Buffer.alloc(15_000)).toString('base64')
  for (let round = 0; round < 60; round++) {
    const notified = receiver.requests.length
    const alerts = Array.from({ length: 3 }, (_, index) => ({
      labels: { index: `${index}` },
      annotations: { noise: noise() },
    }))
    expect((await router.post('/api/v2/alerts', alerts)).status).toBe(200)
    await expect.poll(() => receiver.requests.length).toBeGreaterThan(notified + 6)
    expect((await postSilence(router, `${round}`)).status).toBe(200)
  }
  await router.get('/api/tocsin/v1/history?limit=1')
  const before = historySize()
  expect(before).toBeGreaterThan(2 * 2 ** 20)
  expect(before).toBeLessThan(12 * 2 ** 20)
  expect(await router.metric('tocsin_storage_failures_total{table="history"}')).toBeUndefined()
  expect(router.process.output()).toContain('Deleting old entries of the history, because the disk is nearly full')

  disk.fill()
  await expect.poll(historySize, { timeout: 60_000 }).toBeLessThan(2 ** 20)
  expect((await postSilence(router, 'after')).status).toBe(200)
  await receiver.close()
})
