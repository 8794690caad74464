import { describe, expect, test, vi } from 'vitest'
import { notificationWith, sampleAlert } from '../../../../test/support/delivery.ts'
import { digestOf } from '../../../../test/support/delivery-bench.ts'
import {
  type Answer,
  currentStateOf,
  db1,
  db1Resolved,
  db2,
  entryWith,
  flushOf,
  groupPath,
  hook,
  loginRefused,
  setUpLoops,
  throttled,
} from '../../../../test/support/delivery-examples.ts'
import { ManualClock, settle } from '../../../../test/support/manual-clock.ts'
import { plainDelivery } from '../../../../test/support/plain-delivery.ts'
import { takeReportedBugs } from '../../../../test/support/reported-bugs.ts'
import { faultyStorage } from '../../../../test/support/storage/faulty-storage.ts'
import { memoryStorage } from '../../../../test/support/storage/memory-storage.ts'
import { at } from '../../../../test/support/times-of-day.ts'
import type { SendResult } from '../../../integrations/contract.ts'
import type { Integration } from '../../../integrations/integration.ts'
import type { Alert } from '../../../model/alert.ts'
import { EventBus } from '../../../model/events/event-bus.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import type { Notification } from '../../../model/notification.ts'
import { day, hour, minute, second } from '../../../model/time/instant.ts'
import { RecordStore } from '../../../platform/records/record-store.ts'
import { entryKey, type LogEntry } from '../../notification-log/log-entry.ts'
import { NotificationLog } from '../../notification-log/notification-log.ts'
import { importedIdentity } from '../../notification-log/notification-log-snapshot.ts'
import { DeliveryStatuses } from '../delivery-status.ts'
import { RateLimits } from '../digests/rate-limits.ts'
import { type QueuedNotice, QueuedNotices } from '../outbox/queued-notices.ts'
import { soleTurns } from '../turns.ts'
import { DeliveryLoops } from './delivery-loops.ts'

const accepted: SendResult = { sent: true }
const refused: SendResult = { sent: false, retry: false, reason: 'clientError', error: 'unexpected status code 400' }
const failed: SendResult = { sent: false, retry: true, reason: 'serverError', error: 'unexpected status code 500' }

function setUp(send: Integration['send'], more: Partial<Integration> = {}, peerTimeout = 0) {
  const clock = new ManualClock()
  const start = clock.now()
  const bus = new EventBus()
  const seconds = (): number => (clock.now() - start) / second
  const attempts: { at: number; error?: string }[] = []
  const failures: { attempts: number; reason: string; error: string }[] = []
  bus.on('notification attempted', ({ error }) => attempts.push({ at: seconds(), ...(error && { error }) }))
  bus.on('notification failed', ({ attempts, reason, error }) => failures.push({ attempts, reason, error }))
  const notificationLog = new NotificationLog({ clock, bus, storage: memoryStorage(), retention: 5 * day })
  const take = (): Promise<boolean> | undefined =>
    peerTimeout === 0 ? undefined : new Promise((resolve) => clock.at(clock.now() + peerTimeout, () => resolve(true)))
  const reports: string[] = []
  const turns = {
    take,
    begin: () => reports.push(`${seconds()} begun`),
    fail: (_: string, retryAfter: number) => reports.push(`${seconds()} failed, retry after ${retryAfter / second}`),
    end: () => reports.push(`${seconds()} ended`),
    failures: () => 0,
  }
  const deliveries = new DeliveryLoops({ ...plainDelivery, clock, bus, random: () => 0.5, notificationLog, turns })
  const sent: { at: number; alerts: string }[] = []
  const integration: Integration = {
    name: 'webhook',
    index: 0,
    sendResolved: true,
    send: (delivery, signal) => {
      sent.push({ at: seconds(), alerts: delivery.alerts.map(({ labels }) => labels.get('n')).join(' ') })
      return send(delivery, signal)
    },
    close: async () => {},
    ...more,
  }
  deliveries.replaceIntegrations(new Map([['team', [integration]]]))
  const group = {}
  const notify = (...names: string[]): Promise<boolean> => deliveries.notify(notification(names, clock.now()), group)
  return {
    clock,
    bus,
    turns,
    deliveries,
    notificationLog,
    reports,
    integration,
    group,
    notify,
    attempts,
    failures,
    sent,
  }
}

function notification(names: readonly string[], now: number): Notification {
  const alerts: Alert[] = names.map((n) => {
    const at = { at: now, text: new Date(now).toISOString() }
    const labels = LabelSet.fromRecord({ alertname: 'A', n })
    return sampleAlert({ labels, startsAt: at, updatedAt: at })
  })
  return notificationWith({ repeatInterval: 4 * hour, now, alerts })
}

const accept = async (): Promise<SendResult> => accepted

const hang: Integration['send'] = (_, signal) =>
  new Promise((resolve) =>
    signal.addEventListener('abort', () =>
      resolve({ sent: false, retry: true, reason: 'contextDeadlineExceeded', error: 'aborted' }),
    ),
  )

test('an accepted notification is sent once', async () => {
  const { notify, attempts } = setUp(async () => accepted)
  expect(await notify('1')).toBe(true)
  expect(await notify('1')).toBe(true)
  expect(attempts).toEqual([{ at: 0 }])
})

test('a refused notification is not retried; the next flush tries again', async () => {
  const { clock, notify, attempts, failures } = setUp(async () => refused)
  expect(await notify('1')).toBe(false)
  expect(failures).toEqual([
    {
      attempts: 1,
      reason: 'clientError',
      error:
        'team/webhook[0]: notify retry canceled due to unrecoverable error after 1 attempts: unexpected status code 400',
    },
  ])
  await clock.advance(hour)
  expect(clock.pending).toBe(0)
  void notify('1')
  await settle()
  expect(attempts).toHaveLength(2)
})

test('a transient failure is retried with growing pauses of at most a minute and a half', async () => {
  const results: SendResult[] = Array.from({ length: 30 }, () => failed)
  const { clock, notify, attempts } = setUp(async () => results.shift() ?? accepted)
  const delivered = notify('1')
  await clock.advance(hour)
  expect(await delivered).toBe(true)
  expect(attempts.slice(0, 4).map(({ at }) => at)).toEqual([0, 0.5, 1.25, 2.375])
  expect(attempts.at(-1)?.at).toBeLessThan(30 * 60)
})

test('a newer notification replaces the waiting one, and gets one attempt at once', async () => {
  let down = true
  const { clock, notify, sent, failures } = setUp(async () => (down ? failed : accepted))
  const first = notify('1')
  await clock.advance(10 * minute)
  const before = sent.length
  const second = notify('1', '2')
  await clock.advance(minute - 1)
  expect(await first).toBe(false)
  expect(failures).toMatchObject([{ reason: 'serverError', attempts: before }])
  down = false
  await clock.advance(2 * minute)
  expect(await second).toBe(true)
  expect(sent.slice(before)).toEqual([
    { at: 600, alerts: '1 2' },
    { at: 660, alerts: '1 2' },
  ])
})

describe('the time for composing a message', () => {
  /** Composes for 20 minutes, which is longer than the time until the next flush. */
  function composingSlowly(answer: Integration['send']) {
    const scene = setUp(answer, {
      async send(delivery, signal, onComposing) {
        const composed = new Promise<void>((resolve) => scene.clock.at(scene.clock.now() + 20 * minute, resolve))
        onComposing?.(composed)
        await composed
        return signal.aborted ? failed : answer(delivery, signal)
      },
    })
    const warnings: number[] = []
    const start = scene.clock.now()
    scene.bus.on('attempt unanswered', () => warnings.push((scene.clock.now() - start) / second))
    void scene.notify('1')
    return { ...scene, warnings }
  }

  test('counts neither for the time limit nor as waiting for an answer', async () => {
    const { clock, attempts, warnings } = composingSlowly(async () => accepted)
    await clock.advance(hour)
    expect([attempts, warnings]).toEqual([[{ at: 1200 }], []])
  })

  test('is followed by the usual limit if the service hangs', async () => {
    const hang: Integration['send'] = (_, signal) =>
      new Promise((resolve) => signal.addEventListener('abort', () => resolve(failed)))
    const { clock, attempts, warnings } = composingSlowly(hang)
    await clock.advance(30 * minute)
    expect([attempts.map(({ at }) => at), warnings]).toEqual([[1200 + 300], [1210]])
  })
})

test('an attempt under way counts although a newer notification has arrived', async () => {
  let finish: (result: SendResult) => void = () => {}
  const { notify, sent } = setUp(() => new Promise((resolve) => (finish = resolve)))
  const first = notify('1')
  await settle()
  const second = notify('1')
  finish(accepted)
  expect(await first).toBe(true)
  expect(await second).toBe(true)
  expect(sent).toHaveLength(1)
})

test('Retry-After is respected, also by newer notifications', async () => {
  const results: SendResult[] = [{ ...failed, reason: 'rateLimited', after: 50_000 }]
  const { clock, notify, sent } = setUp(async () => results.shift() ?? accepted)
  void notify('1')
  await clock.advance(20_000)
  void notify('1', '2')
  await clock.advance(2 * minute)
  expect(sent).toEqual([
    { at: 0, alerts: '1' },
    { at: 50, alerts: '1 2' },
  ])
})

test.each([
  ['until the next flush', { untilNextFlush: 5 * minute }, 300],
  ['until the next flush, although it starts long after its own flush', { after: 4 * minute }, 300],
  ['for at least ten seconds, although the next flush is due earlier', { untilNextFlush: 2 * second }, 10],
  ['for at least ten seconds, although it starts shortly before the next flush', { after: 299 * second }, 309],
  ['no longer than between two flushes, although the clock was set back', { after: -day }, 300 - 86_400],
])('an attempt that hangs may take %s; then the next one follows its pause', async (_, setting, expected) => {
  const { untilNextFlush = 5 * minute, after = 0 } = setting as { untilNextFlush?: number; after?: number }
  let hangs = true
  const { clock, deliveries, attempts } = setUp((delivery, signal) => {
    if (!hangs) return Promise.resolve(accepted)
    hangs = false
    return hang(delivery, signal)
  })
  const flushed = notification(['1'], clock.now())
  clock.step(clock.now() + after)
  const delivered = deliveries.notify({ ...flushed, untilNextFlush }, {})
  await clock.advance(6 * minute)
  expect(attempts.map(({ at }) => at)).toEqual([expected, expected + 0.5])
  expect(await delivered).toBe(true)
})

test('the pause before a retry counts from the end of the failed attempt', async () => {
  const { clock, notify, sent, deliveries } = setUp(
    () => new Promise((resolve) => clock.at(clock.now() + 0.7 * second, () => resolve(failed))),
  )
  void notify('1')
  await clock.advance(6 * second)
  // The pauses are 0.5, 0.75 and 1.125 s.
  expect(sent.map(({ at }) => at)).toEqual([0, 1.2, 2.65, 4.475])
  await deliveries.close()
})

test('no timeout is set for an integration that has its own', async () => {
  const { clock, notify, attempts, deliveries } = setUp(hang, { timeout: minute })
  void notify('1')
  await clock.advance(5 * minute)
  expect(attempts).toEqual([])
  await deliveries.close()
})

test('after a reload the attempt under way is finished, and the next one uses the new integration', async () => {
  let finish: (result: SendResult) => void = () => {}
  const { clock, notify, deliveries, integration, sent } = setUp(() => new Promise((resolve) => (finish = resolve)))
  const delivered = notify('1')
  await settle()
  const through: string[] = []
  const next: Integration = {
    ...integration,
    send: async () => {
      through.push('new')
      return accepted
    },
  }
  deliveries.replaceIntegrations(new Map([['team', [next]]]))
  finish(failed)
  await clock.advance(second)
  expect(await delivered).toBe(true)
  expect(sent).toHaveLength(1)
  expect(through).toEqual(['new'])
})

test('nothing is retried when a reload has removed the integration', async () => {
  const { clock, notify, deliveries, sent } = setUp(async () => failed)
  const delivered = notify('1')
  await settle()
  deliveries.replaceIntegrations(new Map())
  await clock.advance(hour)
  expect(await delivered).toBe(false)
  expect(sent).toHaveLength(1)
  expect(clock.pending).toBe(0)
})

test('a dropped notification is not retried', async () => {
  const { clock, notify, deliveries, group, sent } = setUp(async () => failed)
  const delivered = notify('1')
  await settle()
  deliveries.drop(group)
  expect(await delivered).toBe(false)
  await clock.advance(hour)
  expect(sent).toHaveLength(1)
})

test('closing aborts the attempt under way, and nothing is retried', async () => {
  const { clock, notify, deliveries, sent, failures } = setUp(hang)
  const delivered = notify('1')
  await settle()
  await deliveries.close()
  expect(await delivered).toBe(false)
  expect(failures).toHaveLength(1)
  await clock.advance(hour)
  expect(sent).toHaveLength(1)
})

test('an integration that throws fails only this notification', async () => {
  let calls = 0
  const { notify, failures } = setUp(async () => {
    if (calls++ === 0) throw new TypeError('a mistake')
    return accepted
  })
  expect(await notify('1')).toBe(false)
  expect(failures).toMatchObject([{ reason: 'other' }])
  expect(takeReportedBugs()).toMatchObject([{ where: 'delivery' }])
  expect(await notify('1')).toBe(true)
})

describe('while all places of the service are taken', () => {
  /** 64 groups whose attempts hang, and one more that waits for a slot. `release` lets the hanging attempts succeed. */
  async function setUpBusy() {
    const hanging: ((result: SendResult) => void)[] = []
    const busy = setUp(() => (hanging.length < 64 ? new Promise((resolve) => hanging.push(resolve)) : accept()))
    const { deliveries, clock, notify, sent } = busy
    for (let i = 0; i < 64; i++) {
      void deliveries.notify({ ...notification(['other'], clock.now()), groupKey: `{}:{n="${i}"}` }, {})
    }
    const first = notify('1')
    await settle()
    expect(sent).toHaveLength(64)
    const release = async (): Promise<void> => {
      for (const finish of hanging) finish(accepted)
      await settle()
    }
    return { ...busy, first, release, sentAfterwards: () => sent.slice(64).map(({ alerts }) => alerts) }
  }

  test('a newer notification replaces the waiting one', async () => {
    const { notify, first, release, sentAfterwards } = await setUpBusy()
    const second = notify('1', '2')
    expect(await first).toBe(false)
    await release()
    expect(await second).toBe(true)
    expect(sentAfterwards()).toEqual(['1 2'])
  })

  test('a dropped notification is not sent, and its slot is free for others', async () => {
    const { notify, deliveries, group, first, release, sentAfterwards } = await setUpBusy()
    deliveries.drop(group)
    expect(await first).toBe(false)
    await release()
    expect(sentAfterwards()).toEqual([])
    expect(await notify('1')).toBe(true)
    await deliveries.close()
  })

  test('a notification whose group ends is still sent', async () => {
    const { deliveries, group, first, release, sentAfterwards } = await setUpBusy()
    deliveries.release(group)
    await release()
    expect(await first).toBe(true)
    expect(sentAfterwards()).toEqual(['1'])
  })

  test('a reload sends the waiting notification through the new integration', async () => {
    const { deliveries, integration, first, release, sentAfterwards } = await setUpBusy()
    const sent: string[] = []
    const send: Integration['send'] = ({ alerts }) => {
      sent.push(alerts.map(({ labels }) => labels.get('n')).join(' '))
      return accept()
    }
    deliveries.replaceIntegrations(new Map([['team', [{ ...integration, send }]]]))
    await release()
    expect(await first).toBe(true)
    expect(sentAfterwards()).toEqual([])
    expect(sent).toEqual(['1'])
  })
})

test('64 attempts of one integration start at once; slow ones delay the others by ten seconds, until 1024 hang', async () => {
  const { clock, deliveries, sent } = setUp(hang)
  for (let i = 0; i < 1200; i++) {
    const group = { ...notification(['1'], clock.now()), groupKey: `{}:{n="${i}"}`, untilNextFlush: hour }
    void deliveries.notify(group, {})
  }
  await clock.advance(9 * second)
  expect(sent).toHaveLength(64)
  await clock.advance(second)
  expect(sent).toHaveLength(128)
  await clock.advance(10 * minute)
  expect(sent).toHaveLength(1024)
  await deliveries.close()
})

test('integrations that share a service wait for each other', async () => {
  const service = { key: 'shared', limit: 1, isTemplated: false }
  let finish: (result: SendResult) => void = () => {}
  const { notify, deliveries, clock, integration, sent } = setUp(() => new Promise((resolve) => (finish = resolve)), {
    service,
  })
  const other = { ...integration, index: 1, send: accept }
  deliveries.replaceIntegrations(
    new Map([
      ['team', [integration]],
      ['other', [other]],
    ]),
  )
  void notify('1')
  const waiting = deliveries.notify({ ...notification(['2'], clock.now()), receiver: 'other' }, {})
  await settle()
  expect(sent).toHaveLength(1)
  finish(accepted)
  expect(await waiting).toBe(true)
})

test('during an outage of a day, with a flush every five minutes, a group holds one notification', async () => {
  const { clock, notify, deliveries } = setUp(async () => failed)
  let open = 0
  for (let i = 0; i < 288; i++) {
    open++
    void notify('1', `${i}`).then(() => open--)
    await clock.advance(5 * minute)
  }
  expect(open).toBe(1)
  expect(clock.pending).toBe(1)
  await deliveries.close()
})

describe('the second instance of a cluster', () => {
  const setUpSecond = (send = accept) => setUp(send, {}, 15 * second)

  /** Returns the entry that another instance records when it has notified of alerts. */
  function entryOf(notified: Notification): LogEntry {
    const { groupKey, now: at, alerts } = notified
    const integration = { receiver: 'team', name: 'webhook', index: 0 }
    const firing = alerts.map(({ labels }) => importedIdentity(labels))
    const key = entryKey(groupKey, integration)
    return {
      key,
      groupKey,
      receiver: 'team',
      integration: 'webhook',
      index: 0,
      at,
      expiresAt: at + hour,
      firing,
      resolved: [],
    }
  }

  test('sends nothing when the first one has notified', async () => {
    const { clock, notificationLog, notify, sent } = setUpSecond()
    const delivered = notify('1')
    await clock.advance(second)
    notificationLog.merge([entryOf(notification(['1'], clock.now()))])
    await clock.advance(minute)
    expect(await delivered).toBe(true)
    expect(sent).toEqual([])
  })

  test('notifies when the first one has not', async () => {
    const { clock, notify, sent } = setUpSecond()
    const delivered = notify('1')
    await clock.advance(minute)
    expect(await delivered).toBe(true)
    expect(sent).toEqual([{ at: 15, alerts: '1' }])
  })

  test('waits no longer when the group is flushed again, and sends the newest notification', async () => {
    const { clock, notify, sent } = setUpSecond()
    const first = notify('1')
    await clock.advance(10 * second)
    const last = notify('1', '2')
    await clock.advance(5 * second)
    expect([await first, await last]).toEqual([false, true])
    expect(sent).toEqual([{ at: 15, alerts: '1 2' }])
  })

  test('does not send an old state of alerts that the first one has notified of since', async () => {
    const { clock, notificationLog, notify, sent } = setUpSecond()
    const delivered = notify('1')
    await clock.advance(second)
    const newer = entryOf(notification(['1'], clock.now()))
    notificationLog.merge([{ ...newer, firing: [], resolved: newer.firing }])
    await clock.advance(minute)
    // The group tries again with its next flush.
    expect(await delivered).toBe(false)
    expect(sent).toEqual([])
  })

  test.each([
    ['not while the resolution may be on its way to this instance', 100, []],
    ['at a later flush', 5 * second, ['1']],
  ])('reports an alert as firing that the first one has reported as resolved: %s', async (_, delay, expected) => {
    const { clock, notificationLog, deliveries, group, sent } = setUpSecond()
    const received = notification(['1'], clock.now())
    await clock.advance(second)
    const entry = entryOf(notification(['1'], clock.now()))
    notificationLog.merge([{ ...entry, firing: [], resolved: entry.firing }])
    await clock.advance(delay)
    void deliveries.notify({ ...received, now: clock.now() }, group)
    await clock.advance(minute)
    expect(sent.map(({ alerts }) => alerts)).toEqual(expected)
  })

  test('awaits its turn before each attempt, and reports its own', async () => {
    const results = [failed]
    const { clock, notify, sent, reports } = setUpSecond(async () => results.pop() ?? accepted)
    void notify('1')
    await clock.advance(minute)
    expect(sent.map(({ at }) => at)).toEqual([15, 30.5])
    expect(reports).toEqual(['15 begun', '15 failed, retry after 0.5', '30.5 begun', '30.5 ended'])
  })

  test('waits no longer when it ends', async () => {
    const { deliveries, group, notify, sent } = setUpSecond()
    const delivered = notify('1')
    deliveries.release(group)
    expect(await delivered).toBe(false)
    await deliveries.drained()
    expect(sent).toEqual([])
  })
})

test('a group does not count as notified until its digest is on disk', async () => {
  const { clock, bus, turns, notificationLog, integration, group, sent } = setUp(accept)
  const { storage, disk } = faultyStorage()
  const shared = { clock, bus, turns, notificationLog, records: new RecordStore({ clock, storage }) }
  const deliveries: DeliveryLoops = new DeliveryLoops({
    ...plainDelivery,
    ...shared,
    random: () => 0,
    hold: (...held) => limits.hold(...held),
  })
  const queue = new QueuedNotices({ ...shared, retention: day, onChange: () => {} })
  const parts = { ...shared, queue, dueAtOf: ({ envelope }: QueuedNotice) => envelope.dueAt }
  const statuses = new DeliveryStatuses({
    ...parts,
    alerts: new Map(),
    sendsResolved: () => true,
    isBeingSent: () => false,
  })
  const limits = new RateLimits({ ...parts, statuses, currentState: currentStateOf([]) })
  limits.configure([{ name: 'team', rateLimit: { notifications: 0, per: hour } }])
  deliveries.replaceIntegrations(new Map([['team', [integration]]]))
  const flush = async () => [await deliveries.notify(notification(['1'], clock.now()), group), notificationLog.size]

  disk.isFull = true
  expect(await flush()).toEqual([false, 0])
  disk.isFull = false
  expect(await flush()).toEqual([true, 1])
  expect(sent).toEqual([])
})

describe('what a loop reports', () => {
  test('its activity has the attempt under way, and then the time of the retry', async () => {
    const { loops, group, flush, answer } = setUpLoops(['hangs'])
    void flush([db1])
    const attempt = { notification: flushOf([db1]), since: at('11:00') }
    expect(loops.activityOf(group)).toMatchObject({ attempt, nextAttempt: undefined, isFailing: false })
    await answer(failed)
    expect(loops.activityOf(group)).toMatchObject({
      attempt: undefined,
      nextAttempt: at('11:00:00.500'),
      isFailing: true,
    })
  })

  test('a notification starts once and is delayed once, however often it is tried', async () => {
    const { clock, flush, eventsOf } = setUpLoops([failed, failed])
    const events = [eventsOf('notification started'), eventsOf('notification delayed'), eventsOf('notification sent')]
    void flush([db1])
    await clock.advance(2 * second)
    expect(events).toMatchObject([[{}], [{ error: failed.error }], [{ attempts: 3 }]])
  })

  test.each([
    ['a refusal has what a dead letter needs', refused, { refused: { notification: flushOf([db1]) } }],
    [
      'a retry that is given up is no unrecoverable error',
      failed,
      { isRetried: true, error: `team/webhook[0]: notify retry canceled after 1 attempts: ${failed.error}` },
    ],
  ])('%s', async (_, result, expected) => {
    const { loops, group, flush, eventsOf } = setUpLoops([result])
    const failures = eventsOf('notification failed')
    const delivered = flush([db1])
    loops.drop(group)
    expect([await delivered, failures]).toMatchObject([false, [expected]])
  })

  test('the remainder of a mail does not count as another notification', async () => {
    const { loops, eventsOf } = setUpLoops()
    const events = [eventsOf('notification sent'), eventsOf('remainder sent')]
    const progress = { done: ['ops@'], deferred: ['dba@'] }
    await loops.deliverRemainder({ integration: hook, notification: flushOf([db1]), progress }).result
    expect(events.map(({ length }) => length)).toEqual([0, 1])
  })

  test('the log learns which alerts had no room, and which recipients were refused', async () => {
    const { flush, notificationLog } = setUpLoops([{ sent: true, leftOut: [db2], refusal: 'dba@: 550' }])
    await flush([db1, db2])
    const last = notificationLog.last(groupPath.group, hook)
    expect([last?.isLeftOut(db1.labels), last?.isLeftOut(db2.labels), last?.refusal]).toEqual([
      false,
      true,
      'dba@: 550',
    ])
  })

  test('without send_resolved, the log learns of the end of a group, but no message is sent', async () => {
    const { flush, notificationLog, attempts } = setUpLoops([], { settings: { sendResolved: false } })
    await flush([db1])
    await flush([db1Resolved])
    expect([attempts, notificationLog.last(groupPath.group, hook)?.hasOpenIncident]).toEqual([['0 db-1'], false])
  })
})

describe('the back-off', () => {
  test('is skipped if a newer notification has arrived during the attempt', async () => {
    const { clock, flush, attempts, answer } = setUpLoops(['hangs'])
    void flush([db1])
    void flush([db1, db2])
    await answer(failed)
    await clock.advance(0)
    expect(attempts).toEqual(['0 db-1', '0 db-1 db-2'])
  })

  test('starts from half a second again after a success', async () => {
    const { clock, flush, attempts, answer } = setUpLoops([failed, failed, 'hangs', failed])
    void flush([db1])
    await clock.advance(2000)
    void flush([db1, db2])
    await answer(accepted)
    await clock.advance(2000)
    expect(attempts).toEqual(['0 db-1', '0.5 db-1', '1.25 db-1', '2 db-1 db-2', '2.5 db-1 db-2'])
  })

  test('does not begin if the group has ended during the attempt', async () => {
    const { clock, loops, group, flush, answer } = setUpLoops(['hangs'])
    void flush([db1])
    loops.release(group)
    await answer(failed)
    expect(clock.pending).toBe(0)
  })

  test.each<[string, Answer[], string[]]>([
    ["ends with another group's success", [failed], ['0 db-1', '0 a', '0 db-1', '0 b']],
    [
      "does not end with another group's success twice in a row",
      [failed, accepted, failed],
      ['0 db-1', '0 a', '0 db-1', '0 b'],
    ],
    [
      "does not end with another group's success if the service has asked for the pause",
      [{ ...throttled, isOwnPause: true }],
      ['0 db-1', '0 a', '0 b'],
    ],
  ])('%s', async (_, answers, expected) => {
    const { flush, flushOther, attempts } = setUpLoops(answers)
    void flush([db1])
    for (const name of ['a', 'b']) await settle().then(() => flushOther(name))
    await settle()
    expect(attempts).toEqual(expected)
  })

  test.each([
    ['as ending with the next flush', failed, 100],
    ['in full if the service has asked for it', throttled, 30 * second],
    ['as none after a refused login, because the service is paused instead', loginRefused, 0],
  ])('is announced to the cluster %s', async (_, result, expected) => {
    const { promise: retryAfter, resolve } = Promise.withResolvers<number>()
    const { flush } = setUpLoops([result], { turns: { ...soleTurns, fail: (_key, after) => resolve(after) } })
    void flush([db1], { untilNextFlush: 100 })
    expect(await retryAfter).toBe(expected)
  })

  test('is followed by no page on a route that escalates if the alert has resolved meanwhile', async () => {
    const { clock, flush, attempts } = setUpLoops([failed], { refresh: () => flushOf([db1Resolved]) })
    const delivered = flush([db1], { nextStep: { at: at('11:15'), after: 15 * minute } })
    await clock.advance(second)
    expect([await delivered, attempts]).toEqual([false, ['0 db-1']])
  })
})

test.each([
  ['is sent afterwards', false, 1],
  ['can be dropped meanwhile', true, 0],
])('a digest that waits until the current state can be read %s', async (_, isDropped, expected) => {
  const { promise, resolve } = Promise.withResolvers<void>()
  const { loops, group, attempts } = setUpLoops([], { prepare: () => promise })
  const delivered = loops.notify(digestOf([db1], '11:00'), group)
  expect(attempts).toEqual([])
  if (isDropped) loops.drop(group)
  resolve()
  await settle()
  expect([await delivered, attempts.length]).toEqual([!isDropped, expected])
})

test('a digest waits for a message with one of its alerts', async () => {
  const { loops, flush, attempts, answer } = setUpLoops(['hangs'])
  void flush([db1])
  void loops.notify(digestOf([db1], '11:00'), {})
  expect(attempts).toHaveLength(1)
  await answer(refused)
  expect(attempts).toHaveLength(2)
})

describe('behind an attempt that hangs at a service with one slot', () => {
  const service = { key: 'one', limit: 1, isTemplated: false }

  function setUpBehind(options: Parameters<typeof setUpLoops>[1] = {}) {
    const scene = setUpLoops(['hangs'], { settings: { service }, ...options })
    void scene.flushOther('first')
    return { ...scene, delivered: scene.flush([db1, db2]) }
  }

  test('a notification that another instance sends meanwhile passes its slot on', async () => {
    const { notificationLog, flushOther, attempts, answer } = setUpBehind()
    void flushOther('last')
    notificationLog.merge([entryWith([db1, db2])])
    await answer(accepted)
    expect(attempts).toEqual(['0 first', '0 last'])
  })

  test('a notification begins its turn only once', async () => {
    const begin = vi.fn()
    const { answer, delivered } = setUpBehind({ turns: { ...soleTurns, begin } })
    await answer(accepted)
    expect([await delivered, begin.mock.calls.length]).toEqual([true, 2])
  })

  test('an alert that is silenced meanwhile is left out', async () => {
    const { clock, attempts, answer } = setUpBehind({ prepare: settle, withoutSuppressed: () => flushOf([db2]) })
    await clock.advance(5 * second)
    await answer(accepted)
    await settle()
    expect(attempts).toEqual(['0 first', '5 db-2'])
  })

  test('a pause of the service counts as a failed attempt, and its end is the time of the next', async () => {
    const { clock, loops, group, answer, eventsOf } = setUpBehind()
    const attempted = eventsOf('notification attempted')
    await answer(throttled)
    await clock.advance(0)
    const error = 'the service is paused after another attempt has failed: status 429'
    expect(attempted).toMatchObject([{ error: 'status 429' }, { groupKey: groupPath.group, isSkipped: true, error }])
    expect(loops.activityOf(group)).toMatchObject({ isFailing: true, nextAttempt: at('11:00:30') })
  })

  test.each([
    ['was dropped', 'drop'],
    ['belongs to a group that has ended', 'release'],
  ] as const)('a notification that %s does not wait for the end of a pause', async (_, method) => {
    const { clock, loops, group, answer, delivered, attempts } = setUpBehind()
    loops[method](group)
    await answer(throttled)
    await clock.advance(0)
    expect([await delivered, loops.activityOf(group)]).toEqual([false, undefined])
    await clock.advance(minute)
    expect(attempts).toEqual(['0 first', '30 first'])
  })

  test('a reload that gives a paused notification another service sends it at once', async () => {
    const { clock, loops, integration, flush, flushOther, attempts } = setUpLoops([throttled], {
      settings: { service },
    })
    const reload = (own: Integration, other: Integration) =>
      loops.replaceIntegrations(
        new Map([
          ['team', [own]],
          ['other', [other]],
        ]),
      )
    reload(integration, integration)
    for (const name of ['first', 'second']) void flushOther(name, 'other')
    await settle()
    void flush([db1])
    await clock.advance(second)
    reload({ ...integration, service: { ...service, key: 'two' } }, { ...integration, send: hang })
    await settle()
    expect(attempts).toEqual(['0 first', '1 db-1'])
  })
})
