import { MessageChannel } from 'node:worker_threads'
import { expect, test } from 'vitest'
import { BatchedPort } from './batched-port.ts'

test('the messages of an iteration arrive in order, in batches of at most eight', async () => {
  const { port1, port2 } = new MessageChannel()
  const sizes: number[] = []
  const received: number[] = []
  port2.on('message', (batch: readonly unknown[]) => sizes.push(batch.length))
  new BatchedPort<never, number>(port2, (message) => received.push(message))
  const port = new BatchedPort<number, never>(port1, () => {})
  const sent = Array.from({ length: 19 }, (_, i) => i)
  for (const message of sent) port.send(message)
  await expect.poll(() => received).toEqual(sent)
  expect(sizes).toEqual([8, 8, 3])
  port.close()
})

test('the listener runs outside of the loop in which Node.js delivers messages', async () => {
  const { port1, port2 } = new MessageChannel()
  const order: string[] = []
  new BatchedPort<never, string>(port2, (message) => order.push(message))
  port2.on('message', () => order.push('delivered'))
  port1.postMessage(['first'])
  port1.postMessage(['second'])
  await expect.poll(() => order).toEqual(['delivered', 'delivered', 'first', 'second'])
  port1.close()
})
