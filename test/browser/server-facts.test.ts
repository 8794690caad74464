/// <reference lib="dom" />
// The screens say what the server knows: about limits, rotas, dead letters, tests, and where alerts are.
// @module-tag browser

import { afterAll, beforeAll, expect, test } from 'vitest'
import type { WireDeadLetter } from '../../src/features/dead-letters/schema.ts'
import type { WireExplanation } from '../../src/features/explain/schema.ts'
import { accessibilityFaults, type PageFixture, pageFixture } from '../support/page-fixture.ts'
import { type RecordingServer, recordingServer } from '../support/servers/recording-server.ts'

let fixture: PageFixture
let service: RecordingServer
let isHanging = false

beforeAll(async () => {
  service = await recordingServer(({ url }, response) => {
    if (url !== '/broken') response.end()
    else if (!isHanging) response.writeHead(400).end()
  })
  const hook = (path: string) => `webhook_configs: [{ url: '${service.url}/${path}', send_resolved: false }]`
  fixture = await pageFixture({
    configuration: `
route:
  receiver: nobody
  group_by: [alertname]
  group_wait: 0s
  group_interval: 1h
  routes:
    - { receiver: chat, matchers: [team="chat"] }
    - { receiver: broken, matchers: [team="broken"] }
    - { receiver: ann, matchers: [team="db"], escalate: [{ after: 1h, receiver: second }] }
receivers:
  - { name: nobody }
  - { name: chat, rate_limit: { notifications: 1, per: 1d }, ${hook('chat')} }
  - { name: broken, ${hook('broken')} }
  - { name: untried, webhook_configs: [{ url: 'http://127.0.0.1:1/' }] }
  - { name: second, rota: { rotations: [{ from: '2026-01-05 09:00', every: 7d, receivers: [bob] }] } }
  - { name: trial, rota: { rotations: [{ from: '2026-01-05 09:00', every: 1m, receivers: [ann, bob] }] } }
  - { name: ann, ${hook('ann')} }
  - { name: bob, ${hook('bob')} }
`,
  })
})

afterAll(async () => {
  await fixture?.[Symbol.asyncDispose]()
  await service?.close()
})

test('Routes says that a rate limit holds an alert, or would hold it', async () => {
  await fixture.fire({ labels: { alertname: 'First', team: 'chat' } })
  await expect.poll(() => service.requests.some(({ url }) => url === '/chat')).toBe(true)
  await fixture.fire({ labels: { alertname: 'Second', team: 'chat' } })
  const explain = () => fixture.router.get('/api/tocsin/v1/explain?labels=alertname="Second",team="chat"')
  await expect.poll(async () => ((await explain()) as WireExplanation).outcomes[0]?.state).toBe('held')
  const held = 'Holds the alert for a digest to chat'
  for (const [name, title] of Object.entries({ First: 'Notifies chat', Second: held, Absent: held })) {
    await using opened = await fixture.open(`/routes?filter={alertname="${name}",team="chat"}`)
    await opened.page.getByText(title).waitFor()
  }
})

test('Routes names the member who gets a step', async () => {
  await using opened = await fixture.open('/routes?filter={team="db"}')
  await opened.page.getByText('second: bob after 1 h').waitFor()
})

test('a rota with more shifts since Monday than a response has gets its card', async () => {
  await using opened = await fixture.open('/on-call')
  await opened.page
    .getByRole('region', { name: 'trial' })
    .getByText(/then (ann|bob)/)
    .waitFor()
})

test('a failed test stays on Status, but is no problem', async () => {
  await fixture.router.post('/api/tocsin/v1/receivers/test', { receiver: 'untried' })
  await using opened = await fixture.open('/status')
  await opened.page
    .getByRole('row', { name: /untried/ })
    .getByText(/test failed .* ago/)
    .waitFor()
  expect(await opened.page.getByText('untried is failing').count()).toBe(0)
})

test('a dead letter offers a resend only if that can work, and shows one that hangs to everyone', async () => {
  const labels = (alertname: string) => ({ alertname, team: 'broken' })
  await fixture.fire({ labels: labels('Ended') }, { labels: labels('Firing') })
  await expect
    .poll(() => fixture.router.get('/api/tocsin/v1/dead-letters') as Promise<WireDeadLetter[]>)
    .toHaveLength(2)
  await fixture.fire({ labels: labels('Ended'), ends: -0.001, age: 0.001 })
  isHanging = true
  await using admin = await fixture.open('/status')
  await using colleague = await fixture.open('/status', { viewport: { width: 375, height: 700 } })
  await admin.page.getByText('It cannot be sent again: its alerts have resolved').waitFor({ state: 'attached' })
  await admin.page.getByRole('button', { name: 'Send again' }).click()
  for (const { page } of [admin, colleague]) {
    await page.getByText(/resent .* ago, no response yet/).waitFor()
    expect(await page.getByRole('button', { name: 'Sending…' }).isDisabled()).toBe(true)
  }
})

test('the wall names the namespaces of a group, and the matrix has a total and marks critical cells', async () => {
  await fixture.fire(
    ...['shop', 'shop', 'auth', 'mail', 'search', 'web'].map((namespace, n) => ({
      labels: {
        alertname: 'VolumeFull',
        severity: 'critical',
        namespace,
        cluster: n ? 'prod' : 'test',
        instance: `node-${n}`,
        job: 'kubelet',
      },
    })),
    { labels: { alertname: 'Slow', severity: 'warning', instance: 'node-1', job: 'kubelet' } },
  )
  await using wall = await fixture.open('/wall?filter={job="kubelet"}')
  await wall.page.getByText('6 × VolumeFull shop, auth, mail, +2 · prod, test').waitFor()
  for (const colorScheme of ['light', 'dark'] as const) {
    await using matrix = await fixture.open('/matrix?filter={job="kubelet"}', { colorScheme })
    await matrix.page.getByText('7 alerts: 6 critical, 1 warning').waitFor()
    const mark = (severity: string) =>
      matrix.page
        .locator(`td[data-severity=${severity}] a`)
        .first()
        .evaluate((link) => getComputedStyle(link, '::after').content)
    expect([await mark('critical'), await mark('warning')]).toEqual([expect.stringMatching(/^"!"/), 'none'])
    expect(await accessibilityFaults(matrix.page)).toEqual([])
  }
})
