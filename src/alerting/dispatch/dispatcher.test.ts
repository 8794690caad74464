import { describe, expect, test } from 'vitest'
import { bareRoute } from '../../../test/support/api-fixture.ts'
import { sampleAlert } from '../../../test/support/delivery.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { postedAt } from '../../../test/support/named-alerts.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { at, timeOf } from '../../../test/support/times-of-day.ts'
import type { Alert } from '../../model/alert.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { Notification } from '../../model/notification.ts'
import { hour, minute, second } from '../../model/time/instant.ts'
import type { Route } from '../routing/route.ts'
import { Dispatcher } from './dispatcher.ts'
import { GroupTimers } from './group-timers.ts'

const route: Route = {
  ...bareRoute,
  id: '{}',
  receiver: 'team',
  groupWait: 30 * second,
  groupInterval: 5 * minute,
  repeatInterval: 4 * hour,
}

function setUp(
  options: { startDelay?: number; route?: Partial<Route>; settling?: () => Promise<void> | undefined } = {},
) {
  const clock = new ManualClock()
  const start = clock.now()
  const notified: { at: number; alerts: string[] }[] = []
  const state = { answer: (_: Notification): boolean | Promise<boolean> => true }
  const bus = new EventBus()
  const counts: number[] = []
  bus.on('group opened', ({ groups }) => counts.push(groups))
  bus.on('group closed', ({ groups }) => counts.push(groups))
  const dispatcher = new Dispatcher({
    clock,
    bus,
    route: { ...route, ...options.route },
    timers: new GroupTimers({ clock, storage: memoryStorage() }),
    retention: 4 * hour,
    delayedUntil: () => start + (options.startDelay ?? 0),
    settling: options.settling,
    onGroupStop: () => {},
    notify: async (notification) => {
      const alerts = notification.alerts.map(
        ({ labels, endsAt }) => `${labels.get('n')}${endsAt.at < 0 ? '' : ' resolved'}`,
      )
      notified.push({ at: (notification.now - start) / second, alerts })
      return state.answer(notification)
    },
  })
  const send = (n: string, { started = 0, endsIn = hour }: { started?: number; endsIn?: number } = {}): void => {
    const time = (at: number) => ({ at, text: new Date(at).toISOString() })
    const now = clock.now()
    const alert = sampleAlert({
      labels: LabelSet.fromRecord({ alertname: 'Disk', n }),
      startsAt: time(now - started),
      endsAt: time(now + endsIn),
      updatedAt: time(now),
    })
    dispatcher.dispatch([alert], now)
  }
  return { clock, dispatcher, notified, send, state, counts }
}

test('a group flushes after group_wait, then every group_interval', async () => {
  const { clock, notified, send } = setUp()
  send('1')
  await clock.advance(20 * second)
  send('2')
  await clock.advance(11 * minute)
  expect(notified).toEqual([
    { at: 30, alerts: ['1', '2'] },
    { at: 330, alerts: ['1', '2'] },
    { at: 630, alerts: ['1', '2'] },
  ])
})

test('a group opened by an alert that started more than group_wait ago flushes at once', async () => {
  const { clock, notified, send } = setUp()
  send('1', { started: 31 * second })
  await clock.advance(0)
  expect(notified).toEqual([{ at: 0, alerts: ['1'] }])
})

test('a group opened by an alert that started exactly group_wait ago waits', async () => {
  const { clock, notified, send } = setUp()
  send('1', { started: 30 * second })
  await clock.advance(29 * second)
  expect(notified).toEqual([])
})

test('no flush comes before the start delay has passed', async () => {
  const { clock, notified, send } = setUp({ startDelay: 2 * minute })
  send('1', { started: hour })
  await clock.advance(3 * minute)
  expect(notified).toEqual([{ at: 120, alerts: ['1'] }])
})

test('a resolved alert that cannot be notified leaves the group after the retention; firing ones stay', async () => {
  const { clock, notified, send, state, dispatcher } = setUp()
  state.answer = () => false
  send('1', { endsIn: 10 * hour })
  send('2', { endsIn: 10 * minute })
  await clock.advance(4 * hour)
  expect(notified.at(-1)?.alerts).toEqual(['1', '2 resolved'])
  await clock.advance(20 * minute)
  expect(notified.at(-1)?.alerts).toEqual(['1'])
  await clock.advance(14 * hour)
  expect(dispatcher.groupCount).toBe(0)
})

test('a resolved alert leaves the group once it is notified, and the empty group closes; the next alert opens another one', async () => {
  const { clock, notified, send, dispatcher, counts } = setUp()
  send('1')
  await clock.advance(40 * second)
  send('1', { endsIn: 0 })
  await clock.advance(5 * minute)
  expect(dispatcher.groupCount).toBe(0)
  send('1')
  await clock.advance(30 * second)
  expect(notified.map(({ alerts }) => alerts)).toEqual([['1'], ['1 resolved'], ['1']])
  expect(counts).toEqual([1, 0, 1])
})

test('a resolved alert stays in the group until it is notified', async () => {
  const { clock, notified, send, state } = setUp()
  state.answer = () => false
  send('1', { endsIn: minute })
  await clock.advance(6 * minute)
  state.answer = () => true
  await clock.advance(10 * minute)
  expect(notified.map(({ alerts }) => alerts)).toEqual([['1'], ['1 resolved'], ['1 resolved']])
})

test('an alert that fires again while its resolve is being notified stays', async () => {
  const { clock, notified, send, state } = setUp()
  send('1', { endsIn: minute })
  await clock.advance(40 * second)
  state.answer = () => {
    send('1')
    return true
  }
  await clock.advance(5 * minute)
  state.answer = () => true
  await clock.advance(5 * minute)
  expect(notified.map(({ alerts }) => alerts)).toEqual([['1'], ['1 resolved'], ['1']])
})

test('a flush that is not delivered yet does not delay the following ones', async () => {
  const { clock, notified, send, state } = setUp({ route: { groupInterval: 10 * second } })
  let finish: (isDelivered: boolean) => void = () => {}
  state.answer = () => new Promise((resolve) => (finish = resolve))
  send('1')
  await clock.advance(45 * second)
  expect(notified.map(({ at }) => at)).toEqual([30, 40])
  state.answer = () => true
  finish(true)
  await clock.advance(15 * second)
  expect(notified.map(({ at }) => at)).toEqual([30, 40, 50, 60])
})

test('an alert is unprocessed until a flush has included it', async () => {
  const { clock, send, dispatcher } = setUp()
  send('1')
  await clock.advance(40 * second)
  send('2')
  const [group] = [...dispatcher.groups()]
  expect([...(group?.alerts ?? [])].map(({ labels }) => group?.isUnprocessed(labels.fingerprint))).toEqual([
    false,
    true,
  ])
})

test('a stopped dispatcher does not flush', async () => {
  const { clock, notified, send, dispatcher } = setUp()
  send('1')
  dispatcher.stop()
  await clock.advance(hour)
  expect(notified).toEqual([])
  expect(clock.pending).toBe(0)
})

test('a flush waits until the cluster has settled, and has the alerts as they are by then', async () => {
  const { promise, resolve } = Promise.withResolvers<void>()
  let settling: Promise<void> | undefined = promise
  const { clock, send, notified } = setUp({ settling: () => settling })
  send('1', { endsIn: second })
  await clock.advance(32 * second)
  send('1')
  settling = undefined
  resolve()
  await clock.advance(0)
  await clock.advance(5 * minute)
  expect(notified).toEqual([
    { at: 32, alerts: ['1'] },
    { at: 330, alerts: ['1'] },
  ])
})

test('the dispatcher reports that it flushes nothing while it catches up with the cluster', () => {
  const { dispatcher } = setUp({ settling: () => new Promise(() => {}) })
  expect(dispatcher.findProblem()).toBe('this replica is catching up with its cluster')
})

test('the dispatcher reports a flush that is more than a minute late', async () => {
  const { clock, dispatcher, send } = setUp()
  send('1')
  clock.suspend(2 * minute)
  expect(dispatcher.findProblem()).toContain('late')
  await clock.advance(0)
  expect(dispatcher.findProblem()).toBeUndefined()
})

test('the dispatcher reports that it flushes nothing during the start delay', () => {
  expect(setUp({ startDelay: minute }).dispatcher.findProblem()).toBe('the start delay has not elapsed')
})

/** `load` starts a dispatcher with these alerts: as in a reload if it gets the previous one, or as in a restart. */
function setUpLoads() {
  const clock = new ManualClock(at('03:00'))
  const bus = new EventBus()
  const timers = new GroupTimers({ clock, storage: memoryStorage() })
  const receiver = { isUp: true }
  const flushes: string[] = []
  const notify = async ({ now, groupKey }: Notification) => {
    flushes.push(`${timeOf(now)} ${groupKey}`)
    return receiver.isUp
  }
  const load = (alerts: readonly Alert[], changes: Partial<Route> = {}, previous?: Dispatcher) => {
    const dispatcher = new Dispatcher({
      clock,
      bus,
      timers,
      notify,
      retention: hour,
      delayedUntil: () => 0,
      onGroupStop: () => {},
      route: { ...route, groupBy: [], ...changes },
    })
    dispatcher.adoptGroups(previous, alerts, clock.now())
    return dispatcher
  }
  return { clock, bus, timers, receiver, flushes, load }
}

describe.each(['reload', 'restart'])('after a %s at 03:01', (kind) => {
  test.each<[string, Partial<Route>, boolean, string[]]>([
    ['a group keeps its schedule', {}, true, ['03:05:30']],
    ['a shorter group_interval applies at once', { groupInterval: 3 * minute }, true, ['03:04']],
    ['a group keeps its key although its route was edited', { key: '{}/{team="db"}' }, true, ['03:05:30']],
    ['an undelivered notification is sent again at once', {}, false, ['03:01', '03:05:30']],
  ])('%s', async (_, changes, wasDelivered, expected) => {
    const { clock, receiver, flushes, load } = setUpLoads()
    const alerts = [postedAt('03:00', { ends: '04:00' })]
    receiver.isUp = wasDelivered
    const first = load(alerts)
    await clock.advanceTo(at('03:01'))
    if (kind === 'restart') first.stop()
    load(alerts, changes, kind === 'reload' ? first : undefined)
    await clock.advanceTo(at('03:06'))
    expect(flushes).toEqual(['03:00:30', ...expected].map((time) => `${time} {}:{}`))
  })
})

test('a closed group leaves no timer that its next alert could inherit at a restart', async () => {
  const { clock, timers, load } = setUpLoads()
  load([]).dispatch([postedAt('03:00', { ends: '03:01' })], clock.now())
  expect([...timers.all()]).toHaveLength(1)
  await clock.advanceTo(at('03:06'))
  expect([...timers.all()]).toEqual([])
})

test('the group of an alert is announced, and so is its timeout, but not a resolution by its client', async () => {
  const { clock, bus, load } = setUpLoads()
  const events: string[] = []
  bus.on('alert grouped', ({ alert, group }) => events.push(`${alert.labels.get('alertname')} for ${group.receiver}`))
  bus.on('alerts timed out', ({ alerts }) =>
    events.push(`${alerts.map(({ labels }) => labels.get('alertname'))} ended`),
  )
  load([]).dispatch([postedAt('03:00'), postedAt('03:00', { name: 'HostDown', ends: '03:00' })], clock.now())
  await clock.advanceTo(at('03:06'))
  expect(events).toEqual(['DiskFull for team', 'HostDown for team', 'DiskFull ended'])
})
