// A provider that accepts each refresh token once, and a server that is reloaded and restarted. Tokens travel over real
// HTTP.
// @module-tag bulk

import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type App, createApp } from '../../../src/app/create-app.ts'
import { parseOptions } from '../../../src/app/options.ts'
import { systemPorts } from '../../../src/app/ports.ts'
import { day, hour } from '../../../src/model/time/instant.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { recordingServer } from '../../support/servers/recording-server.ts'

async function setUp() {
  const scratch = await scratchDirectory()
  const clock = new ManualClock()
  const valid = new Set(['first', 'second'])
  const used: string[] = []
  const provider = await recordingServer(({ body }, response) => {
    const token = new URLSearchParams(body).get('refresh_token') ?? ''
    const isValid = valid.delete(token)
    if (isValid) used.push(token)
    if (isValid) valid.add(`${token}+`)
    const answer = isValid ? { access_token: 'a', refresh_token: `${token}+` } : { error: 'invalid_grant' }
    response.writeHead(isValid ? 200 : 400, { 'Content-Type': 'application/json' }).end(JSON.stringify(answer))
  })
  const configure = (refresh_token: string) => {
    const auth_xoauth2 = { client_id: 'app', token_url: provider.url, refresh_token }
    const email = {
      to: 'a@example.org',
      from: 'b@example.org',
      smarthost: '127.0.0.1:1',
      auth_username: 'b',
      auth_xoauth2,
    }
    const config = { route: { receiver: 'mail' }, receivers: [{ name: 'mail', email_configs: [email] }] }
    return scratch.write('alertmanager.yml', JSON.stringify(config))
  }
  const file = await configure('first')
  const start = async () => {
    const parsed = parseOptions([
      `--config.file=${file}`,
      `--storage.path=${scratch.path}/data`,
      '--cluster.listen-address=',
      '--receiver-test.allow=127.0.0.1',
    ])
    if (!parsed.ok) throw new Error(parsed.message)
    const ports = systemPorts({ clock, logSink: { write: () => {} } })
    const app = await createApp(parsed.options, { ...ports, processMetrics: false, openThreadedNetwork: undefined })
    return { app, [Symbol.asyncDispose]: () => app.close() }
  }
  const folder = join(scratch.path, 'data/refresh-tokens')
  const stored = () => readdirSync(folder).map((name) => JSON.parse(readFileSync(join(folder, name), 'utf8')).token)
  const close = async () => {
    await provider.close()
    await scratch[Symbol.asyncDispose]()
  }
  return { clock, valid, used, configure, start, folder, stored, [Symbol.asyncDispose]: close }
}

/** Each test of the receiver fetches a token of its own, with its own connections. No mail server listens. */
const fetchToken = ({ app }: { app: App }) =>
  app.server.inject({ method: 'POST', url: '/api/tocsin/v1/receivers/test', payload: { receiver: 'mail' } })

test('a replaced refresh token survives reloads and restarts, until the configured one changes', async () => {
  await using site = await setUp()
  {
    await using server = await site.start()
    await fetchToken(server)
    await server.app.reload()
    await fetchToken(server)
  }
  await using server = await site.start()
  await fetchToken(server)
  expect(site.used).toEqual(['first', 'first+', 'first++'])
  const paths = [site.folder, ...readdirSync(site.folder).map((name) => join(site.folder, name))]
  expect(paths.map((path) => statSync(path).mode & 0o777)).toEqual([0o700, 0o600])

  await site.configure('second')
  await server.app.reload()
  await fetchToken(server)
  expect(site.used.at(-1)).toBe('second')
  await expect.poll(site.stored).toEqual(['second+'])
})

test('the configured token is tried if the provider no longer knows the stored one', async () => {
  await using site = await setUp()
  await using server = await site.start()
  await fetchToken(server)
  site.valid.delete('first+')
  site.valid.add('first')
  await fetchToken(server)
  expect(site.used).toEqual(['first', 'first'])
})

test('a replaced token is renewed after a week without mails', async () => {
  await using site = await setUp()
  {
    await using server = await site.start()
    await fetchToken(server)
  }
  site.clock.step(site.clock.now() + 7 * day)
  await using _ = await site.start()
  await site.clock.advance(hour / 4)
  await expect.poll(site.stored).toEqual(['first++'])
})
