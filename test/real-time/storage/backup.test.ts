// The commands of the operating guide save and restore everything that a server stores.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type Installation, install, use } from '../../releases/installation.ts'
import { mustRun, today } from '../../releases/release.ts'
import { readStoredState } from '../../releases/stored-state.ts'
import { bulk } from '../../support/bulk.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

const guide = readFileSync(join(today.directory, 'docs/guides/operating.md'), 'utf8')
const [backUp = '', restore = ''] = guide.replaceAll('/var/lib/tocsin', 'data').match(/^tar .*tocsin-backup.*/gm) ?? []

async function stateOf(server: Installation) {
  await expect.poll(async () => (await server.send('GET /-/ready')).status).toBe(200)
  const get = async (path: string) => (await server.send(`GET ${path}`)).body
  const { alerts, silences, schedules, acknowledgements, escalations, overrides, deadLetters } =
    await readStoredState(get)
  const { entries } = (await get('/api/tocsin/v1/history?kind=alert%20firing')) as { entries: unknown }
  const ids = (deadLetters as { id: string }[]).map(({ id }) => id)
  return { alerts, silences, schedules, acknowledgements, escalations, overrides, deadLetters: ids, history: entries }
}

test('a restored server has the state of the backup, and nothing of the time after it', bulk, async () => {
  await using folder = await scratchDirectory()
  await using original = await install(today, folder.path)
  await use(original, folder.path)
  const saved = await stateOf(original)
  for (const [kind, items] of Object.entries(saved)) expect(items, kind).not.toHaveLength(0)
  await original.process.stop()
  await mustRun(['sh', '-c', backUp], folder.path)

  // A kill leaves files that the backup does not have.
  await using later = await install(today, folder.path)
  const posted = await later.send('POST /api/v2/alerts', [{ labels: { alertname: 'AfterTheBackup' } }])
  expect(posted.status).toBe(200)
  await later[Symbol.asyncDispose]()

  await mustRun(['sh', '-c', restore], folder.path)
  await using restored = await install(today, folder.path, { flags: ['--dispatch.start-delay=2m'] })
  expect(await stateOf(restored)).toEqual(saved)
})

test('without an archive, the command to restore deletes nothing', async () => {
  await using folder = await scratchDirectory()
  await mustRun(['sh', '-c', 'mkdir data && touch data/silences.db'], folder.path)
  await expect(mustRun(['sh', '-c', restore], folder.path)).rejects.toThrow('tocsin-backup.tar.gz')
  expect(await mustRun(['ls', 'data'], folder.path)).toBe('silences.db\n')
})
