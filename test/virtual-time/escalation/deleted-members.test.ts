// A rotation that has ended may name a deleted receiver, which stays in the past and is never paged.

import ICAL from 'ical.js'
import { expect, onTestFinished, test } from 'vitest'
import { loadConfig } from '../../../src/alerting/config/load-config.ts'
import type { WireShift } from '../../../src/features/rotas/schema.ts'
import { uploadJobs } from '../../../src/features/simulation/upload-jobs.ts'
import { checkUpload } from '../../../src/features/simulation/uploaded-config.ts'
import { day, minute } from '../../../src/model/time/instant.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { runCommand } from '../../support/run-command.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { virtualApp } from '../../support/virtual-app.ts'

const change = Date.parse('2026-02-02T09:00:00Z')
const hooks = (names: string) => [...names].map((name) => ({ name, webhook_configs: [{ url: `http://${name}` }] }))

/** Each letter is a member. `x` leaves on 2 February. */
function rotas(first = 'axb'): readonly object[] {
  const rotations = [
    { from: '2026-01-05 09:00', every: '7d', receivers: [...first] },
    { from: '2026-02-02 09:00', every: '7d', receivers: ['b', 'a'] },
  ]
  return [
    { name: 'primary', rota: { rotations } },
    { name: 'secondary', rota: { next_in: 'primary' } },
  ]
}

function configWith(defined: string, first?: string): string {
  return JSON.stringify({ route: { receiver: 'primary' }, receivers: [...rotas(first), ...hooks(defined)] })
}

async function serverAt(date: string, text: string) {
  const scratch = await scratchDirectory()
  const clock = new ManualClock(Date.parse(`${date}T12:00:00Z`))
  const paged: string[] = []
  const app = await virtualApp([`--config.file=${await scratch.write('am.yml', text)}`], {
    clock,
    network: {
      async request({ url }) {
        paged.push(new URL(url).host)
        return { status: 200, headers: {}, body: '' }
      },
    },
  })
  onTestFinished(async () => {
    await app.close()
    await scratch[Symbol.asyncDispose]()
  })
  const get = (path: string) => app.server.inject(`/api/tocsin/v1/${path}`)
  const post = (url: string, payload: object) => app.server.inject({ method: 'POST', url, payload })
  return {
    clock,
    get,
    cover: (receiver: string, by: string, endsAt: string) =>
      post('/api/tocsin/v1/overrides', { receiver, by, endsAt, createdBy: 'test' }),
    reload: (next: string) => scratch.write('am.yml', next).then(() => app.reload()),
    async page() {
      await post('/api/v2/alerts', [{ labels: { alertname: 'A' } }])
      await clock.advance(minute)
      return paged
    },
    onCall: async () => ((await get('shifts')).json() as WireShift[])[0]?.receiver,
  }
}

test('deleting a receiver changes no past shift or cover', async () => {
  const { clock, get, cover, reload, page } = await serverAt('2026-01-06', configWith('abx'))
  await cover('a', 'x', '2026-01-07T12:00:00Z')
  await clock.advance(28 * day)
  const read = async () => (await get('shifts?from=2026-01-05T09:00:00Z&to=2026-03-01T00:00:00Z')).json()
  const before = await read()
  expect(before).toContainEqual(expect.objectContaining({ receiver: 'x', insteadOf: 'a' }))
  await reload(configWith('ab'))
  expect(await read()).toEqual(before)
  expect((await get('shifts?format=ics&receiver=x')).body).toContain('SUMMARY:primary: x instead of a')
  expect(await page()).toEqual(['b'])
})

test('a receiver cannot be deleted until its rotation has ended', async () => {
  const { clock, reload } = await serverAt('2026-02-01', configWith('abx'))
  const loaded = { file: 'a.yml', templates: [], sources: [] }
  const upload = { text: configWith('ab'), mode: 'fallback', expandsEnvironment: false, loaded } as const
  const errorsAt = async (now: number) =>
    (await checkUpload(upload, now)).problems.filter(({ severity }) => severity === 'error')
  expect(await errorsAt(change - 1)).toHaveLength(1)
  expect(await errorsAt(change)).toEqual([])
  await expect(reload(configWith('ab'))).rejects.toThrow(/no receiver "x"[\s\S]*ends at 2026-02-02T09:00/)
  await clock.advance(day)
  await reload(configWith('ab'))
  await expect(reload(configWith('b'))).rejects.toThrow(/no receiver "a"[\s\S]*add a rotation without it/)
})

test.each(['am.yml', 'part.yml'])('tests, simulations and previews reject a member that %s lacks', async (name) => {
  await using scratch = await scratchDirectory()
  // The commands read the real clock.
  const receivers = JSON.stringify([...rotas(), ...hooks('ab')]).replace('2026-02-02', '2200-02-02')
  const main = 'route: { receiver: none }\nreceivers: [{ name: none }]\ninclude: [part.yml]'
  const file = await scratch.write('am.yml', main)
  await scratch.write(name, `${name === 'am.yml' ? 'route: { receiver: primary }\n' : ''}receivers: ${receivers}`)
  const tests = await scratch.write(
    't.yml',
    'config_file: am.yml\ntests: [{ name: a, alerts: [{ labels: { a: b } }] }]',
  )
  for (const command of [
    ['test', tests],
    ['simulate', `--config.file=${file}`, `--history.file=${scratch.path}/history.db`],
    ['receiver', 'preview', 'a', `--config.file=${file}`],
  ])
    expect(await runCommand(command)).toMatchObject({ code: 1, stderr: expect.stringContaining('no receiver "x"') })
})

test("the server's simulation rejects such a member too", async () => {
  const loaded = { file: 'a.yml', templates: [], sources: [] }
  const upload = { text: configWith('ab'), mode: 'fallback', expandsEnvironment: false, loaded } as const
  const range = { from: change - day, to: change - 1, timeout: minute, isClustered: false }
  const input = { ...upload, ...range, baseline: 'sent', running: upload, printed: '' } as const
  const simulation = uploadJobs(new ManualClock(change - 1)).simulateUpload(input, async () => undefined)
  await expect(simulation).rejects.toThrow('no receiver "x"')
})

test.each([
  ['in its shift', '2026-01-13', 'axb', 'b'],
  ["in another member's shift", '2026-01-06', 'axb', 'a'],
  ['before the first rotation', '2026-01-01', 'abx', 'a'],
  ['in a rotation without anyone else', '2026-01-06', 'xy', 'b'],
])('a server whose clock is behind starts, and pages no deleted member %s', async (_, date, first, expected) => {
  const { get, page, onCall, cover } = await serverAt(date, configWith('ab', first))
  expect(await page()).toEqual([expected])
  expect(await onCall()).toBe(expected)
  const operation = (await get('operation')).json()
  expect(operation.config.loaded.warnings.join()).toContain('the next member takes its shifts')
  expect(operation.rotas[0].members).not.toContain('x')
  expect((await cover('a', 'x', '2026-01-20T00:00:00Z')).statusCode).toBe(400)
})

test.each([
  ['its shift', 21],
  ['its cover', 28],
])('a clock that is set back into %s pages no deleted member', async (_, days) => {
  const { clock, cover, reload, page, onCall } = await serverAt('2026-01-06', configWith('abx'))
  await cover('a', 'x', '2026-01-07T12:00:00Z')
  await clock.advance(28 * day + minute)
  await reload(configWith('ab'))
  clock.step(clock.now() - days * day)
  const expected = days === 21 ? 'b' : 'a'
  expect([await page(), await onCall()]).toEqual([[expected], expected])
})

test("a part's deleted member is not another part's receiver of that name", async () => {
  await using scratch = await scratchDirectory()
  const own = { routes: [{ receiver: 'primary' }], receivers: [...rotas(), ...hooks('ab')] }
  await scratch.write('db.yml', JSON.stringify(own))
  await scratch.write('web.yml', 'receivers: [{ name: x }]')
  const file = await scratch.write(
    'am.yml',
    'route: { receiver: none }\nreceivers: [{ name: none }]\ninclude: [db.yml, web.yml]',
  )
  const loadAt = (now: number) => loadConfig(file, { mode: 'fallback', clock: new ManualClock(now), purpose: 'check' })
  expect((await loadAt(change)).rotas.get('secondary')?.deleted).toEqual(new Set('x'))
  await expect(loadAt(change - 1)).rejects.toThrow(/db.yml.*no receiver "x"/)
})

test.each([
  ['2026-01-21', '', '2026-01-05T09:00:00Z'],
  ['2026-01-21', '&from=2025-12-01T00:00:00Z', '2026-01-05T09:00:00Z'],
  // Whoever is on call now needs to know.
  ['2025-12-24', '&from=2025-12-01T00:00:00Z', '2025-12-22T09:00:00Z'],
])('on %s, the calendar%s has no past before the first rotation, and says so', async (date, query, earliest) => {
  const { get } = await serverAt(date, configWith('abx', 'axa'))
  const calendar = new ICAL.Component(ICAL.parse((await get(`shifts?format=ics&receiver=primary${query}`)).body))
  const starts = calendar.getAllSubcomponents('vevent').map((each) => `${each.getFirstPropertyValue('dtstart')}`)
  expect(starts.sort()[0]).toBe(earliest)
  expect(calendar.getFirstPropertyValue('x-wr-caldesc')).toContain('first rotation: primary 2026-01-05T09:00')
})
