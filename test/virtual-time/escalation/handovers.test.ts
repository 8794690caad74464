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
    `PostgresDown on pg-1, since 12:01. Acknowledged by bo at 12:05: “${notes.cause}”`,
    `HighErrorRate on 34 services, since 12:01. Acknowledged by ana at 12:06: “${notes.symptoms}”`,
    'SloBurn on 4 services, since 12:04. Not acknowledged.',
    `QueueBacklog on 29 services: silenced until 14:07 by cy: “${notes.silence}”`,
  ]
  const last = expect.stringMatching(
    /^39 alerts firing for primary, and 29 silenced or inhibited, as of 12:09 \(UTC\)\. http\S+\/#\/on-call$/,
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
  expect(lines[0]).toBe('Alert29, since 12:00. Acknowledged by ana at 12:00.')
  expect(lines[10]).toMatch(/^30 alerts firing for primary, as of 13:00 \(UTC\)\. Not listed: 20 names\. http/)
})

test.each([
  [1, 'Do not restart it.”'],
  [9, '...”'],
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
    'AlertDisk, since 12:00. Acknowledged by ＜＠U1＞ at 12:00: “＜!channel> see [this］(https://evil.test) Only for you: ＠here”',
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
