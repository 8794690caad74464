import { expect, test } from 'vitest'
import { FlushBench } from '../../../test/support/flushes.ts'
import { labelsOf } from '../../../test/support/named-alerts.ts'
import { type ConfigParts, webhook } from '../../../test/support/timeline/timeline-words.ts'
import { at, noon } from '../../../test/support/times-of-day.ts'
import { directPath } from '../../model/delivery-path.ts'
import { addressedTo, type Notification } from '../../model/notification.ts'
import { hour, minute } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { stepsOf } from '../escalation/steps.ts'
import { withDeliveryHints } from './delivery-hints.ts'

const activeFromEleven = (interval: object): ConfigParts => ({
  route: { routes: [{ active_time_intervals: ['late'] }] },
  time_intervals: [{ name: 'late', time_intervals: [{ ...interval }] }],
})
const shift = activeFromEleven({ recurrence: { rrule: 'FREQ=DAILY', start: '2026-01-05T11:00', duration: '8h' } })
const rota = {
  route: { receiver: 'primary' },
  receivers: [
    { name: 'primary', rota: { rotations: [{ from: '2026-01-05 10:00', every: '1h', receivers: ['a', 'b'] }] } },
    webhook('a'),
    webhook('b'),
  ],
}
const escalating = { route: { escalate: [{ after: '10m', receiver: 'lead' }] }, receivers: [webhook('lead')] }

function toStep(bench: FlushBench): Notification {
  const own = bench.snapshot()
  const [step] = stepsOf(bench.group().route, bench.context.generation)
  return addressedTo(own, { path: { ...own.path, step }, receiver: 'lead' })
}

test.each<[string, ConfigParts, Partial<Notification>]>([
  ['a plain route has no hints', {}, {}],
  ['a shift tells when it began', shift, { renotify: { at: at('11:00'), reason: 'shift began' } }],
  [
    'a plain time interval gives no hints',
    activeFromEleven({ times: [{ start_time: '11:00', end_time: '19:00' }] }),
    {},
  ],
  ['a rota tells when its member came on call', rota, { renotify: { at: noon, reason: 'shift began' } }],
])('%s', async (_, parts, hints) => {
  const bench = await FlushBench.start(parts)
  await bench.post('A')
  expect(withDeliveryHints(bench.snapshot(), bench.context)).toEqual({ ...bench.snapshot(), ...hints })
})

test('a message from the outbox gets no hints', async () => {
  const bench = await FlushBench.start(shift)
  await bench.post('A')
  const digest = { ...bench.snapshot(), path: directPath('notice:{digest="1"}', 'digest') }
  expect(withDeliveryHints(digest, bench.context)).toEqual(digest)
})

test('the end of a silence with renotify is a hint', async () => {
  const bench = await FlushBench.start()
  await bench.post('A')
  await bench.silence('A', { tocsin_renotify: 'true' })
  await bench.until('1h')
  const { renotify } = withDeliveryHints(bench.snapshot(), bench.context)
  expect(renotify).toEqual({ at: at('13:00'), reason: 'silence ended' })
})

test('a route that escalates tells when its first step is due', async () => {
  const bench = await FlushBench.start(escalating)
  await bench.post('A')
  await bench.until('1m')
  const { nextStep } = withDeliveryHints(bench.snapshot(), bench.context)
  expect(nextStep).toEqual({ at: at('12:10:30'), after: 10 * minute })
})

test('an alert that waits for resends is not due, except at a step that someone has asked for', async () => {
  const inhibit_rules = [{ source_matchers: ['alertname="HostDown"'], target_matchers: ['alertname="A"'] }]
  const bench = await FlushBench.start({ ...escalating, inhibit_rules })
  await bench.post('A', { startsAt: timestampOf(noon - hour), generatorURL: 'http://prometheus.test' })
  await bench.until('10s')
  const waiting = [labelsOf('A').fingerprint]
  expect(withDeliveryHints(toStep(bench), bench.context).notDue).toEqual(waiting)
  await bench.coordinator.escalator.escalateNow([bench.stored('A')], { author: 'ada' })
  expect(withDeliveryHints(toStep(bench), bench.context).notDue).toBeUndefined()
  expect(withDeliveryHints(bench.snapshot(), bench.context).notDue).toEqual(waiting)
})
