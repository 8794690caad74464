// The modes of the files that a server creates, in all of its threads.

import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { dataDirectory, startRouter } from '../../support/processes/alert-router.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

test.each([
  { umask: '022', directory: '750', database: '640', log: '640', events: '644' },
  { umask: '002', directory: '770', database: '640', log: '660', events: '664' },
  { umask: '077', directory: '700', database: '600', log: '600', events: '600' },
])('with the umask $umask, other users can read only what is meant for them', async ({ umask, ...expected }) => {
  const earlier = process.umask(umask)
  onTestFinished(() => void process.umask(earlier))
  await using folder = await scratchDirectory()
  const events = join(folder.path, 'events.jsonl')
  const configFile = await folder.write(
    'a.yml',
    `{ route: { receiver: a }, receivers: [{ name: a }], event_recorder: { file_outputs: [{ path: ${events} }] } }`,
  )
  const flags = ['--enable-feature=event-recorder']
  await using router = await startRouter('tocsin', { configFile, directory: folder.path, flags })
  await router.post('/api/v2/alerts', [{ labels: { alertname: 'DiskFull' } }])
  expect(await (await fetch(`${router.url}/api/tocsin/v1/history`)).text()).toContain('DiskFull')

  const modeOf = (path: string): string => ((statSync(path, { throwIfNoEntry: false })?.mode ?? 0) & 0o777).toString(8)
  const data = dataDirectory('tocsin', folder.path)
  const modes = Object.fromEntries(
    readdirSync(data).map((name) => [name.replace(/\d+$/, 'N'), modeOf(join(data, name))]),
  )
  expect(modeOf(data)).toBe(expected.directory)
  expect(Object.entries(modes).filter(([, mode]) => !mode.endsWith('0'))).toEqual([])
  for (const name of ['silences.db', 'alerts.db', 'history.db'])
    expect(modes).toMatchObject({ [name]: expected.database, [`${name}-wal`]: expected.database })
  expect(modes['history.db-log.N']).toBe(expected.log)
  await expect.poll(() => modeOf(events)).toBe(expected.events)
})
