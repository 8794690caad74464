// npm run demo: the demo of docker-compose.yml without Docker, and with a history. It runs on free ports of loopback
// and in a temporary folder, until a signal arrives or one of its programs ends.

import { spawnSync } from 'node:child_process'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { errorMessage } from '../../src/model/error-message.ts'
import { second } from '../../src/model/time/instant.ts'
import { writeNoisyHistory } from '../../test/support/noisy-week.ts'
import { type AlertRouter, dataDirectory, startRouter } from '../../test/support/processes/alert-router.ts'
import { type ChildProcess, startProcess } from '../../test/support/processes/child-process.ts'
import { freePort } from '../../test/support/processes/free-port.ts'
import { type ScratchDirectory, scratchDirectory } from '../../test/support/scratch-directory.ts'
import { mailServer } from '../../test/support/servers/mail-server.ts'
import { recordingServer } from '../../test/support/servers/recording-server.ts'
import { createSilences } from './create-silences.ts'
import { mailboxPage } from './mailbox-page.ts'
import { scriptedAlerts } from './scripted-alerts.ts'

const stop = new AbortController()
const stopped = new Promise((resolve) => stop.signal.addEventListener('abort', resolve))
// The handlers stay after the first signal: Ctrl-C arrives twice, from the terminal and from npm.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => stop.abort())

try {
  await runDemo()
} catch (error) {
  // Ctrl-C also ends the programs of the demo, which is no failure.
  if (!stop.signal.aborted) {
    console.error(`demo: ${errorMessage(error)}`)
    process.exitCode = 1
  }
}

async function runDemo(): Promise<void> {
  await using scratch = await scratchDirectory()
  await using smtp = await mailServer()
  await using opened = new AsyncDisposableStack()
  const mailbox = opened.adopt(await recordingServer(mailboxPage(smtp.mails)), (server) => server.close())
  const ports = { tocsin: await freePort(), webhook: await freePort(), prometheus: await freePort() }
  await copyConfiguration(scratch, [
    ['mailpit:1025', smtp.smarthost],
    ['http://localhost:8025', mailbox.url],
    ['webhook:5001', `127.0.0.1:${ports.webhook}`],
    ['localhost:9090', `127.0.0.1:${ports.prometheus}`],
    [/dns_sd_configs:\n.*/g, `static_configs: [{ targets: ['127.0.0.1:${ports.tocsin}'] }]`],
  ])
  await using webhook = startProcess([process.execPath, join(scratch.path, 'webhook-receiver.mjs')], {
    env: { HOST: '127.0.0.1', PORT: String(ports.webhook) },
  })

  console.log('demo: playing two weeks of alerts into the history')
  const configFile = join(scratch.path, 'alertmanager.yml')
  await writeNoisyHistory({ configFile, directory: dataDirectory('tocsin', scratch.path), end: Date.now() })
  stop.signal.throwIfAborted()

  console.log('demo: starting Tocsin')
  await using tocsin = await startRouter('tocsin', {
    configFile,
    directory: scratch.path,
    port: ports.tocsin,
    flags: [
      `--web.external-url=http://127.0.0.1:${ports.tocsin}`,
      `--web.views-file=${join(scratch.path, 'views.yml')}`,
      '--receiver-test.allow=127.0.0.1',
    ],
  })
  await createSilences(tocsin)
  await using prometheus = startPrometheus(scratch.path, ports.prometheus)
  if (prometheus === undefined) opened.use(sendScriptedAlerts(scratch.path, tocsin))

  console.log(`
  Tocsin      ${tocsin.url}
  Mailbox     ${mailbox.url}
  Webhook     http://127.0.0.1:${ports.webhook}
  Prometheus  ${prometheus ? `http://127.0.0.1:${ports.prometheus}` : 'is not on the PATH, so a script sends the alerts'}

The first alerts and emails arrive within half a minute. Three things to try:

  1. Open an email, and click Acknowledge:  ${mailbox.url}
  2. Open an alert, and click Silence:      ${tocsin.url}/#/alerts
  3. Read which alerts were noise:          ${tocsin.url}/#/history/report

Ctrl-C stops the demo, and deletes its data.`)
  await Promise.race([stopped, ...[tocsin.process, webhook, prometheus ?? []].flat().map(failAtExit)])
}

/** Copies config/demo, and replaces the addresses of the containers in it. */
async function copyConfiguration(
  scratch: ScratchDirectory,
  replacements: readonly (readonly [string | RegExp, string])[],
): Promise<void> {
  const folder = join(import.meta.dirname, '../../config/demo')
  for (const name of await readdir(folder)) {
    let text = await readFile(join(folder, name), 'utf8')
    for (const [from, to] of replacements) text = text.replaceAll(from, to)
    await scratch.write(name, text)
  }
}

/** Returns undefined if there is no Prometheus on the PATH. */
function startPrometheus(folder: string, port: number): ChildProcess | undefined {
  if (spawnSync('prometheus', ['--version']).status !== 0) return undefined
  return startProcess([
    'prometheus',
    `--config.file=${join(folder, 'prometheus.yml')}`,
    `--storage.tsdb.path=${join(folder, 'data-prometheus')}`,
    `--web.listen-address=127.0.0.1:${port}`,
    `--web.external-url=http://127.0.0.1:${port}`,
    // Its first alerts are lost, because it has not discovered Tocsin yet.
    '--rules.alert.resend-delay=2s',
  ])
}

function sendScriptedAlerts(folder: string, tocsin: AlertRouter): Disposable {
  const alertsAt = scriptedAlerts(folder)
  // A request fails when Tocsin has ended, which `failAtExit` reports.
  const send = (): void => void tocsin.post('/api/v2/alerts', alertsAt(Date.now())).catch(() => {})
  send()
  return setInterval(send, 5 * second)
}

async function failAtExit(program: ChildProcess): Promise<never> {
  await program.exited
  throw new Error(`one of its programs has ended, with this output:\n${program.output()}`)
}
