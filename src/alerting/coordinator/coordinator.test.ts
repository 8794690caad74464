import { expect, test, vi } from 'vitest'
import { configOf, FlushBench } from '../../../test/support/flushes.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { labelsOf } from '../../../test/support/named-alerts.ts'
import { webhook } from '../../../test/support/timeline/timeline-words.ts'
import { noon } from '../../../test/support/times-of-day.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { Matcher } from '../../model/matchers/matcher.ts'
import { hour, minute } from '../../model/time/instant.ts'
import { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { Capacity } from '../capacity/capacity.ts'
import type { LoadScope } from '../config/load-config.ts'
import { soleTurns } from '../delivery/turns.ts'

test('before the first load, there is no configuration and no group, and the clock may be set', () => {
  const { coordinator } = new FlushBench()
  expect(() => coordinator.config).toThrow('no configuration is loaded yet')
  expect(coordinator.groupsWithKey('{}:{}')).toEqual([])
  expect(() => coordinator.clockStepped(hour)).not.toThrow()
})

test('alerts from before the first load are grouped and inhibited', async () => {
  const inhibit_rules = [{ source_matchers: ['alertname="HostDown"'], target_matchers: ['alertname="Slow"'] }]
  const bench = new FlushBench({ inhibit_rules })
  await bench.post('HostDown Slow')
  await bench.coordinator.load()
  await bench.until('1m')
  expect(bench.sent).toEqual(['30s a first notification: HostDown'])
})

test('a resolved alert is not collected before the groups are open', async () => {
  const bench = new FlushBench()
  await bench.post('-A')
  bench.alerts.collectGarbage()
  expect(bench.alerts.size).toBe(1)
})

test('a reload keeps the groups and their timers', async () => {
  const bench = await FlushBench.start()
  await bench.post('A')
  await bench.until('2m')
  await bench.reload({ route: { repeat_interval: '1h' } })
  await bench.post('B')
  await bench.until('6m')
  expect(bench.sent).toEqual(['30s a first notification: A', '5m30s a new alerts added: A B'])
})

test('a configuration that cannot be loaded is reported, and the previous one stays in force', async () => {
  const bench = await FlushBench.start()
  const { config } = bench.coordinator
  const refused = vi.fn()
  bench.bus.on('config refused', refused)
  await expect(bench.reload({ route: { group_wait: 'soon' } })).rejects.toThrow('soon')
  expect(refused).toHaveBeenCalledOnce()
  expect(bench.coordinator.config).toBe(config)
})

test.each<[string, LoadScope[], LoadScope]>([
  ['a reload reads everything', ['all'], 'all'],
  ['a change of resources reads only these', ['resources'], 'resources'],
  ['calls that share a load get the widest scope', ['resources', 'all', 'resources'], 'all'],
])('%s', async (_, scopes, scope) => {
  const loadConfig = vi.fn(async (_: LoadScope) => configOf())
  const { coordinator } = await FlushBench.start({}, { loadConfig })
  await Promise.all(scopes.map((each) => coordinator.load(each)))
  expect(loadConfig.mock.calls).toEqual([['all'], [scope]])
})

test('after a rollback, an alert that has fired again while its route was gone is sent', async () => {
  const withRoute = { route: { routes: [{ matchers: ['alertname="DiskFull"'], receiver: 'db' }] } }
  const bench = await FlushBench.start(withRoute)
  await bench.post('DiskFull')
  await bench.until('5m')
  await bench.reload({})
  await bench.post('-DiskFull')
  await bench.until('20m')
  await bench.post('DiskFull')
  await bench.until('30m')
  await bench.reload(withRoute)
  await bench.until('40m')
  expect(bench.sent.filter((line) => line.includes(' db '))).toEqual([
    '30s db first notification: DiskFull',
    expect.stringMatching(/^30m\S* db new alerts added: DiskFull$/),
  ])
})

test.each([
  ['an alert that has fired throughout a restart is not sent again', 'A', 0],
  ['an alert that had ended unannounced before a restart is sent when it fires again', '', 1],
])('%s', async (_, stored, messages) => {
  const bench = new FlushBench()
  const entry = { groupKey: '{}:{}', integration: { receiver: 'a', name: 'webhook', index: 0 }, at: noon - hour }
  const firing = [labelsOf('A').fingerprint]
  await bench.notificationLog.record({ ...entry, firing, resolved: [], repeatInterval: 4 * hour })
  await bench.post(stored)
  await bench.coordinator.load()
  await bench.until('10m')
  await bench.post('A')
  await bench.until('20m')
  expect(bench.sent).toHaveLength(messages)
})

test.each([
  ['the time in which the process is frozen does not count towards the start delay', '1m', '13m'],
  ['a freeze after the start delay does not bring it back', '4m', '14m30s'],
])('%s', async (_, frozenAt, sentAt) => {
  const bench = await FlushBench.start({}, { startAt: noon + 3 * minute })
  await bench.until(frozenAt)
  bench.clock.suspend(10 * minute)
  await bench.post('A')
  await bench.until('20m')
  expect(bench.sent).toEqual([`${sentAt} a first notification: A`])
})

test('the start delay is a reason why nothing is flushed, but the hold after a freeze is not', async () => {
  const bench = await FlushBench.start({}, { startAt: noon + 3 * minute })
  await bench.post('A')
  expect(bench.coordinator.current.dispatcher.findProblem()).toBe('the start delay has not elapsed')
  await bench.until('4m')
  bench.clock.suspend(10 * minute)
  await bench.until('14m5s')
  expect(bench.group().nextFlush).toBeLessThan(noon + 13 * minute)
  expect(bench.coordinator.current.dispatcher.findProblem()).toBeUndefined()
})

test('the next flush of a group moves with the wall clock', async () => {
  const bench = await FlushBench.start()
  await bench.post('A')
  const { nextFlush } = bench.group()
  bench.clock.step(noon + hour)
  bench.coordinator.clockStepped(hour)
  expect(bench.group().nextFlush).toBe(nextFlush + hour)
})

test.each([
  ['escalations that no group needs are collected', undefined, 1],
  ['escalations are not collected while the instance catches up with its cluster', new Promise<void>(() => {}), 0],
])('%s', async (_, settling, calls) => {
  const { coordinator } = await FlushBench.start({}, { turns: { ...soleTurns, settling: () => settling } })
  const gc = vi.spyOn(coordinator.escalator, 'gc')
  await coordinator.gc()
  expect(gc).toHaveBeenCalledTimes(calls)
})

test("a group's recipients are its receiver, its steps, and the steps that a reload has retired", async () => {
  const escalatingTo = (receiver: string) => ({
    route: { escalate: [{ after: '1m', receiver }] },
    receivers: [webhook('lead'), webhook('boss')],
  })
  const bench = await FlushBench.start(escalatingTo('lead'))
  await bench.post('A')
  await bench.until('2m')
  await bench.reload(escalatingTo('boss'))
  await bench.until('4m')
  const recipients = bench.coordinator.recipientsAt(bench.clock.now())(bench.group())
  const names = recipients.map(({ integration, isRetired }) => integration.receiver + (isRetired ? ' (retired)' : ''))
  expect(names).toEqual(['a', 'boss', 'lead (retired)'])
})

test('nothing is flushed after a stop', async () => {
  const bench = await FlushBench.start()
  await bench.post('A')
  bench.coordinator.stop()
  await bench.until('10m')
  expect(bench.sent).toEqual([])
})

test('a reload yields while it routes, and what arrives meanwhile is sent once, by the new routes', async () => {
  const scheduler = new FairScheduler(new ManualClock(noon))
  const bench = await FlushBench.start({}, { scheduler })
  await bench.post('A B C')
  const { config } = bench.coordinator
  const budget = scheduler.startJob()
  vi.spyOn(scheduler, 'startJob').mockReturnValueOnce(budget)
  vi.spyOn(budget, 'isExhausted', 'get').mockReturnValueOnce(true)
  const yielded = vi.spyOn(budget, 'yield').mockImplementationOnce(async () => {
    expect(bench.coordinator.config).toBe(config)
    await bench.post('-A -C D E')
    await bench.silence('E')
  })
  await bench.reload({ route: { routes: [{ matchers: ['alertname=~".+"'], receiver: 'db' }] } })
  await bench.until('6m')
  expect(yielded).toHaveBeenCalledOnce()
  expect(bench.sent).toEqual(['30s db first notification: B D'])
})

test('a reload matches each alert against the new routes once, for both its memory and its groups', async () => {
  const capacity = new Capacity({ clock: new ManualClock(noon), bus: new EventBus(), bytes: 2 ** 30 })
  const bench = await FlushBench.start({}, { capacity })
  await bench.post('A B C')
  using matches = vi.spyOn(Matcher.prototype, 'matchesLabels')
  await bench.reload({ route: { routes: [{ matchers: ['alertname!="C"'], receiver: 'db' }] } })
  expect(matches.mock.calls.map(([labels]) => labels.get('alertname'))).toEqual(['A', 'B', 'C'])
  await bench.until('1m')
  expect(bench.sent.toSorted()).toEqual(['30s a first notification: C', '30s db first notification: A B'])
})
