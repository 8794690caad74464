// DNS that answers only after the time limit of a connection, or after the `timeout` of a webhook.

import type { LookupFunction } from 'node:net'
import { afterEach, expect, test } from 'vitest'
import { connectTcp } from '../../../src/platform/network/connect-tcp.ts'
import { settingsWith } from '../../../src/platform/network/connection-failure.ts'
import { HttpFixture, httpConfig } from '../../support/integrations/http-network.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { createCertificate } from '../../support/servers/certificates.ts'

const fixture = new HttpFixture()
afterEach(() => fixture.close())

/** `asked` resolves with the function that answers the first lookup. Later lookups fail. */
function slowDns() {
  const { promise, resolve } = Promise.withResolvers<() => void>()
  let count = 0
  const lookup: LookupFunction = (_, __, done) => {
    if (++count > 1) done(new Error('a second lookup'), [])
    else resolve(() => done(null, [{ address: '127.0.0.1', family: 4 }]))
  }
  return { lookup, asked: promise }
}

test('a request waits for a lookup of 30 s', async () => {
  const receiver = await fixture.serve()
  const clock = new ManualClock()
  const { lookup, asked } = slowDns()
  const outcome = fixture.connect({}, { clock, lookup })(`http://hook.test:${receiver.port}`)
  const answer = await asked
  await clock.advance(30_000)
  answer()
  expect(await outcome).toMatchObject({ status: 200 })
})

test('the ten seconds for a connection begin after the lookup', async () => {
  const { port } = await fixture.serve()
  const { lookup, asked } = slowDns()
  const clock = new ManualClock(0)
  const deadlines = new Map<number, () => void>()
  clock.at = (when, task) => {
    deadlines.set(when, task)
    return { cancel: () => {} }
  }
  const { socket } = connectTcp({ host: 'hook.test', port, clock, lookup, settings: settingsWith('the URL', '') })
  const answer = await asked
  await clock.advance(30_000)
  answer()
  expect([...deadlines.keys()]).toEqual([40_000])
  deadlines.get(40_000)?.()
  await expect(socket).rejects.toThrow('timed out while waiting for a connection')
})

const tls = createCertificate({ name: 'receiver', for: ['hook.test'] })

test.each([
  ['HTTP', 'http', {}],
  ['HTTPS', 'https', { tls }],
  ['HTTP/2', 'https', { tls, http2: true }],
])('over %s, a connection that opens after its request has timed out carries the retry', async (_, scheme, options) => {
  const receiver = await fixture.serve(undefined, options)
  const url = `${scheme}://hook.test:${receiver.port}`
  const { lookup, asked } = slowDns()
  const send = fixture.connect({ tlsConfig: { ...httpConfig().tlsConfig, ca: tls.cert } }, { lookup })
  const timeout = new AbortController()
  const first = send(`${url}/first`, { signal: timeout.signal })
  const answer = await asked
  timeout.abort()
  expect(await first).toHaveProperty('error')
  answer()
  // A retry that comes before the connection is ready fails, like the first attempt.
  await expect.poll(() => send(`${url}/retry`)).toMatchObject({ status: 200 })
  expect(receiver.requests.map((request) => request.url)).toEqual(['/retry'])
})
