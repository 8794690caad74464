import { Duplex } from 'node:stream'
import { expect, test } from 'vitest'
import { ManualClock, settle } from '../../../test/support/manual-clock.ts'
import { second } from '../../model/time/instant.ts'
import { PeerConnection } from './peer-connection.ts'

function setUp({ isReading }: { readonly isReading: boolean }) {
  const clock = new ManualClock()
  const events: string[] = []
  const connection = new PeerConnection({
    clock,
    connect: async () =>
      new Duplex({
        read: () => undefined,
        write(frame: Buffer, _, done) {
          if (!isReading) return
          events.push(frame.subarray(4).toString())
          done()
        },
      }),
    onOpen: (hasGap) => events.push(hasGap ? 'open after a gap' : 'open'),
    onBroken: () => events.push('broken'),
  })
  return { clock, events, connection }
}

test('messages wait in their order until the connection is open', async () => {
  const { events, connection } = setUp({ isReading: true })
  for (const text of ['one', 'two']) void connection.send(Buffer.from(text))
  await settle()
  await connection.send(Buffer.from('three'))
  expect(events).toEqual(['one', 'two', 'open', 'three'])
})

test('at most 32 MiB wait for a member that does not read', async () => {
  const { clock, events, connection } = setUp({ isReading: false })
  await settle()
  const mebibyte = Buffer.alloc(1 << 20)
  for (let count = 0; count < 31; count++) void connection.send(mebibyte)
  await clock.advance(second)
  expect(events).toEqual(['open'])
  void connection.send(mebibyte)
  await settle()
  await clock.advance(second)
  expect(events).toEqual(['open', 'broken', 'open after a gap'])
})
