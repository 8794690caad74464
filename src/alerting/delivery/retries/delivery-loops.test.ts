import { describe, expect, test, vi } from 'vitest'
import { digestOf } from '../../../../test/support/delivery-bench.ts'
import {
  type Answer,
  accepted,
  db1,
  db1Resolved,
  db2,
  failed,
  fallbackPath,
  fingerprintsOf,
  flushOf,
  groupPath,
  hook,
  refused,
  setUpLoops,
  stepPath,
  throttled,
} from '../../../../test/support/delivery-examples.ts'
import type { Alert } from '../../../model/alert.ts'
import { minute, second } from '../../../model/time/instant.ts'
import { soleTurns } from '../turns.ts'
import type { Redelivery } from './redelivery.ts'

const serviceAt = (key: string) => ({ service: { key, limit: 4, isTemplated: false } })

describe('a receiver with two integrations', () => {
  function setUp(answers: readonly Answer[] = []) {
    const scene = setUpLoops(answers)
    scene.loops.replaceIntegrations(new Map([['team', [scene.integration, { ...scene.integration, index: 1 }]]]))
    return scene
  }

  test('is notified only once both have accepted, and only the one that has refused is tried again', async () => {
    const { flush, attempts } = setUp([accepted, refused])
    expect([await flush([db1]), await flush([db1]), attempts.length]).toEqual([false, true, 3])
  })

  test.each([
    ['only at the integration that it was held for', hook, [0]],
    ['at both if it stands in as a fallback', { ...hook, receiver: 'first-line' }, [0, 1]],
  ])('gets a digest %s', (_, heldFor, expected) => {
    const targets = setUp().loops.targetsOf({ ...digestOf([db1], '11:00'), digestOf: heldFor }, undefined)
    expect(targets.map(({ integration }) => integration.index)).toEqual(expected)
  })
})

test('a group has no activity once its notification is delivered', async () => {
  const { loops, group, flush, answer } = setUpLoops(['hangs'])
  void flush([db1])
  expect([loops.pending, loops.activityOf(group)?.latest]).toEqual([1, flushOf([db1])])
  await answer(accepted)
  expect([loops.pending, loops.activityOf(group)]).toEqual([0, undefined])
})

test('the attempts on indirect paths are known while they are under way', async () => {
  const { loops, answer } = setUpLoops(['hangs', 'hangs', 'hangs'])
  const paths = () => loops.indirectAttemptsOf(groupPath.group).map(({ path }) => path)
  for (const path of [stepPath, fallbackPath, groupPath]) void loops.notify(flushOf([db1], { path }), {})
  expect(paths()).toEqual([stepPath, fallbackPath])
  await answer(accepted)
  expect(paths()).toEqual([fallbackPath])
  await answer(refused)
  expect(paths()).toEqual([])
})

test.each([
  ['a digest waits for a message with one of its alerts', digestOf([db2], '11:00'), 1],
  ['a digest does not wait for a message about others', digestOf([db1], '11:00'), 2],
  ['a group does not wait for another group with the same alerts', flushOf([db1, db2]), 2],
])('%s', async (_, notification, atOnce) => {
  const { loops, flushOther, attempts, answer } = setUpLoops(['hangs'])
  void flushOther('db-2')
  void loops.notify(notification, {})
  expect(attempts).toHaveLength(atOnce)
  await answer(refused)
  expect(attempts).toHaveLength(2)
})

test('a group waits for the remainder of its last mail', async () => {
  const { loops, flush, attempts, answer } = setUpLoops(['hangs'])
  loops.deliverRemainder({
    integration: hook,
    notification: flushOf([db1]),
    progress: { done: [], deferred: ['dba@'] },
  })
  void flush([db1, db2])
  expect(attempts).toEqual(['0 db-1'])
  await answer(accepted)
  expect(attempts).toEqual(['0 db-1', '0 db-1 db-2'])
})

describe('a reload', () => {
  test("ends the pauses of the cluster's turns, which the first configuration does not", () => {
    const endPauses = vi.fn()
    const { loops } = setUpLoops([], { turns: { ...soleTurns, endPauses } })
    expect(endPauses).not.toHaveBeenCalled()
    loops.replaceIntegrations(new Map())
    expect(endPauses).toHaveBeenCalledOnce()
  })

  test('ends the pause of a service, which can then ask for another', async () => {
    const { loops, clock, integration, flush, flushOther, attempts } = setUpLoops([throttled, throttled], {
      settings: serviceAt('one'),
    })
    void flush([db1])
    await clock.advance(second)
    loops.replaceIntegrations(new Map([['team', [integration]]]))
    await clock.advance(second)
    void flushOther('db-2')
    await clock.advance(minute)
    expect(attempts.toSorted()).toEqual(['0 db-1', '1 db-1', '31 db-1', '31 db-2'])
  })

  test('that corrects a URL does not wait for long for the attempt that hangs at the wrong one', async () => {
    const { loops, clock, integration, flush, attempts } = setUpLoops(['hangs'], { settings: serviceAt('wrong') })
    void flush([db1])
    loops.replaceIntegrations(new Map([['team', [{ ...integration, ...serviceAt('right') }]]]))
    await clock.advance(minute)
    expect(attempts).toEqual(['0 db-1', '10 db-1'])
  })
})

describe('the resend of a dead letter', () => {
  const letter: Redelivery = {
    integration: hook,
    notification: flushOf([db1]),
    unsent: () => fingerprintsOf(db1),
    onAttempt() {},
  }
  const nowWith = (...alerts: Alert[]) => ({ refresh: () => flushOf(alerts) })
  const withoutResolved = { settings: { sendResolved: false } }

  test.each<[string, Parameters<typeof setUpLoops>, Partial<Redelivery>, RegExp]>([
    ['it fails, and is not retried', [[failed]], {}, /^status 500$/],
    ['its integration is gone', [], { integration: { ...hook, index: 1 } }, /no longer uses its integration/],
    ['its alerts are silenced', [[], nowWith()], {}, /silenced, inhibited or muted/],
    ['a resolution cannot be sent', [[], { ...nowWith(db1Resolved), ...withoutResolved }], {}, /has no send_resolved/],
    ['it gets no turn', [[], { turns: { ...soleTurns, take: () => new Promise(() => {}) } }], {}, /again in a moment/],
  ])('says why nothing was sent if %s', async (_, scene, changes, expected) => {
    const { loops, clock } = setUpLoops(...scene)
    const problem = loops.redeliver({ ...letter, ...changes })
    await clock.advance(5 * second)
    expect(await problem).toMatch(expected)
  })

  test('advises to discard it if the integration has got its alerts meanwhile', async () => {
    const { loops, clock, flush } = setUpLoops()
    await flush([db1])
    await clock.advance(minute)
    expect(await loops.redeliver({ ...letter, unsent: () => [] })).toMatch(/discard it/)
  })

  test.each(['the group', 'another resend'])('is turned down while %s is sending', async (sender) => {
    const { loops, flush } = setUpLoops(['hangs'])
    void (sender === 'the group' ? flush([db1]) : loops.redeliver(letter))
    expect(await loops.redeliver(letter)).toBe('it is being sent already')
  })

  test('is sent once it has its turn, whatever the rate limit says', async () => {
    const { loops, attempts } = setUpLoops([], {
      turns: { ...soleTurns, take: async () => true },
      hold: async () => ({}),
    })
    expect([await loops.redeliver(letter), attempts]).toEqual([undefined, ['0 db-1']])
  })

  test('makes the group wait, so that the alert is not sent twice', async () => {
    const { loops, flush, attempts, answer } = setUpLoops(['hangs'])
    void loops.redeliver(letter)
    const delivered = flush([db1])
    await answer(accepted)
    expect([await delivered, attempts]).toEqual([true, ['0 db-1']])
  })

  test("that reports a resolution keeps the group's older retry from paging again", async () => {
    const { loops, clock, flush, attempts } = setUpLoops([failed], nowWith(db1Resolved))
    void flush([db1])
    await clock.advance(0)
    await loops.redeliver(letter)
    await clock.advance(minute)
    expect(attempts).toEqual(['0 db-1', '0 -db-1'])
  })
})
