import { expect, test } from 'vitest'
import { configOf } from '../../../test/support/flushes.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { webhook } from '../../../test/support/timeline/timeline-words.ts'
import type { IntegrationContext } from '../../integrations/integration.ts'
import { buildReceivers } from './build-receivers.ts'

/** The only route names `a`. */
const config = configOf({
  receivers: [
    { ...webhook('a'), acknowledge_links: true },
    { ...webhook('former'), fallback: 'backup' },
    webhook('backup'),
  ],
})

function build(receiversWithIncidents: readonly string[], externalURL = () => 'http://tocsin.test') {
  const contexts: Pick<IntegrationContext, 'externalURL'>[] = []
  const { receivers } = buildReceivers(config, {
    receiversWithIncidents,
    externalURL,
    clock: new ManualClock(),
    runComposeJob: undefined,
    acknowledgements: { find: () => undefined },
    buildIntegration({ name, index, sendResolved }, context) {
      contexts.push(context)
      return { name, index, sendResolved, send: async () => ({ sent: true }), close: async () => {} }
    },
  })
  return { receivers, contexts }
}

test.each([
  ['a receiver that no route uses is not built', [], ['a']],
  ['an unused receiver with an open incident is built, and so is its fallback', ['former'], ['a', 'former', 'backup']],
  ['a deleted receiver is not built, even with an open incident', ['deleted'], ['a']],
])('%s', (_, withIncidents, names) => {
  expect([...build(withIncidents).receivers.keys()]).toEqual(names)
})

test('only a receiver with acknowledge_links has links', () => {
  const { receivers } = build(['backup'])
  expect([receivers.get('a'), receivers.get('backup')]).toMatchObject([[{ hasLinks: true }], [{ hasLinks: false }]])
})

test('integrations see the external URL that is final only after they were built', () => {
  let port = 0
  const { contexts } = build([], () => `http://tocsin.test:${port}`)
  port = 9093
  expect(contexts.map(({ externalURL }) => externalURL)).toEqual(['http://tocsin.test:9093'])
})
