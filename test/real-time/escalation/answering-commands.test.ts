// Two people answer the same alert from their terminals, while the pager of the last step is down.

import { expect, test } from 'vitest'
import { startRouter } from '../../support/processes/alert-router.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { runCommand } from '../../support/run-command.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

test('`ack` and `escalate` say what has really happened', { timeout: 60_000 }, async () => {
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  const urls = { first: sink.url, second: sink.url, lead: `http://127.0.0.1:${await freePort()}/` }
  const escalate = [
    { after: '15m', receiver: 'second' },
    { after: '45m', receiver: 'lead' },
  ]
  const config = {
    route: { receiver: 'first', group_wait: '0s', escalate },
    receivers: Object.entries(urls).map(([name, url]) => ({ name, webhook_configs: [{ url }] })),
  }
  const configFile = await scratch.write('alertmanager.yml', JSON.stringify(config))
  await using router = await startRouter('tocsin', { configFile, directory: `${scratch.path}/data` })
  const run = (line: string) => runCommand([...line.split(' '), `--alertmanager.url=${router.url}`])
  await router.post('/api/v2/alerts', [{ labels: { alertname: 'DiskFull' } }])
  await sink.waitFor(() => true)

  expect((await run('ack DiskFull -a day -c cleaning')).stderr).toBe('')
  expect((await run('ack DiskFull -a day -c still-cleaning')).stderr).toBe('')
  expect(await run('ack DiskFull -a night -c mine')).toMatchObject({
    code: 0,
    stdout: expect.not.stringContaining('mine'),
    stderr:
      'DiskFull stays acknowledged by day, whose note is: still-cleaning\nTo replace these acknowledgements, add --take-over.\n',
  })
  expect((await run('ack DiskFull -a night --take-over')).stderr).toBe(
    'You have taken over DiskFull from day, whose note was: still-cleaning\n',
  )

  expect(await run('escalate DiskFull --to=second')).toMatchObject({ code: 0, stderr: '' })
  expect(sink.arrivals.at(-1)?.payload.receiver).toBe('second')
  expect(await run('escalate DiskFull --to=second')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('no one was paged: the next step is now lead'),
  })
  expect(await run('escalate DiskFull')).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^Not delivered: lead .*nothing listens on the port/),
  })
})
