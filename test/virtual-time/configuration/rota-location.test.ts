// With a `global.time_zone` other than UTC, a rota without `location` is rejected everywhere but at a start.

import { describe, expect, test } from 'vitest'
import { loadConfigText } from '../../../src/alerting/config/load-config.ts'
import { checkUpload } from '../../../src/features/simulation/uploaded-config.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { runCommand } from '../../support/run-command.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { virtualApp } from '../../support/virtual-app.ts'

const now = Date.UTC(2026, 3, 10)
const problem = /"primary" hands over in UTC[\s\S]*Add location: UTC to keep its shifts/
const member = (name: string) => ({ name, webhook_configs: [{ url: 'http://h' }] })
const members = [member('a'), member('b')]
const route = { receiver: 'primary' }

function rotas(location?: string): readonly object[] {
  const rotations = [{ from: '2026-01-05 09:00', every: '7d', receivers: ['a', 'b'] }]
  return [
    { name: 'primary', rota: { location, rotations } },
    { name: 'secondary', rota: { next_in: 'primary' } },
  ]
}

function mainFile(zone: string | null, location?: string): object {
  return { global: { time_zone: zone }, route, receivers: [...rotas(location), ...members] }
}

test.each([
  ['Asia/Tokyo', undefined, false],
  ['Europe/London', undefined, false],
  // It has the offset of UTC from April to October.
  ['Atlantic/Azores', undefined, false],
  ['Asia/Tokyo', 'UTC', true],
  ['Asia/Tokyo', 'Europe/Berlin', true],
  ['UTC', undefined, true],
  ['Etc/UTC', undefined, true],
  ['Atlantic/Reykjavik', undefined, true],
  [null, undefined, true],
])('the time zone %s with the location %s is valid: %s', async (zone, location, isValid) => {
  const text = JSON.stringify(mainFile(zone, location))
  const options = { mode: 'fallback', clock: new ManualClock(now), purpose: 'check' } as const
  const error = await loadConfigText(text, 'a.yml', options).then(() => '', String)
  expect(error).toMatch(isValid ? /^$/ : problem)
  const loaded = { file: 'a.yml', templates: [], sources: [] }
  const { problems } = await checkUpload({ text, mode: 'fallback', expandsEnvironment: false, loaded }, now)
  expect(problems.filter(({ severity }) => severity === 'error')).toHaveLength(isValid ? 0 : 1)
})

const global = { time_zone: 'Asia/Tokyo' }

describe.each<[string, (location?: string) => Record<string, object>]>([
  ['main.yml', (location) => ({ 'main.yml': mainFile('Asia/Tokyo', location) })],
  [
    'overlay.yml',
    (location) => ({
      'main.yml': { route, receivers: [{ name: 'primary' }, ...members] },
      'overlay.yml': { global, receivers: rotas(location) },
    }),
  ],
  [
    'part.yml',
    (location) => ({
      'main.yml': { global, include: ['part.yml'], route: { receiver: 'none' }, receivers: [{ name: 'none' }] },
      'part.yml': { routes: [route], receivers: [...rotas(location), ...members] },
    }),
  ],
])('a rota without location in %s', (file, filesWith) => {
  async function writeFiles() {
    const scratch = await scratchDirectory()
    const write = async (location?: string): Promise<void> => {
      for (const [name, content] of Object.entries(filesWith(location)))
        await scratch.write(name, JSON.stringify(content))
    }
    await write()
    const flags = file === 'overlay.yml' ? [`--config.overlay=${scratch.path}/${file}`] : []
    return { ...scratch, write, flags, main: `${scratch.path}/main.yml` }
  }

  test('fails check-config', async () => {
    await using files = await writeFiles()
    const { code, stdout, stderr } = await runCommand(['check-config', files.main, ...files.flags])
    expect(code).toBe(1)
    expect(stdout + stderr).toMatch(problem)
    expect(stdout + stderr).toContain(`${file}:1:`)
  })

  test('keeps its shifts at a start and at a rejected reload, until it is corrected', async () => {
    await using files = await writeFiles()
    const log: string[] = []
    const app = await virtualApp([`--config.file=${files.main}`, `--storage.path=${files.path}`, ...files.flags], {
      clock: new ManualClock(now),
      logSink: { write: (line) => void log.push(line) },
    })
    await using _ = { [Symbol.asyncDispose]: () => app.close() }
    const get = async (path: string) => (await app.server.inject(`/api/tocsin/v1/${path}`)).json()
    const handover = async () => (await get('shifts'))[0].endsAt
    const rejection = async () => {
      const { config } = await get('operation')
      return config.refused?.error ?? config.parts?.[0].error
    }

    expect(log.join()).toMatch(/WARN.*hands over in UTC.*reloads are rejected/)
    expect((await get('operation')).config.loaded.warnings).toContainEqual(expect.stringMatching(problem))
    expect(await rejection()).toBeUndefined()
    expect(await handover()).toMatch(/^2026-04-13T09:00/)

    await app.reload().catch(() => {})
    expect(await rejection()).toMatch(problem)
    expect(await handover()).toMatch(/^2026-04-13T09:00/)

    await files.write('Asia/Tokyo')
    await app.reload()
    expect(await rejection()).toBeUndefined()
    expect(await handover()).toMatch(/^2026-04-13T00:00/)
  })
})
