import { expect, test } from 'vitest'
import { ManualClock, settle } from '../../../test/support/manual-clock.ts'
import { hour, second } from '../../model/time/instant.ts'
import { GossipTurns } from './gossip-turns.ts'
import type { TurnMember } from './turn-order.ts'

/** Members that hear each other's reports at once, except for those that are cut off. */
async function setUp(names: readonly string[], alertmanagers: readonly string[] = []) {
  const clock = new ManualClock()
  const start = clock.now()
  const cutOff = new Set<string>()
  const present = new Set([...names, ...alertmanagers])
  const members = (): readonly TurnMember[] => [...present].map((name) => ({ name, reports: names.includes(name) }))
  const turns = new Map<string, GossipTurns>()
  const logVersions = new Map<string, number>()
  const resent: string[] = []
  let reports = 0
  /** Takes a tenth of a second. */
  const refreshLog = (): Promise<void> => new Promise((resolve) => clock.at(clock.now() + 0.1 * second, resolve))
  for (const self of names) {
    const report: ConstructorParameters<typeof GossipTurns>[0]['report'] = (message) => {
      reports++
      for (const [name, other] of turns) {
        if (name !== self && !cutOff.has(self)) queueMicrotask(() => other.reported(message))
      }
    }
    turns.set(
      self,
      new GossipTurns({
        clock,
        self,
        members,
        settled: () => undefined,
        peerTimeout: 15 * second,
        refreshLog,
        logVersion: () => logVersions.get(self) ?? 0,
        resendEntry: (key) => resent.push(key),
        report,
      }),
    )
  }
  /** Who may attempt, and after how many seconds. */
  const order: string[] = []
  const take = (name: string, key = 'key'): void => {
    const turn = turns.get(name)?.take(key) ?? Promise.resolve(true)
    void turn.then((isMine) => order.push(`${isMine ? name : 'log'} ${(clock.now() - start) / second}`))
  }
  const of = (name: string): GossipTurns => turns.get(name) as GossipTurns
  await settle()
  return { clock, present, cutOff, turns, order, take, of, reports: () => reports, logVersions, resent }
}

/** Returns the names of the members, in the order in which they attempt to notify for a key. */
async function orderFor(names: readonly string[], key = 'key'): Promise<readonly string[]> {
  const { clock, order, take, cutOff } = await setUp(names)
  for (const name of names) cutOff.add(name)
  for (const name of names) take(name, key)
  await clock.advance(40 * second)
  return order.map((line) => line.replace(/ .*/, ''))
}

const names = ['a', 'b', 'c']
const [first = '', next = '', last = ''] = await orderFor(names)

test('a member alone never waits', async () => {
  expect((await setUp(['a'])).of('a').take('key')).toBeUndefined()
})

test('when nothing is heard of the others, one member attempts after each peer timeout', async () => {
  const { clock, order, take, cutOff } = await setUp(names)
  for (const name of names) cutOff.add(name)
  for (const name of names) take(name)
  await clock.advance(40 * second)
  expect(order).toEqual([`${first} 0`, `${next} 15`, `${last} 30`])
})

test('the work is distributed', async () => {
  const counts: Record<string, number> = { a: 0, b: 0, c: 0 }
  for (let i = 0; i < 60; i++) {
    const [name = ''] = await orderFor(names, `key ${i}`)
    counts[name] = (counts[name] ?? 0) + 1
  }
  for (const name of names) expect(counts[name]).toBeGreaterThan(10)
})

test("members wait for as long as another member's attempt takes, and end when it is in the log", async () => {
  const { clock, order, take, of } = await setUp(names)
  for (const name of names) take(name)
  of(first).begin('key')
  await clock.advance(30 * second)
  expect(order).toEqual([`${first} 0`])
  for (const name of names) of(name).notified('key')
  await clock.advance(0)
  expect(order).toEqual([`${first} 0`, 'log 30', 'log 30'])
})

test('a short attempt is reported once', async () => {
  const { clock, of, reports } = await setUp(names)
  of(first).begin('key')
  await clock.advance(second / 2)
  of(first).recorded('key')
  await clock.advance(hour)
  expect(reports()).toBe(1)
})

test('after a failure and its pause, the next member attempts', async () => {
  const { clock, order, take, of } = await setUp(names)
  for (const name of names) take(name)
  of(first).begin('key')
  await clock.advance(second)
  of(first).fail('key', 2 * second)
  take(first)
  await clock.advance(2 * second)
  expect(order).toEqual([`${first} 0`, `${next} 3`])
  of(next).fail('key', second)
  await clock.advance(second)
  expect(order.at(-1)).toBe(`${last} 4`)
  expect(of(last).failures('key')).toBe(2)
})

test('when an integration works again, its other notifications are attempted at once, but only after every other failure', async () => {
  const { clock, order, of, take } = await setUp(names)
  const keyOf = (group: string, integration = 'team/webhook/0'): string => `{}:{alertname="${group}"}:${integration}`
  const failing = keyOf('A')
  const other = keyOf('A', 'team/email/0')
  const recovered = keyOf('B')
  const failAndWait = async (key: string): Promise<void> => {
    of(first).fail(key, 30 * second)
    await settle()
    for (const name of names) take(name, key)
  }
  const recover = async (): Promise<void> => {
    of(next).fail(recovered, 30 * second)
    await settle()
    for (const name of names) of(name).notified(recovered)
    await clock.advance(0)
  }
  await failAndWait(failing)
  await failAndWait(other)
  await clock.advance(second)
  expect(order).toEqual([])
  await recover()
  expect(order).toHaveLength(1)
  of(first).fail(failing, 30 * second)
  await recover()
  expect(order).toHaveLength(1)
  of(first).fail(failing, 30 * second)
  await recover()
  expect(order).toHaveLength(2)
})

test('another member takes over within a second when the one that attempts is found to be gone', async () => {
  const { clock, order, take, of, cutOff, present } = await setUp(names)
  for (const name of names) take(name)
  of(first).begin('key')
  await clock.advance(10 * second)
  cutOff.add(first)
  present.delete(first)
  await clock.advance(5 * second)
  expect(order[1]).toBe(`${next} 10.1`)
})

test('a member whose end is known is not waited for', async () => {
  const { clock, order, take, present, turns, cutOff } = await setUp(names)
  cutOff.add(first)
  take(next)
  await clock.advance(second)
  present.delete(first)
  for (const each of turns.values()) each.membersChanged()
  await clock.advance(0)
  expect(order).toEqual([`${next} 1`])
})

test('when the first member is lost, only the next one attempts at once', async () => {
  const { clock, order, take, present, cutOff } = await setUp(names)
  cutOff.add(first).add(next)
  take(next)
  take(last)
  await clock.advance(14 * second)
  present.delete(first)
  await clock.advance(20 * second)
  expect(order).toEqual([`${next} 14.1`, `${last} 29.1`])
})

test('with an Alertmanager, the order is by name, and each waits for the whole peer timeout and then for the log', async () => {
  const { clock, order, take } = await setUp(['b', 'c'], ['a'])
  take('c')
  take('b')
  await clock.advance(60 * second)
  expect(order).toEqual(['b 15.1', 'c 30.1'])
})

test('a step of the wall clock does not prolong the wait', async () => {
  const { clock, take, order, cutOff } = await setUp(names)
  cutOff.add(first)
  take(next)
  clock.step(clock.now() - hour)
  await clock.advance(15 * second)
  expect(order).toHaveLength(1)
})

test('who waits knows for whom', async () => {
  const { clock, take, of } = await setUp(names)
  for (const name of names) take(name)
  await clock.advance(0)
  expect(names.map((name) => of(name).awaited('key'))).toEqual(
    names.map((name) => (name === first ? undefined : first)),
  )
  of(first).begin('key')
  of(first).fail('key', 2 * second)
  take(first)
  await clock.advance(0)
  expect([of(first).awaited('key'), of(next).awaited('key'), of(last).awaited('key')]).toEqual([next, undefined, next])
})

test('a first member that has nothing to send grants the turn to one other member, and then waits for it', async () => {
  const { clock, order, take, of } = await setUp(names)
  take(last)
  take(next)
  await clock.advance(second)
  expect(order).toEqual([`${last} 0.1`])
  expect(of(last).wasHandedOver('key')).toBe(true)
  of(last).begin('key')
  of(first).end('key')
  take(first)
  await clock.advance(60 * second)
  expect(order).toHaveLength(1)
  expect([of(first).awaited('key'), of(next).awaited('key')]).toEqual([last, last])
  of(last).end('key')
  await clock.advance(0)
  expect(order.slice(1)).toEqual(['log 61', 'log 61'])
})

test('a member that lacks the last entry of the log gets that entry instead of the turn', async () => {
  const { clock, order, take, logVersions, resent } = await setUp(names)
  logVersions.set(first, 1)
  take(next)
  await clock.advance(second)
  expect([order, resent]).toEqual([[], ['key']])
})

test('a report that arrives after the entry of the log delays nothing', async () => {
  const { of, logVersions } = await setUp(names)
  logVersions.set(first, 1)
  of(next).begin('key')
  await settle()
  expect(of(first).take('key')).toBeUndefined()
})
