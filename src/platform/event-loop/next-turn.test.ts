import { expect, test } from 'vitest'
import { nextTurn, runAfterConsequences, runInNextTurn } from './next-turn.ts'

test('a blocking task runs after the timers that its caller made due, and after what those send', async () => {
  const order: string[] = []
  const done = new Promise<void>((resolve) => runAfterConsequences(() => resolve(void order.push('commit'))))
  runInNextTurn(() => {
    order.push('flush')
    void nextTurn().then(() => order.push('send'))
  })
  order.push('caller')
  await done
  expect(order).toEqual(['caller', 'flush', 'send', 'commit'])
})
