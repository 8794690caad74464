// The commands for acknowledgements, dead letters and tests, against real processes that are killed and that form a
// cluster.
// @module-tag redis

import { expect, test } from 'vitest'
import { type AlertRouter, startRouter } from '../../support/processes/alert-router.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { startRedisServer } from '../../support/processes/redis-server.ts'
import { runCommand } from '../../support/run-command.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { recordingServer } from '../../support/servers/recording-server.ts'

const run = ({ url }: AlertRouter, line: string) => runCommand([...line.split(' '), `--alertmanager.url=${url}`])
const output = (router: AlertRouter, line: string) =>
  expect.poll(async () => (await run(router, line)).stdout, { timeout: 15_000 })

test('ack and ack remove take more alerts than one request does', async () => {
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write('alertmanager.yml', 'route: {receiver: a}\nreceivers: [{name: a}]')
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
  const alerts = Array.from({ length: 600 }, (_, index) => ({ labels: { alertname: 'Down', instance: `${index}` } }))
  await router.post('/api/v2/alerts', alerts)
  expect(await run(router, 'ack Down')).toMatchObject({ code: 0, stderr: '' })
  expect(await router.metric('tocsin_alerts_acknowledged')).toBe(600)
  expect(await run(router, 'ack remove Down')).toMatchObject({ code: 0, stderr: '' })
  expect(await router.metric('tocsin_alerts_acknowledged')).toBe(0)
})

test.each(['peers', 'an engine'])(
  'acknowledgements and dead letters survive kill -9, and are shared through %s',
  async (kind) => {
    await using scratch = await scratchDirectory()
    await using redis = kind === 'peers' ? undefined : await startRedisServer(scratch)
    await using opened = new AsyncDisposableStack()
    let status = 403
    const service = await recordingServer((_, response) => response.writeHead(status).end('the answer'))
    opened.defer(() => service.close())
    const receivers = [{ name: 'a', webhook_configs: [{ url: service.url }] }, { name: 'none' }]
    const route = {
      receiver: 'a',
      group_wait: '0s',
      group_interval: '1s',
      routes: [{ receiver: 'none', matchers: ['alertname=Disk'] }],
    }
    const configFile = await scratch.write('alertmanager.yml', JSON.stringify({ route, receivers }))
    const start = async (name: string, flags: readonly string[]) =>
      opened.use(await startRouter('tocsin', { configFile, directory: `${scratch.path}/${name}`, flags }))
    const seed = await freePort()
    const cluster = (port: number) =>
      redis
        ? [`--cluster.engine=redis://127.0.0.1:${redis.port}`]
        : [`--cluster.listen-address=127.0.0.1:${port}`, `--cluster.peer=127.0.0.1:${seed}`]

    const killed = await start('first', [])
    await killed.post('/api/v2/alerts', [{ labels: { alertname: 'Disk' } }, { labels: { alertname: 'Lost' } }])
    await output(killed, 'dead-letter').toMatch(/a \(webhook\) +Lost .*403/)
    // From now on, only the dead letter remembers the notification.
    await killed.post('/api/v2/alerts', [{ labels: { alertname: 'Lost' }, endsAt: new Date().toISOString() }])
    expect(await run(killed, 'ack --author=ada Disk -c cleaning -d 2h')).toMatchObject({ code: 0, stderr: '' })
    killed.process.signal('SIGKILL')
    await killed.process.exited

    const first = await start('first', cluster(seed))
    const second = await start('second', [...cluster(await freePort()), '--receiver-test.allow=127.0.0.0/8'])
    await output(second, 'ack query').toMatch(/Disk +ada +\d{4}-.* cleaning/)
    await output(second, 'ack Disk --author=ada').toMatch(/Until +Comment +Labels *\n.*ada +the alert resolves +{}/)
    expect(await second.metric('tocsin_alerts_acknowledged')).toBe(1)
    await run(second, 'ack remove Disk')
    await output(first, 'ack query -o json').toBe('[]\n')

    const id = (await run(second, 'dead-letter query -q')).stdout.trim()
    expect(await run(second, `dead-letter resend ${id}`)).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('403'),
    })
    status = 200
    expect(await run(second, `dead-letter resend ${id}`)).toMatchObject({ code: 0, stdout: `${id} sent\n` })
    await output(first, 'dead-letter query -o json').toBe('[]\n')

    expect(await run(first, 'receiver test a')).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('internal address'),
    })
    expect((await run(second, 'receiver test a')).stdout).toMatch(
      /resolved: accepted in \d+ ms\n {2}response: 200 the answer/,
    )
  },
)
