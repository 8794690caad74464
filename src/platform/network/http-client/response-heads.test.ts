import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { Socket } from 'node:net'
import { setImmediate } from 'node:timers/promises'
import { afterEach, describe, expect, onTestFinished, test } from 'vitest'
import { HttpFixture } from '../../../../test/support/integrations/http-network.ts'
import { ResponseHeads } from './response-heads.ts'

const final = 'HTTP/1.1 200 OK\r\nA: b\r\n\r\n'

test.each([
  ['a usual response', `${final}body\n`, `${final}body\n`, 200],
  ['interim responses', `HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 X\nLink: a\n\n${final}`, final, 200],
  ['LF alone', 'HTTP/1.1 404 No\nA: b\nC: d\r\n\n\n\r\n', 'HTTP/1.1 404 No\r\nA: b\r\nC: d\r\n\r\n\n\r\n', 404],
  ['101, which is final', 'HTTP/1.1 101 Up\r\n\r\nx', 'HTTP/1.1 101 Up\r\n\r\nx', 101],
  ['another protocol', 'SSH-2.0-x\nHTTP/1.1 100 X\n\n', 'SSH-2.0-x\nHTTP/1.1 100 X\n\n', undefined],
])('%s, whole and byte by byte', (_, received, expected, status) => {
  for (const size of [received.length, 1]) {
    const heads = new ResponseHeads()
    let corrected = ''
    for (let i = 0; i < received.length; i += size)
      corrected += heads.correct(Buffer.from(received.slice(i, i + size))).toString()
    expect(corrected).toBe(expected)
    expect(heads.status).toBe(status)
  }
})

test('each request has a response of its own', () => {
  const heads = new ResponseHeads()
  heads.correct(Buffer.from(final))
  heads.expectResponse()
  expect(heads.status).toBeUndefined()
  expect(heads.correct(Buffer.from(`HTTP/1.1 100 Continue\r\n\r\n${final}`)).toString()).toBe(final)
})

// These depend on how undici reads its sockets: see docs/HAZARDS.md.
describe('with undici', () => {
  const fixture = new HttpFixture()
  afterEach(() => fixture.close())

  const ordinary = 'HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nhi'

  test('the sockets of an ordinary origin keep their methods, and undici reads what was sent', async () => {
    const sockets: Socket[] = []
    const onConnected = (message: unknown): unknown => sockets.push((message as { socket: Socket }).socket)
    subscribe('undici:client:connected', onConnected)
    onTestFinished(() => void unsubscribe('undici:client:connected', onConnected))
    const server = await fixture.serveRaw((socket) => socket.on('data', () => socket.write(ordinary)))
    expect(await fixture.connect()(`http://127.0.0.1:${server.port}/`)).toMatchObject({ status: 200, body: 'hi' })
    expect(sockets.map(({ read, write }) => [read, write])).toEqual([[Socket.prototype.read, Socket.prototype.write]])
  })

  test.each([
    ['LF alone', ['HTTP/1.1 201 OK\nContent-', 'Length: 4\n', '\na\n', '\nb']],
    ['100 Continue', ['HTTP/1.1 100 Continue\r\n\r\n', 'HTTP/1.1 201 OK\r\nContent-Length: 4\r\n\r\n', 'a\n\nb']],
  ])('the first response with %s is read whole, on a used connection and in parts', async (_, parts) => {
    const responses = [[ordinary], parts, [ordinary]]
    let connections = 0
    const server = await fixture.serveRaw((socket) => {
      connections++
      socket.setNoDelay().on('data', async () => {
        for (const part of responses.shift() ?? []) {
          socket.write(part)
          // The client reads each part before the next is written.
          await setImmediate().then(() => setImmediate())
        }
      })
    })
    const send = fixture.connect()
    for (const [status, body] of [
      [200, 'hi'],
      [201, 'a\n\nb'],
      [200, 'hi'],
    ]) {
      expect(await send(`http://127.0.0.1:${server.port}/`)).toMatchObject({ status, body })
      // undici frees the connection in the next event loop iteration.
      await setImmediate()
    }
    expect(connections).toBe(1)
  })
})
