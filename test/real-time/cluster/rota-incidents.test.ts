// Three instances, and a rota whose members are responders in one account of Opsgenie.

import { expect, onTestFinished, test } from 'vitest'
import { startTocsinCluster } from '../../support/processes/tocsin-cluster.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { PagerBooks } from '../../support/servers/pager-books.ts'
import { recordingServer } from '../../support/servers/recording-server.ts'

test('whoever takes over is paged, and each incident is closed when its own alerts have resolved', async () => {
  const books = new PagerBooks()
  const opsgenie = await recordingServer(({ url, body }, response) => {
    const [, closed] = /^\/v2\/alerts\/(\w+)\/close/.exec(url) ?? []
    const { alias, responders } = JSON.parse(body)
    if (closed === undefined) books.trigger(alias, responders[0].username)
    else books.close(closed)
    response.writeHead(202).end('{}')
  })
  onTestFinished(() => opsgenie.close())
  await using scratch = await scratchDirectory()
  const from = new Date(Date.now() - 86_400_000).toISOString().slice(0, 10)
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
global: { opsgenie_api_url: '${opsgenie.url}/', opsgenie_api_key: key }
route: { receiver: primary, group_wait: 0s, group_interval: 2s }
receivers:
  - { name: primary, rota: { rotations: [{ from: '${from} 00:00', every: 7d, receivers: [a, b] }] } }
  - { name: a, opsgenie_configs: [{ responders: [{ type: user, username: a }] }] }
  - { name: b, opsgenie_configs: [{ responders: [{ type: user, username: b }] }] }
`,
  )
  await using cluster = await startTocsinCluster(scratch, configFile)
  const post = (alertname: string, times = {}) =>
    Promise.all(cluster.routers.map((router) => router.post('/api/v2/alerts', [{ labels: { alertname }, ...times }])))
  const resolve = (alertname: string) => post(alertname, { endsAt: new Date().toISOString() })

  await post('First')
  await expect.poll(() => books.lines).toEqual(['a paged'])
  const endsAt = new Date(Date.now() + 3_600_000).toISOString()
  await cluster.routers[1].post('/api/tocsin/v1/overrides', { receiver: 'a', by: 'b', endsAt, createdBy: 'b' })
  await expect.poll(() => books.lines).toEqual(['a paged', 'b paged'])
  await post('Second')
  await expect.poll(() => opsgenie.requests.at(-1)?.body).toContain('Second')
  await resolve('First')
  await expect.poll(() => books.open).toEqual(['b'])
  await resolve('Second')
  await expect.poll(() => books.lines).toEqual(['a paged', 'b paged', 'a closed', 'b closed'])
})
