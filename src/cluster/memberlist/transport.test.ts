import { expect, test } from 'vitest'
import { openTransport } from './transport.ts'

test('the answer to a packet from port 0 is dropped', async () => {
  const address = { ip: '127.0.0.1', port: 0 }
  await using transport = await openTransport(address, { onPacket: () => undefined, onConnection: () => undefined })
  expect(() => transport.send(Buffer.of(1), address)).not.toThrow()
})
