// A copy of the built program throws a TypeError in one of its functions.

import { expect, test } from 'vitest'
import { startRouter } from '../../support/processes/alert-router.ts'
import { copyWithBug } from '../../support/processes/copy-with-bug.ts'
import { takeReportedBugs } from '../../support/reported-bugs.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'
import { backup, schedulesPath } from '../../support/timeline/schedule-timeline.ts'

test.each([
  ['POST /api/v2/alerts', 'mergeAlerts'],
  ['delivery', 'webhookRequest'],
  ['listener of silence set', 'describeSilence'],
  ['job expandRecurrence', 'rruleStarts'],
])('a bug in %s is counted, and logged with its stack but not its message', async (where, name) => {
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `route: { receiver: a, group_wait: 0s }\nreceivers: [{ name: a, webhook_configs: [{ url: '${sink.url}' }] }]`,
  )
  const program = copyWithBug(scratch.path, name)
  await using router = await startRouter('tocsin', {
    configFile,
    directory: scratch.path,
    program,
    flags: ['--log.silences'],
  })
  const replies = [
    await router.post('/api/v2/alerts', [{ labels: { alertname: 'Planted' } }]),
    await router.post('/api/v2/alerts', [{ labels: { alertname: 'Planted' }, annotations: { is: 'changed' } }]),
    await router.post(schedulesPath, { ...backup, rrule: 'FREQ=DAILY', start: '2026-01-01' }),
  ]
  await expect.poll(() => router.metric('tocsin_assertions_failed_total')).toBeGreaterThan(0)
  const shown = [await router.get('/api/tocsin/v1/history'), await Promise.all(replies.map((reply) => reply.text()))]
  expect(await router.process.stop()).toEqual({ code: 0, signal: null })
  expect(takeReportedBugs()[0]?.stack).toMatch(new RegExp(`where="?${where}"? stack="TypeError\\\\nat \\S*${name} `))
  expect(JSON.stringify(shown) + router.process.output()).not.toContain('hunter2')
})
