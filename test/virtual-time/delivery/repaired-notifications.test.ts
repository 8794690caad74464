// A notification with a repaired field counts as delivered, but its mistake stays visible.

import { expect, test } from 'vitest'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { withScriptedServices } from '../../support/scripted-services.ts'
import { runInFolder } from '../simulation/run-in-folder.ts'

const configWith = (options: object) => ({
  route: { receiver: 'pager', group_interval: '1m' },
  receivers: [
    {
      name: 'pager',
      fallback: 'spare',
      fallback_after: '10s',
      pagerduty_configs: [{ url: 'http://pager', routing_key: 'hush', ...options }],
    },
    { name: 'spare', webhook_configs: [{ url: 'http://spare' }] },
  ],
})

const mistakes = [
  [{ description: '{{ .Nothing }}' }, 'the template of description failed: template: :1:3: executing'],
  [{ description: '{{ .CommonAnnotations.none }}' }, 'description is empty after templating'],
  [{ severity: '{{ .CommonLabels.none }}' }, 'severity is empty after templating'],
  [{ severity: '{{ .Status }}' }, 'not one of critical, error, warning, info'],
] as const

test.each(mistakes)('%j is sent once, without a fallback or a dead letter, and is reported', async (options, error) => {
  await using server = await withScriptedServices(configWith(options), {})
  await server.fire('AlertA')
  await server.until(200)
  expect(server.attempts).toEqual(['0 pager AlertA'])
  expect(await server.call('GET', '/api/tocsin/v1/dead-letters')).toEqual([])
  expect(server.log.join('')).toContain(error)
  for (const page of ['history', 'receivers'])
    expect(JSON.stringify(await server.call('GET', `/api/tocsin/v1/${page}`))).toContain(error)
  const metrics = await server.call('GET', '/metrics')
  const labels = '{integration="pagerduty",reason="templateError"}'
  expect(metrics).toContain(`tocsin_notifications_incomplete_total${labels} 1\n`)
  expect(metrics).toContain(`alertmanager_notifications_failed_total${labels} 0\n`)
})

async function runTest(options: object, test: object) {
  await using scratch = await scratchDirectory()
  await scratch.write('alertmanager.yml', JSON.stringify(configWith(options)))
  const tests = [{ name: 'pages', expect: [{ status: 'firing' }], ...test }]
  const file = await scratch.write('test.yml', JSON.stringify({ config_file: 'alertmanager.yml', tests }))
  return await runInFolder(scratch.path, ['test', file])
}

test.each(mistakes)('%j fails `tocsin test`, also while the service is down', async (options, error) => {
  const alerts = [{ labels: { alertname: 'A', severity: 'critical' }, annotations: { summary: 'Down' } }]
  const { output, code } = await runTest(options, { alerts })
  expect(output).toContain('is sent only after a repair')
  expect(output).toContain(error)
  expect(code).toBe(1)
  expect((await runTest(options, { alerts, outages: [{ receiver: 'pager' }] })).output).toContain('cannot be composed')
})

test('a test of the routing needs no annotations and no severity', async () => {
  const options = { description: '{{ .CommonAnnotations.summary }}', severity: '{{ .CommonLabels.severity }}' }
  expect((await runTest(options, { alerts: [{ labels: { alertname: 'A' } }] })).code).toBe(0)
})
