/// <reference lib="dom" />
// Acknowledging alerts, dead letters and the test of a receiver, in Chromium.
// @module-tag browser

import { afterAll, beforeAll, expect, test } from 'vitest'
import { accessibilityFaults, type PageFixture, pageFixture } from '../support/page-fixture.ts'
import { type RecordingServer, recordingServer } from '../support/servers/recording-server.ts'

let fixture: PageFixture
let service: RecordingServer
let isArchived = true

beforeAll(async () => {
  service = await recordingServer(({ url }, response) =>
    url === '/chat' && isArchived ? response.writeHead(410).end('channel_is_archived') : response.end('ok'),
  )
  const configuration = `
route: { receiver: team-db, group_by: [alertname], group_wait: 0s }
receivers:
  - name: team-db
    slack_configs: [{ api_url: '${service.url}/chat' }]
    webhook_configs: [{ url: '${service.url}/pager' }]
`
  fixture = await pageFixture({ configuration, flags: ['--receiver-test.allow=127.0.0.1'] })
  await fixture.fire(
    ...['db-1', 'db-2', 'db-3'].map((instance) => ({
      labels: { alertname: 'DiskFull', severity: 'critical', instance },
      annotations: { summary: '92 % full, 3 h left' },
    })),
  )
})

afterAll(async () => {
  await fixture[Symbol.asyncDispose]()
  await service.close()
})

test('an admin finds out why a notification was refused, and sends it again', async () => {
  await using opened = await fixture.open('/status')
  const { page } = opened
  const letters = page.locator('section', { has: page.getByRole('heading', { name: /dead letter/ }) })
  await letters.getByText('channel_is_archived').waitFor()
  expect(await accessibilityFaults(page)).toEqual([])

  await page.getByRole('button', { name: 'Test team-db' }).first().click()
  await page.getByRole('button', { name: 'Send test' }).click()
  await page.getByText('HTTP 410').waitFor()
  expect(await page.getByText('accepted in').count()).toBe(0)
  await page.getByText('All integrations').click()
  await page.getByRole('button', { name: 'Send test' }).click()
  await page.getByText('accepted in').nth(1).waitFor()
  expect(await accessibilityFaults(page)).toEqual([])
  await page.keyboard.press('Escape')

  isArchived = false
  await letters.getByRole('button', { name: 'Send again' }).click()
  await letters.waitFor({ state: 'detached' })
  expect(service.requests.at(-1)?.body).toContain('[FIRING:3] DiskFull')
  expect(opened.complaints).toEqual([])
})

test('one key acknowledges an alert once the name is known, and others see it', async () => {
  await using opened = await fixture.open('/alerts')
  await using phone = await fixture.open('/alerts', { viewport: { width: 360, height: 640 }, colorScheme: 'dark' })
  const { page } = opened
  const line = (instance: string) => page.getByRole('button', { name: `DiskFull ${instance}`, exact: true })
  const badges = phone.page.getByText('acknowledged by Ada')
  await line('db-1').press('a')
  await page.getByLabel('Your name').fill('Ada')
  await page.getByLabel('Note').fill('Deleting old backups')
  await page.getByText('4 h', { exact: true }).click()
  expect(await accessibilityFaults(page)).toEqual([])
  await page.getByLabel('Note').press('Enter')
  await badges.waitFor()

  await line('db-2').press('a')
  await badges.nth(1).waitFor()
  await line('db-1').click()
  await page.getByText(/^Acknowledged by Ada .* until .*\d.* Deleting old backups/).waitFor()
  expect(await accessibilityFaults(page)).toEqual([])
  expect(await accessibilityFaults(phone.page)).toEqual([])

  await using wall = await fixture.open('/wall')
  await wall.page.getByText('DiskFull').waitFor()
  expect(await wall.page.getByText('✓ Ada').count()).toBe(0)
  await line('db-3').press('a')
  await wall.page.getByText('✓ Ada').waitFor()
  expect(await accessibilityFaults(wall.page)).toEqual([])

  await page.getByRole('button', { name: 'Remove acknowledgement' }).click()
  await wall.page.getByText('✓ Ada').waitFor({ state: 'detached' })
  expect(opened.complaints).toEqual([])
})
