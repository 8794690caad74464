// The author of a silence survives the real amtool, and an edit at an Alertmanager of the cluster.
// @module-tag alertmanager

import { expect, test } from 'vitest'
import type { WireSilence } from '../../../src/api/v2/schema.ts'
import { bearer, clientOf, tokenEntries, tokenOf } from '../../support/identity/secured-server.ts'
import { startRouter } from '../../support/processes/alert-router.ts'
import { startProcess } from '../../support/processes/child-process.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { peer } from '../../support/processes/peers.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

test('edits by amtool keep the author, at Tocsin and at an Alertmanager', async () => {
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write('am.yml', 'route: {receiver: a}\nreceivers: [{name: a}]')
  const tocsin = { tokens: tokenEntries('ci', 'ana'), role_bindings: [{ role: 'silencer', tokens: ['ci', 'ana'] }] }
  const web = { basic_auth_excluded_paths: ['/-/ready'], tocsin }
  const seed = await freePort()
  const port = await freePort()
  const join = (own: number) => [`--cluster.listen-address=127.0.0.1:${own}`, `--cluster.peer=127.0.0.1:${seed}`]
  await using own = await startRouter('tocsin', {
    configFile,
    directory: `${scratch.path}/own`,
    flags: [...join(seed), `--web.config.file=${await scratch.write('web.yml', JSON.stringify(web))}`],
  })
  await using other = await startRouter('alertmanager', {
    configFile,
    directory: `${scratch.path}/other`,
    flags: join(port),
  })
  const amtool = async (url: string, user: string, ...words: string[]) => {
    const login = await scratch.write(`${user}.yml`, JSON.stringify({ authorization: { credentials: tokenOf(user) } }))
    const flags = [`--alertmanager.url=${url}`, `--http.config.file=${login}`, '--no-version-check']
    await using child = startProcess([...peer('amtool'), ...flags, 'silence', ...words])
    expect((await child.exited).code, child.output()).toBe(0)
    return child.output().trim()
  }
  const id = await amtool(own.url, 'ci', 'add', 'team=db', '--author=job-812', '--comment=first')
  const stored = async (): Promise<WireSilence> =>
    (await clientOf(own.url).send(`GET /api/v2/silence/${id}`, bearer(tokenOf('ci')))).json()
  const kept = { createdBy: 'ana', annotations: { tocsin_author: 'job-812' } }

  await amtool(own.url, 'ana', 'update', id, '--comment=second')
  expect(await stored()).toMatchObject({ ...kept, comment: 'second' })
  await expect.poll(() => other.get('/api/v2/silences')).toMatchObject([{ comment: 'second' }])
  await amtool(other.url, 'ana', 'update', id, '--comment=third')
  await expect.poll(stored).toMatchObject({ ...kept, comment: 'third' })
})
