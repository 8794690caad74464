// What the web page's list learns about the notifications of its alerts.

import { expect, test } from 'vitest'
import type { WireGroups } from '../../../src/api/tocsin/schema.ts'
import { bulk } from '../../support/bulk.ts'
import { withScriptedServices } from '../../support/scripted-services.ts'

const config = {
  route: { receiver: 'a', group_by: [], routes: [{ receiver: 'b', matchers: ['team="b"'] }] },
  receivers: ['a', 'b'].map((name) => ({ name, webhook_configs: [{ url: `http://${name}/`, max_alerts: 5 }] })),
}

test('an alert that has joined a notified group is unsent until the next flush', async () => {
  await using server = await withScriptedServices(config, {})
  const unsent = async () => {
    const { groups, alerts }: WireGroups = await server.call('GET', '/api/tocsin/v1/groups')
    return alerts.flatMap(({ fingerprint, labels }) =>
      groups[0]?.unsent?.includes(fingerprint) ? labels.alertname : [],
    )
  }
  await server.fire('AlertA')
  await server.until(5)
  await server.fire('AlertB')
  expect(await unsent()).toEqual(['AlertB'])
  await server.until(301)
  expect(await unsent()).toEqual([])
})

test('a window by labels has a group that fails, although none of its alerts comes first', bulk, async () => {
  await using server = await withScriptedServices(config, {
    http: (url) => (url === 'http://b/' ? { status: 400 } : undefined),
  })
  await server.fire('AlertA AlertB', { team: 'b', severity: 'info', site: 'eu' })
  await server.fire(Array.from({ length: 5100 }, (_, index) => `Alert${index}`).join(' '), { site: 'eu' })
  await server.until(5)
  const { groups, window }: WireGroups = await server.call('GET', '/api/tocsin/v1/groups?window=500&group_by=site')
  const sizes = groups.map(({ receiver, alerts, window }) => `${receiver}: ${alerts.length} and ${window?.more}`)
  expect(sizes.sort()).toEqual(['a: 10 and 5090', 'b: 1 and 1'])
  expect(window?.regrouped).toMatchObject({ '["eu"]': { more: 5091 } })
})
