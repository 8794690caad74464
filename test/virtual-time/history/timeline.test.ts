// A period of the history as a timeline, through the API and `tocsin history --timeline`.

import { expect, test } from 'vitest'
import type { WireHistory } from '../../../src/features/history/schema.ts'
import type { WireTimeline } from '../../../src/features/history/timeline/schema.ts'
import { databaseOutage, notes } from '../../support/database-outage.ts'
import { type Script, withScriptedServices } from '../../support/scripted-services.ts'
import { webhook } from '../../support/timeline/timeline-words.ts'

type Server = Awaited<ReturnType<typeof withScriptedServices>>

const timelineOf = (server: Server, query = ''): Promise<WireTimeline> =>
  server.call('GET', `/api/tocsin/v1/history/timeline?${query}`)

/** The lines of the command as `12:05:00 text`, without the server's start. */
async function linesOf(server: Server, ...args: string[]) {
  const { stdout } = await server.command('history', '--timeline', '--from=2026-01-05T12:00:01Z', ...args)
  return stdout
    .replace(/^2026-01-05 (\S+) UTC /gm, '$1')
    .split('\n')
    .slice(0, -1)
}

async function started(route: object = {}, script: Script = {}, receivers = [webhook('team')]) {
  const server = await withScriptedServices({ route: { receiver: 'team', ...route }, receivers }, script)
  await server.until(60)
  return server
}

async function acknowledge(server: Server, filter: string, fields: object) {
  const alerts: { fingerprint: string }[] = await server.call('GET', `/api/v2/alerts?filter=${filter}`)
  const fingerprints = alerts.map(({ fingerprint }) => fingerprint)
  await server.call('POST', '/api/tocsin/v1/acknowledgements', { fingerprints, createdBy: 'ana', ...fields })
}

test.each([1, 2, 3])(
  'a storm of 160 alerts has at most 25 lines, which agree with the receivers (seed %i)',
  async (seed) => {
    await using server = await databaseOutage(seed)
    const { lines, stillFiring } = await timelineOf(server)
    const events = lines.flatMap((line) => line.events)
    const ofKind = (kind: string) => events.filter((event) => event.kind === kind)
    expect(lines.length).toBeLessThanOrEqual(25)
    expect(lines.map(({ at }) => at)).toEqual(lines.map(({ at }) => at).sort())
    expect(lines[1]?.text).toBe('PostgresDown began on pg-1.')
    for (const note of Object.values(notes)) expect(lines.filter(({ text }) => text.includes(note))).toHaveLength(1)
    for (const kind of ['alert firing', 'alert resolved'])
      expect(ofKind(kind).reduce((sum, { alerts }) => sum + (alerts?.count ?? 0), 0)).toBe(160)
    expect(stillFiring).toBeUndefined()

    const time = (at = 0) => new Date(Math.floor(at)).toISOString()
    const pages = server.received.filter(({ isAccepted, groupKey }) => isAccepted && !groupKey.startsWith('notice:'))
    expect(ofKind('notification sent')).toMatchObject(
      Array.from(
        Map.groupBy(pages, ({ receiver }) => receiver),
        ([receiver, own]) => ({
          receiver,
          at: time(own[0]?.at),
          until: time(own.at(-1)?.at),
          times: own.length,
          resolutions: own.filter(({ status }) => status === 'resolved').length,
          alerts: { count: new Set(own.flatMap(({ alerts }) => alerts.map(({ fingerprint }) => fingerprint))).size },
        }),
      ),
    )
    const refused = server.received.filter(({ isAccepted }) => !isAccepted)
    const recovery = server.received
      .slice(server.received.indexOf(refused.at(-1)!) + 1)
      .find(({ receiver }) => receiver === 'chat')
    expect(ofKind('attempt failed')).toMatchObject([
      { receiver: 'chat', at: time(refused[0]?.at), times: refused.length, recoveredAt: time(recovery?.at) },
    ])
    const kinds = events.map(({ kind }) => kind)
    expect(kinds.indexOf('shift began')).toBe(kinds.indexOf('override created') + 1)

    for (const { search, events } of lines.filter(({ events }) =>
      /^alert |^escal|^silence/.test(events[0]?.kind ?? ''),
    )) {
      const { entries }: WireHistory = await server.call('GET', `/api/tocsin/v1/history?limit=1000&${search}`)
      const own = events.reduce((sum, { times }) => sum + times, 0)
      if (events.length === 1) expect(entries).toHaveLength(own)
      else expect(entries.length).toBeGreaterThanOrEqual(own)
    }
  },
)

test('a filter keeps the silences of its alerts, and a receiver narrows the notifications', async () => {
  await using server = await databaseOutage(1, 600)
  await server.silence('Other', 60)
  const text = (await linesOf(server, 'cluster=eu1', '--receiver=primary')).join('\n')
  expect(text).toContain('HighErrorRate began on 17 services')
  expect(text).toContain(`cy created a silence: ${notes.silence} ({alertname="QueueBacklog"} until 14:07:30)`)
  expect(text).toMatch(/ana, on call for primary, was notified of HighErrorRate on shop-\d+\./)
  expect(text).toContain('Still firing at 12:10:00: HighErrorRate on 17 services;')
  expect(text).not.toMatch(/PostgresDown|Other|chat|secondary,/)
})

test('reminders and the resolution count towards the page, and a later incident has its own lines', async () => {
  await using server = await started({ repeat_interval: '1h' })
  for (const second of [60, 20_060]) {
    await server.until(second)
    await server.fire('AlertDisk', { instance: 'db-1' })
    await server.until(second + 8000)
    await server.resolve('AlertDisk', { instance: 'db-1' })
  }
  await server.until(30_000)
  expect(await linesOf(server)).toEqual([
    '12:01:00 AlertDisk began on db-1.',
    '12:01:00 team was notified of AlertDisk on db-1. In all, team got 4 notifications about 1 alert: 3 firing until 14:11:00, and 1 resolved.',
    '14:14:20 AlertDisk resolved on db-1.',
    '17:34:20 AlertDisk began on db-1.',
    '17:34:20 team was notified of AlertDisk on db-1. In all, team got 4 notifications about 1 alert: 3 firing until 19:44:20, and 1 resolved.',
    '19:47:40 AlertDisk resolved on db-1.',
  ])
})

test('alerts that join an acknowledged group are no further action, but a changed note is', async () => {
  await using server = await started()
  await server.fire('AlertDisk', { instance: 'db-1' })
  await server.until(70)
  await acknowledge(server, 'instance=db-1', { comment: 'cleaning', group: true, endsAt: '2026-01-05T13:00:00Z' })
  await server.until(400)
  await server.fire('AlertDisk', { instance: 'db-2' })
  for (const comment of ['restart it', 'do not restart it', 'restart it']) {
    await server.until(server.now() / 1000 - Date.UTC(2026, 0, 5, 12) / 1000 + 5)
    await acknowledge(server, 'instance=db-1', { comment })
  }
  expect((await linesOf(server)).filter((line) => line.includes('acknowledged'))).toEqual([
    '12:01:10 ana acknowledged AlertDisk on db-1, db-2 until 13:00:00: cleaning',
    '12:06:45 ana acknowledged AlertDisk on db-1: restart it',
    '12:06:50 ana acknowledged AlertDisk on db-1: do not restart it',
    '12:06:55 ana acknowledged AlertDisk on db-1: restart it',
  ])
})

test('a receiver that hangs has failed since its attempt began, and its fallback is named', async () => {
  const receivers = [{ ...webhook('team'), fallback: 'sms' }, webhook('sms')]
  await using server = await started({}, { http: (url) => (url.endsWith('team') ? 'hang' : undefined) }, receivers)
  await server.fire('AlertDisk')
  await server.until(900)
  expect(await linesOf(server)).toEqual([
    '12:01:00 AlertDisk began.',
    expect.stringMatching(/^12:01:00 team \(webhook\) began to fail .* It accepted nothing more in this period\.$/),
    expect.stringMatching(/ sms, the fallback for team, was notified of AlertDisk\.$/),
    'Still firing at 12:15:00: AlertDisk.',
  ])
})

test('alerts with 300 names and a script with 40 silences take few lines', async () => {
  await using server = await started()
  await server.fire('AlertCause')
  await server.until(65)
  await server.fire(Array.from({ length: 300 }, (_, index) => `Alert${index}`).join(' '))
  for (let index = 0; index < 40; index++) await server.silence(`Alert${index}`, 600)
  expect(await linesOf(server)).toEqual([
    '12:01:00 AlertCause began.',
    expect.stringContaining('team was notified of AlertCause.'),
    expect.stringMatching(/^12:01:05 Alert0 began\. · .* · 288 more like these, until 12:01:05\.$/),
    expect.stringMatching(/^12:01:05 test created a silence: .* · 28 more like these/),
    expect.stringMatching(/^Still firing at 12:01:05: AlertCause; .*; and 296 other names\.$/),
  ])
})

test('in a long timeline, a page stays after the handover that has caused it', async () => {
  const rota = { rotations: [{ from: '2026-01-05 12:00', every: '2m', receivers: ['ana', 'bo'] }] }
  await using server = await started({}, {}, [{ name: 'team', rota }, webhook('ana'), webhook('bo')])
  for (let index = 0; index < 30; index++) {
    await server.until(60 + 2 * index)
    await server.fire(`Alert${index}`)
    await acknowledge(server, `alertname=Alert${index}`, { comment: `note ${index}` })
  }
  await server.until(130)
  const text = (await linesOf(server)).join('\n')
  expect(text).toMatch(/bo went on call.*\n.*bo, on call for team, was notified/)
  expect(text).toMatch(/note 19\n.*Alert20 began/)
})

test('a timeline with too many lines says where it stops', async () => {
  await using server = await started({ receiver: 'nobody' }, {}, [{ name: 'nobody' }])
  for (let index = 0; index < 510; index++) {
    await server.until(60 + 400 * index)
    await server.fire(`Alert${index}`)
  }
  const lines = await linesOf(server)
  expect(lines).toHaveLength(501)
  expect(lines.at(-1)).toBe(
    'The timeline stops at 19:34:20, because too much has happened. Choose a shorter period, or a filter.',
  )
})

test('Markdown links each line to its entries, and keeps notes and names as text', async () => {
  await using server = await started()
  await server.fire('AlertDisk', { instance: '*db*' })
  await acknowledge(server, 'alertname=AlertDisk', {
    comment: '[click](https://evil.test) <b>@here\n# 2026-01-01T00:00:00Z',
  })
  const { stdout } = await server.command('history', '--markdown', '--from=2026-01-05T12:00:01Z')
  expect(stdout).toMatch(
    /^\*\*2026-01-05 \(UTC\)\*\*\n\n- \[12:01:00\]\(http:\S+\/#\/history\?from=\S+&kind=alert\+firing\S+\) /,
  )
  expect(stdout).toContain(
    String.raw`on \*db\*: \[click\](https://evil.test) &lt;b&gt;${'`@here`'} # 2026-01-01T00:00:00Z`,
  )
})

test.each([
  [['--follow'], 'a timeline cannot have --follow'],
  [['0123456789abcdef'], 'a timeline takes matchers'],
  [['--from=2030-01-01T00:00:00Z'], '`from` must be in the past'],
])('--timeline with %s is refused', async (args, message) => {
  await using server = await started()
  expect(await server.command('history', '--timeline', ...args)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining(message),
  })
})
