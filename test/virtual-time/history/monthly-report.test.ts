// The report of a month, for each team and each receiver, agrees with a count of what the services really got.
// @module-tag bulk

import { expect, test } from 'vitest'
import type { WireReport } from '../../../src/features/report/schema.ts'
import { day, minute, second } from '../../../src/model/time/instant.ts'
import { randomNumbers } from '../../support/random.ts'
import { withScriptedServices } from '../../support/scripted-services.ts'

const teams = ['db', 'web', 'net']
const never = Number.POSITIVE_INFINITY
const start = Date.UTC(2026, 0, 5, 12)
const period = { from: Date.UTC(2026, 0, 6), to: Date.UTC(2026, 1, 6) }

const person = (name: string) => ({
  name,
  webhook_configs: ['pager', 'phone'].map((device) => ({ url: `http://${name}/${device}` })),
})
const configuration = {
  route: {
    receiver: 'lead',
    group_wait: '30s',
    routes: [
      { receiver: 'chat', matchers: ['team=db'], continue: true },
      ...teams.map((team) => ({
        receiver: team,
        matchers: [`team=${team}`],
        escalate: [
          { after: '12m', receiver: `${team}-backup` },
          { after: '41m', receiver: 'lead' },
        ],
      })),
    ],
  },
  receivers: [
    ...teams.flatMap((team) => [
      {
        name: team,
        rota: { rotations: [{ from: '2026-01-05 09:00', every: '9h', receivers: [`${team}-1`, `${team}-2`] }] },
      },
      ...[`${team}-1`, `${team}-2`, `${team}-backup`].map(person),
    ]),
    person('lead'),
    person('chat'),
  ],
}

interface Message {
  at: number
  receiver: string
  firing: string[]
  resolved: string[]
  acknowledged: string[]
}

interface AlertEvent {
  at: number
  alert: string
}

type Played = Omit<Awaited<ReturnType<typeof fiveWeeks>>, 'server'>

/** The names of alerts are `TEAM NAME HOST`. */
async function fiveWeeks(seed: number) {
  const random = randomNumbers(seed)
  const got: Message[] = []
  const answers: AlertEvent[] = []
  /** When an alert fires after more than `group_interval` without it. */
  const outages: AlertEvent[] = []
  const server = await withScriptedServices(configuration, {
    http(url, body) {
      const alerts: { status: string; labels: Record<string, string>; annotations: object }[] = JSON.parse(body).alerts
      const named = (isMeant: (alert: (typeof alerts)[0]) => boolean) =>
        alerts.filter(isMeant).map(({ labels }) => `${labels.team} ${labels.alertname} ${labels.host}`)
      got.push({
        at: server.now(),
        receiver: new URL(url).host,
        firing: named(({ status }) => status === 'firing'),
        resolved: named(({ status }) => status === 'resolved'),
        acknowledged: named(({ annotations }) => 'tocsin_acknowledged_by' in annotations),
      })
      return undefined
    },
  })
  const events: [seconds: number, act: () => Promise<unknown>][] = []
  for (const team of teams)
    for (const name of ['AlertLatency', 'AlertDisk'])
      for (const host of ['a', 'b']) {
        const alert = `${team} ${name} ${host}`
        async function answer(isSilence: boolean) {
          const filter = new URLSearchParams(
            [`team=${team}`, `alertname=${name}`, `host=${host}`].map((each) => ['filter', each]),
          )
          const [{ fingerprint, labels }] = await server.call('GET', `/api/v2/alerts?${filter}`)
          const endsAt = new Date(server.now() + 50 * minute)
          const matchers = Object.entries(labels).map(([name, value]) => ({ name, value, isRegex: false }))
          const startsAt = new Date(server.now())
          await (isSilence
            ? server.call('POST', '/api/v2/silences', { matchers, startsAt, endsAt, createdBy: 'x', comment: 'x' })
            : server.call('POST', '/api/tocsin/v1/acknowledgements', {
                fingerprints: [fingerprint],
                createdBy: 'x',
                endsAt,
              }))
          answers.push({ at: server.now(), alert })
        }
        for (let at = random(50_000); at < 35 * 86_400;) {
          const lasts = 100 + random(900 * 6 ** random(3))
          events.push([at + 0.25, () => server.fire(name, { team, host })])
          events.push([at + lasts + 0.25, () => server.resolve(name, { team, host })])
          const isSilence = random(4) === 0
          const answeredAfter = 40 + random(600 * 6 ** random(2))
          if (answeredAfter < lasts) events.push([at + answeredAfter + 0.5, () => answer(isSilence)])
          // Some return before anyone is told of their end.
          const gap = random(5) === 0 ? 10 + random(400) : 4000 + random(150_000)
          at += lasts + gap
          if (gap > 300) outages.push({ at: start + at * second, alert })
        }
      }
  for (const [at, act] of events.sort(([a], [b]) => a - b)) {
    await server.until(at)
    await act()
  }
  await server.until((server.now() - start) / second + 3600)
  return { server, got, answers, outages }
}

const stepOf = (receiver: string) => (receiver === 'lead' ? 2 : receiver.endsWith('backup') ? 1 : 0)

/** Adds to each message the alerts that are new to its receiver, and those of which it is more than a reminder. */
function withNews({ got, answers, outages }: Played) {
  const lastGot = new Map<string, number>()
  const isAnyAfter = (events: AlertEvent[], alert: string, since: number, until: number) =>
    events.some((each) => each.alert === alert && each.at > since && each.at <= until)
  return got.map((message) => {
    const { at, receiver, firing, resolved } = message
    const since = (alert: string) => lastGot.get(`${receiver} ${alert}`) ?? 0
    // A silence can hide the end of an outage. The next one is still a new problem.
    const alerts = firing.filter((alert) => since(alert) === 0 || isAnyAfter(outages, alert, since(alert), at))
    const raised = firing.filter((alert) => alerts.includes(alert) || isAnyAfter(answers, alert, since(alert), at))
    for (const alert of firing) lastGot.set(`${receiver} ${alert}`, at)
    for (const alert of resolved) lastGot.delete(`${receiver} ${alert}`)
    return { ...message, alerts, raised }
  })
}

/** Works out the pages as their receivers saw them. */
function pagesIn(played: Played) {
  const news = withNews(played)
  return news.flatMap(({ at, receiver, alerts, acknowledged }, index) => {
    const later = news.slice(index + 1, index + 600)
    const outcomes = alerts.map((alert) => {
      const next = (events: AlertEvent[]) => events.find((each) => each.alert === alert && each.at > at)?.at ?? never
      const told = later.find((each) => each.receiver === receiver && each.resolved.includes(alert))
      const end = Math.min(told?.at ?? never, next(played.outages))
      const first = (isMeant: (message: (typeof news)[0]) => boolean) =>
        later.find((each) => receiver !== 'chat' && each.receiver !== 'chat' && each.at < end && isMeant(each))?.at
      const escalatedAt = first((each) => each.raised.includes(alert) && stepOf(each.receiver) > stepOf(receiver))
      const relievedAt = first((each) => each.alerts.includes(alert) && stepOf(each.receiver) === stepOf(receiver))
      const answeredAt = next(played.answers)
      const isMissed = escalatedAt !== undefined && escalatedAt < answeredAt
      const hasEscalated = isMissed || (escalatedAt ?? never) < (relievedAt ?? never)
      const isInTime = answeredAt < Math.min(escalatedAt ?? end, relievedAt ?? end)
      const wait = acknowledged.includes(alert) ? 0 : isInTime ? answeredAt - at : never
      return { alert, isMissed, hasEscalated, wait }
    })
    return alerts.length === 0 ? [] : [{ at, receiver, outcomes }]
  })
}

test.each([1, 2, 3])('five weeks with the seed %i', async (seed) => {
  const played = await fiveWeeks(seed)
  const { got } = played
  await using server = played.server
  expect(server.now()).toBeGreaterThan(start + 34 * day)
  const isInPeriod = ({ at }: { at: number }) => at >= period.from && at < period.to
  const pages = pagesIn(played).filter(isInPeriod)
  function expected(has: (alert: string, receiver: string) => boolean) {
    const own = pages
      .map(({ receiver, outcomes }) => outcomes.filter(({ alert }) => has(alert, receiver)))
      .filter(({ length }) => length > 0)
    const waits = own
      .filter((outcomes) => !outcomes.some(({ isMissed }) => isMissed))
      .map((outcomes) => Math.min(...outcomes.map(({ wait }) => wait)))
      .filter(Number.isFinite)
      .sort((a, b) => a - b)
    const counts = {
      notifications: got.filter(
        (each) => isInPeriod(each) && [...each.firing, ...each.resolved].some((alert) => has(alert, each.receiver)),
      ).length,
      pages: own.length,
      escalatedPages: own.filter((outcomes) => outcomes.some(({ hasEscalated }) => hasEscalated)).length,
      answeredPages: waits.length,
    }
    const timed = waits.filter((wait) => wait > 0)
    return { counts, median: timed[Math.ceil(timed.length / 2) - 1] }
  }

  const dates = `from=${new Date(period.from).toISOString()}&to=${new Date(period.to).toISOString()}`
  const report: WireReport = await server.call('GET', `/api/tocsin/v1/report?replays=0&by=team&${dates}`)
  const total = expected(() => true).counts
  expect(Math.min(total.escalatedPages, total.answeredPages)).toBeGreaterThan(100)
  expect(report.total).toMatchObject(total)
  expect(report.days).toHaveLength(31)
  expect(report.receivers).toHaveLength(11)
  for (const row of report.receivers) {
    const { counts, median } = expected((_, receiver) => receiver === row.receiver)
    expect(row, row.receiver).toMatchObject(counts)
    // The report keeps four digits.
    expect((row.medianTimeToAnswer ?? 0) / second, row.receiver).toBeCloseTo((median ?? 0) / second, -0.1)
  }
  expect(report.by?.values.map(({ value }) => value).sort()).toEqual(teams.toSorted())
  for (const row of report.by?.values ?? [])
    expect(row, row.value).toMatchObject(expected((alert) => alert.startsWith(`${row.value} `)).counts)
  expect(report.by?.alerts).toHaveLength(6)
  for (const row of report.by?.alerts ?? [])
    expect(row).toMatchObject(expected((alert) => alert.startsWith(`${row.value} ${row.alertname} `)).counts)
})
