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
  [{ severity: '{{ .CommonLabels.none }}' }, 'after templating, not one of critical, error, warning, info'],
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
  expect(await server.call('GET', '/metrics')).toContain(
    'alertmanager_notifications_failed_total{integration="pagerduty",reason="templateError"} 1\n',
  )
})

test.each(mistakes)('%j fails `tocsin test`, also while the service is down', async (options, error) => {
  await using scratch = await scratchDirectory()
  await scratch.write('alertmanager.yml', JSON.stringify(configWith(options)))
  for (const outages of [[], [{ receiver: 'pager' }]]) {
    const tests = [{ name: 'pages', alerts: [{ labels: { alertname: 'A' } }], outages, expect: [{ status: 'firing' }] }]
    const file = await scratch.write('test.yml', JSON.stringify({ config_file: 'alertmanager.yml', tests }))
    const { output, code } = await runInFolder(scratch.path, ['test', file])
    expect(output).toContain('cannot be composed')
    if (outages.length === 0) expect(output).toContain(error)
    expect(code).toBe(1)
  }
})
