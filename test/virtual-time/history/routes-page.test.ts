// What the Routes page says about labels and a time, compared with who then gets such an alert. The page's texts are in
// test/browser/routes.test.ts. To play other seeds:
//   FIRST_SEED=1000 SEEDS=200 npm test -- routes-page
// @module-tag bulk

import { describe, expect, test } from 'vitest'
import type { WireExplanation } from '../../../src/features/explain/schema.ts'
import { day, hour, minute, second } from '../../../src/model/time/instant.ts'
import { routeAnswers } from '../../../src/ui/pages/routes/route-answers.ts'
import { iso, noon, type Server } from '../../support/forecasts/situation.ts'
import { type Random, randomNumbers } from '../../support/random.ts'
import { withScriptedServices } from '../../support/scripted-services.ts'
import { webhook } from '../../support/timeline/timeline-words.ts'

const first = Number(process.env.FIRST_SEED ?? 1)
const seeds = Number(process.env.SEEDS ?? 10)
const casesPerSeed = 50

const author = { createdBy: 'ops', comment: 'work' }
const matcher = (name: string, value: string) => ({ name, value, isRegex: true })

function explain(server: Server, labels: object, at?: number): Promise<WireExplanation> {
  const text = Object.entries(labels).map(([name, value]) => `${name}="${value}"`)
  return server.call('GET', `/api/tocsin/v1/explain?labels=${text}${at === undefined ? '' : `&at=${iso(at)}`}`)
}

async function post(server: Server, path: string, body: object) {
  const response = await server.call('POST', `/api/tocsin/v1/${path}`, body)
  expect(response, path).toHaveProperty(path.endsWith('skip') ? 'state' : 'id')
  return response
}

const until = (server: Server, at: number) => server.until((at - noon) / second)

function drawConfig(random: Random, groupWait: number) {
  const pick = <T>(...items: T[]) => items[random(items.length)] as T
  const drawRoute = (matchers: string[]) => ({
    matchers,
    receiver: pick('primary', 'primary', 'secondary', 'chat', 'mail', 'nobody'),
    group_by: pick(['team'], ['...']),
    continue: random(2) === 0,
    ...pick({}, {}, { mute_time_intervals: [pick('nights', 'weekend')] }, { active_time_intervals: ['office'] }),
  })
  const rotation = { from: '2026-01-05 09:00', every: pick('7h', '1d', '3d'), receivers: ['a', 'b', 'c'] }
  return {
    route: {
      receiver: 'chat',
      group_wait: `${groupWait / second}s`,
      group_interval: '30m',
      routes: [
        { ...drawRoute(['team="db"']), routes: [drawRoute(['severity="critical"'])] },
        drawRoute(['team=~"db|web"']),
        drawRoute(['severity="critical"']),
      ],
    },
    receivers: [
      { name: 'nobody' },
      { name: 'primary', rota: { rotations: [rotation] } },
      { name: 'secondary', rota: { next_in: 'primary' } },
      ...['a', 'b', 'c', 'chat', 'mail'].map((name) => webhook(name)),
    ],
    time_intervals: [
      { name: 'nights', time_intervals: [{ times: [{ start_time: '00:00', end_time: '06:00' }] }] },
      { name: 'weekend', time_intervals: [{ weekdays: ['saturday', 'sunday'], location: 'Europe/Berlin' }] },
      { name: 'office', time_intervals: [{ times: [{ start_time: '08:00', end_time: '18:00' }] }] },
    ],
  }
}

/** Returns, for each case, whom the page names at the start, and who gets the alert. */
async function play(seed: number) {
  const random = randomNumbers(seed)
  const pick = <T>(...items: T[]) => items[random(items.length)] as T
  const sent: { receiver: string; fingerprints: string[] }[] = []
  const groupWait = pick(0, 30 * second, 2 * minute)
  await using server = await withScriptedServices(drawConfig(random, groupWait), {
    http(url, body) {
      const { alerts }: { alerts: { status: string; fingerprint: string }[] } = JSON.parse(body)
      const fingerprints = alerts.flatMap((each) => (each.status === 'firing' ? each.fingerprint : []))
      return void sent.push({ receiver: url.slice(url.lastIndexOf('/') + 1), fingerprints })
    },
  })
  const period = () => {
    const start = noon + (1 + random(150)) * hour
    return { startsAt: iso(start), endsAt: iso(start + (1 + random(20)) * hour) }
  }
  const matchers = () => [pick(matcher('team', 'db'), matcher('team', 'w.*|shop'), matcher('severity', 'warning'))]
  for (let count = 0; count < 3; count++)
    await server.call('POST', '/api/v2/silences', { matchers: matchers(), ...period(), ...author })
  await post(server, 'overrides', { receiver: pick('a', 'b'), by: 'c', ...period(), ...author })
  for (const rule of [
    pick({ cron: '0 * * * *', duration: '20m' }, { cron: '*/15 * * * *', duration: '5m' }),
    pick({ cron: '0 22 * * *', duration: '8h', timeZone: 'Asia/Tokyo' }, { cron: '0 */6 * * *', duration: '3h' }),
  ]) {
    const { id, next } = await post(server, 'schedules', { matchers: matchers(), ...rule, ...author })
    for (const { startsAt } of next.filter(() => random(3) === 0))
      await post(server, 'schedules/skip', { scheduleID: id, startsAt })
  }

  const cases = []
  for (let index = 0; index < casesPerSeed; index++) {
    // Most boundaries are at full hours, so many cases begin there, or within group_wait before.
    const offset = pick(0, -10 * second, -minute, 10 * second, random(50) * minute)
    const at = noon + (index * 3 + 1 + random(2)) * hour + offset
    const labels = { alertname: `Case${index}`, team: pick('db', 'web', 'shop'), severity: pick('critical', 'warning') }
    const explanation = await explain(server, labels, at)
    const answers = routeAnswers(explanation, undefined)
    cases.push({ at, labels, explanation, answers })
  }
  const results = []
  for (const { at, labels, explanation, answers } of cases) {
    await until(server, at)
    await server.fire(labels.alertname, labels)
    // A later handover would page the next member too.
    await until(server, at + groupWait + second)
    await server.resolve(labels.alertname, labels)
    const got = sent.filter(({ fingerprints }) => fingerprints.includes(explanation.fingerprint))
    results.push({
      name: `seed ${seed}, ${JSON.stringify(labels)} at ${iso(at)}`,
      answers,
      named: answers.flatMap(({ result, receiver }) => (result === 'notified' ? receiver : [])).sort(),
      got: got.map(({ receiver }) => receiver).sort(),
    })
  }
  return results
}

test('the page names exactly the receivers that then get the alert', async () => {
  const results = []
  for (let seed = first; seed < first + seeds; seed++) results.push(...(await play(seed)))
  expect(results.filter(({ named, got }) => named.join() !== got.join()).map(({ answers, ...rest }) => rest)).toEqual(
    [],
  )
  const answers = results.flatMap((each) => each.answers)
  const suppressions = answers.flatMap(({ delivery }) => delivery.suppressions)
  const counts = {
    members: answers.filter(({ result, receiver, group }) => result === 'notified' && receiver !== group.receiver),
    muted: suppressions.filter(({ reason }) => reason === 'muted' || reason === 'inactive'),
    silenced: suppressions.filter(({ silences }) => silences?.some(({ schedule }) => !schedule)),
    scheduled: suppressions.filter(({ silences }) => silences?.some(({ schedule }) => schedule)),
    decidedLater: answers.filter(({ delivery }) => delivery.decidedAt),
  }
  for (const [kind, { length }] of Object.entries(counts)) expect.soft(length, kind).toBeGreaterThan(seeds / 2)
})

describe('a schedule', () => {
  const labels = { alertname: 'AlertA' }
  const open = async (fields: object, route: object = {}) => {
    const server = await withScriptedServices({ route: { receiver: 'a', ...route }, receivers: [webhook('a')] }, {})
    const { id } = await post(server, 'schedules', {
      matchers: [matcher('alertname', 'Alert.*')],
      ...fields,
      ...author,
    })
    return Object.assign(server, { id })
  }
  const nightly = { cron: '0 22 * * *', duration: '2h' }
  const night = (count: number) => noon + count * day + 11 * hour

  test.each([5, 400, 4000])('silences in its window after %d days', async (days) => {
    await using server = await open(nightly)
    expect((await explain(server, labels, night(days))).summary).toContain(
      `silenced: by ops: work, until ${iso(night(days) + hour).replace('.000', '')}, from the schedule ${server.id}`,
    )
    expect((await explain(server, labels, night(days) + hour)).outcomes[0]?.state).toBe('waiting')
    expect(await server.call('GET', '/api/v2/silences')).toHaveLength(3)
  })

  test('does not silence in a skipped window, an expired one, or after its deletion', async () => {
    await using server = await open(nightly)
    await post(server, 'schedules/skip', { scheduleID: server.id, startsAt: iso(night(5) - hour) })
    const silences: { id: string; startsAt: string }[] = await server.call('GET', '/api/v2/silences')
    const tomorrow = silences.find(({ startsAt }) => Date.parse(startsAt) === night(1) - hour)
    await server.call('DELETE', `/api/v2/silence/${tomorrow?.id}`)
    const states = async () => {
      const found = []
      for (const days of [0, 1, 5, 6]) found.push((await explain(server, labels, night(days))).outcomes[0]?.state)
      return found
    }
    expect(await states()).toEqual(['suppressed', 'waiting', 'waiting', 'suppressed'])
    expect((await explain(server, labels, night(5))).notes).toEqual([
      `The schedule ${server.id} matches, but its window from ${iso(night(5) - hour)} is skipped.`,
    ])
    await server.call('DELETE', `/api/tocsin/v1/schedule/${server.id}`)
    expect(await states()).toEqual(['waiting', 'waiting', 'waiting', 'waiting'])
  })

  test.each([
    ['puts off a reminder', {}, noon + 10 * hour],
    ['causes a notification at its end', { annotations: { tocsin_renotify: 'true' } }, noon + 8.9 * hour],
  ])('%s, also in a window that has no silence yet', async (_, fields, at) => {
    await using server = await open({ cron: '2 * * * *', duration: '30m', ...fields }, { repeat_interval: '4h' })
    await server.fire('AlertA')
    await server.until(1)
    const [outcome] = (await explain(server, labels, at)).outcomes
    await until(server, at)
    const last = noon + Number.parseInt(server.accepted.at(-1) ?? '', 10) * second
    expect(last).toBeGreaterThan(noon + 4 * hour)
    expect(outcome).toMatchObject({ state: 'notified', at: iso(last) })
  })
})

test('a large group without a schedule still gets the time of a reminder that is days ahead', async () => {
  await using server = await withScriptedServices(
    { route: { receiver: 'a', group_by: ['team'] }, receivers: [webhook('a')] },
    {},
  )
  await server.fire(Array.from({ length: 1000 }, (_, index) => `Alert${index}`).join(' '), { team: 'db' })
  await server.until(600)
  const at = noon + 7 * day
  const [outcome] = (await explain(server, { alertname: 'Alert1', team: 'db' }, at)).outcomes
  expect(at - Date.parse(outcome?.at ?? '')).toBeLessThanOrEqual(4 * hour + 5 * minute)
})

test("an alert that would join an open group is judged at that group's next flush", async () => {
  await using server = await withScriptedServices(
    { route: { receiver: 'a', group_by: ['team'] }, receivers: [webhook('a')] },
    {},
  )
  await server.fire('AlertA', { team: 'db' })
  await server.until(60)
  await server.silence('AlertB', 120)
  const labels = { alertname: 'AlertB', team: 'db' }
  expect(routeAnswers(await explain(server, labels), undefined)).toMatchObject([
    { result: 'notified', delivery: { decidedAt: iso(noon + 5 * minute) } },
  ])
  await server.fire('AlertB', labels)
  await server.until(301)
  expect(server.accepted.at(-1)).toMatch(/^300 .* AlertB/)
})

test('a fallback that stands in comes first, also for an alert that has resolved', async () => {
  const config = {
    route: { receiver: 'a' },
    receivers: [{ ...webhook('a'), fallback: 'b', fallback_after: '1m' }, webhook('b')],
  }
  await using server = await withScriptedServices(config, {
    http: (url) => (url.endsWith('/a') ? { status: 500 } : undefined),
  })
  const named = async (alertname: string) =>
    routeAnswers(await explain(server, { alertname }), (receiver) => (receiver === 'a' ? 'failing' : 'working')).map(
      ({ receiver, result }) => `${receiver} ${result}`,
    )
  await server.fire('AlertA AlertB')
  await server.until(30)
  expect(await named('AlertC')).toEqual(['a tried'])
  await server.resolve('AlertB')
  await server.until(90)
  for (const name of ['AlertA', 'AlertB', 'AlertC']) expect(await named(name)).toEqual(['b notified', 'a replaced'])
  expect((await explain(server, { alertname: 'AlertC' })).summary).toContain('b (webhook), fallback for a: waiting')
  await server.fire('AlertC')
  await server.until(101)
  expect(server.accepted.at(-1)).toMatch(/\/b AlertC$/)
})
