// `npm start` as a new user meets it: from the URL that it prints to a delivered notification. The default webhook
// needs port 5001.

import { join } from 'node:path'
import { expect, test } from 'vitest'
import { openBrowser } from '../support/processes/browser.ts'
import { startProcess } from '../support/processes/child-process.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'

const cwd = join(import.meta.dirname, '../..')
const webhookCommand = 'node config/demo/webhook-receiver.mjs'

/** Starts the server, and opens the URL that it prints. */
async function start(opened: AsyncDisposableStack, ...flags: readonly string[]) {
  const { path } = opened.use(await scratchDirectory())
  const isolation = [`--storage.path=${path}`, '--web.listen-address=:0', '--cluster.listen-address=']
  const server = opened.use(startProcess(['sh', 'scripts/start', ...isolation, ...flags], { cwd }))
  await server.printed(/Listening on.*\n/)
  const url = /url=(http:\/\/localhost:\d+)/.exec(server.output())?.[1] ?? ''
  const page = await opened.use(await openBrowser()).newPage()
  await page.goto(url)
  await page.getByText('Waiting for alerts').waitFor()
  const testWebhook = async (): Promise<void> => {
    await page.goto(`${url}/#/status`)
    await page.getByRole('button', { name: 'Test webhook' }).click()
    await page.getByRole('button', { name: 'Send test' }).click()
  }
  return { url, page, testWebhook, output: server.output() }
}

async function startWebhook(opened: AsyncDisposableStack) {
  const webhook = opened.use(startProcess(webhookCommand.split(' '), { cwd }))
  await webhook.printed(/Waiting for notifications/)
  return webhook
}

test('the test alert is delivered once the webhook that the page names is started', async () => {
  await using opened = new AsyncDisposableStack()
  // Fails if another program has the port, before anything is sent to it.
  await (await startWebhook(opened)).stop()
  const { url, page, testWebhook, output } = await start(opened)
  expect(output).toMatch(/^Using the sample .* npm start -- --config\.file=FILE$/m)
  const [, target = '', body = ''] = /(http\S+) -d '(.*)'/.exec(await page.getByText(/^curl /).innerText()) ?? []
  await fetch(target, { method: 'POST', headers: { 'content-type': 'application/json' }, body })
  await page.getByText(webhookCommand).waitFor()
  await page.getByRole('img', { name: '1 failing receiver' }).waitFor()
  const webhook = await startWebhook(opened)
  await webhook.printed(/FIRING Hello/)
  await page.getByText(webhookCommand).waitFor({ state: 'detached' })
  await testWebhook()
  await webhook.printed(/FIRING TocsinTest/)
  await page.getByText(`--web.external-url=${url}`, { exact: true }).waitFor()
})

test('with flags of your own, internal addresses stay refused, and the external URL is trusted', async () => {
  await using opened = new AsyncDisposableStack()
  await startWebhook(opened)
  const { page, testWebhook, output } = await start(
    opened,
    '--config.file=config/alertmanager.yml',
    '--web.external-url=http://alerts.example',
  )
  expect(output).not.toContain('Using the sample')
  await testWebhook()
  await page.getByText('tests may not connect to the internal address').first().waitFor()
  await page.getByText('writable').waitFor()
  expect(await page.getByText('--web.external-url').count()).toBe(0)
})
