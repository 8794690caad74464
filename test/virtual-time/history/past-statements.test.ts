// What the report, a replay and `explain` say about the past, compared with what the receivers got.
// @module-tag bulk

import { describe, expect, onTestFinished, test, vi } from 'vitest'
import type { WireReport } from '../../../src/features/report/schema.ts'
import type { WireSimulation } from '../../../src/features/simulation/schema.ts'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { type Script, withScriptedServices } from '../../support/scripted-services.ts'
import { webhook } from '../../support/timeline/timeline-words.ts'

type Server = Awaited<ReturnType<typeof withScriptedServices>>

const root = '/api/tocsin/v1'
const timeAt = (second: number) => new Date(Date.UTC(2026, 0, 5, 12, 0, second)).toISOString()
const fingerprints = (alertname: string) => [LabelSet.fromRecord({ alertname }).fingerprint]
const reportOf = (server: Server): Promise<WireReport> => server.call('GET', `${root}/report?replays=0`)

/** Simulates the running configuration after an edit of its text. */
async function simulate(server: Server, query = '', edit = (text: string) => text): Promise<WireSimulation> {
  const { text } = await server.call('GET', `${root}/simulation/config`)
  const lines = await server.postYaml(`${root}/simulation?${query}`, edit(text))
  return JSON.parse(lines.trim().split('\n').at(-1) ?? '').result
}

describe('an alert that returns while an integration fails', () => {
  interface Case {
    /** From which second the other integration fails too. */
    readonly outage?: number
    readonly options?: Record<string, boolean>
    readonly interval?: number
    readonly isSilenced?: boolean
    /** The seconds at which the alert resolves and returns, in turn. */
    readonly changes: readonly number[]
  }

  test.each<[string, number, Case]>([
    ['between two flushes', 0, { changes: [100, 200] }],
    ['twice between flushes', 0, { changes: [100, 200, 400, 500] }],
    ['between two flushes, without send_resolved', 0, { changes: [100, 200], options: { send_resolved: false } }],
    ['within a long group_interval', 0, { changes: [100, 7000], interval: 7200 }],
    ['after its resolution', 1, { changes: [280, 400], outage: 350 }],
    ['after a flush without send_resolved', 1, { changes: [280, 400], outage: 350, options: { send_resolved: false } }],
    ['after it has ended under a silence', 1, { changes: [580, 700], outage: 350, isSilenced: true }],
    ['long after a resolution that has failed', 1, { changes: [100, 2000], outage: 50 }],
    ['without ever having been sent', 1, { changes: [100, 200], outage: 0 }],
  ])(
    '%s: %i reached no one',
    async (_, count, { outage = Infinity, options = {}, interval = 300, isSilenced, changes }) => {
      let isDown = outage === 0
      const script: Script = { http: (url) => (isDown || url.endsWith('/broken') ? { status: 403 } : undefined) }
      const receivers = [webhook('a', options, { url: 'http://receiver.example/broken' })]
      await using server = await withScriptedServices(
        { route: { receiver: 'a', group_interval: `${interval}s` }, receivers },
        script,
      )
      await server.fire('AlertA')
      await server.until(10)
      if (isSilenced) await server.silence('AlertA', 640)
      for (const [index, second] of changes.entries()) {
        await server.until(second)
        isDown = second >= outage
        await (index % 2 === 0 ? server.resolve('AlertA') : server.fire('AlertA'))
      }
      await server.until(interval + 3000)
      const { failures } = await reportOf(server)
      expect(Math.max(...failures.map(({ missed }) => missed.count))).toBe(count)
    },
  )
})

describe('an alert that joins an acknowledged group', () => {
  async function play(isForGroup: boolean) {
    const server = await withScriptedServices(
      {
        route: { receiver: 'a', group_by: [], escalate: [{ after: '10m', receiver: 'b' }] },
        receivers: [webhook('a'), webhook('b')],
      },
      {},
    )
    await server.fire('AlertA')
    await server.until(60)
    const body = { fingerprints: fingerprints('AlertA'), createdBy: 'ada', endsAt: timeAt(7200), group: isForGroup }
    await server.call('POST', `${root}/acknowledgements`, body)
    await server.until(400)
    await server.fire('AlertB')
    await server.until(3600)
    return server
  }
  const explain = async (server: Server, name: string, second: number): Promise<string> =>
    (await server.call('GET', `${root}/explain?fingerprint=${fingerprints(name)}&at=${timeAt(second)}`)).summary

  test.each([
    [true, 2, 0],
    [false, 1, 1],
  ])('with group: %s: %i are acknowledged, and %i escalate', async (isForGroup, acknowledged, count) => {
    await using server = await play(isForGroup)
    expect(server.accepted.filter((line) => line.includes('/b '))).toHaveLength(count)
    expect((await reportOf(server)).total).toMatchObject({ firings: 2, acknowledged })
    expect(await simulate(server)).toMatchObject({ escalations: [{ count }], total: { added: 0, removed: 0 } })
    expect((await explain(server, 'AlertB', 1000)).includes('ada')).toBe(isForGroup)
  })

  test('an acknowledgement of an earlier firing does not count for the next', async () => {
    await using server = await withScriptedServices(
      { route: { receiver: 'a', group_interval: '10s' }, receivers: [webhook('a')] },
      {},
    )
    await server.fire('AlertA')
    await server.until(60)
    await server.call('POST', `${root}/acknowledgements`, { fingerprints: fingerprints('AlertA'), createdBy: 'ada' })
    await server.resolve('AlertA')
    await server.until(100)
    await server.fire('AlertA')
    await server.until(1000)
    expect((await reportOf(server)).total).toMatchObject({ firings: 2, acknowledged: 1 })
    expect(await explain(server, 'AlertA', 500)).not.toContain('ada')
  })
})

describe('a comparison with the running configuration', () => {
  const configOf = (route: object, more = {}) => ({
    route: { receiver: 'a', escalate: [{ after: '1d', receiver: 'b' }], ...route },
    receivers: [{ ...webhook('a'), ...more }, webhook('b')],
  })
  const running = 'compare_with=running'
  const none = { added: 0, removed: 0, moved: 0 }

  async function eventfulDay(route: object = {}, more = {}) {
    const script: Script = { http: () => ({ status: 403 }) }
    const server = await withScriptedServices(configOf({ repeat_interval: '3h' }), script)
    await server.fire('AlertA')
    await server.until(1000)
    delete script.http
    await server.call('POST', `${root}/escalations`, { fingerprints: fingerprints('AlertA'), createdBy: 'ada' })
    await server.until(5 * 3600)
    await server.reload(configOf({ repeat_interval: '1h', ...route }, more))
    await server.until(5 * 3600 + 10)
    return server
  }

  test('finds no difference after a failure, Escalate now and a reload, unlike one with what was sent', async () => {
    await using server = await eventfulDay()
    expect(await simulate(server, running)).toMatchObject({ total: { sent: 5, simulated: 5, ...none }, caveats: [] })
    const { total, caveats } = await simulate(server)
    expect(total).not.toMatchObject(none)
    expect(caveats).toEqual(['config changed', 'receivers failed', 'escalate now'])
  })

  test('finds no difference if a variable has another value than its default', async () => {
    vi.stubEnv('TOCSIN_TEST_REPEAT', '1h')
    onTestFinished(() => void vi.unstubAllEnvs())
    const config = configOf({ repeat_interval: `\${TOCSIN_TEST_REPEAT:-4h}` })
    await using server = await withScriptedServices(config, {}, '--config.expand-env')
    await server.fire('AlertA')
    await server.until(5 * 3600)
    expect(server.accepted).toHaveLength(5)
    expect((await simulate(server, running)).total).toMatchObject(none)
  })

  test('shows what an edit saves', async () => {
    await using server = await eventfulDay()
    const { total } = await simulate(server, running, (text) => text.replace('1h', '4h'))
    expect(total).toMatchObject({ sent: 5, simulated: 2, added: 0 })
  })

  test('lists only the failing templates that are new', async () => {
    await using server = await eventfulDay(
      {},
      { slack_configs: [{ api_url: 'http://slack.example', text: '{{ .Missing }}' }] },
    )
    expect((await simulate(server)).failures).toMatchObject([{ receiver: 'a' }])
    expect((await simulate(server, running)).failures).toEqual([])
    const { failures } = await simulate(server, running, (text) => text.replace('.Missing', '.Other'))
    expect(failures).toMatchObject([{ receiver: 'a' }])
  })

  test('ends where either replay floods, and says if only the running one does', async () => {
    await using server = await eventfulDay({ group_interval: '1s', repeat_interval: '500ms' })
    const calm = await simulate(server, running, (text) => text.replace(/\b(?:1s|500ms)\b/g, '150m'))
    expect(calm).toMatchObject({ stopped: 'running floods', total: { simulated: 1 }, noLongerNotified: { count: 0 } })
    expect(await simulate(server, running)).toMatchObject({ stopped: 'flood', to: calm.to, total: none })
  })
})

test('an override that later ones cover has a problem only in the list', async () => {
  const rota = { rotations: [{ from: '2026-01-05 12:00', every: '7d', receivers: ['a', 'b', 'c'] }] }
  const config = {
    route: { receiver: 'duty' },
    receivers: [{ name: 'duty', rota }, ...['a', 'b', 'c'].map((name) => webhook(name))],
  }
  await using server = await withScriptedServices(config, {})
  const add = (by: string, from: number, to: number) =>
    server.call('POST', `${root}/overrides`, {
      receiver: 'a',
      by,
      startsAt: timeAt(from),
      endsAt: timeAt(to),
      createdBy: by,
    })
  const effects = async () =>
    (await server.call('GET', `${root}/overrides`)).map(
      ({ by, rotas, problem }: Record<string, string>) => `${by}: ${problem ?? rotas}`,
    )
  await add('b', 0, 1000)
  await server.until(100)
  await add('c', 0, 500)
  expect(await effects()).toEqual(['b: duty', 'c: duty'])
  const { id } = await add('c', 500, 2000)
  expect(await effects()).toEqual(['b: a later override of a covers this period', 'c: duty', 'c: duty'])
  await server.reload(config)
  expect(await server.call('GET', `${root}/operation`)).not.toHaveProperty('ignoredOverrides')
  expect(server.log.join()).not.toContain('has no effect')
  await server.call('DELETE', `${root}/overrides?id=${id}`)
  expect(await effects()).toEqual(['b: duty', 'c: duty'])
})
