// A copy of the built program throws a TypeError in one of its functions.

import { cpSync, globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { startRouter, tocsinCommand } from '../../support/processes/alert-router.ts'
import { takeReportedBugs } from '../../support/reported-bugs.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'
import { backup, schedulesPath } from '../../support/timeline/schedule-timeline.ts'

function copyWithBug(folder: string, name: string): readonly string[] {
  for (const path of ['dist', 'package.json'])
    cpSync(join(import.meta.dirname, '../../..', path), join(folder, path), { recursive: true })
  const head = new RegExp(`function\\*? ${name}\\(.*\\{$`, 'm')
  const files = globSync(join(folder, 'dist/*.js')).filter((file) => head.test(readFileSync(file, 'utf8')))
  expect(files).not.toEqual([])
  for (const file of files) writeFileSync(file, readFileSync(file, 'utf8').replace(head, '$& null.hunter2;'))
  return tocsinCommand(join(folder, 'dist/main.js'))
}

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
