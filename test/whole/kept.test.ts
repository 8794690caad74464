// Scenarios that have once failed, with what the receivers must accept. The oracle judges each of them as well.
// @module-tag bulk

import { expect, test } from 'vitest'
import { check } from './check.ts'
import type { Integration, Receiver, Scenario, Setup, Step } from './scenario.ts'
import { describeMessage, isAccepted } from './trace.ts'

const day = 86_400
const through = (kind: Integration['kind'], sendResolved = true) => ({ integrations: [{ kind, sendResolved }] })
const limited = { limit: { notifications: 1, per: 600 } }
const withFallback = { fallback: { receiver: 'sms', after: 120 } }

function setup(chat: Partial<Receiver> = {}, more: Partial<Setup> = {}): Setup {
  const receivers = [
    { name: 'chat', ...through('webhook'), ...chat },
    { name: 'sms', ...through('webhook') },
  ]
  return { groupBy: 'alertname', groupWait: 5, groupInterval: 60, repeatInterval: 14_400, receivers, ...more }
}

const fire = (at: number, alert = 'DatabaseDown'): Step => ({ at, do: 'fire', alert })
const resolve = (at: number, alert = 'DatabaseDown'): Step => ({ at, do: 'resolve', alert })
const answer = (at: number, status: 200 | 403 | 503 | 'slow', member?: number): Step => ({
  ...{ at, do: 'answer', receiver: 'chat', with: status },
  ...(member !== undefined && { member }),
})

/** DiskFull uses up the window, and DatabaseDown is held. */
const held = [fire(10, 'DiskFull'), fire(30)]
const first = '0m15s chat/webhook: DiskFull'

interface Case extends Partial<Scenario> {
  readonly name: string
  readonly steps: readonly Step[]
  /** The messages up to this time are compared. */
  readonly until: number
  readonly accepted: readonly string[]
  readonly deadLetters?: readonly string[]
}

test.each<Case>([
  {
    name: 'the default digest of Slack names its alerts',
    setup: setup({ ...limited, ...through('slack') }),
    steps: held,
    until: 700,
    accepted: ['0m15s chat/slack: DiskFull', '10m0s chat/slack digest: DatabaseDown'],
  },
  {
    name: 'a group closes its incident after a digest has reported that its alerts have expired',
    setup: setup(limited, { groupBy: 'team', groupInterval: 300 }),
    lifetime: 500,
    steps: [fire(10), fire(30, 'DiskFull')],
    until: 700,
    accepted: [
      '0m15s chat/webhook: DatabaseDown',
      '10m0s chat/webhook digest resolved: DatabaseDown resolved, DiskFull resolved',
      '10m15s chat/webhook: DatabaseDown resolved, DiskFull resolved',
    ],
  },
  {
    name: "a fallback's incident is closed after its digest has reported the ends",
    setup: setup(
      {},
      {
        groupBy: 'team',
        groupInterval: 300,
        receivers: [
          { name: 'chat', ...through('webhook', false), ...withFallback },
          { name: 'sms', ...through('webhook'), ...limited },
        ],
      },
    ),
    steps: [answer(1, 403), fire(10), fire(200, 'DiskFull'), resolve(500), resolve(500, 'DiskFull')],
    until: 700,
    deadLetters: ['chat/webhook: DatabaseDown,DiskFull'],
    accepted: [
      '2m15s sms/webhook fallback: DatabaseDown',
      '10m0s sms/webhook fallback digest resolved: DatabaseDown resolved, DiskFull resolved',
      '10m15s sms/webhook fallback: DatabaseDown resolved, DiskFull resolved',
    ],
  },
  {
    name: 'a fallback gets a silenced end that has waited for another silenced alert',
    setup: setup(withFallback, { groupBy: 'team', notifyResolvedWhenMuted: true }),
    steps: [
      answer(1, 403),
      fire(10),
      { at: 200, do: 'silence', alert: 'DatabaseDown', for: 1200 },
      { at: 200, do: 'silence', alert: 'DiskFull', for: 1200 },
      fire(210, 'DiskFull'),
      resolve(300),
      resolve(400, 'DiskFull'),
      answer(800, 200),
    ],
    until: 700,
    deadLetters: ['chat/webhook: DatabaseDown'],
    accepted: ['2m15s sms/webhook fallback: DatabaseDown', '7m15s sms/webhook fallback: DatabaseDown resolved'],
  },
  {
    name: 'the fallback of a fallback gets an alert that fires again while its digest still fails',
    setup: setup(
      {},
      {
        receivers: [
          { name: 'chat', ...through('webhook'), ...limited, ...withFallback },
          { name: 'sms', ...through('webhook'), fallback: { receiver: 'phone', after: 120 } },
          { name: 'phone', ...through('webhook') },
        ],
      },
    ),
    steps: [
      answer(1, 403),
      { at: 1, do: 'answer', receiver: 'sms', with: 403 },
      ...held,
      resolve(1000),
      fire(1900),
      answer(3000, 200),
    ],
    until: 2900,
    deadLetters: ['sms/webhook: DiskFull'],
    accepted: [
      '4m15s phone/webhook fallback: DiskFull',
      '10m20s phone/webhook fallback digest: DatabaseDown',
      '17m0s phone/webhook fallback digest resolved: DatabaseDown resolved',
      '35m20s phone/webhook fallback digest: DatabaseDown',
    ],
  },
  {
    name: 'a group does not repeat the new episode that a digest has just named',
    setup: setup({ ...limited, ...through('webhook', false) }),
    steps: [...held, resolve(100), fire(598)],
    until: 1000,
    accepted: [first, '10m0s chat/webhook digest: DatabaseDown'],
  },
  {
    name: 'a new episode follows a silence, although its digest had the old one as known',
    setup: setup({ ...limited, ...through('webhook', false) }, { groupBy: 'team' }),
    steps: [
      fire(10),
      fire(30, 'DiskFull'),
      resolve(100),
      resolve(100, 'DiskFull'),
      fire(300),
      { at: 500, do: 'silence', alert: 'DatabaseDown', for: 180 },
    ],
    until: 1000,
    accepted: ['0m15s chat/webhook: DatabaseDown', '12m5s chat/webhook: DatabaseDown'],
    deadLetters: ['chat/webhook: TocsinDigest,DiskFull'],
  },
  {
    name: 'a short episode is a dead letter although a fallback has an earlier one',
    setup: setup(
      {},
      {
        groupBy: 'team',
        receivers: [
          { name: 'chat', ...through('webhook'), ...withFallback },
          { name: 'sms', ...through('webhook', false) },
        ],
      },
    ),
    steps: [
      answer(1, 403),
      fire(10, 'Pod1'),
      fire(10, 'Pod2'),
      answer(200, 200),
      resolve(300, 'Pod2'),
      answer(400, 503),
      fire(410, 'Pod2'),
      resolve(480, 'Pod2'),
      answer(600, 200),
      { at: 600, do: 'silence', alert: 'Pod2', for: day },
    ],
    until: 1000,
    accepted: [
      '2m15s sms/webhook fallback: Pod1, Pod2',
      '4m15s chat/webhook: Pod1, Pod2',
      '5m15s chat/webhook: Pod1, Pod2 resolved',
    ],
    deadLetters: ['chat/webhook: Pod2'],
  },
  {
    name: 'a digest leaves out what was silenced',
    setup: setup(limited),
    steps: [...held, { at: 100, do: 'silence', alert: 'DatabaseDown', for: 800 }],
    until: 1000,
    accepted: [first, '15m35s chat/webhook: DatabaseDown'],
  },
  {
    name: 'what has resolved is a dead letter instead, without send_resolved',
    setup: setup({ ...limited, ...through('webhook', false) }),
    steps: [...held, resolve(100)],
    until: 1000,
    accepted: [first],
    deadLetters: ['chat/webhook: TocsinDigest,DatabaseDown'],
  },
  {
    name: 'what is held is sent when the limit is removed',
    setup: setup({ limit: { notifications: 1, per: 3600 } }),
    steps: [...held, { at: 100, do: 'reload', setup: setup() }],
    until: 200,
    accepted: [first, '1m40s chat/webhook digest: DatabaseDown'],
  },
  {
    name: 'what was held and has resolved is a dead letter when the receiver is renamed',
    setup: setup(limited),
    steps: [...held, resolve(50), resolve(50, 'DiskFull'), { at: 200, do: 'reload', setup: setup({ name: 'chat2' }) }],
    until: 1000,
    accepted: [first, '1m15s chat/webhook: DiskFull resolved'],
    deadLetters: ['chat/webhook: TocsinDigest,DatabaseDown'],
  },
  {
    name: 'a digest of ends opens no incident',
    setup: setup({ ...limited, ...through('pagerduty') }),
    steps: [...held, fire(40, 'CertExpiry'), resolve(200), resolve(200, 'DiskFull'), resolve(200, 'CertExpiry')],
    until: 1500,
    accepted: [
      '0m15s chat/pagerduty: DiskFull',
      '4m15s chat/pagerduty: DiskFull resolved',
      '10m0s chat/pagerduty digest resolved: CertExpiry resolved, DatabaseDown resolved',
    ],
  },
  {
    name: 'a refused digest that is sent again has the present state',
    setup: setup(limited),
    steps: [...held, answer(500, 403), answer(610, 200), resolve(612), { at: 614, do: 'resend' }],
    until: 1500,
    accepted: [first, '10m14s chat/webhook digest resolved: DatabaseDown resolved'],
  },
  {
    name: 'and is not sent again after the end of its alert',
    setup: setup(limited),
    steps: [...held, answer(500, 403), answer(610, 200), resolve(612), { at: 700, do: 'resend' }],
    until: 1500,
    accepted: [first, '10m35s chat/webhook: DatabaseDown resolved'],
  },
  {
    name: 'the retry of a digest has the present state, which is not sent a second time',
    setup: setup(limited),
    steps: [...held, answer(590, 503), fire(610, 'CertExpiry'), resolve(620), answer(700, 200)],
    until: 1300,
    accepted: [first, '11m45s chat/webhook digest resolved: DatabaseDown resolved', '11m45s chat/webhook: CertExpiry'],
  },
  ...[0, 1].map((refused) => ({
    name: `no fallback stands in if member ${refused} is refused, and the other one delivers`,
    members: 2,
    setup: setup({ fallback: { receiver: 'sms', after: 30 } }),
    steps: [answer(5, 403, refused), fire(10)],
    until: 300,
    accepted: ['0m15s chat/webhook: DatabaseDown'],
  })),
  {
    name: 'nor if the dead letter was delivered',
    setup: setup(withFallback, { groupInterval: 300 }),
    steps: [answer(5, 403), fire(10), answer(30, 200), { at: 40, do: 'resend' }],
    until: 400,
    accepted: ['0m40s chat/webhook: DatabaseDown'],
  },
  {
    name: 'a flush waits for a dead letter that is being sent',
    steps: [answer(5, 403), fire(10), answer(30, 'slow'), { at: 72, do: 'resend' }],
    until: 400,
    accepted: ['1m12s chat/webhook: DatabaseDown (slow)'],
  },
  {
    name: 'an alert that resolves during an outage, before the fallback is due, is a dead letter',
    setup: setup(withFallback),
    steps: [answer(5, 503), fire(10), resolve(60), answer(600, 200)],
    until: 900,
    accepted: [],
    deadLetters: ['chat/webhook: DatabaseDown'],
  },
  {
    name: 'the end follows an outage that is longer than the notification log remembers',
    setup: setup({}, { repeatInterval: 600 }),
    steps: [fire(10), answer(20, 403), resolve(7000), answer(7200, 200)],
    until: 7400,
    accepted: ['0m15s chat/webhook: DatabaseDown', '2h0m15s chat/webhook: DatabaseDown resolved'],
  },
  {
    name: 'a heartbeat that was missing when a member stopped does not page when it returns',
    members: 2,
    setup: setup({}, { heartbeat: 600, repeatInterval: 300 }),
    steps: [
      { at: 700, do: 'stop', member: 1 },
      ...[720, 1200, 1700, 2200].map((at) => fire(at, 'Watchdog')),
      { at: 2300, do: 'start', member: 1 },
    ],
    until: 2700,
    accepted: ['10m5s chat/webhook: TocsinHeartbeatMissing', '12m5s chat/webhook: TocsinHeartbeatMissing resolved'],
  },
  {
    name: 'an alert that resolves while a member is away stays resolved',
    members: 3,
    isUntimed: true,
    setup: setup({}, { repeatInterval: 300 }),
    steps: [fire(10), { at: 30, do: 'kill', member: 2 }, resolve(50), { at: 2000, do: 'start', member: 2 }],
    until: 2400,
    accepted: ['0m15s chat/webhook: DatabaseDown', '1m15s chat/webhook: DatabaseDown resolved'],
  },
  {
    name: 'one that has also fired again keeps firing',
    members: 2,
    steps: [fire(10), { at: 30, do: 'kill', member: 1 }, resolve(50), fire(200), { at: 300, do: 'start', member: 1 }],
    until: 600,
    accepted: [
      '0m15s chat/webhook: DatabaseDown',
      '1m15s chat/webhook: DatabaseDown resolved',
      '3m25s chat/webhook: DatabaseDown',
    ],
  },
  {
    name: 'a member that has missed the last request for an alert does not end it early',
    members: 2,
    lifetime: 240,
    steps: [fire(10), { at: 80, do: 'stop' }, fire(85), { at: 90, do: 'start' }],
    until: 600,
    accepted: ['0m15s chat/webhook: DatabaseDown', '6m15s chat/webhook: DatabaseDown resolved'],
  },
  {
    name: 'a new member is ready only with the silences of the others',
    members: 2,
    steps: [
      { at: 10, do: 'silence', alert: 'DatabaseDown', for: 3600 },
      { at: 20, do: 'kill', member: 1 },
      { at: 30, do: 'start', member: 1, without: 'disk' },
      fire(31),
    ],
    until: 300,
    accepted: [],
  },
  {
    name: 'a schedule silences from the first flush after a long downtime',
    steps: [
      { at: 10, do: 'schedule', alert: 'DatabaseDown' },
      fire(2390),
      { at: 2392, do: 'stop' },
      { at: 22_200, do: 'start' },
    ],
    until: 23_500,
    accepted: ['6h30m55s chat/webhook: DatabaseDown'],
  },
  {
    name: 'a reminder is not sent after its silence was extended',
    setup: setup({}, { remindBefore: 120 }),
    steps: [
      { at: 5, do: 'answer', receiver: 'notices', with: 503 },
      { at: 10, do: 'silence', alert: 'DatabaseDown', for: 180 },
      { at: 100, do: 'extend silence', alert: 'DatabaseDown', for: 900 },
      { at: 110, do: 'answer', receiver: 'notices', with: 200 },
    ],
    until: 1100,
    accepted: ['14m40s notices/webhook: SilenceExpiring'],
  },
  {
    name: 'a group does not take over the steps of a route with the same key, whose group has ended',
    setup: setup(
      {},
      {
        groupInterval: 300,
        receivers: ['chat', 'pager', 'second'].map((name) => ({ name, ...through('webhook', name !== 'second') })),
        routes: [
          { team: 'db', receiver: 'pager', isMuted: false },
          { team: 'db', receiver: 'chat', isMuted: true },
        ],
        escalate: [{ after: 47, receiver: 'second' }],
      },
    ),
    steps: [
      fire(84, 'DiskFull'),
      { at: 821, do: 'silence', alert: 'DiskFull', for: 1200 },
      resolve(1616, 'DiskFull'),
      { at: 2019, do: 'explain', member: 0, alert: 'DiskFull', offset: 0 },
    ],
    until: 2020,
    accepted: [
      '1m29s pager/webhook: DiskFull',
      '1m29s chat/webhook: DiskFull',
      '2m16s second/webhook from pager: DiskFull',
      '2m16s second/webhook from chat: DiskFull',
    ],
  },
  {
    name: 'the end follows a dead letter that was resent, and a silence of hours',
    setup: setup({}, { notifyResolvedWhenMuted: true, groupWait: 30, groupInterval: 300, repeatInterval: 3600 }),
    steps: [
      answer(0, 403),
      fire(0),
      answer(60, 200),
      { at: 120, do: 'resend' },
      { at: 180, do: 'silence', alert: 'DatabaseDown', for: day },
      resolve(21_600),
    ],
    until: 22_000,
    accepted: ['2m0s chat/webhook: DatabaseDown', '6h0m30s chat/webhook: DatabaseDown resolved'],
  },
  {
    name: 'an acknowledgement does not take the alert of a route out of the digest of a step',
    setup: setup(
      {},
      {
        receivers: [
          { name: 'chat', ...through('webhook') },
          { name: 'second', ...through('webhook'), ...limited },
        ],
        routes: [
          { team: 'db', receiver: 'chat', escalate: [{ after: 47, receiver: 'second' }] },
          { team: 'db', receiver: 'second' },
        ],
      },
    ),
    steps: [
      fire(1, 'DiskFull'),
      resolve(20, 'DiskFull'),
      fire(30),
      { at: 200, do: 'acknowledge', alert: 'DatabaseDown' },
    ],
    until: 650,
    accepted: [
      '0m6s chat/webhook: DiskFull',
      '0m6s second/webhook: DiskFull',
      '0m35s chat/webhook: DatabaseDown',
      '1m6s chat/webhook: DiskFull resolved',
      '1m6s second/webhook: DiskFull resolved',
      '10m0s second/webhook digest: DatabaseDown',
    ],
  },
  {
    name: 'a digest does not page the fallback for what it has',
    setup: setup({ ...limited, ...withFallback }),
    steps: [answer(1, 403), fire(10), fire(596, 'DiskFull')],
    until: 1500,
    accepted: ['2m15s sms/webhook fallback: DatabaseDown', '10m11s sms/webhook fallback: DiskFull'],
  },
  {
    name: 'a former fallback is sent the end',
    setup: setup(withFallback),
    steps: [answer(1, 503), fire(10), answer(200, 200), { at: 400, do: 'reload', setup: setup() }, resolve(500)],
    until: 700,
    accepted: [
      '2m15s sms/webhook fallback: DatabaseDown',
      '4m6s chat/webhook: DatabaseDown',
      '9m15s chat/webhook: DatabaseDown resolved',
      '9m15s sms/webhook fallback: DatabaseDown resolved',
    ],
  },
  {
    name: 'an end is sent once, although another integration fails',
    setup: setup(
      { integrations: [...through('webhook').integrations, ...through('webhook2').integrations] },
      { groupBy: 'team' },
    ),
    steps: [
      fire(10),
      { at: 20, do: 'answer', receiver: 'chat', kind: 'webhook2', with: 503 },
      fire(30, 'DiskFull'),
      resolve(100),
      resolve(200, 'DiskFull'),
    ],
    until: 400,
    accepted: [
      '0m15s chat/webhook: DatabaseDown',
      '0m15s chat/webhook2: DatabaseDown',
      '1m15s chat/webhook: DatabaseDown, DiskFull',
      '2m15s chat/webhook: DiskFull, DatabaseDown resolved',
      '4m15s chat/webhook: DiskFull resolved',
    ],
  },
  {
    name: 'a step whose digest fails is not sent the acknowledgement',
    setup: setup(
      {},
      {
        receivers: [
          { name: 'chat', ...through('webhook') },
          { name: 'second', ...through('webhook'), ...limited, sendAcknowledged: true },
        ],
        escalate: [{ after: 47, receiver: 'second' }],
      },
    ),
    steps: [
      ...held,
      { at: 500, do: 'answer', receiver: 'second', with: 503 },
      { at: 620, do: 'acknowledge', alert: 'DatabaseDown' },
      { at: 630, do: 'answer', receiver: 'second', with: 200 },
    ],
    until: 1500,
    accepted: [
      '0m15s chat/webhook: DiskFull',
      '0m35s chat/webhook: DatabaseDown',
      '1m2s second/webhook from chat: DiskFull',
    ],
  },
  {
    name: 'the first success ends the back-off of the other groups',
    steps: [
      answer(1, 503),
      fire(10),
      fire(11, 'DiskFull'),
      fire(12, 'HighLatency'),
      fire(13, 'CertExpiry'),
      answer(55, 200),
    ],
    until: 200,
    accepted: [
      '0m55s chat/webhook: DatabaseDown',
      '0m55s chat/webhook: HighLatency',
      '0m55s chat/webhook: DiskFull',
      '0m55s chat/webhook: CertExpiry',
    ],
  },
  {
    name: 'the start delay does not make the log forget an open incident',
    setup: setup({}, { repeatInterval: 3600 }),
    lifetime: 10_800,
    startDelay: 600,
    steps: [fire(2706), { at: 4013, do: 'kill' }, { at: 23_813, do: 'start' }],
    until: 25_000,
    accepted: ['45m11s chat/webhook: DatabaseDown', '6h46m53s chat/webhook: DatabaseDown resolved'],
  },
  {
    name: 'short alerts reach the fallback, although another integration of the receiver works',
    setup: setup({
      ...withFallback,
      integrations: [...through('webhook').integrations, ...through('slack').integrations],
    }),
    steps: [
      { at: 1, do: 'answer', receiver: 'chat', kind: 'webhook', with: 503 },
      fire(10),
      resolve(40),
      fire(200, 'DiskFull'),
      resolve(230, 'DiskFull'),
    ],
    until: 300,
    accepted: [
      '0m15s chat/slack: DatabaseDown',
      '1m15s chat/slack: DatabaseDown resolved',
      '3m25s chat/slack: DiskFull',
      '3m35s sms/webhook fallback: DiskFull',
      '4m25s chat/slack: DiskFull resolved',
      '4m35s sms/webhook fallback: DiskFull resolved',
    ],
    deadLetters: ['chat/webhook: DatabaseDown'],
  },
  {
    name: 'a fallback that answers slowly is sent an end that comes meanwhile',
    setup: setup({ fallback: { receiver: 'sms', after: 58 } }),
    steps: [answer(1, 403), { at: 2, do: 'answer', receiver: 'sms', with: 'slow' }, fire(10), resolve(74)],
    until: 300,
    accepted: [
      '1m13s sms/webhook fallback: DatabaseDown (slow)',
      '2m15s sms/webhook fallback: DatabaseDown resolved (slow)',
    ],
    deadLetters: ['chat/webhook: DatabaseDown'],
  },
])('$name', async ({ name: _, until, accepted, deadLetters = [], steps, ...given }) => {
  const { trace, violations } = await check({
    members: 1,
    setup: setup(),
    lifetime: 30 * day,
    ...given,
    steps: [...steps, { at: until, do: 'look' }],
  })
  const messages = trace.messages.filter((message) => isAccepted(message) && message.at < trace.start + until * 1000)
  expect(messages.map((message) => describeMessage(message, trace))).toEqual(accepted)
  expect(trace.deadLetters.map(({ endpoint, alerts }) => `${endpoint}: ${alerts}`)).toEqual(deadLetters)
  expect(violations).toEqual([])
})

test('the page of a link lists a step that a digest has paged', async () => {
  const receivers = [
    { name: 'chat', ...through('webhook') },
    { name: 'second', ...through('webhook'), ...limited },
  ]
  const { trace, violations } = await check({
    members: 1,
    lifetime: day,
    setup: setup({}, { receivers, escalate: [{ after: 47, receiver: 'second' }], hasLinks: true }),
    steps: [...held, { at: 700, do: 'glance' }],
  })
  const page = trace.pages.find(({ alerts }) => alerts.includes('DatabaseDown'))
  expect(page?.notified.map(({ receiver, at = 0 }) => `${receiver} ${(at - trace.start) / 1000}`)).toEqual([
    'chat 35',
    'second 600',
  ])
  expect(violations).toEqual([])
})

test('the history says that an alert has ended within group_wait', async () => {
  const { trace } = await check({
    members: 1,
    lifetime: day,
    setup: setup(),
    steps: [fire(10), resolve(12), { at: 100, do: 'explain', alert: 'DatabaseDown', offset: 0 }],
  })
  expect(trace.histories[0]?.map(({ text }) => text)).toContainEqual(
    expect.stringContaining('had ended before group_wait had passed'),
  )
})
