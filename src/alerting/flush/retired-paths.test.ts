// A rota's incidents in the books of a pager at which all members share one account. `a` is on call from noon, when the
// timelines begin, `b` an hour later, and then `c`.

import { expect, test } from 'vitest'
import { PagerBooks } from '../../../test/support/servers/pager-books.ts'
import { fire, type Steps, timelineOf } from '../../../test/support/timeline/intervention-words.ts'
import {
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
    'it does so for a receiver that is no member, also long after its last repeat',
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
    'a rota that is renamed at a restart does so too',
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
    'so have those of a rota that is a fallback',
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
