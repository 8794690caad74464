// A backup of a server under load has all that cannot be recreated. test/system/production-guide.test.ts runs the
// guide's commands.

import { cpSync, mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type Installation, install, use } from '../../releases/installation.ts'
import { today } from '../../releases/release.ts'
import { readStoredState } from '../../releases/stored-state.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

async function stateOf(server: Installation) {
  await expect.poll(async () => (await server.send('GET /-/ready')).status).toBe(200)
  const get = async (path: string) => (await server.send(`GET ${path}`)).body
  const { silences, schedules, acknowledgements, overrides, deadLetters } = await readStoredState(get)
  const ids = (deadLetters as { id: string }[]).map(({ id }) => id)
  return { silences: silences as unknown[], schedules, acknowledgements, overrides, deadLetters: ids }
}

test('a restored server has everything that was confirmed before the backup began', async () => {
  await using folder = await scratchDirectory()
  await using original = await install(today, folder.path)
  await use(original, folder.path)
  const saved = await stateOf(original)
  for (const [kind, items] of Object.entries(saved)) expect(items, kind).not.toHaveLength(0)
  const alerts = (await original.send('GET /api/v2/alerts')).body

  const confirmed: string[] = []
  let isLoaded = true
  const clients = Array.from({ length: 8 }, async () => {
    while (isLoaded) {
      const alertname = `Load${confirmed.length}`
      await original.send('POST /api/v2/alerts', [{ labels: { alertname, team: 'discard' } }])
      const { body } = await original.send('POST /api/v2/silences', {
        matchers: [{ name: 'alertname', value: alertname, isRegex: false }],
        startsAt: new Date(),
        endsAt: '2100-01-01T00:00:00Z',
        createdBy: 'load',
        comment: 'x'.repeat(2000),
      })
      confirmed.push((body as { silenceID: string }).silenceID)
    }
  })
  await expect.poll(() => confirmed.length).toBeGreaterThan(500)
  const before = [...confirmed]
  const copy = await (await fetch(`${original.url}/api/tocsin/v1/backup`)).bytes()
  isLoaded = false
  await Promise.all(clients)
  await original[Symbol.asyncDispose]()

  const data = join(folder.path, 'data')
  const lost = join(folder.path, 'lost')
  renameSync(data, lost)
  mkdirSync(data)
  writeFileSync(join(data, 'silences.db'), copy)
  cpSync(join(lost, 'config-parts'), join(data, 'config-parts'), { recursive: true })
  await using restored = await install(today, folder.path)
  await expect.poll(async () => (await restored.send('POST /api/v2/alerts', alerts)).status).toBe(200)
  expect(await stateOf(restored)).toEqual({ ...saved, silences: expect.arrayContaining(saved.silences) })
  const { body } = await restored.send('GET /api/v2/silences')
  expect((body as { id: string }[]).map(({ id }) => id)).toEqual(expect.arrayContaining(before))
  expect(restored.process.output()).not.toMatch(/quarantined|damaged/i)
})

test('the history is saved on request, with its latest entry, and goes on after a restore', async () => {
  await using folder = await scratchDirectory()
  await using original = await install(today, folder.path)
  const fire = (server: Installation, alertname: string) =>
    server.send('POST /api/v2/alerts', [{ labels: { alertname, team: 'discard' } }])
  await fire(original, 'Before')
  const response = await fetch(`${original.url}/api/tocsin/v1/backup?file=history.db`)
  const copy = await response.bytes()
  expect(Object.fromEntries(response.headers)).toMatchObject({
    'content-disposition': 'attachment; filename="history.db"',
    'content-length': `${copy.length}`,
  })
  await original[Symbol.asyncDispose]()

  const data = join(folder.path, 'data')
  renameSync(data, join(folder.path, 'lost'))
  mkdirSync(data)
  writeFileSync(join(data, 'history.db'), copy)
  await using restored = await install(today, folder.path)
  await fire(restored, 'After')
  expect((await restored.send('GET /api/tocsin/v1/history?kind=alert+firing&filter=team=discard')).body).toMatchObject({
    entries: ['After', 'Before'].map((alertname) => ({ alerts: [{ labels: { alertname } }] })),
  })
})

test('a history that is off and an unknown file are refused', async () => {
  await using folder = await scratchDirectory()
  await using server = await install(today, folder.path, { flags: ['--history.retention=0'] })
  const get = (file: string) => server.send(`GET /api/tocsin/v1/backup?file=${file}`)
  expect(await get('history.db')).toMatchObject({ status: 404, body: expect.stringContaining('the history is off') })
  expect(await get('alerts.db')).toMatchObject({ status: 400, body: 'file must be silences.db or history.db' })
})

test('a start says that the file with the silences is empty', async () => {
  await using folder = await scratchDirectory()
  await using original = await install(today, folder.path)
  await original.process.stop()
  writeFileSync(join(folder.path, 'data/silences.db'), '')
  await using emptied = await install(today, folder.path)
  expect([original, emptied].map(({ process }) => process.output().includes('silences are missing'))).toEqual([
    false,
    true,
  ])
})
