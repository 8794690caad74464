// The API shows the present inhibitions after a reload, also if that has changed nothing.

import { expect, test } from 'vitest'
import { withScriptedServices } from '../../support/scripted-services.ts'
import { webhook } from '../../support/timeline/timeline-words.ts'

const configuration = {
  route: { receiver: 'pager' },
  receivers: [webhook('pager')],
  inhibit_rules: [
    { source_matchers: ['alertname=AlertNode'], target_matchers: ['alertname=AlertPod'], equal: ['node'] },
  ],
}

test.each([
  ['resolves', 'resolve', 'a', []],
  ['fires', 'fire', 'b', ['a', 'b']],
] as const)('a source that %s', async (_, change, node, expected) => {
  await using server = await withScriptedServices(configuration, {})
  const inhibited = async () => {
    const alerts: { labels: { node: string } }[] = await server.call('GET', '/api/v2/alerts?active=false')
    return alerts.map(({ labels }) => labels.node).sort()
  }
  await server.fire('AlertNode AlertPod', { node: 'a' })
  await server.fire('AlertPod', { node: 'b' })
  await server.until(10)
  expect(await inhibited()).toEqual(['a'])
  await server.reload(configuration)
  await server[change]('AlertNode', { node })
  expect(await inhibited()).toEqual(expected)
})
