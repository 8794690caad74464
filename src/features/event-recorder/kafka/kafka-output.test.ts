import { expect, test } from 'vitest'
import { ManualClock } from '../../../../test/support/manual-clock.ts'
import { EventBus } from '../../../model/events/event-bus.ts'
import { FairScheduler } from '../../../platform/event-loop/fair-scheduler.ts'
import { KafkaOutput, type ProduceFailure } from './kafka-output.ts'

function setUp(failure: ProduceFailure | undefined) {
  const clock = new ManualClock()
  const bus = new EventBus()
  const state = { failure, received: [] as string[], dropped: 0, errors: [] as string[] }
  bus.on('event dropped', () => state.dropped++)
  bus.on('event output failed', ({ error }) => state.errors.push(error))
  const send = async (values: readonly Buffer[]) => {
    if (state.failure === undefined) state.received.push(...values.map(String))
    return state.failure
  }
  const config = { name: '', brokers: ['b:1', 'a:1'], topic: 't', format: 'json', bufferSize: 5 }
  const producer = { send, close: async () => {} }
  const output = new KafkaOutput({ config, clock, bus, producer, scheduler: new FairScheduler(clock) })
  const write = (texts: readonly string[]) => output.write(texts.map((json) => ({ type: 'alert_created', json })))
  return { clock, state, output, write }
}

const outage: ProduceFailure = { kind: 'network', error: 'refused', retry: true }

test('events wait during an outage, in order, and those beyond the buffer are dropped', async () => {
  const { clock, state, output, write } = setUp(outage)
  const events = Array.from({ length: 10_010 }, (_, i) => String(i).padEnd(50))
  await write(events)
  state.failure = undefined
  await clock.advance(1000)
  expect(state).toMatchObject({ received: events.slice(0, 10_005), dropped: 5, errors: ['refused'] })
  expect(output.name).toBe('kafka:a:1,b:1/t')
})

test('an event that is refused or too large does not hold up the next', async () => {
  const { state, output, write } = setUp({ kind: 'broker', error: 'invalid', retry: false })
  await write(['a'])
  state.failure = undefined
  await write(['b'.repeat(1_000_001), 'c'])
  await output.close()
  expect(state).toMatchObject({ received: ['c'], errors: ['invalid', expect.stringContaining('too large')] })
})

test('closing during an outage takes five seconds, and counts what is lost', async () => {
  const { clock, state, output, write } = setUp(outage)
  await write(['a', 'b'])
  await Promise.all([output.close(), clock.advance(5000)])
  expect([state.dropped, clock.pending]).toEqual([2, 0])
})
