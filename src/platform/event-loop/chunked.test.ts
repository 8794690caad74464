import { expect, test } from 'vitest'
import { type Chunked, type NextStep, runChunked, runSync } from './chunked.ts'

function* takeSteps(steps: readonly NextStep[], done: string[]): Chunked<string> {
  for (const step of steps) {
    yield step
    done.push(step)
  }
  return 'result'
}

test('runs all steps without a pause', () => {
  const done: string[] = []
  expect(runSync(takeSteps(['short', 'long', 'short'], done))).toBe('result')
  expect(done).toEqual(['short', 'long', 'short'])
})

test('yields to the event loop before a long step, and after many short ones', async () => {
  const done: string[] = []
  const steps: NextStep[] = ['short', 'short', 'long', 'short', ...Array.from({ length: 5000 }, () => 'short' as const)]
  const doneAtYield: number[] = []
  let isFinished = false
  const watch = (): void => {
    doneAtYield.push(done.length)
    if (!isFinished) setImmediate(watch)
  }
  setImmediate(watch)
  expect(await runChunked(takeSteps(steps, done))).toBe('result')
  isFinished = true
  expect(doneAtYield).toEqual([2, 1999, 3999])
})

test('an error in a step reaches the caller', async () => {
  function* failing(): Chunked<never> {
    yield 'long'
    throw new Error('no')
  }
  expect(() => runSync(failing())).toThrow('no')
  await expect(runChunked(failing())).rejects.toThrow('no')
})
