// No output of a server shows the credentials in a webhook's body.

import { expect, test } from 'vitest'
import type { WireHistory } from '../../../src/features/history/schema.ts'
import type { WirePreview } from '../../../src/features/simulation/preview/schema.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { runCommand } from '../../support/run-command.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { memoryHistory } from '../../support/storage/history.ts'
import { virtualApp } from '../../support/virtual-app.ts'

const config = `
route: { receiver: a }
receivers:
  - name: a
    webhook_configs:
      - url: https://service.example/
        body: { apiKey: canary-1, auth: { codes: [qz, 918] }, key: disk, text: '{{ .CommonLabels.alertname }} is full' }
`

test('the API and the log hide them', async () => {
  await using folder = await scratchDirectory()
  const clock = new ManualClock()
  const sent: unknown[] = []
  const log: string[] = []
  const app = await virtualApp([`--config.file=${await folder.write('a.yml', config)}`], {
    clock,
    openHistory: () => memoryHistory(clock),
    logSink: { write: (line) => void log.push(line) },
    network: {
      async request({ body }) {
        sent.push(JSON.parse(String(body)))
        return { status: 400, headers: {}, body: String(body) }
      },
    },
  })
  await using _ = { [Symbol.asyncDispose]: () => app.close() }
  await app.server.inject({ method: 'POST', url: '/api/v2/alerts', payload: [{ labels: { alertname: 'disk' } }] })
  await clock.advance(31_000)
  expect(sent).toEqual([{ apiKey: 'canary-1', auth: { codes: ['qz', 918] }, key: 'disk', text: 'disk is full' }])

  const get = async (path: string): Promise<string> => (await app.server.inject(`/api/tocsin/v1/${path}`)).body
  const { entries }: WireHistory = JSON.parse(await get('history'))
  const outputs = [
    await get('history'),
    await get(`history/payload?id=${entries.find(({ hasPayload }) => hasPayload)?.id}`),
    await get('dead-letters'),
    await get('receivers'),
    log.join(''),
  ]
  for (const output of outputs) {
    expect(output).toContain('disk is full')
    expect(output).not.toMatch(/canary|qz|,918/)
  }
  expect((await app.server.inject('/api/v2/status')).body).not.toMatch(/canary|qz|- 918|disk/)
  const { cases }: WirePreview = JSON.parse(await get('receivers/preview?receiver=a'))
  expect(cases[0]?.messages[0]?.fields.map(({ value }) => value)).toEqual([
    ...Array(4).fill('<redacted>'),
    'disk is full',
  ])
})

test('a failed test of a configuration hides them', async () => {
  await using folder = await scratchDirectory()
  await folder.write('a.yml', config)
  const file = await folder.write(
    'a.test.yml',
    `config_file: a.yml
tests:
  - name: wrong
    alerts: [{ labels: { alertname: disk } }]
    expect: [{ receiver: a, text: { apiKey: a, codes.0: a } }]
`,
  )
  for (const output of ['simple', 'json']) {
    const { stdout } = await runCommand(['test', file, `--output=${output}`])
    expect(stdout).toContain('redacted')
    expect(stdout).not.toMatch(/canary|qz/)
  }
})
