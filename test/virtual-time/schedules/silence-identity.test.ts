// A silence keeps its author through edits, and the server knows which silence continues which.

import { expect, test, vi } from 'vitest'
import { SilenceSuccessors } from '../../../src/alerting/silences/silence-successors.ts'
import type { WireSilence } from '../../../src/api/v2/schema.ts'
import { day, hour, minute } from '../../../src/model/time/instant.ts'
import { bearer, securedServer, tokenOf } from '../../support/identity/secured-server.ts'
import { teamAccess } from '../../support/identity/team-server.ts'
import { runCommand } from '../../support/run-command.ts'

const matchersFor = (team: string) => [{ name: 'team', value: team, isRegex: false }]

async function started(flags?: string[]) {
  const server = await securedServer(
    teamAccess({ ci: [['team=~".+"']], ana: [['team=~".+"']], web: [['team="web"']] }),
    flags && { flags },
  )
  const send = (user: string, line: string, body?: object, basedOn?: string) =>
    server.send(line, { ...bearer(tokenOf(user)), ...(basedOn && { 'x-tocsin-based-on': basedOn }) }, body)
  const get = async (id: string): Promise<WireSilence> => (await send('ana', `GET /api/v2/silence/${id}`)).json()
  const body = (fields: object) => ({
    matchers: matchersFor('db'),
    startsAt: new Date(server.clock.now()),
    endsAt: new Date(server.clock.now() + hour),
    createdBy: 'job-812',
    comment: 'deployment',
    ...fields,
  })
  return Object.assign(server, {
    as: send,
    get,
    body,
    save: async (user: string, fields: object = {}): Promise<string> =>
      (await send(user, 'POST /api/v2/silences', body(fields))).json().silenceID,
    latest: async (id: string) => (await send('web', `GET /api/tocsin/v1/silence/${id}/latest`)).json().id,
    running: async () =>
      (await send('ana', 'GET /api/v2/silences?expired=false')).json().map(({ id }: WireSilence) => id),
    async run(user: string, line: string) {
      const file = await server.directory.write(
        `${user}.yml`,
        JSON.stringify({ authorization: { credentials: tokenOf(user) } }),
      )
      return await runCommand([`--http.config.file=${file}`, ...line.split(' '), `--alertmanager.url=${server.url}`])
    },
  })
}

test("a killed pipeline finds and ends its own silence, and no other run's, after a colleague has extended it", async () => {
  await using server = await started()
  const [own, other] = await Array.fromAsync(['812', '813'], async (run) =>
    (await server.run('ci', `silence add team=db --author=job-${run} --comment=deployment`)).stdout.trim(),
  )
  expect(await server.run('ana', `silence update ${own} --duration=4h`)).toMatchObject({ code: 0, stderr: '' })
  await server.restart()
  expect((await server.run('ci', 'silence query --created-by=ana')).stdout).toContain('ana (author: job-812)')
  const found = (await server.run('ci', 'silence query -q --created-by=job-812')).stdout.trim()
  expect(found).toBe(own)
  await server.run('ci', `silence expire ${found}`)
  expect(await server.running()).toEqual([other])
})

test.each([
  ['without annotations', {}],
  ['with other annotations', { annotations: { ticket: '1' } }],
  ['that replaces it', { matchers: matchersFor('web'), annotations: {} }],
])('the first creator stays the author after an edit %s', async (_, fields) => {
  await using server = await started()
  // Without --author, the command has only the name of the machine's user, which is no author.
  const id = (await server.run('ci', 'silence add team=db --comment=deployment')).stdout.trim()
  const first = await server.get(id)
  expect([first.createdBy, first.annotations]).toEqual(['ci', undefined])
  const edited = await server.get(await server.save('ana', { ...first, createdBy: 'someone', ...fields }))
  expect(edited).toMatchObject({ createdBy: 'ana', annotations: { tocsin_author: 'ci' } })
  const again = await server.get(await server.save('ci', { ...edited, comment: 'mine again' }))
  expect([again.createdBy, again.annotations?.tocsin_author]).toEqual(['ci', undefined])
})

test('being the author gives no right', async () => {
  await using server = await started()
  const id = await server.save('ci', { createdBy: 'web' })
  expect((await server.as('web', `DELETE /api/v2/silence/${id}`)).status).toBe(403)
})

test('an old id leads to the running silence, but expiring it ends nothing', async () => {
  await using server = await started()
  const first = await server.save('ci')
  const second = await server.save('ana', { id: first, matchers: matchersFor('db2') })
  await server.as('ana', `DELETE /api/v2/silence/${second}`)
  await server.clock.advance(minute)
  const third = await server.save('ana', { id: second, matchers: matchersFor('db2') })
  await server.restart()
  expect([await server.latest(first), await server.latest(second)]).toEqual([third, third])
  expect(await server.run('ci', `silence expire ${first}`)).toMatchObject({
    code: 0,
    stderr: `${first} had already ended. It continues as ${third}, which was not expired.\n`,
  })
  expect((await server.run('ci', `silence query -q --id=${first}`)).stderr).toContain(`continues as ${third}`)
  expect(await server.running()).toEqual([third])
})

test('a second person who recreates a silence is refused, unless it gets other matchers', async () => {
  await using server = await started()
  const id = await server.save('ci')
  await server.clock.advance(2 * hour)
  const { updatedAt } = await server.get(id)
  const recreate = (fields: object) =>
    server.as('ana', 'POST /api/v2/silences', server.body({ id, ...fields }), updatedAt)
  const { silenceID } = (await recreate({})).json()
  expect((await recreate({})).json()).toMatchObject({ silenceID, isChanged: false })
  expect((await recreate({ comment: 'me too' })).status).toBe(412)
  expect((await recreate({ matchers: matchersFor('web') })).status).toBe(200)
  expect([await server.latest(id), (await server.running()).length]).toEqual([silenceID, 2])
})

test("a team cannot make another team's silence lead to its own", async () => {
  await using server = await started()
  const id = await server.save('ci')
  await server.as('ci', `DELETE /api/v2/silence/${id}`)
  const { status } = await server.as('web', 'POST /api/v2/silences', server.body({ id, matchers: matchersFor('web') }))
  expect([status, await server.latest(id)]).toEqual([403, id])
})

test('a link outlasts the silence that it names', async () => {
  await using server = await started(['--history.retention=0s', '--data.retention=1h'])
  const first = await server.save('ci')
  const second = await server.save('ci', {
    id: first,
    matchers: matchersFor('db2'),
    endsAt: new Date(server.clock.now() + day),
  })
  await server.clock.advance(3 * hour)
  await expect.poll(async () => (await server.as('ana', `GET /api/v2/silence/${first}`)).status).toBe(404)
  expect(await server.latest(first)).toBe(second)
})

test('an edit that has stored no link, as by an older Tocsin, leads on through the history', async () => {
  await using server = await started([])
  using _older = vi.spyOn(SilenceSuccessors.prototype, 'link').mockResolvedValue(undefined)
  const first = await server.save('ci')
  const second = await server.save('ci', { id: first, matchers: matchersFor('db2') })
  const third = await server.save('ci', { id: second, matchers: matchersFor('db3') })
  await expect.poll(() => server.latest(first)).toBe(third)
})

test('`schedule add` says what it has changed in the schedule with its name', async () => {
  await using server = await started()
  const add = (team: string) => server.run('ci', `schedule add team=${team} --name=a --cron=@daily -d 1h -c backup`)
  expect([(await add('db')).stderr, (await add('db')).stderr]).toEqual(['', ''])
  expect((await add('web')).stderr).toContain('Updated a: matchers team="db" -> team="web"\n')
})
