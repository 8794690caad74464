/// <reference lib="dom" />
// An empty list means that all is quiet only if the server hears from its senders.
// @module-tag browser

import { expect, test } from 'vitest'
import { pageFixture, skipFirstMinutes } from '../support/page-fixture.ts'
import { startPrometheus } from '../support/processes/prometheus.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'

const configuration = 'route: { receiver: ops }\nreceivers: [{ name: ops }]'

test('after a start without alerts, each screen waits for two minutes', async () => {
  await using fixture = await pageFixture({ configuration })
  const { startedAt, awaitsAlertsUntil } = (await fixture.router.get('/api/tocsin/v1/operation')) as Record<
    string,
    string
  >
  expect(Date.parse(awaitsAlertsUntil ?? '') - Date.parse(startedAt ?? '')).toBe(120_000)
  for (const screen of ['alerts', 'wall', 'matrix']) {
    await using opened = await fixture.open(`/${screen}`)
    await opened.page.getByText('Waiting for alerts').waitFor()
    await skipFirstMinutes(opened.page)
    await opened.page.getByText(screen === 'matrix' ? 'No matching alerts' : 'All quiet').waitFor()
  }
})

test('when Prometheus stops, a filtered wall says so until that is silenced', { tags: ['prometheus'] }, async () => {
  const heartbeats = 'heartbeats: [{ name: prometheus-eu, matchers: [alertname="Watchdog"], expect_every: 10s }]'
  await using fixture = await pageFixture({ configuration: `${configuration}\n${heartbeats}` })
  await using scratch = await scratchDirectory()
  await using prometheus = await startPrometheus(scratch, {
    target: new URL(fixture.router.url).host,
    rule: '\n      - { alert: Watchdog, expr: vector(1) }',
  })
  await using wall = await fixture.open('/wall?filter={team="db"}')
  const heartbeat = async () =>
    ((await fixture.router.get('/api/tocsin/v1/operation')) as { heartbeats: object[] }).heartbeats[0]
  await expect.poll(heartbeat).toMatchObject({ isMissing: false, lastReceived: expect.any(String) })
  await skipFirstMinutes(wall.page)
  await wall.page.getByText('All quiet').waitFor()

  await prometheus[Symbol.asyncDispose]()
  await wall.page.getByText('heartbeat missing: prometheus-eu').waitFor()
  await wall.page.getByText('A heartbeat is missing').waitFor()
  await expect.poll(() => wall.page.title()).toMatch(/^\(\?\) /)
  for (const screen of ['alerts', 'matrix']) {
    await using opened = await fixture.open(`/${screen}?filter={alertname="Watchdog"}`)
    await opened.page.getByRole('alert').getByText('Heartbeat missing: prometheus-eu').waitFor()
    await opened.page.getByRole('link', { name: /^Status.*heartbeat missing/ }).click()
    await opened.page.getByText('The heartbeat prometheus-eu is missing').waitFor()
  }

  await fixture.router.post('/api/v2/silences', {
    matchers: [{ name: 'heartbeat', value: 'prometheus-eu', isRegex: false }],
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 3_600_000).toISOString(),
    createdBy: 'ops',
    comment: 'upgrade',
  })
  await wall.page.getByText('All quiet').waitFor()
})
