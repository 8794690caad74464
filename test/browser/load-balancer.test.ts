/// <reference lib="dom" />
// The page, the API and the commands behind a load balancer that sends each request to the other of two replicas.
// @module-tag browser

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { WireHistory, WirePayload } from '../../src/features/history/schema.ts'
import { openPage } from '../support/page-fixture.ts'
import { type AlertRouter, startRouter } from '../support/processes/alert-router.ts'
import { openBrowser } from '../support/processes/browser.ts'
import { freePort } from '../support/processes/free-port.ts'
import { runCommand } from '../support/run-command.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { type RoundRobinProxy, roundRobinProxy } from '../support/servers/round-robin-proxy.ts'
import { openWebhookSink, type WebhookSink } from '../support/servers/webhook-sink.ts'

const opened = new AsyncDisposableStack()
const names = Array.from({ length: 12 }, (_, index) => `Group${String.fromCharCode(65 + index)}`)
let replicas: readonly AlertRouter[]
let proxy: RoundRobinProxy
let browser: Browser
let sink: WebhookSink

const fire = (labelSets: readonly object[]) =>
  Promise.all(
    replicas.map((replica) =>
      replica.post(
        '/api/v2/alerts',
        labelSets.map((labels) => ({ labels })),
      ),
    ),
  )
const open = (address: string) => openPage(browser, `${proxy.url}/#${address}`)
const entries = (page: Page) => page.getByRole('listitem').filter({ has: page.locator('time') })
const askAll = (path: string) => Promise.all(replicas.map(({ url }) => fetch(`${url}/api/tocsin/v1/${path}`)))

beforeAll(async () => {
  const scratch = opened.use(await scratchDirectory())
  sink = opened.use(await openWebhookSink())
  proxy = opened.use(await roundRobinProxy([]))
  const configFile = await scratch.write(
    'a.yml',
    `global: { resolve_timeout: 1h }
route: { receiver: ops, group_by: [alertname], group_wait: 0s }
receivers: [{ name: ops, acknowledge_links: true, webhook_configs: [{ url: '${sink.url}' }] }]`,
  )
  const ports = [await freePort(), await freePort()]
  const peers = ports.map((port) => `--cluster.peer=127.0.0.1:${port}`)
  replicas = await Promise.all(
    ports.map(async (port) => {
      const flags = [`--cluster.listen-address=127.0.0.1:${port}`, `--web.external-url=${proxy.url}`, ...peers]
      return opened.use(await startRouter('tocsin', { configFile, directory: `${scratch.path}/${port}`, flags }))
    }),
  )
  proxy.targets = replicas.map(({ url }) => url)
  browser = opened.use(await openBrowser())
  await fire(names.map((alertname) => ({ alertname, instance: `host-of-${alertname}` })))
  await sink.waitFor(() => sink.arrivals.length === names.length)
})

afterAll(() => opened.disposeAsync())

test("an id or a cursor never leads to another instance's entries", async () => {
  for (const replica of replicas) {
    const { entries, next } = (await replica.get('/api/tocsin/v1/history?limit=20')) as WireHistory
    const { entries: sent } = (await replica.get('/api/tocsin/v1/history?kind=notification sent')) as WireHistory
    for (const { id, groupKey } of sent.filter(({ hasPayload }) => hasPayload)) {
      const responses = await askAll(`history/payload?id=${id}`)
      expect(responses.map(({ status }) => status).sort()).toEqual([200, 421])
      const { payload } = (await responses.find(({ ok }) => ok)!.json()) as WirePayload
      expect(JSON.parse(payload).groupKey).toBe(groupKey)
    }
    for (const query of [`cursor=${next}`, `after_id=${entries[0]?.id}`, `instance_of=${entries[0]?.id}`])
      expect((await askAll(`history?${query}`)).map(({ status }) => status).sort()).toEqual([200, 421])
  }
})

test('History shows what was sent, or names the instance that has it', async () => {
  await using history = await open('/history?show=notifications')
  const { page } = history
  const own = entries(page).filter({ hasText: 'first notification' })
  await entries(page)
    .nth(names.length - 1)
    .waitFor()
  const [last, ...others] = await own.all()
  for (const entry of others) {
    const [name] = /Group[A-Z]/.exec(await entry.innerText()) ?? []
    await entry.getByRole('button', { expanded: false }).last().click()
    await entry.getByRole('region', { name: 'What was sent' }).getByText(`"alertname": "${name}"`).waitFor()
  }

  const [name] = /Group[A-Z]/.exec((await last?.innerText()) ?? '') ?? []
  const { entries: atFirst } = (await replicas[0]!.get(
    `/api/tocsin/v1/history?kind=notification sent&filter=alertname=${name}`,
  )) as WireHistory
  using restore = new DisposableStack()
  restore.adopt(proxy.targets, (targets) => Object.assign(proxy, { targets }))
  proxy.targets = proxy.targets.filter((_, index) => (index === 0) !== (atFirst[0]?.hasPayload === true))
  await last?.getByRole('button', { expanded: false }).last().click()
  await page.getByText(/^Only replica \S+ has a copy of what was sent/).waitFor()
})

test('a silence is made, extended and expired', async () => {
  await using form = await open('/silences/new?filter={alertname="GroupA"}')
  const { page } = form
  await page.getByLabel('Creator').fill('Ada')
  await page.getByLabel('Comment').fill('new disks')
  await page.getByRole('button', { name: /^Silence 1 alert/ }).click()
  await page.getByText(/^Silenced 1 alert/).waitFor()
  await page.goto(`${proxy.url}/#/silences`)
  await page.getByRole('button', { name: 'Extend alertname="GroupA"' }).click()
  await page.getByRole('menuitem', { name: 'by 4 h' }).click()
  await page.getByText(/^Extended until/).waitFor()
  await page.getByRole('button', { name: 'Expire alertname="GroupA"' }).click()
  await page.getByText('No current silence').waitFor()
  expect(form.complaints).toEqual([])
})

test('the link of a notification acknowledges, and the list follows by itself', async () => {
  await using list = await open('/alerts?filter={alertname=~"GroupB|Late"}')
  await list.page.getByText('host-of-GroupB').first().waitFor()
  const [link = ''] =
    /http:[^"]*#\/acknowledge[^"]*/.exec(
      JSON.stringify(sink.arrivals.find(({ payload }) => payload.groupLabels.alertname === 'GroupB')?.payload),
    ) ?? []
  await using phone = await openPage(browser, link, { viewport: { width: 360, height: 640 } })
  await phone.page.getByLabel('Your name').fill('Ada')
  await phone.page.getByRole('button', { name: /^Acknowledge/ }).click()
  await list.page.getByText('acknowledged by Ada').first().waitFor()
  await fire([{ alertname: 'Late', instance: 'host-of-Late' }])
  await list.page.getByText('host-of-Late').first().waitFor()
  expect([...list.complaints, ...phone.complaints]).toEqual([])
})

test('a list that has missed a change catches up while the event stream is open', async () => {
  await using list = await open('/alerts?filter={alertname=~"GroupC|Unannounced"}')
  const { page } = list
  await page.addInitScript(() => {
    const { addEventListener } = EventTarget.prototype
    Object.assign(EventSource.prototype, {
      addEventListener(type: string, listener: EventListener) {
        if (type === 'open') addEventListener.call(this, type, listener)
      },
    })
  })
  await page.reload()
  await page.getByText('live', { exact: true }).waitFor()
  await fire([{ alertname: 'Unannounced', instance: 'host-of-Unannounced' }])
  await page.getByText('host-of-Unannounced').first().waitFor()
  expect(list.complaints).toEqual([])
})

test('older entries are read page by page, by the page and by the command', async () => {
  await fire(Array.from({ length: 1100 }, (_, index) => ({ alertname: 'Many', index: `i${index}` })))
  const { stdout } = await runCommand([
    'history',
    'Many',
    '--kind=alert firing',
    '--limit=2000',
    '--output=json',
    `--alertmanager.url=${proxy.url}`,
  ])
  expect(new Set(stdout.match(/"i\d+"/g)).size).toBe(1100)

  await using history = await open('/history?filter={index=~"i[1-3].."}&show=alerts')
  await expect
    .poll(async () => {
      await history.page.mouse.wheel(0, 5000)
      return history.page.getByText(/\bi100$/).count()
    })
    .toBe(1)
})
