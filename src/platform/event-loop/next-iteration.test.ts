import { expect, test } from 'vitest'
import { nextIteration, runAfterConsequences, runInNextIteration } from './next-iteration.ts'

test('a blocking task runs after the timers that its caller made due, and after what those send', async () => {
  const order: string[] = []
  const done = new Promise<void>((resolve) => runAfterConsequences(() => resolve(void order.push('commit'))))
  runInNextIteration(() => {
    order.push('flush')
    void nextIteration().then(() => order.push('send'))
  })
  order.push('caller')
  await done
  expect(order).toEqual(['caller', 'flush', 'send', 'commit'])
})
