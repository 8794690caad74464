// One server gets more alerts than it has memory for.

import { describe, expect, test } from 'vitest'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { hour, minute, second } from '../../../src/model/time/instant.ts'
import { bulk } from '../../support/bulk.ts'
import { floodConfig, floodedSite, paths, smallCapacity, summaries } from '../../support/flooded-site.ts'

const flood = paths(2000)

async function flooded(config = floodConfig()) {
  const site = await floodedSite(config)
  const server = await site.start()
  expect((await server.fire(flood)).statusCode).toBe(200)
  const held = await server.held()
  expect(held.length).toBeGreaterThan(100)
  expect(held.length).toBeLessThan(flood.length)
  return { site, server, held }
}

/** Sends alerts with ever new names, until they have used up the reserve too. */
const fillReserve = (server: Awaited<ReturnType<typeof flooded>>['server']) =>
  server.fire(Array.from({ length: 300 }, (_, index) => ({ alertname: `Rule${index}` })))

test('another rule of the team, and the same rule of another team, are paged on time', async () => {
  const { site, server, held } = await flooded()
  await server.fire([{ alertname: 'DiskFull' }, ...paths(3, { team: 'db' })])
  expect(summaries(await site.wait(11 * second))).toEqual([
    'db firing PathErrors 3+0',
    'web firing DiskFull 1+0',
    `web firing PathErrors ${held.length}+0`,
  ])
})

test('a stored alert gets its resends and its resolution', async () => {
  const { site, server, held } = await flooded()
  await site.wait(3 * hour)
  await server.fire(flood.toReversed())
  await site.wait(2 * hour)
  expect(await server.held()).toEqual(held)
  await server.resolve(flood)
  expect(summaries(await site.wait(2 * minute))).toEqual([`web resolved PathErrors 0+${held.length}`])
})

test('a resend whose annotations do not fit keeps the old ones', async () => {
  const { site, server, held } = await flooded()
  await server.fire(held, { annotations: { trace: 'x'.repeat(5000) } })
  const [{ alerts } = { alerts: [] }] = await site.wait(11 * second)
  expect(alerts).toHaveLength(held.length)
  expect(alerts.filter(({ annotations }) => annotations.trace).length).toBeLessThan(2)
})

test.each([
  ['one group', {}],
  ['groups of their own', { group_by: ['...'] }],
])('once a flood in %s has resolved, its name has room again', async (_, route) => {
  const { site, server, held } = await flooded(floodConfig({ route }))
  await site.wait(30 * second)
  // Prometheus repeats the ends, also those of refused alerts.
  for (let resend = 0; resend < 3; resend++) {
    await server.resolve(flood)
    await site.wait(minute)
  }
  await server.fire(paths(2000, { from: 5000 }))
  expect((await server.held()).length).toBeGreaterThan(0.9 * held.length)
})

test('resolved alerts keep their room until a failing receiver has them', async () => {
  const { site, server, held } = await flooded()
  await site.wait(30 * second)
  site.receivers.status = 503
  await server.resolve(flood)
  await server.fire(paths(2000, { alertname: 'Other' }))
  await site.wait(10 * minute)
  site.receivers.status = 200
  expect(summaries(await site.wait(3 * minute))).toContain(`web resolved PathErrors 0+${held.length}`)
})

test('a second flood gets less room, and leaves some for small kinds', async () => {
  const { server, held } = await flooded()
  await server.fire(paths(2000, { alertname: 'Second' }))
  await server.fire([{ alertname: 'DiskFull' }])
  expect((await server.held('Second')).length).toBeGreaterThanOrEqual(10)
  expect((await server.held('Second')).length).toBeLessThan(held.length / 4)
  expect(await server.held('DiskFull')).toHaveLength(1)
})

test('when the reserve is used up, sources of inhibitions and heartbeats still get in', async () => {
  const { server } = await flooded(
    floodConfig({
      inhibit_rules: [{ source_matchers: ['alertname=SiteDown'], target_matchers: ['alertname=HostDown'] }],
      heartbeats: [{ name: 'backup', matchers: ['alertname=BackupRan'], expect_every: '1h' }],
    }),
  )
  await fillReserve(server)
  const names = ['HostDown', 'SiteDown', 'BackupRan', 'Watchdog', 'TocsinAlertFlood']
  await server.fire(names.map((alertname) => ({ alertname })))
  const counts = await Array.fromAsync(names, async (name) => (await server.held(name)).length)
  expect(counts).toEqual([0, 1, 1, 1, 1])
})

test('ever new names on one route leave room for another route, and their receiver is named', async () => {
  const site = await floodedSite()
  const server = await site.start()
  await fillReserve(server)
  await server.fire([{ alertname: 'HostDown' }, { alertname: 'DiskFull', team: 'db' }])
  expect([(await server.held('HostDown')).length, (await server.held('DiskFull')).length]).toEqual([0, 1])
  expect((await server.problems())[0]?.detail).toContain('no name stands out. Most are for web.')
})

test("a script's request that loses an alert gets 429 with the names, and raises no other problem", async () => {
  const { server } = await flooded()
  const alerts = [...paths(2, { from: 9000 }), { alertname: 'DiskFull' }].map((labels) => ({ labels }))
  const response = await server.request('/api/v2/alerts', alerts)
  expect(response.statusCode).toBe(429)
  expect(response.json()).toContain('not enough memory for 2 of these alerts: PathErrors. The others were stored')
  expect(await server.held('DiskFull')).toHaveLength(1)
  expect((await server.problems()).map(({ rule }) => rule)).toEqual(['TocsinAlertFlood'])
})

test('a reload whose groups would not fit is refused, and another one is not', async () => {
  const { site, server, held } = await flooded()
  await site.configure(floodConfig({ route: { group_by: ['...'] } }))
  await expect(server.reload()).rejects.toThrow(`the ${held.length} stored alerts and their groups would not fit`)
  await site.configure(floodConfig({ route: { repeat_interval: '1h' } }))
  await server.reload()
  expect(summaries(await site.wait(minute))).toEqual([`web firing PathErrors ${held.length}+0`])
})

test('floods that come and go leave nothing behind', bulk, async () => {
  const route = { group_by: ['...'], routes: [{ escalate: [{ after: '20s', receiver: 'lead' }] }] }
  const site = await floodedSite(floodConfig({ route }))
  const server = await site.start({ capacity: 4 * smallCapacity })
  const counts: number[] = []
  for (let round = 0; round < 8; round++) {
    const alerts = paths(400, { from: 1000 * round })
    await server.fire(alerts)
    counts.push((await server.held()).length)
    await site.wait(2 * minute)
    await server.resolve(alerts)
    await site.wait(3 * minute)
  }
  expect(Math.max(...counts)).toBeLessThan(400)
  expect(Math.min(...counts)).toBeGreaterThan(0.7 * Math.max(...counts))
})

describe('what users are told', () => {
  test('a warning, then a critical problem with the alert and its label, and then its end', async () => {
    const site = await floodedSite()
    const server = await site.start()
    for (let from = 0; from < 2000 && (await server.problems()).length === 0; from += 10)
      await server.fire(paths(10, { from }))
    expect(await server.problems()).toMatchObject([{ rule: 'TocsinNearCapacity', severity: 'warning' }])
    await server.fire(flood)
    await site.wait(5 * second)
    const detail = /^PathErrors has \d+ alerts, and its label with the most values is path\. 8\d %/
    expect(await server.problems()).toMatchObject([
      { rule: 'TocsinAlertFlood', severity: 'critical', alert: 'PathErrors', detail: expect.stringMatching(detail) },
    ])
    expect(await server.metrics()).toContain('tocsin_problem{alert="PathErrors",rule="TocsinAlertFlood"} 1')
    expect(server.log.filter((line) => line.includes('TocsinAlertFlood'))).toEqual([
      expect.stringContaining('most values is path'),
    ])
    await server.resolve(flood)
    await site.wait(3 * minute)
    expect(await server.problems()).toEqual([])
  })

  test.each([
    ['memory', [], 'its memory was full'],
    ['the limit for a name', ['--alerts.per-alertname-limit=10'], '--alerts.per-alertname-limit was reached'],
  ])('the history has one entry for a period, and explain gives %s as the cause', async (_, flags, cause) => {
    const site = await floodedSite()
    const server = await site.start({ flags })
    const during = new Date(site.clock.now() + 2 * minute).toISOString()
    for (let resend = 0; resend < 4; resend++) {
      await server.fire(flood)
      await site.wait(minute)
    }
    const explain = async (labels: object, more = {}) => {
      const text = Object.entries(labels).map(([name, value]) => `${name}="${value}"`)
      return (await server.get(`/api/tocsin/v1/explain?${new URLSearchParams({ labels: text.join(), ...more })}`))
        .summary
    }
    expect(await explain(flood.at(-1)!)).toContain(cause)
    expect(await explain({ alertname: 'DiskFull' })).not.toContain('refused')
    await site.wait(hour)
    expect(await explain(flood.at(-1)!)).not.toContain('refused')
    expect(await explain(flood.at(-1)!, { at: during })).toContain(cause)
    const { entries } = await server.get('/api/tocsin/v1/history?kind=alerts+refused')
    expect(entries).toMatchObject([{ text: `Tocsin refused new alerts named PathErrors, because ${cause}.` }])
  })
})

test('two floods with room in between are two entries of the history', async () => {
  const { site, server } = await flooded()
  await server.resolve(flood)
  await site.wait(30 * second)
  await server.fire(paths(2000, { from: 5000 }))
  await site.wait(5 * second)
  expect((await server.get('/api/tocsin/v1/history?kind=alerts+refused')).entries).toHaveLength(2)
})

test('acknowledging each alert of a flood is refused with the advice to silence it', async () => {
  const { server, held } = await flooded()
  const fingerprints = held.slice(0, 500).map((labels) => LabelSet.fromRecord(labels).fingerprint)
  const response = await server.request('/api/tocsin/v1/acknowledgements', { fingerprints, createdBy: 'ada' })
  expect([response.statusCode, response.json()]).toEqual([400, expect.stringContaining('create one silence')])
})

describe('silences', () => {
  test('a script that creates them in a loop is refused, and leaves room for alerts and for people', async () => {
    const site = await floodedSite()
    const server = await site.start()
    let created = 0
    while (created < 1000 && (await server.silence(`Rule${created}`)).statusCode === 200) created++
    const refusal = await server.silence('Another')
    expect([refusal.statusCode, refusal.json()]).toEqual([400, expect.stringContaining('not enough memory')])
    expect(await server.get('/api/v2/silences')).toHaveLength(created)
    await server.fire(flood)
    expect((await server.held()).length).toBeGreaterThan(300)
    expect((await server.silence('PathErrors', { createdBy: 'ada' })).statusCode).toBe(200)
  })

  test('a flood can be silenced when the reserve is used up', async () => {
    const { site, server } = await flooded()
    await fillReserve(server)
    expect((await server.silence('PathErrors')).statusCode).toBe(200)
    expect(summaries(await site.wait(minute)).join()).not.toContain('PathErrors')
  })
})
