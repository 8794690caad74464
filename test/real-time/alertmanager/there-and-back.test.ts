// Follows docs/guides/moving-from-alertmanager.md from the real Alertmanager to Tocsin and back, while a client keeps
// sending alerts.
// @module-tag alertmanager

import { mkdirSync, readFileSync, symlinkSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { dataDirectory, type RouterKind, serverCommand, startRouter } from '../../support/processes/alert-router.ts'
import { run } from '../../support/processes/child-process.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { peer } from '../../support/processes/peers.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

const guide = readFileSync(new URL('../../../docs/guides/moving-from-alertmanager.md', import.meta.url), 'utf8')
const [, back = ''] = guide.split('## Roll back')

/** The flags with which a part of the guide starts a server, with seconds for its minutes. */
const flagsIn = (text: string): readonly string[] =>
  /--dispatch\.start-delay=2m/.test(text) ? ['--dispatch.start-delay=8s'] : []

test('nothing is lost, and no silenced alert is sent', async () => {
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `route: { receiver: team, group_by: [alertname], group_wait: 200ms, group_interval: 500ms }
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url}' }] }]`,
  )
  const data = dataDirectory('alertmanager', scratch.path)
  mkdirSync(data)
  symlinkSync(data, dataDirectory('tocsin', scratch.path))
  const port = await freePort()
  const url = `http://127.0.0.1:${port}`
  const start = (kind: RouterKind, flags: readonly string[] = []) =>
    startRouter(kind, { configFile, directory: scratch.path, port, flags })
  const shell = async (script: string): Promise<void> => {
    const local = script.replace(/http:\/\/\w+:9093/, url).replace(/amtool|tocsin/, '"$0" "$@"')
    const program = script.includes('amtool') ? peer('amtool') : serverCommand
    expect(await run(['sh', '-ec', local, ...program], { cwd: data })).toMatchObject({ code: 0 })
  }
  const silence = (name: string) =>
    shell(`amtool silence add alertname=${name} -a ada -c move --alertmanager.url=${url}`)

  const alerts = new Map<string, { startsAt: string; endsAt?: string }>()
  const fire = (name: string) => alerts.set(name, { startsAt: new Date().toISOString() })
  const resolve = (name: string) => alerts.set(name, { ...alerts.get(name)!, endsAt: new Date().toISOString() })
  using _ = setInterval(() => {
    const body = JSON.stringify([...alerts].map(([alertname, times]) => ({ labels: { alertname }, ...times })))
    const headers = { 'content-type': 'application/json' }
    void fetch(`${url}/api/v2/alerts`, { method: 'POST', headers, body }).catch(() => undefined)
  }, 100)
  const sent = () =>
    Object.fromEntries(
      [...Map.groupBy(sink.arrivals, ({ payload }) => payload.groupLabels.alertname)].map(([name, arrivals]) => [
        name,
        arrivals.map(({ payload }) => payload.status).join(' '),
      ]),
    )

  await using original = await start('alertmanager')
  await silence('SilencedBefore')
  for (const name of ['Steady', 'Returning', 'SilencedBefore']) fire(name)
  await expect.poll(sent).toEqual({ Steady: 'firing', Returning: 'firing' })
  // Alertmanager records a notification after the response.
  await sleep(500)
  await original.process.stop()

  fire('OnTheWayThere')
  await using tocsin = await start('tocsin')
  await silence('SilencedInTocsin')
  fire('SilencedInTocsin')
  resolve('Returning')
  await expect.poll(sent).toEqual({ Steady: 'firing', Returning: 'firing resolved', OnTheWayThere: 'firing' })

  const steps = back.split(/^\d\. /m).slice(1)
  const commandOf = (step = ''): string => /```sh\n(.*?)```/s.exec(step)?.[1] ?? 'false'
  await shell(commandOf(steps[0]))
  await tocsin.process.stop()
  fire('Returning')
  fire('OnTheWayBack')
  await shell(commandOf(steps[1]))
  await using _again = await start('alertmanager', flagsIn(steps[3] ?? ''))
  // A person needs a moment.
  await sleep(2000)
  await shell(commandOf(steps[4]))
  const expected = {
    Steady: 'firing firing',
    Returning: 'firing resolved firing',
    OnTheWayThere: 'firing firing',
    OnTheWayBack: 'firing',
  }
  await expect.poll(sent).toEqual(expected)
  resolve('Steady')
  await expect.poll(sent).toEqual({ ...expected, Steady: 'firing firing resolved' })
})
