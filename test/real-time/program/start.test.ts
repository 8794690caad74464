// The start: what it loads, what ends it, and signals that arrive before it is complete.

import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { serverCommand, startRouter, startRouterProcess } from '../../support/processes/alert-router.ts'
import { run } from '../../support/processes/child-process.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

test.each([0, 50, 100, 150, 200, 300, 500])(
  'SIGTERM after %i ms ends the server at any point of the start',
  async (delay) => {
    await using scratch = await scratchDirectory()
    const configFile = await scratch.write('a.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]\n')
    const port = await freePort()
    await using child = startRouterProcess('tocsin', { configFile, directory: scratch.path, port })
    await sleep(delay)
    child.signal('SIGTERM')
    // The signal kills Node.js before it has started. Later, main.ts handles it until the program is loaded, and then
    // the server.
    expect([
      { code: null, signal: 'SIGTERM' },
      { code: 143, signal: null },
      { code: 0, signal: null },
    ]).toContainEqual(await child.exited)
  },
)

test('SIGTERM ends the server during the start delay, although stored groups wait for their flush', async () => {
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write(
    'a.yml',
    'route: { receiver: a, group_wait: 0s, group_interval: 100ms }\nreceivers: [{ name: a }]\n',
  )
  const options = { configFile, directory: scratch.path }
  await using first = await startRouter('tocsin', options)
  await first.post('/api/v2/alerts', [{ labels: { alertname: 'Stored' } }])
  await first.process.stop()
  await using second = await startRouter('tocsin', { ...options, flags: ['--dispatch.start-delay=1h'] })
  await sleep(200)
  expect(await second.process.stop()).toEqual({ code: 0, signal: null })
})

test('a storage directory that cannot be created ends the start with one error', { tags: ['linux'] }, async () => {
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write('a.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]\n')
  await using child = startRouterProcess('tocsin', { configFile, directory: '/proc/1', port: await freePort() })
  expect(await child.exited).toEqual({ code: 1, signal: null })
  const errors = child.output().match(/.*level=ERROR.*/g)
  expect(errors).toEqual([expect.stringContaining('/proc/1/data-tocsin')])
})

test('a start says once that it waits for the data directory, and continues when that is free', async () => {
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write('a.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]\n')
  const options = { configFile, directory: scratch.path }
  await using first = await startRouter('tocsin', options)
  await using second = startRouterProcess('tocsin', { ...options, port: await freePort() })
  await second.printed(/Waiting for another process/)
  await first.process.stop()
  await second.printed(/Listening on/)
  expect([first.process, second].map((each) => each.output().match(/Waiting for another/g)?.length)).toEqual([
    undefined,
    1,
  ])
})

test('a command loads neither the server nor what reads configurations', async () => {
  const [node = '', main = ''] = serverCommand.filter((word) => word.startsWith('/'))
  const script = `
    const { basename } = require('node:path')
    process.on('exit', () => console.log(Object.keys(require.cache).map((file) => basename(file)).join()))
    require(${JSON.stringify(main)})`
  // The first argument stands for the path of the program.
  const args = ['tocsin', 'silence', 'query', '--alertmanager.url=http://127.0.0.1:1']
  const { stdout, stderr } = await run([node, '--eval', script, ...args], { env: {} })
  expect(stdout).toBe('main.js,rolldown-runtime.js,program.js\n')
  expect(stderr).toContain('ECONNREFUSED')
})
