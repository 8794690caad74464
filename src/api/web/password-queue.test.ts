import { expect, test } from 'vitest'
import { type PasswordInput, PasswordQueue, TooManyLoginsError } from './password-queue.ts'

/** A queue whose comparisons end when the test says so. The right password is `right`. */
function setUp() {
  const compared: string[] = []
  let finish: () => void = () => undefined
  const queue = new PasswordQueue(({ password }: PasswordInput, signal) => {
    compared.push(password)
    return new Promise((resolve, reject) => {
      finish = () => resolve(password === 'right')
      signal.addEventListener('abort', () => reject(signal.reason))
    })
  })
  const login = (client: string, password: string, signal = new AbortController().signal) =>
    queue.matches({ client, password, hash: 'hash', signal })
  /** Finishes all comparisons, one after the other. */
  const finishAll = async (): Promise<void> => {
    for (let before = -1; before < compared.length;) {
      before = compared.length
      finish()
      await new Promise((resolve) => setImmediate(resolve))
    }
  }
  return { login, compared, finishAll }
}

test('clients take turns, and the newest request of a client comes first', async () => {
  const { login, compared, finishAll } = setUp()
  const wrong = ['w1', 'w2', 'w3', 'w4'].map((password) => login('attacker', password))
  const right = login('operator', 'right')
  await finishAll()
  expect(await right).toBe(true)
  expect(await Promise.all(wrong)).toEqual([false, false, false, false])
  expect(compared).toEqual(['w1', 'w4', 'right', 'w3', 'w2'])
})

test('requests with the same credentials share a comparison', async () => {
  const { login, compared, finishAll } = setUp()
  const results = Promise.all([login('a', 'x'), login('a', 'right'), login('a', 'x'), login('a', 'right')])
  await finishAll()
  expect(await results).toEqual([false, true, false, true])
  expect(compared).toEqual(['x', 'right'])
})

test('what no client waits for any more is not compared', async () => {
  const { login, compared, finishAll } = setUp()
  const connection = new AbortController()
  const guesses = Promise.allSettled(['w1', 'w2', 'w3'].map((guess) => login('attacker', guess, connection.signal)))
  const shared = login('attacker', 'w2')
  connection.abort(new Error('closed'))
  await finishAll()
  expect((await guesses).map(({ status }) => status)).toEqual(['rejected', 'rejected', 'rejected'])
  expect(await shared).toBe(false)
  expect(compared).toEqual(['w1', 'w2'])
})

test('a client may have 50 comparisons waiting: another one takes the place of the oldest', async () => {
  const { login, compared, finishAll } = setUp()
  const guesses = Promise.allSettled(Array.from({ length: 51 }, (_, index) => login('proxy', `w${index}`)))
  const operator = login('proxy', 'right')
  await finishAll()
  expect(await operator).toBe(true)
  expect(compared.slice(0, 3)).toEqual(['w0', 'right', 'w50'])
  const [first, second, ...others] = await guesses
  expect(first?.status).toBe('fulfilled')
  expect(second).toMatchObject({ reason: expect.any(TooManyLoginsError) })
  expect(others.every(({ status }) => status === 'fulfilled')).toBe(true)
})

test('all clients together may have 1000 comparisons waiting', async () => {
  const { login, finishAll } = setUp()
  const guesses = Array.from({ length: 1001 }, (_, index) => login(`client ${index % 100}`, `w${index}`))
  await expect(login('another', 'right')).rejects.toThrow(TooManyLoginsError)
  await finishAll()
  expect((await Promise.all(guesses)).some(Boolean)).toBe(false)
})
