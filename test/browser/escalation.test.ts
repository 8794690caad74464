/// <reference lib="dom" />
// An escalation among real processes: three members, a mail server, and the link of a mail in Chromium at the size of a
// phone.
// @module-tag browser

import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { accessibilityFaults, openPage } from '../support/page-fixture.ts'
import { startRouter } from '../support/processes/alert-router.ts'
import { openBrowser } from '../support/processes/browser.ts'
import { freePort } from '../support/processes/free-port.ts'
import { runCommand } from '../support/run-command.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { mailServer } from '../support/servers/mail-server.ts'

const phone = { viewport: { width: 360, height: 640 }, isMobile: true, hasTouch: true }

test('the steps go on after a member is killed, until the link of a mail is used to acknowledge', {
  timeout: 150_000,
}, async () => {
  await using scratch = await scratchDirectory()
  await using smtp = await mailServer()
  await using opened = new AsyncDisposableStack()
  const browser = await openBrowser()
  opened.defer(() => browser.close())
  const steps = { second: 2, third: 7, lead: 44 }
  const config = {
    global: { smtp_smarthost: smtp.smarthost, smtp_from: 'tocsin@example.org', smtp_require_tls: false },
    route: {
      receiver: 'on-call',
      group_by: ['alertname'],
      group_wait: '1s',
      group_interval: '1h',
      escalate: Object.entries(steps).map(([receiver, after]) => ({ receiver, after: `${after}s` })),
    },
    receivers: ['on-call', ...Object.keys(steps)].map((name) => ({
      name,
      acknowledge_links: true,
      email_configs: [{ to: `${name}@example.org` }],
    })),
  }
  const configFile = await scratch.write('alertmanager.yml', JSON.stringify(config))
  const ports = [await freePort(), await freePort(), await freePort()]
  const members = await Promise.all(
    ports.map(async (port) => {
      const peers = ports.map((each) => `--cluster.peer=127.0.0.1:${each}`)
      // A mail that takes longer than the peer timeout is also sent by the next member.
      const flags = [`--cluster.listen-address=127.0.0.1:${port}`, '--cluster.peer-timeout=5s', ...peers]
      // The link then says which member has sent a mail.
      flags.push(`--web.external-url=http://router.example:${port}`)
      return opened.use(await startRouter('tocsin', { configFile, directory: `${scratch.path}/${port}`, flags }))
    }),
  )
  for (const member of members)
    await expect.poll(() => member.metric('alertmanager_cluster_members'), { timeout: 20_000 }).toBe(3)
  const alert = {
    labels: { alertname: 'DiskFull', severity: 'critical', instance: 'db-1' },
    annotations: { summary: '92 % full, 3 h left' },
  }
  await Promise.all(members.map((member) => member.post('/api/v2/alerts', [alert])))
  const recipients = () => smtp.mails.map(({ to }) => to.split('@')[0])
  const linkIn = (index: number) =>
    new URL(/href="([^"]+)"[^>]*>Acknowledge</.exec(smtp.mails[index]?.html ?? '')?.[1] ?? '')
  await expect.poll(recipients, { timeout: 30_000 }).toEqual(['on-call', 'second'])
  const lastStepAt = Date.now() + (steps.lead - steps.second) * 1000

  // The member that has sent the first step is killed, once the others know that it has.
  const sender = members[ports.indexOf(Number(linkIn(1).port))]
  const other = members.find((member) => member !== sender)
  const groupURL = `${other?.url}/api/tocsin/v1/escalations/group?id=${/[0-9a-f]{32}/.exec(linkIn(1).hash)?.[0]}`
  await expect.poll(async () => (await (await fetch(groupURL)).json()).notified.length).toBe(2)
  await sleep(500)
  sender?.process.signal('SIGKILL')
  await sender?.process.exited
  await expect.poll(recipients, { timeout: 25_000 }).toEqual(['on-call', 'second', 'third'])
  expect(smtp.mails[2]?.subject).toMatch(/^\[ESCALATED from on-call after 7s\] \[FIRING:1\] DiskFull/)

  const link = new URL(linkIn(2).hash, other?.url)
  await using tab = await openPage(browser, link.href, phone)
  const { page } = tab
  const button = page.getByRole('button', { name: 'Acknowledge 1 alert' })
  await page.getByText(/^third at/).waitFor()
  expect(await page.getByRole('main').innerText()).toMatch(
    /92 % full.*on-call at.*second at.*third at.*Next step\s+lead at/s,
  )
  const { y = 0, height = 0 } = (await button.boundingBox()) ?? {}
  expect(y + height).toBeLessThan(phone.viewport.height)
  await using list = await openPage(browser, `${link.origin}/#/alerts`)
  await list.page.getByText(/escalates in .* to lead/).waitFor()
  expect(await other?.metric('tocsin_alerts_acknowledged')).toBe(0)

  await button.tap()
  await page.getByText('acknowledged by third').waitFor()
  await list.page.getByText('acknowledged by third').first().waitFor()
  expect(await accessibilityFaults(page)).toEqual([])
  await sleep(lastStepAt + 12_000 - Date.now())
  expect(recipients()).toEqual(['on-call', 'second', 'third'])

  await other?.post('/api/v2/alerts', [{ ...alert, endsAt: new Date().toISOString() }])
  await page.getByRole('heading', { name: 'Nothing to acknowledge' }).waitFor()
  expect(tab.complaints).toEqual([])
})

test('a page from before a handover is escalated after it, and then acknowledged for an hour', {
  timeout: 150_000,
}, async () => {
  await using scratch = await scratchDirectory()
  await using smtp = await mailServer()
  await using browser = await openBrowser()
  const steps = ['second', 'third', 'lead']
  const configFor = (onDuty: string) =>
    JSON.stringify({
      global: { smtp_smarthost: smtp.smarthost, smtp_from: 'tocsin@example.org', smtp_require_tls: false },
      route: {
        receiver: 'day',
        group_by: ['alertname'],
        group_wait: '1s',
        group_interval: '2s',
        escalate: steps.map((receiver, index) => ({ receiver, after: `${index + 1}h` })),
        routes: ['day', 'night'].map((receiver) => ({ receiver, active_time_intervals: [receiver], continue: true })),
      },
      time_intervals: ['day', 'night'].map((name) => ({
        name,
        time_intervals: [{ years: [name === onDuty ? '2000:2999' : '1999'] }],
      })),
      receivers: ['day', 'night', ...steps].map((name) => ({
        name,
        acknowledge_links: true,
        email_configs: [{ to: `${name}@example.org` }],
      })),
    })
  const configFile = await scratch.write('alertmanager.yml', configFor('day'))
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
  const run = async (line: string) =>
    (await runCommand([...line.split(' '), `--alertmanager.url=${router.url}`])).stdout
  const paged = () => expect.poll(() => [...new Set(smtp.mails.map(({ to }) => to.split('@')[0]))], { timeout: 20_000 })
  await router.post(
    '/api/v2/alerts',
    ['db-1', 'db-2'].map((instance) => ({
      labels: { alertname: 'DiskFull', severity: 'critical', instance },
      annotations: { summary: '92 % full, 3 h left' },
    })),
  )
  await paged().toEqual(['day'])
  await run('ack instance=db-2 --author=storage --comment=restoring')

  // A reload ends the shift, so that the test does not wait for a full minute.
  await scratch.write('alertmanager.yml', configFor('night'))
  await fetch(`${router.url}/-/reload`, { method: 'POST' })
  await paged().toEqual(['day', 'night'])
  expect(smtp.mails[1]?.html).toMatch(/Acknowledged by storage \(1 of 2 alerts\).*db-2.*acknowledged by storage/s)

  const link = /#\/acknowledge\/[^"]+/.exec(smtp.mails[0]?.html ?? '')?.[0]
  await using tab = await openPage(browser, `${router.url}/${link}`, phone)
  const { page } = tab
  const confirm = page.getByRole('dialog').getByRole('button', { name: 'Escalate' })
  const acknowledge = page.getByRole('button', { name: 'Acknowledge 1 alert' })
  await page.getByText(/^night at/).waitFor()
  await page.getByText('restoring').waitFor()
  const escalate = page.getByRole('button', { name: 'Escalate now' })
  for (const button of [acknowledge, escalate]) {
    const { y = 0, height = 0 } = (await button.boundingBox()) ?? {}
    expect(y + height).toBeLessThan(phone.viewport.height)
  }
  expect(await accessibilityFaults(page)).toEqual([])
  await escalate.tap()
  await page.getByText('Pages second immediately.').waitFor()
  await using late = await openPage(browser, `${router.url}/${link}`, phone)
  await late.page.getByRole('button', { name: 'Escalate now' }).tap()
  await late.page.getByText('Pages second immediately.').waitFor()
  await confirm.tap()
  await late.page.getByText(/^third at/).waitFor()
  await late.page.getByRole('dialog').getByRole('button', { name: 'Escalate' }).tap()
  await late.page.getByText('so no one was paged').waitFor()
  await late.page.getByRole('button', { name: 'Close' }).tap()
  await paged().toEqual(['day', 'night', 'second'])
  expect(smtp.mails.at(-1)?.subject).toMatch(/^\[ESCALATED from night[\w-]* by /)
  await page.getByText(/^third at/).waitFor()

  // The list of acknowledgements may arrive later than the page's own data.
  await late.page.route('**/v1/acknowledgements', (route) => sleep(2000).then(() => route.continue()))
  await page.getByText('1 h', { exact: true }).tap()
  await page.getByLabel('Note').fill('do not restart')
  await acknowledge.tap()
  await late.page.getByText('do not restart').waitFor()
  await page.getByText('acknowledged by day until').waitFor()
  await expect.poll(() => page.locator('dl').innerText()).toMatch(/Up next\s+night at/)
  const { createdAt, endsAt } = JSON.parse(await run('ack query -o json')).find(
    ({ createdBy }: { createdBy: string }) => createdBy === 'day',
  )
  expect((Date.parse(endsAt) - Date.parse(createdAt)) / 3_600_000).toBeCloseTo(1)

  const own = late.page.getByRole('article').filter({ hasText: 'do not restart' })
  await own.getByRole('button', { name: 'Change acknowledgement' }).tap()
  await late.page.getByLabel('Your name').fill('night')
  await late.page.getByRole('dialog').getByRole('button', { name: 'Acknowledge' }).tap()
  await own.getByText('acknowledged by night until').waitFor()
  await late.page.getByText('acknowledged by storage').waitFor()
  await late.page.unrouteAll({ behavior: 'wait' })

  await page.getByRole('link', { name: /All alerts|unanswered/ }).tap()
  await page.locator('[class*=opener]', { hasText: 'db-1' }).first().tap()
  await page.getByRole('button', { name: 'Escalate now' }).tap()
  await page.getByLabel('Your name').fill('second')
  await confirm.tap()
  await paged().toEqual(['day', 'night', 'second', 'third'])
  expect(await run('escalate instance=db-1 --author=third')).toMatch(/night +lead/)
  await paged().toEqual(['day', 'night', ...steps])
  const history = await run('history')
  for (const text of [
    'day escalated to second.',
    'second escalated to third: do not restart',
    'third escalated to lead.',
  ])
    expect(history).toContain(text)
  expect(tab.complaints).toEqual([])
})

test('the page of a link names who could not be reached, and the next shift', async () => {
  await using scratch = await scratchDirectory()
  await using smtp = await mailServer()
  await using browser = await openBrowser()
  const start = new Date(Date.now() + 3_600_000).toISOString().slice(0, 16)
  const config = {
    global: { smtp_smarthost: smtp.smarthost, smtp_from: 'tocsin@example.org', smtp_require_tls: false },
    route: {
      receiver: 'day',
      group_wait: '1s',
      escalate: [{ after: '2h', receiver: 'lead' }],
      routes: [
        { receiver: 'pager', escalate: [], continue: true },
        { receiver: 'day', mute_time_intervals: ['night'], continue: true },
        { receiver: 'night', active_time_intervals: ['night'] },
      ],
    },
    time_intervals: [
      { name: 'night', time_intervals: [{ recurrence: { rrule: 'FREQ=DAILY', start, duration: '8h' } }] },
    ],
    receivers: [
      { name: 'pager', webhook_configs: [{ url: `http://127.0.0.1:${await freePort()}` }] },
      ...['day', 'night', 'lead'].map((name) => ({
        name,
        acknowledge_links: true,
        email_configs: [{ to: `${name}@example.org` }],
      })),
    ],
  }
  const configFile = await scratch.write('alertmanager.yml', JSON.stringify(config))
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
  const annotations = { description: 'The disk of the database is almost full. '.repeat(12) }
  await router.post('/api/v2/alerts', [{ labels: { alertname: 'DiskFull' }, annotations }])
  await expect.poll(() => smtp.mails, { timeout: 20_000 }).toHaveLength(1)

  const link = /#\/acknowledge\/[^"]+/.exec(smtp.mails[0]?.html ?? '')?.[0]
  await using tab = await openPage(browser, `${router.url}/${link}`, phone)
  await expect
    .poll(() => tab.page.getByRole('main').innerText(), { timeout: 20_000 })
    .toMatch(/Notified\s+day at.*Not reached\s+pager \(webhook\)\s+Up next\s+night at/s)
  const { y = 0, height = 0 } = (await tab.page.getByText('Until resolved').boundingBox()) ?? {}
  expect(y + height).toBeLessThan(phone.viewport.height)
  expect(tab.complaints).toEqual([])
})

test('a silence that is planned before the next step takes its time from the open pages', async () => {
  await using scratch = await scratchDirectory()
  await using smtp = await mailServer()
  await using browser = await openBrowser()
  const config = {
    global: { smtp_smarthost: smtp.smarthost, smtp_from: 'tocsin@example.org', smtp_require_tls: false },
    route: {
      receiver: 'day',
      group_by: ['alertname'],
      group_wait: '1s',
      group_interval: '1h',
      escalate: [{ after: '45m', receiver: 'lead' }],
    },
    inhibit_rules: [{ source_matchers: ['alertname="HostDown"'], target_matchers: ['alertname="DiskFull"'] }],
    receivers: ['day', 'lead'].map((name) => ({
      name,
      acknowledge_links: true,
      email_configs: [{ to: `${name}@example.org` }],
    })),
  }
  const configFile = await scratch.write('alertmanager.yml', JSON.stringify(config))
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
  const inMinutes = (minutes: number) => new Date(Date.now() + minutes * 60_000).toISOString()
  await router.post('/api/v2/alerts', [{ labels: { alertname: 'DiskFull' }, endsAt: inMinutes(120) }])
  await expect.poll(() => smtp.mails, { timeout: 20_000 }).toHaveLength(1)
  const link = /#\/acknowledge\/[^"]+/.exec(smtp.mails[0]?.html ?? '')?.[0]
  await using tab = await openPage(browser, `${router.url}/${link}`, phone)
  await using list = await openPage(browser, `${router.url}/#/alerts`)
  const badge = list.page.getByText(/escalates in .* to lead/)
  await badge.waitFor()
  await tab.page.getByText(/^lead at/).waitFor()

  const matchers = [{ name: 'alertname', value: 'DiskFull', isRegex: false }]
  const period = { startsAt: inMinutes(20), endsAt: inMinutes(50) }
  await router.post('/api/v2/silences', { matchers, ...period, createdBy: 'ops', comment: 'Resizing' })
  await badge.waitFor({ state: 'detached' })
  await tab.page.getByText(/^none before a planned silence begins at \S/).waitFor()
  await tab.page.getByRole('button', { name: 'Escalate now' }).waitFor()
  await list.page.getByRole('button', { name: /DiskFull/, expanded: false }).click()
  await list.page.getByRole('row', { name: /lead.*a planned silence begins before this step is due/ }).waitFor()

  await router.post('/api/v2/alerts', [{ labels: { alertname: 'HostDown' }, endsAt: inMinutes(120) }])
  await tab.page.getByText('none while the alerts are silenced or inhibited').waitFor()
  // A mail that is still under way at the end would make the mail server throw.
  await expect.poll(() => smtp.mails).toHaveLength(2)
  expect([...tab.complaints, ...list.complaints]).toEqual([])
})
