// A server lets go of the configurations that it has replaced. One that stays would keep all later ones too, because
// its groups belong to the next dispatcher.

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
