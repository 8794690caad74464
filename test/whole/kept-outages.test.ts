// Outages in which a page was once lost, late or doubled, in a way that the oracle cannot see.
// @module-tag bulk

import { expect, test } from 'vitest'
import { play } from './play.ts'
import type { Receiver, Setup, Step } from './scenario.ts'
import { isAccepted, type Trace } from './trace.ts'
import { virtualWorld } from './world.ts'

const fire = (at: number, alert = 'DiskFull'): Step => ({ at, do: 'fire', alert })
const resolve = (at: number, alert = 'DiskFull'): Step => ({ at, do: 'resolve', alert })
const down = (at: number, receiver = 'chat'): Step => ({ at, do: 'answer', receiver, with: 503 })
const up = (at: number, receiver = 'chat'): Step => ({ at, do: 'answer', receiver, with: 200 })
const fallback = (receiver: string) => ({ fallback: { receiver, after: 60 } })
const webhook = { kind: 'webhook', sendResolved: true } as const
const limited = { ...fallback('sms'), limit: { notifications: 1, per: 300 } }

/** DiskFull waits in a digest that fails. */
const held = [fire(10, 'HighLatency'), down(100), fire(110)]

/** All receivers work again at 2000 s. */
function outage(
  named: Record<string, Partial<Receiver>>,
  steps: readonly Step[],
  { members = 1, ...more }: Partial<Setup> & { members?: number } = {},
): Promise<Trace> {
  const receivers = Object.entries(named).map(([name, each]) => ({ name, integrations: [webhook], ...each }))
  const setup: Setup = { groupBy: 'team', groupWait: 5, groupInterval: 60, repeatInterval: 14_400, receivers, ...more }
  return play({ members, lifetime: 86_400, setup, steps: [...steps, { at: 2000, do: 'look' }] })
}

/**
 * Returns the seconds at which a receiver has accepted DiskFull in a state, until it has caught up after the outage.
 */
function times({ messages, start }: Trace, receiver: string, status: 'firing' | 'resolved'): readonly number[] {
  return messages
    .filter((each) => isAccepted(each) && each.endpoint === `${receiver}/webhook` && each[status].includes('DiskFull'))
    .map(({ at }) => (at - start) / 1000)
    .filter((at) => at < 2400)
}

test.each<[string, readonly Step[]]>([
  ['a new episode', [resolve(320), fire(620)]],
  ['an acknowledgement that runs out', [{ at: 320, do: 'acknowledge', alert: 'DiskFull', for: 300 }]],
])("a step's second fallback is paged for %s", async (_, steps) => {
  const trace = await outage(
    { chat: {}, second: fallback('deputy'), deputy: fallback('lead'), lead: {} },
    [down(0, 'second'), fire(10), down(300, 'deputy'), ...steps],
    { escalate: [{ after: 47, receiver: 'second' }] },
  )
  expect(times(trace, 'lead', 'firing')).toHaveLength(1)
})

test('without send_resolved, an episode that has reached no one is a dead letter although a fallback has the one before', async () => {
  const chat = { ...fallback('sms'), integrations: [{ ...webhook, sendResolved: false }] }
  const steps = [down(0), fire(10), up(200), down(300, 'sms'), resolve(320), down(600), fire(620), resolve(800)]
  const { deadLetters } = await outage({ chat, sms: {} }, steps)
  expect(deadLetters).toMatchObject([{ endpoint: 'chat/webhook', alerts: ['DiskFull'] }])
})

test.each(['chat', 'sms'])('%s gets an end once, although several failing digests have it', async (receiver) => {
  const steps = [fire(120, 'DatabaseDown'), fire(305, 'CertExpiry'), resolve(570), resolve(700, 'DatabaseDown')]
  const trace = await outage({ chat: limited, sms: {} }, [...held, ...steps])
  expect(times(trace, receiver, 'resolved')).toHaveLength(1)
})

test('a fallback does not get an end again when the store forgets the alert', async () => {
  const chat = { ...limited, integrations: [webhook, { ...webhook, kind: 'webhook2' }] } as const
  const steps = [...held, fire(305, 'CertExpiry'), resolve(400), fire(520), resolve(1000)]
  expect(times(await outage({ chat, sms: {} }, steps), 'sms', 'resolved')).toEqual([420, 1020])
})

test('the attempts of two members count once towards a rate limit after a digest has left an alert out', async () => {
  const steps: Step[] = [...held, fire(120, 'DatabaseDown'), { at: 340, do: 'silence', alert: 'DiskFull', for: 300 }]
  expect(times(await outage({ chat: limited, sms: {} }, steps, { members: 2 }), 'sms', 'firing')).toEqual([665])
})

test('a fallback that has got an end is paged for the next episode, although its receiver still has the first as firing', async () => {
  const steps = [fire(10), fire(10, 'DatabaseDown'), down(100), resolve(300), fire(600)]
  const trace = await outage({ chat: fallback('sms'), sms: {} }, steps)
  expect(times(trace, 'sms', 'firing')).toEqual([625])
})

test.each([false, true])(
  'a fallback that was paged learns once of an acknowledgement (its receiver too: %s)',
  async (sendAcknowledged) => {
    const steps: Step[] = [down(0), fire(10), { at: 200, do: 'acknowledge', alert: 'DiskFull' }]
    const { messages } = await outage(
      { chat: { ...fallback('sms'), sendAcknowledged }, sms: { sendAcknowledged: true } },
      steps,
    )
    expect(
      messages.filter(({ endpoint, acknowledged }) => endpoint === 'sms/webhook' && acknowledged.length > 0),
    ).toHaveLength(1)
  },
)

test('without send_resolved, an alert of a failing digest is no dead letter if the fallback has got it', async () => {
  const chat = { ...limited, integrations: [{ ...webhook, sendResolved: false }] }
  const trace = await outage({ chat, sms: {} }, [...held, resolve(500)])
  expect(times(trace, 'sms', 'firing')).toHaveLength(1)
  expect(trace.deadLetters).toEqual([])
})

test.each([0, 1])(
  'an acknowledgement that runs out pages once, although timer %i of two members is late',
  async (late) => {
    // The late member must not have the other's record yet.
    const world = virtualWorld(2, { streamLatency: 300 })
    const { clock } = world
    const at = clock.at.bind(clock)
    const endsAt = clock.now() + 400_125
    let timers = 0
    // Each member has one timer at this odd time.
    clock.at = (when, task) => at(when, () => (when === endsAt && timers++ === late ? at(when + 250, task) : task()))
    const receivers = ['chat', 'second'].map((name) => ({ name, integrations: [webhook] }))
    const timings = { groupWait: 5, groupInterval: 600, repeatInterval: 14_400 }
    const setup: Setup = { groupBy: 'team', ...timings, receivers, escalate: [{ after: 200, receiver: 'second' }] }
    const steps: Step[] = [
      fire(10),
      { at: 100, do: 'acknowledge', alert: 'DiskFull', for: 300.125 },
      { at: 2000, do: 'look' },
    ]
    const trace = await play({ members: 2, lifetime: 86_400, setup, steps }, { world })
    expect(timers).toBe(2)
    expect(times(trace, 'chat', 'firing').map(Math.floor)).toEqual([15, 400])
    expect(times(trace, 'second', 'firing').map(Math.floor)).toEqual([600])
  },
)
