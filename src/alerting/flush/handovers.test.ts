// The handovers are at 13:00. The regular flushes are at 12:55:30 and 13:00:30.

import { expect, test } from 'vitest'
import { FlushBench } from '../../../test/support/flushes.ts'
import { type ConfigParts, webhook, type YamlObject } from '../../../test/support/timeline/timeline-words.ts'
import { at, noon } from '../../../test/support/times-of-day.ts'
import { hour } from '../../model/time/instant.ts'

const rotations = [{ from: '2026-01-05 12:00', every: '1h', receivers: ['a', 'b'] }]
const withRota = (route: YamlObject): ConfigParts => ({
  route,
  receivers: [{ name: 'primary', rota: { rotations } }, ...['a', 'b', 'chat'].map((name) => webhook(name))],
})
const rota = withRota({ receiver: 'primary' })
const rotaAsStep = withRota({ receiver: 'chat', escalate: [{ after: '1m', receiver: 'primary' }] })

const activeIn = (interval: YamlObject): ConfigParts => ({
  route: { routes: [{ receiver: 'b', active_time_intervals: ['late'] }] },
  time_intervals: [{ name: 'late', time_intervals: [interval] }],
})
const shift = activeIn({ recurrence: { rrule: 'FREQ=DAILY', start: '2026-01-05T13:00', duration: '8h' } })
const plainInterval = activeIn({ times: [{ start_time: '13:00', end_time: '21:00' }] })

async function firingSince(time: string, parts: ConfigParts): Promise<FlushBench> {
  const bench = await FlushBench.start(parts)
  await bench.until(time)
  await bench.post('A')
  return bench
}

test.each<[string, ConfigParts, string, string]>([
  ['the next member of a rota is notified at the handover', rota, '50m', '1h'],
  ['the next member of a rota that is a step is notified at the handover', rotaAsStep, '50m', '1h'],
  ['a route is notified as soon as its shift begins', shift, '50m', '1h'],
  ['a route with a plain time interval waits for its regular flush', plainInterval, '50m', '1h30s'],
  ['a new group keeps its group_wait', rota, '59m50s', '1h20s'],
])('%s', async (_, parts, firesAt, sentAt) => {
  const bench = await firingSince(firesAt, parts)
  await bench.until('1h2m')
  expect(bench.sent.at(-1)).toBe(`${sentAt} b first notification: A`)
})

test('a handover does not flush the groups of other receivers', async () => {
  const bench = await firingSince('50m', withRota({ receiver: 'chat' }))
  await bench.until('1h10s')
  expect(bench.group().timer.flushes).toBe(2)
})

test('an override is a handover', async () => {
  const bench = await firingSince('0s', rota)
  await bench.until('2m')
  bench.coordinator.rotas.addOverride({ receiver: 'a', by: 'b', startsAt: noon, endsAt: noon + hour, createdBy: 'ada' })
  await bench.until('3m')
  expect(bench.sent).toEqual(['30s a first notification: A', '2m b first notification: A'])
})

test.each<[string, ConfigParts, string, number]>([
  ["a start makes up for a rota's handover during the downtime", rota, '1h10s', 3],
  ['a start makes up for a shift that began during the downtime', shift, '1h10s', 3],
  ['a start without a missed handover flushes nothing', rota, '59m', 2],
])('%s', async (_, parts, startsAt, flushes) => {
  const bench = await firingSince('50m', parts)
  bench.context.handovers.stop()
  await bench.until(startsAt)
  bench.context.handovers.check()
  await bench.clock.advance(0)
  expect(bench.group().timer.flushes).toBe(flushes)
})

test('each handover is announced, but a start is not', async () => {
  const bench = new FlushBench(rota)
  const announced: string[] = []
  bench.bus.on('shift began', ({ rota, receiver }) => announced.push(`${rota}: ${receiver}`))
  await bench.coordinator.load()
  await bench.until('2h')
  expect(announced).toEqual(['primary: b', 'primary: a'])
})

test('a fallback that is a rota follows the handover', async () => {
  const parts = {
    route: { receiver: 'desk' },
    receivers: [...(rota.receivers ?? []), { ...webhook('desk'), fallback: 'primary' }],
  }
  const bench = await firingSince('50m', parts)
  await bench.until('1h')
  const inUse = bench.coordinator.deliveries.rotaDelivery.inUse(bench.snapshot())
  expect(inUse.map(({ receiver }) => receiver)).toEqual(['desk', 'b'])
})

test.each<[string, ConfigParts, string, string?]>([
  ["the end of a member's duty", rota, '14:30', '13:00'],
  ['the start of a shift', shift, '14:30', '13:00'],
  ['none after the end of the span', rota, '12:59'],
  ['none for a plain time interval', plainInterval, '14:30'],
])('the first handover in a span: %s', async (_, parts, last, expected = undefined) => {
  const bench = await firingSince('0s', parts)
  const first = bench.context.handovers.firstIn(bench.group().route, {
    first: at('12:30'),
    last: at(last),
  })
  expect(first).toBe(expected && at(expected))
})
