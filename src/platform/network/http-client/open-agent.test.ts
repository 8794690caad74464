import { connect, type Socket } from 'node:net'
import { afterEach, expect, test, vi } from 'vitest'
import { HttpFixture, httpConfig } from '../../../../test/support/integrations/http-network.ts'
import { createCertificate } from '../../../../test/support/servers/certificates.ts'

const fixture = new HttpFixture()
afterEach(async () => {
  await fixture.close()
  vi.useRealTimers()
})

/** Sends a request to an HTTP/2 receiver, which then answers nothing for a time, not even a ping. */
async function sendDuringSilence(seconds: number) {
  // undici times its pings with setInterval instead of a Clock.
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const tls = createCertificate({ name: 'receiver', for: ['127.0.0.1'] })
  const arrived = Promise.withResolvers<void>()
  let replies: Socket | undefined
  const receiver = await fixture.serve(
    ({ url }, response) => {
      if (url === '/silent') replies?.pause()
      response.end()
      arrived.resolve()
    },
    { tls, http2: true },
  )
  const relay = await fixture.serveRaw((client) => {
    replies = connect(receiver.port, '127.0.0.1').on('error', () => {})
    client.pipe(replies).pipe(client)
  })
  const url = `https://127.0.0.1:${relay.port}`
  const send = fixture.connect({ enableHttp2: true, tlsConfig: { ...httpConfig().tlsConfig, ca: tls.cert } })
  const outcome = send(`${url}/silent`)
  await arrived.promise
  await vi.advanceTimersByTimeAsync(seconds * 1000)
  replies?.resume()
  return { outcome: await outcome, next: await send(url), connections: receiver.connections }
}

test.each([12, 59])('an HTTP/2 receiver that blocks for %i s can still respond', async (seconds) => {
  expect(await sendDuringSilence(seconds)).toMatchObject({ outcome: { status: 200 }, connections: 1 })
})

test('an HTTP/2 connection that is silent for a minute is replaced', async () => {
  expect(await sendDuringSilence(60)).toMatchObject({
    outcome: { error: expect.any(String) },
    next: { status: 200 },
    connections: 2,
  })
})
