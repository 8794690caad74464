// A reload's entry in the history names the files that have changed.

import { mkdir, rm } from 'node:fs/promises'
import { expect, test } from 'vitest'
import { historyText } from '../../../src/features/history/history-text.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { memoryHistory } from '../../support/storage/history.ts'
import { virtualApp } from '../../support/virtual-app.ts'

const main =
  "route: { receiver: a }\nreceivers: [{ name: a }]\ninclude: ['team-*.yml']\ntemplates: ['*.tmpl', '*/*.tmpl']\n"
const part = (name: string, password = 'old') =>
  `receivers: [{ name: ${name}, webhook_configs: [{ url: 'http://user:${password}@host' }] }]`

test('each reload names what it has changed, added and removed', async () => {
  await using scratch = await scratchDirectory()
  const file = await scratch.write('am.yml', main)
  const overlay = await scratch.write('overlay.yml', '{}')
  await scratch.write('team-db.yml', part('db'))
  const web = await scratch.write('team-web.yml', part('web'))
  for (const team of ['db', 'web']) await mkdir(`${scratch.path}/${team}`)
  for (const name of ['chat.tmpl', 'db/mail.tmpl', 'web/mail.tmpl']) await scratch.write(name, 'old')
  const clock = new ManualClock()
  const flags = [`--config.file=${file}`, `--config.overlay=${overlay}`, `--storage.path=${scratch.path}/data`]
  const app = await virtualApp(flags, { clock, openHistory: () => memoryHistory(clock) })
  await using _ = { [Symbol.asyncDispose]: () => app.close() }
  const loads = async (query = '') =>
    (await app.server.inject(`/api/tocsin/v1/history?kind=config+loaded${query}`)).json().entries
  const reload = async (files: Record<string, string>) => {
    for (const [name, text] of Object.entries(files)) await scratch.write(name, text)
    await app.reload()
    return (await loads())[0]
  }

  expect((await loads())[0]).not.toHaveProperty('changedFiles')
  expect((await reload({})).text).toBe('A reload applied no changes.')
  expect((await reload({ 'team-db.yml': part('db', 'new') })).text).toBe('A reload applied changes to team-db.yml.')
  expect((await reload({ 'team-db.yml': 'a mistake', 'chat.tmpl': 'new' })).changedFiles).toEqual(['chat.tmpl'])
  expect((await reload({ 'am.yml': `${main}#`, 'overlay.yml': '{} #' })).changedFiles).toEqual([file, overlay])
  expect((await reload({ 'web/mail.tmpl': 'new' })).changedFiles).toEqual(['web/mail.tmpl'])
  await rm(web)
  expect((await reload({ 'team-ops.yml': part('ops') })).changedFiles).toEqual(['team-ops.yml', 'team-web.yml'])
  expect(await loads('&text=team-db.yml')).toHaveLength(1)
})

test('a long list is cut', () => {
  expect(historyText({ kind: 'config loaded', changedFiles: [...'abcdefghijkl'] })).toMatch(/ i, j and 2 more\.$/)
})
