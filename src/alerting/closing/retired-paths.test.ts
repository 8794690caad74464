// A rota's incidents in the books of a pager at which all members share one account. `a` is on call from noon, when the
// timelines begin, `b` an hour later, and then `c`.

import { expect, test } from 'vitest'
import { FlushBench } from '../../../test/support/flushes.ts'
import { namesOf } from '../../../test/support/named-alerts.ts'
import { PagerBooks } from '../../../test/support/servers/pager-books.ts'
import { fire, type Steps, timelineOf } from '../../../test/support/timeline/intervention-words.ts'
import {
  type ConfigParts,
  config,
  crash,
  defaultTimings,
  post,
  receiver,
  reload,
  resolved,
  restart,
  webhook,
  type YamlObject,
} from '../../../test/support/timeline/timeline-words.ts'
import { at } from '../../../test/support/times-of-day.ts'
import { minute } from '../../model/time/instant.ts'

const rotations = [{ from: '2026-01-05 12:00', every: '1h', receivers: ['a', 'b', 'c'] }]

function team(route: YamlObject = {}, { rota = 'primary', options = {} } = {}): string {
  const plain = ['a', 'b', 'c', 'team'].map((name) => webhook(name, options))
  return config({
    route: { ...defaultTimings, receiver: rota, ...route },
    receivers: [{ name: rota, rota: { rotations } }, ...plain, { ...webhook('chat'), fallback: rota }],
  })
}

const end = (...names: string[]) => post(...names.map((name) => resolved(name)))

async function booksOf(yaml: string, steps: Steps): Promise<readonly string[]> {
  const books = new PagerBooks()
  for (const { to, answer, payload } of await timelineOf(yaml, steps).until('2h50m').play()) {
    if (answer !== 200) continue
    if (payload.status === 'firing') books.trigger(payload.groupKey, to.slice(1))
    else books.close(payload.groupKey)
  }
  return books.lines
}

test.each<[string, string, Steps, string[]]>([
  [
    'whoever takes over is paged',
    team(),
    { '50m': fire('A'), '1h10m': end('A') },
    ['a paged', 'b paged', 'a closed', 'b closed'],
  ],
  [
    "the former member's resolution leaves the present member's incident open",
    team(),
    { '50m': fire('A'), '1h2m': fire('B'), '1h12m': end('A'), '1h20m': reload(team({ receiver: 'b' })) },
    ['a paged', 'b paged', 'a closed', 'b paged'],
  ],
  [
    'a route that adopts a rota closes the earlier incident',
    team({ receiver: 'a' }),
    { '0s': fire('A'), '10m': reload(team()), '30m': end('A') },
    ['a paged', 'a paged', 'a closed', 'a closed'],
  ],
  [
    'a route that adopts a rota closes the incident of a non-member, even long after its last repeat',
    team({ receiver: 'team', repeat_interval: '20m' }),
    { '0s': fire('A'), '10m': reload(team({ repeat_interval: '20m' })), '55m': restart(), '1h40m': end('A') },
    ['team paged', 'a paged', 'b paged', 'a closed', 'b closed', 'team closed'],
  ],
  [
    'a renamed rota closes the incident under its former name, also after a kill',
    team(),
    { '0s': fire('A'), '10m': reload(team({}, { rota: 'first' })), '20m': crash(), '30m': end('A') },
    ['a paged', 'a paged', 'a closed', 'a closed'],
  ],
  [
    'a rota that is renamed at a restart closes the incident under its former name',
    team(),
    { '0s': fire('A'), '10m': end('A'), '10m5s': restart(team({}, { rota: 'first' })) },
    ['a paged', 'a closed'],
  ],
  [
    "a route that gives up its rota closes the rota's incident",
    team(),
    { '0s': fire('A'), '10m': reload(team({ receiver: 'c' })), '30m': end('A') },
    ['a paged', 'c paged', 'a closed', 'c closed'],
  ],
  [
    'the members of a rota that is a step have incidents of their own',
    team({ receiver: 'chat', escalate: [{ after: '10m', receiver: 'primary' }] }),
    { '40m': fire('A'), '1h10m': end('A') },
    ['chat paged', 'a paged', 'b paged', 'a closed', 'b closed', 'chat closed'],
  ],
  [
    'the members of a rota that is a fallback have incidents of their own',
    team({ receiver: 'chat' }),
    { '0s': receiver('/chat', { answers: 503 }), '40m': fire('A'), '1h20m': end('A') },
    ['a paged', 'b paged', 'a closed', 'b closed'],
  ],
])('%s', async (_, yaml, steps, lines) => {
  expect(await booksOf(yaml, steps)).toEqual(lines)
})

test("the key has the member, and ends with the rota's name", async () => {
  const [request] = await timelineOf(team(), { '0s': fire('A') })
    .until('1m')
    .play()
  expect(request?.payload.groupKey).toBe('{}:{}:{tocsin_member="a"}:{tocsin_rota="primary"}')
})

test.each([{}, { max_alerts: 1 }])(
  'whoever takes over gets what fires, and no end of an alert that they never got: %o',
  async (options) => {
    const lines = await timelineOf(team({}, { options }), {
      '50m': fire('A', 'B'),
      '1h10m': end('A'),
      '2h10m': end('B'),
    })
      .until('2h30m')
      .accepted()
    expect(lines.filter((line) => line.includes('/c'))).toEqual([
      '2h /c first notification: B',
      '2h10m30s /c all alerts resolved: -B',
    ])
  },
)

const members = ['a', 'b', 'c'].map((name) => webhook(name))
const rota = { route: { receiver: 'primary' }, receivers: [{ name: 'primary', rota: { rotations } }, ...members] }

/** Returns a bench on which `a` has been paged at 12:50:30. */
async function paged(names: string, parts: ConfigParts = rota): Promise<FlushBench> {
  const bench = await FlushBench.start(parts)
  await bench.until('50m')
  await bench.post(names)
  await bench.until('59m')
  return bench
}

test('a former member gets nothing while one of their alerts fires, and then all resolutions', async () => {
  const bench = await paged('A B')
  await bench.until('1h2m')
  await bench.post('-A')
  await bench.until('1h12m')
  await bench.post('-B')
  await bench.until('1h30m')
  expect(bench.sent.filter((line) => line.includes(' a '))).toEqual([
    '50m30s a first notification: A B',
    '1h15m30s a all alerts resolved: -A -B',
  ])
})

test('a resolution that a former member does not need does not stay in the group', async () => {
  const bench = await paged('A')
  await bench.until('1h2m')
  await bench.post('B')
  await bench.until('1h7m')
  await bench.post('-B')
  await bench.until('1h12m')
  expect(namesOf(bench.group().alerts)).toBe('A')
})

test('an alert that resolves just before the handover is resolved only for the member who got it', async () => {
  const bench = await paged('A')
  await bench.post('-A B')
  const forecast = bench.context.closer.incidents.forNewMember(bench.snapshot(), bench.group(), at('13:00'))
  expect(namesOf(forecast.alerts)).toBe('B')
  await bench.until('1h10m')
  expect(bench.sent.slice(1)).toEqual(['1h a all alerts resolved: -A', '1h b first notification: B'])
})

test('an alert that resolves while it is being sent to the new member is resolved for both', async () => {
  const bench = await paged('A')
  bench.responseTime = minute
  await bench.until('1h10s')
  bench.responseTime = 0
  await bench.post('-A')
  await bench.until('1h10m')
  expect(bench.sent.slice(1)).toEqual([
    '1h b first notification: A',
    '1h30s a all alerts resolved: -A',
    '1h1m b all alerts resolved: -A',
  ])
})

test('the resolution of a former member is pending until it is sent', async () => {
  const bench = await paged('A')
  const isPending = () => bench.context.closer.incidents.hasRetiredOpen(bench.snapshot())
  expect(isPending()).toBe(false)
  await bench.until('1h2m')
  await bench.post('-A B')
  expect(isPending()).toBe(true)
  await bench.until('1h6m')
  expect(isPending()).toBe(false)
})

test.each([
  ["the time intervals of a route mute its former member's resolution", 'primary', []],
  [
    "the time intervals of a route that has replaced a rota's route do not mute a former member's resolution",
    'c',
    ['1h5m a all alerts resolved: -A'],
  ],
])('%s', async (_, receiverAfterReload, lines) => {
  const mutedFromOne = (receiver: string) => ({
    ...rota,
    route: { routes: [{ receiver, mute_time_intervals: ['afternoon'] }] },
    time_intervals: [{ name: 'afternoon', time_intervals: [{ times: [{ start_time: '13:00', end_time: '18:00' }] }] }],
  })
  const bench = await paged('A', mutedFromOne('primary'))
  await bench.until('1h')
  await bench.reload(mutedFromOne(receiverAfterReload))
  await bench.until('1h2m')
  await bench.post('-A')
  await bench.until('1h10m')
  expect(bench.sent.slice(1)).toEqual(lines)
})

test("the resolution for a step's former member is marked as an escalation", async () => {
  const yaml = team({ receiver: 'team', escalate: [{ after: '10m', receiver: 'primary' }] })
  const requests = await timelineOf(yaml, { '40m': fire('A'), '1h10m': end('A') })
    .until('1h20m')
    .play()
  expect(requests.findLast(({ to }) => to === '/a')?.payload.alerts).toMatchObject([
    { status: 'resolved', annotations: { tocsin_escalated_from: 'team', tocsin_escalated_after: '10m' } },
  ])
})
