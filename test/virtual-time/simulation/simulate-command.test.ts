// `tocsin simulate`, with the exported histories of whole servers in virtual time. SCENARIOS=50 tries more random ones.
// @module-tag bulk

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, test, vi } from 'vitest'
import type { SharedTable } from '../../../src/cluster/cluster.ts'
import type { WireSimulation } from '../../../src/features/simulation/schema.ts'
import { openClusterOfOne } from '../../support/cluster/cluster-of-one.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { ack, unack } from '../../support/timeline/intervention-words.ts'
import { scenarioConfig, scenarioEnd, scenarioSeeds, scenarioSteps } from '../../support/timeline/random-scenario.ts'
import type { TimelineCase } from '../../support/timeline/timeline-case.ts'
import { playTimeline } from '../../support/timeline/timeline-player.ts'
import { openVirtualTestbed } from '../../support/timeline/timeline-virtual.ts'
import {
  alert,
  at,
  type ConfigParts,
  config,
  defaultTimings,
  post,
  resolved,
  silence,
  webhook,
} from '../../support/timeline/timeline-words.ts'
import { runInFolder } from './run-in-folder.ts'

// The report has local times.
beforeAll(() => {
  vi.stubEnv('TZ', 'UTC')
  return () => void vi.unstubAllEnvs()
})

/** Plays a timeline. Returns the export of its history, and how many requests the receivers got. */
async function record(timeline: Pick<TimelineCase, 'config' | 'steps' | 'until'>) {
  await using testbed = await openVirtualTestbed({ ...timeline, hasHistory: true })
  const { length: received } = await playTimeline(timeline, testbed)
  const { body: history } = await testbed.call({ method: 'GET', path: '/api/tocsin/v1/history?format=jsonl' })
  return { history, received }
}

async function simulate(history: string, configuration: string, ...flags: readonly string[]) {
  await using scratch = await scratchDirectory()
  const files = [
    `--config.file=${await scratch.write('new.yml', configuration)}`,
    `--history.file=${await scratch.write('history.jsonl', history)}`,
  ]
  return await runInFolder(scratch.path, ['simulate', ...files, ...flags])
}

async function resultOf(...input: Parameters<typeof simulate>): Promise<WireSimulation> {
  return JSON.parse((await simulate(...input, '--output=json')).output)
}

const same = (count: number) => ({
  total: { sent: count, simulated: count, removed: 0, added: 0, moved: 0 },
  noLongerNotified: { count: 0 },
  newlyNotified: { count: 0 },
  failures: [],
})

const lasting = (name: string) => alert(name, { startsAt: 'now', endsAt: '+60d' })

describe('under its own configuration, nothing differs from the history', () => {
  for (const seed of scenarioSeeds)
    test(`of scenario ${seed}`, async () => {
      const { history, received } = await record({
        config: scenarioConfig(),
        steps: scenarioSteps(seed),
        until: scenarioEnd,
      })
      expect(received).toBeGreaterThan(50)
      expect(await resultOf(history, scenarioConfig())).toMatchObject(same(received))
      const lastHour = await resultOf(history, scenarioConfig(), '--last=1h')
      expect(lastHour).toMatchObject(same(lastHour.total.sent))
      expect(lastHour.total.sent).toBeLessThan(received)
    })

  test('of a label with a line separator', async () => {
    const own = config({ route: { routes: [{ matchers: ['alertname=~"ü.*"'], receiver: 'b' }] } })
    const { history } = await record({ config: own, steps: [at(0, post('ü\u2028'))], until: 5 })
    expect(await resultOf(history, own)).toMatchObject(same(1))
  })

  test('of acknowledged alerts, even if they were acknowledged days before the replay', async () => {
    const own = config({ route: { ...defaultTimings, group_by: ['alertname'], group_interval: '35m' } })
    const hours = 3600
    const steps = [
      at(7, post(...['A', 'B', 'C', 'D'].map(lasting))),
      at(60, ack('A B C'), ack('D', { endsAt: '2026-01-07T20:00:00Z' })),
      at(10 * hours, unack('C')),
      at(60 * hours, unack('A'), post(resolved('B'))),
      at(62 * hours, post(lasting('B'))),
      at(63 * hours, ack('C')),
    ]
    const { history, received } = await record({ config: own, steps, until: 72 * hours })
    expect(await resultOf(history, own, '--last=4d')).toMatchObject(same(received))
    const { total } = await resultOf(history, own, '--last=1d')
    expect(total).toMatchObject({ simulated: total.sent, added: 0, removed: 0 })
  })

  test('of a silence that has its alerts sent again', async () => {
    const own = config({ route: defaultTimings })
    const body = {
      matchers: [{ name: 'alertname', value: 'A', isRegex: false }],
      startsAt: '2026-01-05T12:01:00Z',
      endsAt: '2026-01-05T12:30:00Z',
      createdBy: 'ada',
      comment: 'c',
      annotations: { tocsin_renotify: 'true' },
    }
    const steps = [at(0, post(lasting('A'))), at(60, { call: { method: 'POST', path: '/api/v2/silences', body } })]
    const { history } = await record({ config: own, steps, until: 3600 })
    expect(await resultOf(history, own)).toMatchObject(same(2))
  })

  test('of a receiver with a rate limit', async () => {
    const limited = { ...webhook('a'), rate_limit: { notifications: 2, per: '10m' } }
    const own = config({ route: { ...defaultTimings, group_by: ['alertname'] }, receivers: [limited] })
    const steps = [
      ...['A', 'B', 'C', 'D', 'E'].map((name, index) => at(10 * index, post(lasting(name)))),
      at(590, post(resolved('E'))),
    ]
    const { history, received } = await record({ config: own, steps, until: 3600 })
    expect(await resultOf(history, own)).toMatchObject(same(received))
  })

  test('of alerts and silences that began days before the replay', async () => {
    const own = config({ route: { ...defaultTimings, group_interval: '35m' } })
    const steps = [
      at(7, silence('long', 'alertname="B"', { until: '+60h' }), post(lasting('A'), lasting('B'))),
      at(70 * 3600, post(resolved('A'))),
    ]
    const { history } = await record({ config: own, steps, until: 72 * 3600 })
    const result = await resultOf(history, own)
    expect(result.total.sent).toBeGreaterThan(5)
    expect(result).toMatchObject({ ...same(result.total.sent), caveats: ['older alerts'] })
    // The retention has deleted the entry with which A began.
    expect(await resultOf(history.replace(/^.*"alert firing".*"alertname":"A".*\n/m, ''), own)).toMatchObject(
      same(result.total.sent),
    )
  })
})

describe('overrides are not replayed', () => {
  const rotations = [{ from: '2026-01-05 12:00', every: '30d', receivers: ['a', 'b'] }]
  const own = config({
    route: { ...defaultTimings, receiver: 'primary' },
    receivers: [{ name: 'primary', rota: { rotations } }, webhook('a'), webhook('b')],
  })
  /** The override is entered on 5 January, and an alert fires on the 9th. */
  const historyWith = async (from: string, to: string) => {
    const body = { receiver: 'a', by: 'b', createdBy: 'b', startsAt: `${from}T00:00:00Z`, endsAt: `${to}T00:00:00Z` }
    const override = { call: { method: 'POST', path: '/api/tocsin/v1/overrides', body } } as const
    const steps = [at(0, post('Early'), override), at(4 * 86_400, post(lasting('A')))]
    return (await record({ config: own, steps, until: 4 * 86_400 + 600 })).history
  }

  test('and a note says so, even if the override was entered days before', async () => {
    const history = await historyWith('2026-01-09', '2026-01-10')
    expect(await resultOf(history, own, '--last=1h')).toMatchObject({ rerouted: { count: 1 }, caveats: ['overrides'] })
    expect((await simulate(history, own, '--last=1h')).output).toMatch(/^Note: .*Overrides are not replayed/m)
  })

  test.each([
    ['2026-01-06', '2026-01-07'],
    ['2026-01-20', '2026-01-21'],
  ])('but one from %s to %s is outside the period', async (from, to) => {
    expect((await resultOf(await historyWith(from, to), own, '--last=1h')).caveats).toEqual([])
  })
})

describe('under another configuration', async () => {
  const dropping = (name: string, { route, receivers = [] }: ConfigParts = {}) =>
    config({
      route: {
        ...defaultTimings,
        receiver: 'team',
        group_by: ['alertname'],
        repeat_interval: '1h',
        routes: [{ matchers: [`alertname="${name}"`], receiver: 'none' }],
        ...route,
      },
      receivers: [{ name: 'none' }, ...receivers],
    })
  const steps = [
    at(0, post(lasting('DiskFull'), lasting('HighLoad'), lasting('BackupLate'))),
    at(3 * 3600, post(resolved('HighLoad'))),
  ]
  const { history } = await record({ config: dropping('BackupLate'), steps, until: 3 * 3600 + 60 })

  test('the report is the one in the guide', async () => {
    const { code, output } = await simulate(history, dropping('DiskFull', { route: { repeat_interval: '2h' } }))
    expect(code).toBe(0)
    expect(readFileSync(join(import.meta.dirname, '../../../docs/guides/testing-configurations.md'), 'utf8')).toContain(
      output,
    )
  })

  test('notifications that come earlier are neither added nor removed', async () => {
    const { total } = await resultOf(history, dropping('BackupLate', { route: { group_wait: '10s' } }))
    expect(total).toEqual({ sent: 7, simulated: 7, removed: 0, added: 0, moved: 7 })
  })

  test('alerts that move to another receiver are listed', async () => {
    const moved = dropping('BackupLate')
      .replace(/receiver: team/, 'receiver: other')
      .replace(/name: team/, 'name: other')
    expect((await simulate(history, moved)).output).toMatch(
      /would have gone to other receivers: \d\n {2}\{alertname="\w+"\} at 2026-01-05 12:00:30 UTC, to other instead of team\n/,
    )
  })

  test('a template that fails is a difference', async () => {
    const { code, output } = await simulate(
      history,
      dropping('BackupLate', { receivers: [webhook('team', { payload: { a: '{{ .Nothing }}' } })] }),
    )
    expect(code).toBe(1)
    expect(output).toMatch(
      /team \(webhook\) could not render \d+ of its messages: .*Nothing.*would have been notified of: 2/s,
    )
  })

  test('a flood ends with what it has sent', async () => {
    const result = await resultOf(
      history,
      dropping('BackupLate', { route: { group_interval: '2ms', repeat_interval: '1ms' } }),
    )
    expect(result).toMatchObject({ stopped: 'flood', total: { sent: 2, simulated: 10_110 } })
  })

  test('endless flushes end at the timeout', async () => {
    const { code, output } = await simulate(
      history,
      dropping('BackupLate', { route: { group_interval: '1ms' } }),
      '--timeout=100ms',
    )
    expect([code, output]).toEqual([1, expect.stringContaining('because it took too long')])
  })

  test.each([
    ['an empty file', '', [], 'history.jsonl has no entries'],
    ['another kind of file', '[{"labels":{}}]', [], 'history.jsonl:1: this is not a complete entry'],
    ['a file that was cut', history.slice(0, -20), [], 'this is not a complete entry'],
    ['entries out of order', history + history, [], 'this entry is out of order'],
    ['a damaged database', 'SQLite format 3 and more', [], 'cannot read the history in history.jsonl'],
    [
      'a time before the history',
      history,
      ['--to=2020-01-01T00:00:00Z'],
      'the history has no entries in this time range',
    ],
  ])('%s is refused', async (_, text, flags, message) => {
    expect(await simulate(text, dropping('A'), ...flags)).toEqual({ code: 1, output: expect.stringContaining(message) })
  })
})

test('each member of a cluster compares with what all of them have sent', async () => {
  const own = config({ route: { ...defaultTimings, group_by: ['alertname'] } })
  const logs: SharedTable[] = []
  const open = () =>
    openVirtualTestbed({
      config: own,
      hasHistory: true,
      openCluster: (options) => {
        logs.push(...options.tables.filter(({ kind }) => kind === 'notification log'))
        return openClusterOfOne(options)
      },
    })
  await using first = await open()
  await using second = await open()
  const steps = [at(0, post(lasting('A'))), at(10, post(lasting('B')))]
  const share = async (from: number): Promise<void> => {
    for (const key of logs[from]?.keys() ?? []) await logs[1 - from]?.merge(logs[from]?.find(key)?.bytes as Uint8Array)
  }
  await playTimeline({ steps, until: 31 }, first)
  await playTimeline({ steps, until: 29 }, second)
  await share(0)
  await second.until(41)
  await share(1)
  for (const member of [first, second]) {
    await member.until(60)
    expect(member.received()).toHaveLength(1)
    const { body } = await member.call({ method: 'GET', path: '/api/tocsin/v1/history?format=jsonl' })
    const dropsAll = config({ route: defaultTimings, receivers: [{ name: 'a' }] })
    expect(await resultOf(body, dropsAll)).toMatchObject({
      total: { sent: 2, removed: 2 },
      noLongerNotified: { count: 2 },
    })
  }
})

test('says how many escalations there would have been, with the acknowledgements that were made', async () => {
  const route = { ...defaultTimings, group_by: ['alertname'] }
  const steps = [at(0, post(lasting('A'), lasting('B'), lasting('C'))), at(300, ack('A')), at(1200, ack('B'))]
  const { history } = await record({ config: config({ route }), steps, until: 7200 })
  const escalate = [
    { after: '15m', receiver: 'b' },
    { after: '45m', receiver: 'c' },
  ]
  const { output } = await simulate(
    history,
    config({ route: { ...route, escalate }, receivers: [webhook('b'), webhook('c')] }),
  )
  expect(output).toContain('Escalations: there would have been 3 (2 to b, 1 to c).')
})
