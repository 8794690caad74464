import { expect, test } from 'vitest'
import { ManualClock, settle } from '../../../test/support/manual-clock.ts'
import type { WebhookOutputConfig } from '../../alerting/config/schema/event-recorder-schema.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import type { HttpFailure, HttpResponse } from '../../platform/network/network.ts'
import { Secret } from '../../platform/schema/secret.ts'
import type { SerializedEvent } from './event-output.ts'
import { WebhookOutput } from './webhook-output.ts'

const accepted: HttpResponse = { status: 204, headers: {}, body: '' }

const unset: WebhookOutputConfig = {
  name: '',
  url: new Secret('https://user:password@events.example/secret?key=1'),
  httpConfig: undefined,
  timeout: 0,
  workers: 0,
  maxRetries: 0,
  retryBackoff: 0,
  batch: false,
  batchMaxEvents: 0,
  batchMaxBytes: 0,
  batchFlushInterval: 0,
}

/** An output in virtual time. Its requests are recorded, and answered by `respond`. */
function open(
  config: Partial<WebhookOutputConfig> = {},
  respond: () => Promise<HttpResponse | HttpFailure> = async () => accepted,
) {
  const clock = new ManualClock()
  const bodies: string[] = []
  const dropped: string[] = []
  const failures: string[] = []
  const bus = new EventBus()
  bus.on('event dropped', ({ eventType }) => dropped.push(eventType))
  bus.on('event output failed', ({ error }) => failures.push(error))
  const output = new WebhookOutput({
    config: { ...unset, ...config },
    clock,
    network: {
      request: ({ body }) => {
        bodies.push(String(body))
        return respond()
      },
    },
    bus,
  })
  return { output, clock, bodies, dropped, failures }
}

/** Each has a type of its own, which shows which ones are dropped. */
const events = (...jsons: readonly string[]): readonly SerializedEvent[] => jsons.map((json) => ({ type: json, json }))

test('each event is posted alone', async () => {
  const { output, bodies, failures } = open()
  expect(await output.write(events('{"a":"é"}', '{}'))).toEqual([10, 2])
  await output.close()
  expect(bodies).toEqual(['{"a":"é"}', '{}'])
  expect(failures).toEqual([])
})

test('the name of a webhook output has no secrets', () => {
  expect(open().output.name).toBe('webhook:https://events.example')
})

test.each([
  ['when it has enough events', { batchMaxEvents: 2 }, ['[1,2]', '[3]']],
  ['when it has enough bytes', { batchMaxBytes: 5 }, ['[1,2]', '[3]']],
  ['when its events and their commas reach the limit', { batchMaxBytes: 4 }, ['[1,2]', '[3]']],
  ['after some time', {}, ['[1,2,3]']],
])('a batch is posted %s', async (_, limits, expected) => {
  const { output, clock, bodies } = open({ batch: true, ...limits })
  await output.write(events('1', '2', '3'))
  await clock.advance(99)
  expect(bodies).toEqual(expected.slice(0, -1))
  await clock.advance(1)
  expect(bodies).toEqual(expected)
})

test('a failed request is retried with growing pauses', async () => {
  const { output, clock, bodies, failures } = open({ maxRetries: 4, retryBackoff: 1000 }, async () => ({
    ...accepted,
    status: 500,
  }))
  await output.write(events('1'))
  const requests: number[] = []
  for (const pause of [0, 999, 1, 1999, 1, 3999, 1]) {
    await clock.advance(pause)
    requests.push(bodies.length)
  }
  expect(requests).toEqual([1, 1, 2, 2, 3, 3, 4])
  expect(failures).toEqual(['the webhook responded with status 500'])
})

test('while a webhook hangs, 1024 events wait, and further ones are dropped', async () => {
  let finish = (_: HttpResponse): void => {}
  const hanging = new Promise<HttpResponse>((resolve) => {
    finish = resolve
  })
  const { output, bodies, dropped } = open({ workers: 2 }, () => hanging)
  await output.write(events(...Array.from({ length: 1026 }, (_, index) => String(index))))
  await settle()
  expect([bodies.length, dropped]).toEqual([2, ['1024', '1025']])
  finish(accepted)
  await output.close()
  expect(bodies).toHaveLength(1024)
})

test('closing gives up after 5 s', async () => {
  const { output, clock, bodies, failures } = open({ retryBackoff: 20_000 }, async () => ({ error: 'refused' }))
  await output.write(events('1'))
  const closed = output.close()
  await clock.advance(5000)
  await closed
  expect([bodies, failures]).toEqual([['1'], ['refused']])
})
