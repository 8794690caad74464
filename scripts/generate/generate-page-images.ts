// Takes the pictures of the web page and of mails in docs/images, from the built server with the configuration and the
// alerts of the demo:
//
//   npm run pictures -- [NAME…]
//
// They need Noto Sans, which many readers have: Debian's fonts-noto-core and fonts-noto-cjk.

/// <reference lib="dom" />

import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { BrowserContextOptions, Page } from 'playwright-core'
import { LabelSet } from '../../src/model/labels/label-set.ts'
import { writeNoisyHistory } from '../../test/support/noisy-week.ts'
import { pageFixture } from '../../test/support/page-fixture.ts'
import { mailServer } from '../../test/support/servers/mail-server.ts'
import { recordingServer } from '../../test/support/servers/recording-server.ts'
import { openWebhookSink } from '../../test/support/servers/webhook-sink.ts'
import { createSilences } from '../demo/create-silences.ts'
import { scriptedAlerts } from '../demo/scripted-alerts.ts'

interface Picture {
  /** Of the file, before `-light`, `-dark` or `-phone`. */
  readonly name: string
  /** Absent if `prepare` has a server of its own, as for a mail. The page is then shown in its whole length. */
  readonly url?: string
  /** By default, light, dark and phone. */
  readonly variants?: Readonly<Record<string, BrowserContextOptions>>
  /** Brings the page into the state to be shown; returns when it is there. */
  readonly prepare: (page: Page) => Promise<void>
}

const demo = join(import.meta.dirname, '../../config/demo')

/** The same in every run, and of different ages. */
const alerts = scriptedAlerts(demo)(0).map(({ labels, annotations }, index) => ({
  labels,
  annotations,
  age: 4 + ((index * 17) % 50),
  generatorURL: 'https://prometheus.example.org/graph',
}))
const alertsNamed = (name: string) => alerts.filter(({ labels }) => labels.alertname === name)

const desktop = { viewport: { width: 1280, height: 800 } }
/** Low, so that the first screen of the README has room for text. */
const readme = { viewport: { width: 1280, height: 600 } }
const letter = { viewport: { width: 680, height: 400 } }
const phone = { viewport: { width: 360, height: 740 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true }

const usualVariants: Readonly<Record<string, BrowserContextOptions>> = {
  light: { ...desktop, colorScheme: 'light' },
  dark: { ...desktop, colorScheme: 'dark' },
  phone: { ...phone, colorScheme: 'light' },
}

const pictures: readonly Picture[] = [
  {
    name: 'alerts',
    variants: { light: readme, chinese: { ...readme, locale: 'zh-CN' } },
    url: '/alerts',
    // The menu and the tab of the rotas appear after the list.
    prepare: async (page) => {
      await page.getByRole('button', { name: /^(View|视图)/ }).waitFor()
      await page.getByRole('link', { name: /^(On call|值班)/ }).waitFor()
    },
  },
  {
    name: 'alert',
    url: '/alerts?search=postgres',
    variants: { light: { viewport: { width: 1280, height: 560 } } },
    prepare: async (page) => {
      await page.getByRole('button', { name: /data-postgres-0/ }).click()
      await page.getByRole('table').waitFor()
    },
  },
  {
    name: 'on-call',
    url: '/on-call',
    variants: { light: readme },
    prepare: (page) => page.getByText('on-call-a').first().waitFor(),
  },
  {
    name: 'silence-form',
    url: '/silences/new?comment=New%20disks',
    variants: { light: readme },
    prepare: async (page) => {
      await page.getByRole('combobox', { name: 'Matchers' }).fill('db-1, db-2')
      await page.keyboard.press('Enter')
      await page.getByRole('button', { name: /^instance: db-1/ }).click()
      await page.getByLabel('Creator').fill('on-call-a')
      await page.getByText('Later', { exact: true }).click()
      await page.getByText('4 h', { exact: true }).click()
      await page.getByRole('region', { name: 'Matching past alerts' }).waitFor()
    },
  },
  {
    name: 'silences',
    url: '/silences',
    variants: { light: readme },
    prepare: (page) =>
      page
        .getByRole('button', { name: /^Extend/ })
        .first()
        .click(),
  },
  {
    name: 'wall',
    url: '/wall',
    variants: { dark: { viewport: { width: 1920, height: 1080 }, colorScheme: 'dark' } },
    prepare: (page) => page.getByText('NodeDown').waitFor(),
  },
  {
    name: 'calendar',
    url: '/silences/calendar',
    variants: { light: desktop },
    prepare: (page) => page.getByRole('listitem').first().waitFor(),
  },
  {
    name: 'simulation',
    url: '/simulation',
    prepare: async (page) => {
      await page.getByRole('textbox').getByText('routes', { exact: true }).first().click()
      await page.keyboard.press('End')
      await page.keyboard.insertText('\n    - { matchers: [team="shop"], receiver: blackhole }')
      await page.getByRole('button', { name: 'Simulate' }).click()
      await page.getByRole('table', { name: 'By receiver' }).waitFor()
      await page.getByRole('list', { name: 'Routes' }).getByText('blackhole').nth(1).waitFor()
      // On a phone, the result is below the editor.
      const verdict = page.getByRole('status', { name: /notifications/ })
      if ((page.viewportSize()?.width ?? 0) < 600)
        await verdict.evaluate((element) => window.scrollBy(0, element.getBoundingClientRect().top - 140))
    },
  },
  {
    name: 'report',
    url: '/history/report',
    variants: { light: desktop },
    prepare: (page) => page.getByRole('link', { name: 'Export CSV' }).waitFor({ timeout: 120_000 }),
  },
  {
    name: 'routes',
    url: '/routes?filter={team="db",severity="critical",cluster="prod-eu"}',
    variants: { light: readme },
    prepare: (page) => page.getByText('who is on call in').waitFor(),
  },
  { name: 'status', variants: { light: desktop }, prepare: showFailingReceiver },
  {
    name: 'mail',
    variants: { light: letter, dark: { ...letter, colorScheme: 'dark' }, phone: { viewport: phone.viewport } },
    prepare: (page) => showMail(page, {}),
  },
  {
    name: 'readable-mail',
    variants: { light: letter },
    prepare: (page) => showMail(page, { message_style: 'readable', acknowledge_links: true }),
  },
]

if (execFileSync('fc-list', [':lang=zh']).length === 0 || execFileSync('fc-match', ['system-ui']).includes('DejaVu'))
  throw new Error('missing: the packages fonts-noto-core and fonts-noto-cjk')
const wanted = process.argv.slice(2)
await using resources = new AsyncDisposableStack()
await using mailbox = await mailServer()
await using webhook = await openWebhookSink()
await using fixture = await pageFixture({
  configuration: readFileSync(join(demo, 'alertmanager.yml'), 'utf8')
    .replace('mailpit:1025', mailbox.smarthost)
    .replace('http://webhook:5001/', webhook.url),
  writeHistory: writeNoisyHistory,
  // The alerts are older than the server, so its first start would wait for the causes of the warnings.
  flags: ['--dispatch.start-delay=1ms'],
})
await createSilences(fixture.router)
await fixture.fire(...alerts)
await webhook.waitFor(({ payload }) => payload.groupLabels.alertname === 'NodeMemoryHighUtilization')
await sleep(2000)
await fixture.router.post('/api/tocsin/v1/acknowledgements', {
  createdBy: 'on-call-b',
  fingerprints: alertsNamed('NodeDown').map(({ labels }) => LabelSet.fromRecord(labels).fingerprint),
})
for (const { name, url, prepare, variants = usualVariants } of pictures) {
  if (wanted.length > 0 && !wanted.includes(name)) continue
  for (const [variant, options] of Object.entries(variants)) {
    await using page = await fixture.browser.newPage({ timezoneId: 'UTC', ...options })
    if (url !== undefined) await page.goto(`${fixture.router.url}/#${url}`)
    if (url !== undefined && name !== 'wall') await page.locator('[data-state=live], [data-state=paused]').waitFor()
    await prepare(page)
    await page.waitForLoadState('networkidle')
    await page.evaluate(showUsualPaths)
    const file = `docs/images/${name}-${variant}.png`
    await page.screenshot({ path: join(import.meta.dirname, '../..', file), fullPage: url === undefined })
    process.stdout.write(`${file}\n`)
  }
}

/** Shows the mail that a receiver with these settings gets about the first group of alerts. */
async function showMail(page: Page, settings: object): Promise<void> {
  await using smtp = await mailServer()
  await using sender = await pageFixture({
    configuration: JSON.stringify({
      global: { smtp_smarthost: smtp.smarthost, smtp_from: 'tocsin@example.org', smtp_require_tls: false },
      route: { receiver: 'database-team', group_by: ['alertname', 'cluster'], group_wait: '1s' },
      receivers: [{ name: 'database-team', email_configs: [{ to: 'database-team@example.org' }], ...settings }],
    }),
    flags: ['--web.external-url=https://alerts.example.org'],
  })
  await sender.fire(...alertsNamed('KubePersistentVolumeFillingUp'))
  while (smtp.mails[0] === undefined) await sleep(100)
  await page.setContent(smtp.mails[0].html)
}

/** Shows the Status tab of a server whose token for a ticket system has expired. */
async function showFailingReceiver(page: Page): Promise<void> {
  const tickets = await recordingServer((_, response) => response.writeHead(401).end('The API token has expired.'))
  const http_config = { authorization: { credentials: 'tk-5f2a91c0' } }
  const server = resources.use(
    await pageFixture({
      configuration: JSON.stringify({
        route: {
          receiver: 'tickets',
          group_by: ['alertname'],
          group_wait: '0s',
          routes: [{ continue: true }, { receiver: 'chat' }],
        },
        receivers: [
          { name: 'tickets', webhook_configs: [{ url: tickets.url, http_config }] },
          { name: 'chat', webhook_configs: [{ url: webhook.url }] },
        ],
      }),
      flags: ['--web.external-url=https://alerts.example.org', '--dispatch.start-delay=1ms'],
    }),
  )
  resources.defer(() => tickets.close())
  await server.fire(...['KubePersistentVolumeFillingUp', 'NodeDown'].flatMap(alertsNamed))
  await page.goto(`${server.router.url}/#/status`)
  await page.getByText('2 dead letters').waitFor()
}

/** Runs in the browser: shows the usual folder of the configuration instead of the temporary one of this program. */
function showUsualPaths(): void {
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  while (texts.nextNode() !== null) {
    const text = texts.currentNode as Text
    text.data = text.data.replace(/\/tmp\/[\w-]+/, '/etc/tocsin')
  }
}
