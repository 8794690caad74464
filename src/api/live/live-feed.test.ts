import { expect, test } from 'vitest'
import { sampleAlert } from '../../../test/support/delivery.ts'
import { ManualClock, settle } from '../../../test/support/manual-clock.ts'
import type { Alert } from '../../model/alert.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { hour, minute, second } from '../../model/time/instant.ts'
import { LiveFeed, maxClients } from './live-feed.ts'
import type { LiveStream } from './live-stream.ts'

function setUp() {
  const clock = new ManualClock()
  const bus = new EventBus()
  const feed = new LiveFeed({ clock, bus })
  const alertOf = (name: string, { ends = hour, annotation = '' } = {}): Alert => {
    const time = (at: number) => ({ at, text: new Date(at).toISOString() })
    return sampleAlert({
      labels: LabelSet.fromRecord({ name }),
      annotations: LabelSet.fromRecord({ annotation }),
      startsAt: time(0),
      endsAt: time(clock.now() + ends),
      updatedAt: time(clock.now()),
    })
  }
  const change = (alert: Alert, previous?: Alert): void =>
    bus.emit({ type: 'alert changed', alert, previous, now: clock.now() })
  return { clock, bus, feed, alertOf, change }
}

/** Returns a function that returns the name and the data of each event that has arrived so far. */
function reading(stream: LiveStream | undefined): () => Promise<readonly (readonly [string, unknown])[]> {
  let text = ''
  stream?.on('data', (chunk) => {
    text += chunk
  })
  return async () => {
    await settle()
    return [...text.matchAll(/event: (.+)\ndata: (.*)\n/g)].map(([, name, data]) => [
      name ?? '',
      JSON.parse(data ?? ''),
    ])
  }
}

const hello = ['hello', {}]

test('twenty thousand changes become one small message', async () => {
  const { clock, feed, alertOf, change } = setUp()
  const read = reading(feed.connect(undefined))
  for (let index = 0; index < 20_000; index++) change(alertOf(`a${index}`))
  await clock.advance(second)
  expect(await read()).toEqual([
    hello,
    ['change', { now: expect.any(String), alerts: { fired: 20_000, resolved: 0, changed: 0 } }],
  ])
})

test('resolving, firing again and new annotations are changes; a resend is not', async () => {
  const { clock, feed, alertOf, change } = setUp()
  const read = reading(feed.connect(undefined))
  const firing = alertOf('a')
  change(alertOf('a', { ends: 2 * hour }), firing)
  await clock.advance(second)
  expect(await read()).toEqual([hello])
  const resolved = alertOf('a', { ends: 0 })
  change(resolved, firing)
  change(firing, resolved)
  change(alertOf('a', { annotation: 'b' }), firing)
  // An alert that is already resolved when it is first received does not count as a change.
  change(resolved)
  await clock.advance(second)
  expect((await read()).at(-1)).toMatchObject(['change', { alerts: { fired: 1, resolved: 1, changed: 1 } }])
})

test('the first resend of a restored alert is a change: it confirms the alert', async () => {
  const { clock, bus, feed, alertOf } = setUp()
  const read = reading(feed.connect(undefined))
  const alert = alertOf('a')
  bus.emit({ type: 'alert changed', alert, previous: alert, now: 0, isConfirmedAfterRestart: true })
  await clock.advance(second)
  expect((await read()).at(-1)).toMatchObject(['change', { alerts: { fired: 0, resolved: 0, changed: 1 } }])
})

test('changes of silences, groups, notifications and the configuration', async () => {
  const { clock, bus, feed } = setUp()
  const read = reading(feed.connect(undefined))
  bus.emit({ type: 'silence removed', id: 's' })
  bus.emit({ type: 'group closed', groupKey: 'g', groups: 0 })
  bus.emit({ type: 'config refused', file: 'f', error: 'broken', at: 0 })
  const integration = { receiver: 'r', name: 'webhook', index: 0 }
  bus.emit({
    type: 'notification failed',
    integration,
    groupKey: 'g',
    alerts: [],
    reason: 'other',
    error: '',
    lastError: '',
    attempts: 1,
  })
  await clock.advance(second)
  expect((await read()).at(-1)?.[1]).toEqual({
    now: expect.any(String),
    silences: { count: 1, ids: ['s'] },
    groups: 1,
    notifications: { sent: 0, failed: 1 },
    config: { loaded: false, error: 'broken' },
  })
})

test('a client that reconnects receives what it has missed', async () => {
  const { clock, feed, alertOf, change } = setUp()
  const cursor = feed.cursor()
  change(alertOf('a'))
  await clock.advance(second)
  const laterCursor = feed.cursor()
  change(alertOf('b'))
  await clock.advance(second)
  expect(await reading(feed.connect(cursor))()).toHaveLength(3)
  expect(await reading(feed.connect(laterCursor))()).toHaveLength(2)
  expect(await reading(feed.connect(feed.cursor()))()).toEqual([hello])
})

test.each(['', 'nonsense', 'x-1.1', '0.0', '-1'])('a client with the cursor %j starts over', async (cursor) => {
  const { feed } = setUp()
  expect(await reading(feed.connect(cursor))()).toEqual([hello, ['start-over', {}]])
})

test('a client that reconnects too late starts over', async () => {
  const { clock, feed, alertOf, change } = setUp()
  const cursor = feed.cursor()
  const stream = feed.connect(undefined)
  stream?.resume()
  for (let index = 0; index < 300; index++) {
    change(alertOf(`a${index}`))
    await clock.advance(second)
  }
  expect(await reading(feed.connect(cursor))()).toEqual([hello, ['start-over', {}]])
})

test('five minutes after the last client has left, the feed no longer listens', async () => {
  const { clock, bus, feed } = setUp()
  const stream = feed.connect(undefined)
  stream?.destroy()
  await settle()
  const cursor = feed.cursor()
  await clock.advance(6 * minute)
  expect(bus.hasListeners('alert changed')).toBe(false)
  expect(clock.pending).toBe(0)
  expect(await reading(feed.connect(cursor))()).toEqual([hello, ['start-over', {}]])
})

test('a client that does not keep up is disconnected, and the others are not', async () => {
  const { clock, bus, feed } = setUp()
  const slow = feed.connect(undefined)
  const read = reading(feed.connect(undefined))
  for (let index = 0; index < 30; index++) {
    bus.emit({ type: 'config refused', file: 'f', error: 'x'.repeat(20_000), at: 0 })
    await clock.advance(second)
  }
  expect(slow?.destroyed).toBe(true)
  expect(await read()).toHaveLength(31)
})

test('the number of clients is limited, and a closed feed accepts none', async () => {
  const { clock, feed } = setUp()
  const streams = Array.from({ length: maxClients }, () => feed.connect(undefined))
  expect(feed.connect(undefined)).toBeUndefined()
  feed.close()
  for (const stream of streams) stream?.resume()
  await settle()
  expect(streams.every((stream) => stream?.readableEnded)).toBe(true)
  expect(feed.connect(undefined)).toBeUndefined()
  expect(clock.pending).toBe(0)
})

test('an idle stream sends heartbeats', async () => {
  const { clock, feed } = setUp()
  let text = ''
  feed.connect(undefined)?.on('data', (chunk) => {
    text += chunk
  })
  await clock.advance(50 * second)
  expect(text.match(/^: /gm)).toHaveLength(3)
})
