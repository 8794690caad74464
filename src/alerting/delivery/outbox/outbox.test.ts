// Tocsin's own notices, from the outbox to the integration. rate-limits.test.ts shows that the outbox survives a crash.

import { expect, test, vi } from 'vitest'
import { digestAt, heldEntry, queueBench, webhookOf } from '../../../../test/support/delivery-bench.ts'
import { firingAlert, namesOf, resolvedAlert } from '../../../../test/support/named-alerts.ts'
import { parseConfig } from '../../../../test/support/parse-config.ts'
import { at, timeOf } from '../../../../test/support/times-of-day.ts'
import { SimulatedServer } from '../../../features/simulation/simulated-server.ts'
import type { Notice } from '../../../model/notice.ts'
import type { Notification } from '../../../model/notification.ts'
import { day, minute } from '../../../model/time/instant.ts'
import { windowEnd } from '../digests/admission.ts'
import type { Recipient } from '../retries/delivery-loops.ts'
import { Outbox } from './outbox.ts'

const text = `
route: { receiver: a, routes: [{ receiver: b }] }
receivers:
  - { name: a, webhook_configs: [{ url: 'http://a.test' }] }
  - { name: b, webhook_configs: [{ url: 'http://b.test' }], fallback: a }
`

interface Case {
  readonly name: string
  /** Times are in minutes. */
  readonly notices: readonly (Partial<Notice> & { readonly at?: number })[]
  readonly refusesUntil?: Readonly<Record<string, number>>
  /** When someone sends the first refused notification again. */
  readonly resentAt?: number
  readonly expected: readonly string[]
}

test.each<Case>([
  { name: 'is sent at once, and never repeated', notices: [{}], expected: ['0 a'] },
  { name: 'with a known id is ignored', notices: [{}, {}, { at: 600 }], expected: ['0 a'] },
  {
    name: 'with another id or receiver is sent',
    notices: [{}, { id: '2', at: 1 }, { receiver: 'b', at: 2 }],
    expected: ['0 a', '1 a', '2 b'],
  },
  { name: 'is sent again after a refusal', notices: [{}], refusesUntil: { a: 7 }, expected: ['10 a'] },
  {
    name: 'that was resent by hand is not retried',
    notices: [{}],
    refusesUntil: { a: 1 },
    resentAt: 2,
    expected: ['2 a'],
  },
  { name: 'goes to the fallback', notices: [{ receiver: 'b' }], refusesUntil: { b: 7 }, expected: ['2 a', '10 b'] },
  { name: 'is dropped after the retention', notices: [{}], refusesUntil: { a: 8000 }, expected: ['7200 expired'] },
  { name: 'for an unknown receiver is dropped', notices: [{ receiver: 'c' }], expected: ['5 unknown receiver'] },
])('a notice $name', async ({ notices, refusesUntil = {}, resentAt, expected }) => {
  const start = Date.UTC(2026, 0, 5)
  const { bus, clock, coordinator } = await SimulatedServer.start({
    config: parseConfig(text, { file: 'alertmanager.yml', mode: 'fallback' }),
    start,
    outage: ({ at, receiver }) => (at < start + (refusesUntil[receiver] ?? 0) * minute ? 403 : undefined),
    onAttempt: () => {},
  })
  const lines: string[] = []
  const note = (what: string) => lines.push(`${(clock.now() - start) / minute} ${what}`)
  bus.on('notification sent', ({ integration }) => note(integration.receiver))
  bus.on('notice dropped', ({ reason }) => note(reason))
  bus.on('notification failed', ({ integration, refused }) => {
    if (refused && resentAt)
      clock.at(
        start + resentAt * minute,
        () => void coordinator.deliveries.redeliver({ integration, ...refused, unsent: () => [], onAttempt() {} }),
      )
  })
  for (const { at = 0, ...notice } of notices) {
    await clock.advanceTo(start + at * minute)
    await coordinator.deliveries.sendNotice({
      id: '1',
      receiver: 'a',
      labels: { alertname: 'Reminder' },
      annotations: {},
      ...notice,
    })
  }
  await clock.advanceTo(start + 6 * day)
  expect(lines).toEqual(expected)
})

const reminder = { id: '1', receiver: 'team', labels: { alertname: 'Reminder' }, annotations: {} }
const a = firingAlert('A')
const b = firingAlert('B')
const hold = { dueAt: at('10:10'), hasIncident: false, sentAt: undefined }

/** An outbox alone. `team` has windows of ten minutes. `lines` has the attempts, and what the outbox has given up. */
function setUp() {
  const bench = queueBench((notice) => outbox.changed(notice))
  const { bus, clock, notificationLog } = bench
  const team: { accepts: boolean | Promise<boolean>; sendResolved: boolean | undefined } = {
    accepts: true,
    sendResolved: true,
  }
  const lines: string[] = []
  const attempts: Notification[] = []
  const standIns: Recipient[] = []
  const note = (text: string) => lines.push(`${timeOf(clock.now())} ${text}`)
  const recipient = (groupKey: string, integration = webhookOf('team')): Recipient => ({
    integration,
    sendResolved: true,
    activity: undefined,
    last: notificationLog.last(groupKey, integration),
    deliveryStatusOf: bench.statuses.of(groupKey, integration),
  })
  const delivery = {
    async notify(notification: Notification) {
      note(namesOf(notification.alerts))
      attempts.push(notification)
      const isAccepted = await team.accepts
      if (isAccepted) await bench.log(notification.groupKey, notification.alerts)
      return isAccepted
    },
    targetsOf: (notification: Notification) => [recipient(notification.groupKey)],
    drop: vi.fn(),
    release() {},
  }
  const loops = { activityOf: () => undefined, drop: vi.fn(), sendsResolved: () => team.sendResolved }
  const outbox: Outbox = new Outbox({
    ...bench,
    delivery,
    loops,
    fallbacks: { standInsFor: () => standIns },
    windowEnd: (_, at) => windowEnd(10 * minute, at),
  })
  bus.on('notice dropped', ({ reason, notification }) => note(`dropped (${reason}): ${namesOf(notification.alerts)}`))
  outbox.start(new Set(['team']))
  /** Returns the lines up to 10:30, by when the outbox must be empty. */
  const played = async () => {
    await bench.until('10:30')
    expect([...bench.queue.all()]).toEqual([])
    return lines
  }
  return { ...bench, outbox, team, delivery, loops, attempts, standIns, recipient, played }
}

test('a notice is not queued again while it waits, nor after it was sent', async () => {
  const { outbox, bus, played } = setUp()
  const queued = vi.fn()
  bus.on('notice queued', queued)
  await outbox.send(reminder)
  await outbox.send(reminder)
  await played()
  await outbox.send(reminder)
  expect(queued).toHaveBeenCalledOnce()
})

test('a notice that is no longer true is not retried', async () => {
  const { outbox, team, server, until, played } = setUp()
  team.accepts = false
  await outbox.send(reminder)
  await until('10:01')
  server.outdated = ['Reminder']
  expect(await played()).toEqual(['10:00 Reminder'])
})

test.each([
  ['flushes a digest that is due at once', '10:11', ['10:10 TocsinDigest A', '10:11 TocsinDigest A']],
  ['does not bring a digest forward', '10:05', ['10:10 TocsinDigest A']],
])('reconsidering %s', async (_, at, expected) => {
  const { outbox, queue, team, until, played } = setUp()
  team.accepts = false
  await queue.add([heldEntry(a)])
  await until(at)
  team.accepts = true
  outbox.reconsider(digestAt('10:10').groupKey)
  expect(await played()).toEqual(expected)
})

test.each<[string, (bench: ReturnType<typeof setUp>) => unknown, ...string[]]>([
  ['is sent when it is due', () => {}, '10:10 TocsinDigest A B'],
  [
    'leaves out a silenced alert',
    ({ server }) => (server.rechecks.A = { verdict: 'suppressed' }),
    '10:10 TocsinDigest B',
  ],
  ['waits until the server may send', ({ server }) => (server.startAt = at('10:12')), '10:12 TocsinDigest A B'],
  [
    'waits until the state of its alerts can be read',
    ({ server, waitUntil }) => Object.assign(server, { preparing: waitUntil('10:11') }),
    '10:11 TocsinDigest A B',
  ],
  [
    'waits until one of its alerts is resent after a downtime',
    ({ server, waitUntil }) => {
      server.awaitsResend = ['A', 'B']
      void waitUntil('10:10:58').then(() => (server.awaitsResend = ['B']))
    },
    '10:11 TocsinDigest A B',
  ],
  [
    'that was sent without an alert passes that on to the next one',
    ({ log }) => log(digestAt('10:10').groupKey, [a]),
    '10:20 TocsinDigest B',
  ],
  [
    'reports an alert as lost that has resolved, if the integration has no send_resolved',
    ({ team, alerts }) => {
      team.sendResolved = false
      alerts.replace([resolvedAlert('A', '10:03')])
    },
    '10:10 dropped (ended): -TocsinDigest -A',
    '10:10 TocsinDigest B',
  ],
  [
    'does not report a resolved alert as lost if a fallback has got it',
    async ({ team, alerts, log, standIns, recipient }) => {
      team.sendResolved = false
      alerts.replace([resolvedAlert('A', '10:03')])
      await log('at fallback', [a], { integration: webhookOf('backup') })
      standIns.push(recipient('at fallback', webhookOf('backup')))
    },
    '10:10 TocsinDigest B',
  ],
])('a digest %s', async (_, arrange, ...expected) => {
  const bench = setUp()
  await bench.queue.add([heldEntry(a), heldEntry(b)])
  await arrange(bench)
  expect(await bench.played()).toEqual(expected)
})

test('a digest says which of its alerts are repeats', async () => {
  const { queue, attempts, played } = setUp()
  await queue.add([heldEntry(a, { isNew: false }), heldEntry(b)])
  await played()
  expect(attempts.map(({ repeated }) => repeated)).toEqual([[a.labels.fingerprint]])
})

test('a digest whose integration is gone is given up after five minutes, and the log forgets its alerts', async () => {
  const { queue, team, alerts, log, notificationLog, played } = setUp()
  await queue.add([heldEntry(a)])
  await log('group', [a], { hold })
  alerts.replace([resolvedAlert('A', '10:03')])
  team.sendResolved = undefined
  expect(await played()).toEqual(['10:15 dropped (unknown receiver): -TocsinDigest -A'])
  expect(notificationLog.last('group', webhookOf('team'))?.has('firing')).toBe(false)
})

test.each([
  ['keeps its wait for the fallback if an alert remains', [a, b], false],
  ['is withdrawn from the fallback too if none remains', [a], true],
])('a failing digest that loses an alert %s', async (_, alerts, isWithdrawn) => {
  const { queue, team, server, delivery, loops, until } = setUp()
  team.accepts = false
  await queue.add(alerts.map((alert) => heldEntry(alert)))
  await until('10:11')
  server.rechecks.A = { verdict: 'suppressed' }
  await until('10:15')
  expect([delivery.drop.mock.calls.length > 0, loops.drop.mock.calls.length > 0]).toEqual([isWithdrawn, !isWithdrawn])
})

test('a digest is not sent if the outbox stops while it reads the state of the alerts', async () => {
  const { outbox, queue, server, attempts, waitUntil, until } = setUp()
  await queue.add([heldEntry(a)])
  server.preparing = waitUntil('10:11')
  await until('10:10')
  outbox.stop()
  await until('10:30')
  expect(attempts).toEqual([])
})

test('a digest that leaves the queue during its attempt is not flushed again', async () => {
  const { queue, team, waitUntil, until, played } = setUp()
  await queue.add([heldEntry(a)])
  team.accepts = waitUntil('10:11').then(() => true)
  await until('10:10')
  await queue.remove([...queue.all()].flatMap(({ entries }) => [...entries.values()].flat()))
  expect(await played()).toEqual(['10:10 TocsinDigest A'])
})

test('a digest that was queued under a longer window is sent at the end of the current one', async () => {
  const { queue, played } = setUp()
  await queue.add([heldEntry(a, { dueAt: '11:00' })])
  expect(await played()).toEqual(['10:10 TocsinDigest A'])
})

test('the log learns at once that a digest has sent a held alert as resolved', async () => {
  const { queue, alerts, log, notificationLog, until } = setUp()
  await queue.add([heldEntry(a)])
  await log('group', [a], { hold })
  alerts.replace([resolvedAlert('A', '10:03')])
  await until('10:10')
  expect(notificationLog.last('group', webhookOf('team'))?.statusOf(a.labels)).toBe('resolved')
})
