// A script that starts Tocsin without waiting for the previous process to exit.

import { expect, onTestFinished, test } from 'vitest'
import { startRouter } from '../../support/processes/alert-router.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { recordingServer } from '../../support/servers/recording-server.ts'

test('a start waits for a shutdown that a hanging receiver delays, and then sends its notification', async () => {
  const hanging = await recordingServer(() => {})
  onTestFinished(() => hanging.close())
  await using scratch = await scratchDirectory()
  const config = `route: { receiver: a, group_wait: 0s }
receivers: [{ name: a, webhook_configs: [{ url: '${hanging.url}' }] }]`
  const options = { configFile: await scratch.write('a.yml', config), directory: scratch.path }
  await using first = await startRouter('tocsin', options)
  await first.post('/api/v2/alerts', [{ labels: { alertname: 'DiskFull' } }])
  await expect.poll(() => hanging.requests.length).toBe(1)

  first.process.signal('SIGTERM')
  await using second = await startRouter('tocsin', options)
  await expect.poll(() => hanging.requests[1]?.body).toContain('DiskFull')
  expect(await second.get('/api/tocsin/v1/history')).toHaveProperty('entries.0')
  expect(second.process.output()).not.toMatch(/level=ERROR|corrupt/)
})
