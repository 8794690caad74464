// Follows docs/guides/production.md with its own files and commands, and the real nginx, Prometheus and browser. Only
// paths and ports are replaced.

import { copyFileSync, mkdirSync, readFileSync, statSync } from 'node:fs'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { hashSync } from 'bcryptjs'
import { expect, test } from 'vitest'
import { basic, clientOf } from '../support/identity/secured-server.ts'
import { codeBlocks } from '../support/markdown.ts'
import { openPage } from '../support/page-fixture.ts'
import { serverCommand } from '../support/processes/alert-router.ts'
import { openBrowser } from '../support/processes/browser.ts'
import { run, startProcess } from '../support/processes/child-process.ts'
import { freePort } from '../support/processes/free-port.ts'
import { startNginx } from '../support/processes/nginx.ts'
import { startPrometheusWith } from '../support/processes/prometheus.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { openWebhookSink } from '../support/servers/webhook-sink.ts'

const project = join(import.meta.dirname, '../..')

test('behind nginx and logins, Prometheus posts and scrapes, the heartbeat arrives, a backup restores, and a replica takes over', async () => {
  await using stack = new AsyncDisposableStack()
  const scratch = stack.use(await scratchDirectory())
  const sink = stack.use(await openWebhookSink())
  const port = await freePort()
  const secondPort = await freePort()
  const proxyPort = await freePort()
  const external = `http://127.0.0.1:${proxyPort}/alerts`
  const guide = readFileSync(join(project, 'docs/guides/production.md'), 'utf8')
    .replaceAll(/\/(?:etc|var)\//g, `${scratch.path}$&`)
    .replaceAll(/(?:localhost|127\.0\.0\.1|10\.0\.0\.1):9093/g, `127.0.0.1:${port}`)
    .replace('10.0.0.2:9093', `127.0.0.1:${secondPort}`)
    .replaceAll('https://example.org/alerts', external)
    .replaceAll(/https:\/\/\w+\.example\.org\//g, sink.url)
    .replaceAll(/(chown (?:-R )?)\w+/g, `$1${userInfo().username}`)
  const [location, flags, routes, tokens, prometheusFile, webFile, , backUp, restore, upstream, toReplicas] =
    codeBlocks(guide).map(({ text }) => text)
  const shell = async (script = 'false') => {
    const { code, stdout, stderr } = await run(['sh', '-ec', script])
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
    return stdout
  }
  for (const folder of ['etc/prometheus', 'etc/tocsin', 'etc/default'])
    mkdirSync(join(scratch.path, folder), { recursive: true })
  const defaults = await scratch.write('etc/default/tocsin', 'TOCSIN_FLAGS=\n')
  await shell(flags)

  const nginx = stack.use(await startNginx(proxyPort, location))

  const [prometheusHash = '', backupHash = ''] = (await shell(tokens)).match(/\w{64}/g) ?? []
  const hashes = { PASSWORD_HASH: hashSync('secret', 4), PROMETHEUS_HASH: prometheusHash, ADMIN_HASH: backupHash }
  const filled = `${webFile}`.replace(/[A-Z]+_HASH/g, (name) => hashes[name as keyof typeof hashes])
  const checked = await run([...serverCommand, 'check-config', await scratch.write('etc/tocsin/web.yml', filled)])
  expect(checked.code).toBe(0)

  const { send } = clientOf(external)
  const ada = basic('ada', 'secret')
  const start = async ({ listenPort = port, data = 'tocsin', cluster = [] as string[] } = {}) => {
    const tocsin = startProcess([
      ...serverCommand,
      `--config.file=${await scratch.write('etc/tocsin/alertmanager.yml', `${routes}`)}`,
      `--storage.path=${scratch.path}/var/lib/${data}`,
      `--web.listen-address=127.0.0.1:${listenPort}`,
      ...cluster,
      ...(await shell(`. ${defaults}; echo $TOCSIN_FLAGS`)).trim().split(' '),
    ])
    stack.use(tocsin)
    await expect.poll(async () => (await fetch(`http://127.0.0.1:${listenPort}/-/ready`)).status).toBe(200)
    return tocsin
  }
  const tocsin = await start()
  const rules = 'tocsin-alerts.yml'
  copyFileSync(join(project, 'config/monitoring', rules), join(scratch.path, 'etc/prometheus', rules))
  const quick = `global: { scrape_interval: 1s, evaluation_interval: 1s }\n${prometheusFile}`
  const prometheus = stack.use(
    await startPrometheusWith(await scratch.write('etc/prometheus/prometheus.yml', quick), await freePort()),
  )

  const { path, payload } = await sink.waitFor(() => true, 60_000)
  expect([path, payload.externalURL]).toEqual(['/ping', external])
  const raised = async () => (await prometheus.query('ALERTS')).map(({ labels }) => labels.alertname)
  await expect.poll(raised).toEqual(['Watchdog'])
  expect((await send('GET /api/v2/alerts')).status).toBe(401)

  const browser = stack.adopt(await openBrowser(), (opened) => opened.close())
  const httpCredentials = { username: 'ada', password: 'secret' }
  const { page, complaints } = stack.use(await openPage(browser, external, { httpCredentials }))
  await page.getByText('Watchdog').first().waitFor()
  // nginx must not hold back the stream of changes.
  await send('POST /api/v2/alerts', ada, [{ labels: { alertname: 'DiskFull' } }])
  await page.getByText('DiskFull').first().waitFor({ timeout: 10_000 })
  await page.goto(`${external}/#/silences/new?filter=${encodeURIComponent('{alertname="DiskFull"}')}`)
  await page.getByLabel('Comment').fill('Saved by the backup')
  await page.locator('main button[type=submit]').click()
  const silences = async () => (await send('GET /api/v2/silences', ada)).json()
  await expect.poll(silences).toMatchObject([{ createdBy: 'ada' }])
  expect((await send('GET /api/tocsin/v1/operation', ada)).json().problems).toEqual([])
  expect(complaints).toEqual([])

  const historyOfSilences = async () =>
    (await send('GET /api/tocsin/v1/history?kind=silence+created&kind=silence+expired', ada)).json().entries
  await shell(backUp)
  const [saved] = await silences()
  await send(`DELETE /api/v2/silence/${saved.id}`, ada)
  await tocsin.stop()
  // A new disk is a mount point, which cannot be renamed.
  const directory = join(scratch.path, 'var/lib/tocsin')
  const { ino } = statSync(directory)
  await shell(restore?.replace('Mon', '*'))
  expect(statSync(directory).ino).toBe(ino)
  const peer = `127.0.0.1:${await freePort()}`
  const first = await start({ cluster: [`--cluster.listen-address=${peer}`] })
  expect(await silences()).toEqual([saved])
  expect(await historyOfSilences()).toMatchObject([{ kind: 'silence created', silence: saved.id }])

  const cluster = [`--cluster.listen-address=127.0.0.1:${await freePort()}`, `--cluster.peer=${peer}`]
  await start({ listenPort: secondPort, data: 'second', cluster })
  const onSecond = async () => (await clientOf(`http://127.0.0.1:${secondPort}`).send('GET /api/v2/alerts', ada)).json()
  await expect
    .poll(onSecond)
    .toContainEqual(expect.objectContaining({ labels: expect.objectContaining({ alertname: 'Watchdog' }) }))
  await first.stop()
  expect((await send('GET /api/v2/silences', ada)).status).toBe(502)
  await nginx[Symbol.asyncDispose]()
  stack.use(await startNginx(proxyPort, location?.replace(/proxy_pass.*/, `${toReplicas}`), upstream))
  await expect.poll(silences).toMatchObject([{ id: saved.id }])
  const login = external.replace('//', '//ada:secret@')
  expect(await run([...serverCommand, 'ack', 'Watchdog', `--alertmanager.url=${login}`])).toMatchObject({ code: 0 })
})
