// A silence with a regular expression that Alertmanager accepts, and re2js does not.
// @module-tag alertmanager

import { expect, test } from 'vitest'
import { startRouter } from '../../support/processes/alert-router.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

test("a peer's silence with 300 nested groups is reported, and its other silences arrive", async () => {
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write('am.yml', 'route: {receiver: a}\nreceivers: [{name: a}]')
  const seed = await freePort()
  const start = (kind: 'tocsin' | 'alertmanager', port: number) =>
    startRouter(kind, {
      configFile,
      directory: `${scratch.path}/${kind}`,
      flags: [`--cluster.listen-address=127.0.0.1:${port}`, `--cluster.peer=127.0.0.1:${seed}`],
    })
  await using other = await start('alertmanager', seed)
  for (const depth of [300, 3]) {
    const matchers = [{ name: 'team', value: `${'('.repeat(depth)}d.${')'.repeat(depth)}`, isRegex: true }]
    const times = { startsAt: new Date(), endsAt: new Date(Date.now() + 3_600_000) }
    expect((await other.post('/api/v2/silences', { matchers, ...times, createdBy: 'a', comment: `${depth}` })).ok).toBe(
      true,
    )
  }
  await using own = await start('tocsin', await freePort())
  await expect.poll(() => own.process.output()).toMatch(/WARN.*expression nests too deeply/)
  await expect.poll(() => own.get('/api/v2/silences')).toMatchObject([{ comment: '3' }])
})
