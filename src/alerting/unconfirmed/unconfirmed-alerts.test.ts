import { describe, expect, test, vi } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { type Post, postedAt } from '../../../test/support/named-alerts.ts'
import { parseConfig } from '../../../test/support/parse-config.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { at, timeOf } from '../../../test/support/times-of-day.ts'
import type { Alert } from '../../model/alert.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { withEnd } from '../../model/extension.ts'
import { hour, type Instant, minute, second } from '../../model/time/instant.ts'
import { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { AlertStore } from '../alerts/alert-store.ts'
import { Dispatcher } from '../dispatch/dispatcher.ts'
import { snapshotOf } from '../dispatch/group.ts'
import { GroupTimers } from '../dispatch/group-timers.ts'
import { Inhibitor } from '../inhibition/inhibitor.ts'
import { UnconfirmedAlerts } from './unconfirmed-alerts.ts'

const config = parseConfig(
  `
route: {receiver: team, group_by: [alertname], group_wait: 30s, group_interval: 5m}
receivers: [{name: team}]
inhibit_rules: [{source_matchers: [alertname=HostDown], target_matchers: [alertname=HighLatency]}]`,
  { file: 'test.yml', mode: 'fallback' },
)
const script = { from: 'script' } as const
const labelsOf = (name: string) => postedAt('03:00', { name }).labels

/** Starts an instance with real alerts, groups and inhibition. Its methods are about `DiskFull` by default. */
function startAt(time: string, { storage = memoryStorage(), delayUntil = time } = {}) {
  const clock = new ManualClock(at(time))
  const bus = new EventBus()
  const scheduler = new FairScheduler(clock)
  const alerts = new AlertStore({ clock, bus, storage, gcInterval: 24 * hour, perAlertnameLimit: 0 })
  const inhibitor = new Inhibitor(config.inhibitRules, (labels): Instant => unconfirmed.inhibitedUntil(labels))
  const receiver = { isUp: true }
  const flushes: Record<string, unknown[]> = { DiskFull: [], HostDown: [], HighLatency: [] }
  const awaited: number[] = []
  bus.on('resends awaited', (event) => awaited.push(event.alerts))
  const dispatcher = new Dispatcher({
    clock,
    bus,
    route: config.route,
    timers: new GroupTimers({ clock, storage }),
    retention: hour,
    delayedUntil: () => at(delayUntil),
    onGroupStop: () => {},
    notify: async (notification, group) => {
      flushes[group.labels.get('alertname')]?.push(timeOf(notification.now))
      unconfirmed.scheduleEarlyFlush(group, notification)
      return receiver.isUp
    },
  })
  const onChange = (changed: readonly Alert[], now: Instant) => {
    for (const alert of changed) inhibitor.alertChanged(alert, now)
    dispatcher.dispatch(changed, now)
  }
  const unconfirmed: UnconfirmedAlerts = new UnconfirmedAlerts({
    clock,
    bus,
    storage,
    scheduler,
    alerts,
    onChange,
    startedAt: at(time),
    startAt: at(delayUntil),
    notificationLog: { openReceivers: () => new Set() },
    current: () => ({ config, dispatcher, inhibitor }),
  })
  alerts.subscribe(onChange)
  dispatcher.adoptGroups(undefined, alerts.all(), clock.now())
  unconfirmed.started([...dispatcher.groups()])

  const runUntil = (end: string) => clock.advanceTo(at(end))
  const stored = (name = 'DiskFull') => alerts.get(labelsOf(name).fingerprint)
  return {
    clock,
    bus,
    storage,
    scheduler,
    alerts,
    unconfirmed,
    receiver,
    flushes,
    awaited,
    runUntil,
    stored,
    end: (name?: string) => timeOf(stored(name)?.endsAt.at),
    post: async (arrival: string, post?: Post) => {
      await runUntil(arrival)
      await alerts.put([postedAt(arrival, { starts: '02:00', ...post })])
    },
    rejectAt: async (arrival: string) => {
      await runUntil(arrival)
      await unconfirmed.rejected()
    },
    /** Until when the alert waits in a flush now, or in the forecast for a later time. */
    waitsUntil: (name = 'DiskFull', when = clock.now()) => {
      const [group] = dispatcher.groupsOf(labelsOf(name))
      return timeOf(unconfirmed.waitsUntil(snapshotOf(group!, when).alerts[0]!, when))
    },
  }
}

type Instance = ReturnType<typeof startAt>

/** An instance at 03:00 that has just received these alerts. They have been firing since 02:00. */
async function running(...posts: readonly Post[]): Promise<Instance> {
  const instance = startAt('01:00')
  await instance.runUntil('03:00')
  for (const post of posts) await instance.post('03:00', post)
  return instance
}

/** Lets an instance run for another second. Then it is down until `time`. */
async function restart({ clock, storage }: Instance, time: string, delayUntil = time): Promise<Instance> {
  await clock.advance(second)
  return startAt(time, { storage, delayUntil })
}

describe('a downtime from 03:00', () => {
  test.each<[string, Post, string, string]>([
    ["extends a rule's alert to 15 minutes after the start", {}, '03:02', '03:17'],
    ['extends an alert that has timed out meanwhile', {}, '03:30', '03:45'],
    ['extends an alert whose group has never flushed', { starts: '03:00', ends: '03:00:20' }, '03:02', '03:17'],
    ['does not shorten an alert', { ends: '04:00' }, '03:02', '04:00'],
    ['does not extend an alert that its client has resolved', { starts: '03:00', ends: '03:00' }, '03:02', '03:00'],
    ["does not extend a script's alert if no flush was missed", script, '03:04', '03:05'],
    ["extends a script's alert by two minutes if a flush was missed", script, '03:06', '03:08'],
  ])('%s', async (_, post, time, end) => {
    expect((await restart(await running(post), time)).end()).toBe(end)
  })

  test('extends an alert until the end of the start delay, if there is one', async () => {
    expect((await restart(await running({}), '03:02', '03:10')).end()).toBe('03:10')
  })

  test('is reported with the number of alerts that would have timed out', async () => {
    expect((await restart(await running({}), '03:02')).awaited).toEqual([])
    expect((await restart(await running({}), '03:10')).awaited).toEqual([1])
  })
})

test('a restart does not revive an alert that was flushed as resolved, even if that was not delivered', async () => {
  const instance = await running({})
  instance.receiver.isUp = false
  await instance.runUntil('03:06')
  expect((await restart(instance, '03:07')).end()).toBe('03:04')
})

test("a crash loop extends a script's alert by three more minutes at most", async () => {
  let instance = await running(script)
  for (const time of ['03:06', '03:07:30', '03:09', '03:10:30']) instance = await restart(instance, time)
  expect(instance.end()).toBe('03:11')
})

describe('after a reboot from 03:00 to 03:02', () => {
  const rebooted = async (...names: readonly string[]) =>
    restart(await running(...names.map((name) => ({ name }))), '03:02')

  test('an alert causes no notification from its timeout until its resend, which is flushed at once', async () => {
    const { post, runUntil, waitsUntil, flushes } = await rebooted('DiskFull')
    expect(waitsUntil()).toBeUndefined()
    await runUntil('03:04')
    expect(waitsUntil()).toBe('03:17')
    await post('03:08')
    expect(waitsUntil()).toBeUndefined()
    await runUntil('03:09')
    expect(flushes.DiskFull).toEqual(['03:05', '03:08'])
  })

  test('an alert that is never resent is flushed as soon as its extension ends', async () => {
    const { runUntil, flushes } = await rebooted('DiskFull')
    await runUntil('03:30')
    expect(flushes.DiskFull).toEqual(['03:05', '03:10', '03:15', '03:17'])
  })

  test('a forecast does not assume that the resend will fail to come', async () => {
    expect((await rebooted('DiskFull')).waitsUntil('DiskFull', at('03:05'))).toBeUndefined()
  })

  test('an alert does not wait while its resends are probably being rejected', async () => {
    const { rejectAt, waitsUntil } = await rebooted('DiskFull')
    await rejectAt('03:05')
    expect(waitsUntil()).toBeUndefined()
  })

  test('a new alert among unconfirmed ones waits only for group_wait', async () => {
    const { post, runUntil, flushes } = await rebooted('DiskFull')
    await post('03:06', { name: 'DiskFull@db-2', starts: '03:06' })
    await runUntil('03:09')
    expect(flushes.DiskFull).toEqual(['03:05', '03:06:30'])
  })

  test('an unconfirmed HostDown inhibits HighLatency until two minutes after that is resent', async () => {
    const { unconfirmed, post, runUntil, flushes } = await rebooted('HostDown', 'HighLatency')
    await runUntil('03:07')
    expect(unconfirmed.inhibitedUntil(labelsOf('HighLatency'))).toBe(Number.POSITIVE_INFINITY)
    await post('03:08', { name: 'HighLatency' })
    await post('03:09', { name: 'HighLatency' })
    await runUntil('03:14')
    expect(flushes.HighLatency).toEqual(['03:05', '03:08', '03:10'])
  })
})

test('after a long downtime, an alert first waits for a Prometheus that has kept running', async () => {
  const { runUntil, waitsUntil } = await restart(await running({}), '03:30')
  expect(waitsUntil()).toBe('03:32')
  await runUntil('03:32')
  expect(waitsUntil()).toBe('03:45')
})

test('a new alert waits for no cause while nothing is extended', async () => {
  const { unconfirmed } = await running({ name: 'HighLatency' })
  expect(unconfirmed.inhibitedUntil(labelsOf('HighLatency'))).toBeLessThan(at('03:00'))
})

describe('a suspension of the process', () => {
  test.each<[string, Post, string, number, string]>([
    ["extends a rule's alert like a restart", {}, '03:00', 10, '03:25'],
    ["extends a script's alert by its length at most", script, '03:04', 1, '03:06'],
    ['does not revive an alert that had timed out before', {}, '03:04:30', 10, '03:04'],
  ])('%s', async (_, post, from, minutes, expected) => {
    const { clock, runUntil, end } = await running(post)
    await runUntil(from)
    clock.suspend(minutes * minute)
    expect(end()).toBe(expected)
  })

  test('makes an alert that began meanwhile wait for one that may inhibit it', async () => {
    const { clock, post, waitsUntil } = await running({})
    clock.suspend(10 * minute)
    await post('03:10', { name: 'HighLatency', starts: '03:05' })
    expect(waitsUntil('HighLatency')).toBe('03:12')
  })
})

test.each<[string, string, Post, string, string | undefined]>([
  ["a rule's alert is extended", '04:00', {}, '04:15', '03:04'],
  ["a script's alert is left to the alert store", '04:00', script, '03:05', undefined],
  ['an alert keeps its end, but needs a resend in four minutes', '02:00', {}, '03:04', '02:04'],
])('%s if the clock is set from 03:00 to %s', async (_, time, post, expectedEnd, unconfirmedFrom) => {
  const { clock, end, stored } = await running(post)
  clock.step(at(time))
  expect([end(), timeOf(stored()?.extension?.originalEnd)]).toEqual([expectedEnd, unconfirmedFrom])
})

describe('an alert from another instance', () => {
  test.each([
    ['is extended if it was posted before this one started', '03:00', '03:16'],
    ['is not extended if it was posted since', '03:02', '03:06'],
  ])('%s', async (_, posted, expected) => {
    const { alerts, runUntil, end } = startAt('03:01')
    await runUntil('03:02')
    await alerts.put([postedAt(posted)], 'other instance')
    expect(end()).toBe(expected)
  })

  test("is extended when an instance leaves, unlike this one's own alerts", async () => {
    const { alerts, bus, end } = await running({ name: 'HostDown' })
    await alerts.put([postedAt('03:00')], 'other instance')
    bus.emit({ type: 'cluster changed', change: 'left', peer: 'b', address: '' })
    expect([end(), end('HostDown')]).toEqual(['03:15', '03:04'])
  })

  test('that was extended there is flushed at once when its resend arrives here', async () => {
    const { alerts, post, runUntil, flushes } = await running()
    const extended = withEnd(postedAt('02:50', { starts: '02:00' }), at('03:13'), { resendDueAt: at('03:00') })
    await alerts.put([extended], 'other instance')
    await post('03:01')
    await runUntil('03:02')
    expect(flushes.DiskFull).toEqual(['03:00', '03:01'])
  })
})

describe('a rejected post', () => {
  test.each([
    ['extends an alert whose resend it may have been', '03:02', '03:05'],
    ['does not extend an alert by only a few seconds', '03:01:10', '03:04'],
    ['does not revive an alert', '03:04:30', '03:04'],
  ])('%s', async (_, time, expected) => {
    const { rejectAt, end } = await running({})
    await rejectAt(time)
    expect(end()).toBe(expected)
  })

  test('does not extend the alerts of a Prometheus that gets through', async () => {
    const { post, rejectAt, end } = await running({})
    await post('03:02:30', { name: 'HostDown' })
    await rejectAt('03:03')
    expect(end()).toBe('03:04')
  })

  test('causes no work if it follows another one within a second', async () => {
    const { scheduler, rejectAt } = await running({})
    const jobs = vi.spyOn(scheduler, 'startJob')
    for (const time of ['03:02', '03:02:00.900']) await rejectAt(time)
    expect(jobs).toHaveBeenCalledOnce()
  })

  test('lets other posts in while it checks many alerts, and does not undo them', async () => {
    const { alerts, unconfirmed, runUntil, end } = await running()
    await alerts.put(Array.from({ length: 502 }, (_, n) => postedAt('03:00', { name: `DiskFull@${n}` })))
    await runUntil('03:02')
    const checked = unconfirmed.rejected()
    expect(end('DiskFull@500')).toBe('03:04')
    await Promise.all([alerts.put([postedAt('03:02', { name: 'DiskFull@501', ends: '03:02' })]), checked])
    expect([end('DiskFull@500'), end('DiskFull@501')]).toEqual(['03:05', '03:02'])
  })
})
