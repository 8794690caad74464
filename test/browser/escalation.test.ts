/// <reference lib="dom" />
// An escalation among real processes: three members, a mail server, and the link of a mail in Chromium at the size of a phone.

import type { AddressInfo } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { SMTPServer } from 'smtp-server'
import { expect, test } from 'vitest'
import { accessibilityFaults, openPage } from '../support/page-fixture.ts'
import { startRouter } from '../support/processes/alert-router.ts'
import { openBrowser } from '../support/processes/browser.ts'
import { freePort } from '../support/processes/free-port.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'

const phone = { viewport: { width: 360, height: 640 }, isMobile: true, hasTouch: true }

async function mailServer() {
  const mails: { readonly to: string; readonly text: string }[] = []
  const smtp = new SMTPServer({
    authOptional: true,
    disabledCommands: ['STARTTLS'],
    disableReverseLookup: true,
    closeTimeout: 100,
    async onData(stream, { envelope }, done) {
      const quotedPrintable = Buffer.concat(await stream.toArray()).toString()
      const text = quotedPrintable.replaceAll('=\r\n', '').replaceAll('=3D', '=')
      mails.push({ to: envelope.rcptTo[0]?.address.split('@')[0] ?? '', text })
      done()
    },
  })
  await new Promise<void>((resolve) => smtp.on('error', () => {}).listen(0, '127.0.0.1', resolve))
  const { port } = smtp.server.address() as AddressInfo
  return { mails, port, [Symbol.asyncDispose]: () => new Promise<void>((resolve) => smtp.close(resolve)) }
}

test('the steps go on after a member is killed, until the link of a mail is used to acknowledge', {
  timeout: 150_000,
}, async () => {
  await using scratch = await scratchDirectory()
  await using smtp = await mailServer()
  await using opened = new AsyncDisposableStack()
  const browser = await openBrowser()
  opened.defer(() => browser.close())
  const steps = { second: 2, third: 7, lead: 36 }
  const config = {
    global: { smtp_smarthost: `127.0.0.1:${smtp.port}`, smtp_from: 'tocsin@example.org', smtp_require_tls: false },
    route: {
      ...{ receiver: 'on-call', group_by: ['alertname'], group_wait: '1s', group_interval: '1h' },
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
      const flags = [`--cluster.listen-address=127.0.0.1:${port}`, '--cluster.peer-timeout=2s', ...peers]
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
  const recipients = () => smtp.mails.map(({ to }) => to)
  const linkIn = (index: number) =>
    new URL(/href="([^"]+)"[^>]*>Acknowledge</.exec(smtp.mails[index]?.text ?? '')?.[1] ?? '')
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
  expect(smtp.mails[2]?.text).toMatch(/^Subject: \[ESCALATED from on-call after 7s\] \[FIRING:1\] DiskFull/m)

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
  await list.page.getByText('escalates to lead at').waitFor()
  expect(await other?.metric('tocsin_alerts_acknowledged')).toBe(0)

  await button.tap()
  await page.getByText('acknowledged by third').waitFor()
  await list.page.getByText('acknowledged by third').first().waitFor()
  expect(await accessibilityFaults(page)).toEqual([])
  await sleep(lastStepAt + 6000 - Date.now())
  expect(recipients()).toEqual(['on-call', 'second', 'third'])

  await other?.post('/api/v2/alerts', [{ ...alert, endsAt: new Date().toISOString() }])
  await page.getByRole('heading', { name: 'Nothing to acknowledge' }).waitFor()
  expect(tab.complaints).toEqual([])
})
