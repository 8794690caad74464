import { expect, test } from 'vitest'
import { settle } from '../../../../test/support/manual-clock.ts'
import { clusterOfOne } from '../../../cluster/cluster-of-one.ts'
import { EventBus } from '../../../model/events/event-bus.ts'
import type { Turns } from '../turns.ts'
import { DeliveryTurn } from './delivery-turn.ts'

function setUp(methods: Partial<Turns>) {
  const bus = new EventBus()
  return {
    bus,
    turn: new DeliveryTurn({ bus, turns: { ...clusterOfOne().turns, take: async () => true, ...methods } }),
  }
}

test.each<[string, Partial<Turns>, boolean]>([
  ['a claim that no other instance had is no takeover', {}, false],
  ['a turn that was handed over is no takeover', { awaited: () => 'b', wasHandedOver: () => true }, false],
  ['the turn of an instance that has failed is a takeover', { awaited: () => 'b' }, true],
])('%s', async (_, methods, expected) => {
  const { bus, turn } = setUp(methods)
  const takeovers: boolean[] = []
  bus.on('turn taken', ({ isTakeover }) => takeovers.push(isTakeover))
  await turn.take('key')?.done
  expect([turn.take('key'), takeovers]).toEqual([undefined, [expected]])
})

test('a turn that comes after the wait was ended is given back', async () => {
  const ended: string[] = []
  setUp({ end: (key) => ended.push(key) })
    .turn.take('key')
    ?.end()
  await settle()
  expect(ended).toEqual(['key'])
})

test.each([
  ['another instance has taken the turn if the wait ends without an attempt', async () => false, ['other']],
  ['no other instance has taken the turn if there was no wait', () => undefined, ['self']],
])('%s', async (_, take, expected) => {
  const { bus, turn } = setUp({ take })
  const takers: string[] = []
  bus.on('turn taken', ({ by }) => takers.push(by))
  await turn.take('key')?.done
  turn.end('key')
  expect(takers).toEqual(expected)
})
