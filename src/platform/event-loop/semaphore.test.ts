import { expect, test } from 'vitest'
import { Semaphore } from './semaphore.ts'

test('admits as many callers as there are permits, and then the one that has waited longest', async () => {
  const semaphore = new Semaphore(2)
  const admitted: number[] = []
  const acquire = async (caller: number): Promise<void> => {
    await semaphore.acquire()
    admitted.push(caller)
  }
  const all = Promise.all([1, 2, 3, 4, 5].map(acquire))
  await Promise.resolve()
  expect(admitted).toEqual([1, 2])
  for (const expected of [[3], [4], [5]]) {
    semaphore.release()
    await Promise.resolve()
    await Promise.resolve()
    expect(admitted.splice(2)).toEqual(expected)
  }
  await all
  for (let i = 0; i < 2; i++) semaphore.release()
  expect([semaphore.acquire(), semaphore.acquire()]).toEqual([undefined, undefined])
  expect(semaphore.acquire()).toBeInstanceOf(Promise)
})
