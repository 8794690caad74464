// A silence with a regular expression that Alertmanager accepts, and re2js does not.
// @module-tag alertmanager

import { expect, test } from 'vitest'
import { startRouter } from '../../support/processes/alert-router.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

test('a silence with 300 nested groups is reported when it arrives and at a start, and hides no alert', async () => {
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write('am.yml', 'route: {receiver: a}\nreceivers: [{name: a}]')
  const seed = await freePort()
  const start = async (kind: 'tocsin' | 'alertmanager', port: number) =>
    startRouter(kind, {
      configFile,
      directory: `${scratch.path}/${kind}`,
      flags: [`--cluster.listen-address=127.0.0.1:${port}`, `--cluster.peer=127.0.0.1:${seed}`],
    })
  const post = (url: string, body: unknown) =>
    fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) })
  const warning = /A silence matches no alert.* id=[\w-]{36} .*more than 249 nested groups/
  {
    await using other = await start('alertmanager', seed)
    const matchers = [{ name: 'team', value: `${'('.repeat(300)}d.${')'.repeat(300)}`, isRegex: true }]
    const times = { startsAt: new Date(), endsAt: new Date(Date.now() + 3_600_000) }
    expect((await post(`${other.url}/api/v2/silences`, { matchers, ...times, createdBy: 'a', comment: 'b' })).ok).toBe(
      true,
    )
    await using own = await start('tocsin', await freePort())
    await expect.poll(() => own.process.output()).toMatch(warning)
  }
  await using own = await start('tocsin', seed)
  await expect.poll(() => own.process.output()).toMatch(warning)
  await post(`${own.url}/api/v2/alerts`, [{ labels: { team: 'db' } }])
  expect(await own.get('/api/v2/silences')).toMatchObject([{ status: { state: 'active' } }])
  expect(await own.get('/api/v2/alerts')).toMatchObject([{ status: { state: 'active' } }])
})
