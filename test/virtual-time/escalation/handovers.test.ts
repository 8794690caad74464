// What the next person on call learns about the open alerts: from the notice of the shift, and from the API.

import { expect, test } from 'vitest'
import type { WireHandover } from '../../../src/features/rotas/schema.ts'
import { databaseOutage, notes } from '../../support/database-outage.ts'
import { withScriptedServices } from '../../support/scripted-services.ts'
import { webhook } from '../../support/timeline/timeline-words.ts'

test('the notice names the cause, who has it and the notes, and only the member gets the private comment', async () => {
  await using server = await databaseOutage(1, 600)
  const notices = server.received.filter(({ alerts }) => alerts[0]?.labels.alertname === 'ShiftBegan')
  const annotations = Object.fromEntries(notices.map(({ receiver, alerts }) => [receiver, alerts[0]?.annotations]))
  const open = [
    `PostgresDown on pg-1, since 12:01 UTC. Acknowledged by bo at 12:05 UTC, noting “${notes.cause}”.`,
    `HighErrorRate on 34 services, since 12:01 UTC. Acknowledged by ana at 12:06 UTC, noting “${notes.symptoms}”.`,
    'SloBurn on 4 services, since 12:04 UTC. Not acknowledged.',
    `QueueBacklog on 29 services: silenced until 14:07 UTC by cy, noting “${notes.silence}”.`,
  ]
  const last = expect.stringMatching(
    /^39 alerts firing for primary, and 29 silenced or inhibited, as of 12:09 UTC\. http\S+\/#\/on-call$/,
  )
  expect(notices).toHaveLength(2)
  expect(annotations.cy?.summary).toBe('cy is on call for primary instead of ana until 2026-01-05T22:09:00Z')
  expect(annotations.cy?.description?.split('\n')).toEqual([
    ...open,
    `Only for you: ana wrote: ${notes.override}`,
    last,
  ])
  expect(annotations.chat?.description?.split('\n')).toEqual([...open, last])
  const handovers: WireHandover[] = await server.call('GET', '/api/tocsin/v1/handovers')
  expect(handovers).toMatchObject(
    ['primary', 'secondary'].map((rota) => ({ rota, alertCount: 39, nameCount: 3, silenceCount: 1 })),
  )
})

/** `bo` follows `ana` at 13:00. */
async function started(bo: object = {}, isDown = (_url: string) => false) {
  const bodies: Record<string, string[]> = {}
  const rota = { rotations: [{ from: '2026-01-05 09:00', every: '4h', receivers: ['ana', 'bo'] }], notices: [{}] }
  const server = await withScriptedServices(
    {
      route: { receiver: 'primary', routes: [{ receiver: 'chat', matchers: ['team="other"'] }] },
      receivers: [{ name: 'primary', rota }, webhook('ana'), { ...webhook('bo'), ...bo }, webhook('chat')],
    },
    {
      http(url, body) {
        if (isDown(url)) return { status: 503 }
        const receiver = url.split('/').at(-1) ?? ''
        bodies[receiver] = [...(bodies[receiver] ?? []), body]
        return undefined
      },
    },
  )
  return Object.assign(server, {
    bodies,
    async acknowledge(alertname: string, comment: string, createdBy = 'ana') {
      const [{ fingerprint }] = await server.call('GET', `/api/v2/alerts?filter=alertname=${alertname}`)
      await server.call('POST', '/api/tocsin/v1/acknowledgements', { fingerprints: [fingerprint], createdBy, comment })
    },
    async description(): Promise<string> {
      await server.until(3700)
      return JSON.parse(bodies.bo?.find((body) => body.includes('ShiftBegan')) ?? '').alerts[0].annotations.description
    },
  })
}

const names = (count: number) => Array.from({ length: count }, (_, index) => `Alert${index}`)

test('it lists ten names, the acknowledged one first, and no alert of another team', async () => {
  await using server = await started()
  await server.fire(names(30).join(' '))
  await server.fire('AlertOther', { team: 'other' })
  await server.acknowledge('Alert29', '')
  const lines = (await server.description()).split('\n')
  expect(lines).toHaveLength(11)
  expect(lines[0]).toBe('Alert29, since 12:00 UTC. Acknowledged by ana at 12:00 UTC.')
  expect(lines[10]).toMatch(/^30 alerts firing for primary, as of 13:00 UTC\. Not listed: 20 names\. http/)
})

test.each([
  [1, 'Do not restart it.”.'],
  [9, '...”.'],
])('with %i long notes, it has at most 1,000 characters', async (count, end) => {
  await using server = await started()
  await server.fire(names(12).join(' '))
  for (const name of names(count)) await server.acknowledge(name, `${name} ${'is slow. '.repeat(45)}Do not restart it.`)
  const description = await server.description()
  expect(description.length).toBeLessThanOrEqual(1000)
  expect(description.split('\n')[0]?.slice(-end.length)).toBe(end)
  expect(description).toMatch(/Not listed: \d+ names\. http\S+$/)
})

test('notes stay text, and an acknowledged alert is listed although it is silenced beyond the shift', async () => {
  await using server = await started()
  await server.fire('AlertDisk AlertQuiet')
  await server.acknowledge('AlertDisk', '<!channel> see [this](https://evil.test)\nOnly for you: @here', '<@U1>')
  await server.silence('AlertDisk', 86_400)
  await server.silence('AlertQuiet', 86_400)
  expect((await server.description()).split('\n')).toEqual([
    'AlertDisk, since 12:00 UTC. Acknowledged by ＜＠U1＞ at 12:00 UTC, noting “＜!channel> see [this］(https://evil.test) Only for you: ＠here”.',
    expect.stringMatching(/^1 alert firing for primary, and 1 silenced or inhibited, as of/),
  ])
})

test.each([
  ['at once', {}],
  ['in a digest', { rate_limit: { notifications: 1, per: '10m' } }],
])("a member's fallback that gets the notice %s does not get the override's comment", async (_, limit) => {
  await using server = await started({ fallback: 'chat', ...limit }, (url) => url.endsWith('/bo'))
  await server.fire('AlertDisk')
  await server.until(10)
  const endsAt = new Date(server.now() + 1_500_000)
  await server.call('POST', '/api/tocsin/v1/overrides', {
    receiver: 'ana',
    by: 'bo',
    createdBy: 'ana',
    comment: 'ill',
    endsAt,
  })
  await server.until(1400)
  const got = server.bodies.chat?.join() ?? ''
  expect(got).toContain('1 alert firing for primary')
  expect(got).not.toContain('ana wrote')
})

test("a note is not pushed out by later acknowledgements without one, and times are in the reader's zone", async () => {
  await using server = await started({ time_zone: 'Europe/Berlin' })
  for (const node of ['n1', 'n2', 'n3', 'n4']) await server.fire('AlertNode', { node })
  const alerts: { fingerprint: string }[] = await server.call('GET', '/api/v2/alerts')
  for (const [index, fields] of [{ comment: 'Do not power on', endsAt: '2026-01-05T13:05:00Z' }, {}, {}].entries()) {
    await server.until(60 * (index + 1))
    const fingerprints = [alerts[index]?.fingerprint]
    await server.call('POST', '/api/tocsin/v1/acknowledgements', { fingerprints, createdBy: `u${index}`, ...fields })
  }
  expect((await server.description()).split('\n')).toEqual([
    'AlertNode on 4 nodes, since 13:00. 1 of 4 acknowledged by u0 at 13:01 until 14:05, noting “Do not power on”. 1 of 4 acknowledged by u2 at 13:03. 1 more acknowledged. 1 not acknowledged.',
    expect.stringContaining('as of 14:00 (Europe/Berlin).'),
  ])
})
