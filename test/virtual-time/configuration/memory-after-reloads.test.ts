// A server lets go of the configurations that it has replaced.

import { queryObjects } from 'node:v8'
import { expect, test } from 'vitest'
import { Dispatcher } from '../../../src/alerting/dispatch/dispatcher.ts'
import { withScriptedServices } from '../../support/scripted-services.ts'
import { webhook } from '../../support/timeline/timeline-words.ts'

const configuration = {
  route: { receiver: 'pager', group_by: ['alertname'], routes: [{ escalate: [{ after: '1m', receiver: 'lead' }] }] },
  receivers: [webhook('pager'), webhook('lead')],
}

test('after five reloads, only the last dispatcher is in memory', async () => {
  await using server = await withScriptedServices(configuration, {})
  for (let reloads = 1; reloads <= 5; reloads++) {
    await server.fire(`Alert${reloads}`)
    await server.until(600 * reloads)
    await server.reload(configuration)
    await server.resolve(`Alert${reloads}`)
  }
  await server.until(3600)
  expect(queryObjects(Dispatcher, { format: 'count' })).toBe(1)
})

test('a cached list of groups keeps its own dispatcher, but not the later ones', async () => {
  await using server = await withScriptedServices(configuration, {})
  for (let reloads = 1; reloads <= 5; reloads++) {
    await server.fire(`Alert${reloads}`)
    if (reloads === 1) await server.call('GET', '/api/v2/alerts/groups')
    await server.reload(configuration)
    await server.resolve(`Alert${reloads}`)
    // The polling keeps the caches from being evicted.
    for (let second = 20; second <= 600; second += 20) {
      await server.until(600 * (reloads - 1) + second)
      await server.call('GET', '/api/v2/alerts')
    }
  }
  expect(queryObjects(Dispatcher, { format: 'count' })).toBeLessThanOrEqual(2)
})
