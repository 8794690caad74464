// With its default templates, every integration says which alerts a digest is about.

import { expect, test } from 'vitest'
import { digestEnvelope, digestNotification } from '../../../src/alerting/delivery/outbox/outbox-entry.ts'
import { bindIntegration } from '../../../src/integrations/integration.ts'
import { integrations } from '../../../src/integrations/registry.ts'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../support/delivery.ts'
import { defaultRenderers } from '../../support/integrations/default-renderers.ts'
import { decodeExample, exampleEntry, exampleText, membersOf } from '../../support/integrations/integration-example.ts'
import { ManualClock } from '../../support/manual-clock.ts'

const now = resolvedAt.at + 1000
const held = [
  deliveredAlert({ alertname: 'DatabaseDown' }),
  deliveredAlert({ alertname: 'DiskFull' }, { endsAt: resolvedAt }),
]
const mailServer = { smarthost: 'mail.example.org:25', from: 'alerts@example.org' }
const texts = /^(title|text|message|description|summary|content|html|headers|state_message|entity_display_name)$/

test.each(integrations.map((definition) => [definition.name, definition] as const))('%s', async (name, definition) => {
  const envelope = digestEnvelope({ receiver: 'team', name, index: 0 }, now)
  const digest = digestNotification(envelope, held, { now, externalURL: '', flush: 1 })
  const example = Object.entries(exampleEntry(definition, exampleText(name)))
  const isText = (key: string) => texts.test(key) && key in membersOf(definition.config)
  const { entry } = decodeExample(definition, {
    ...Object.fromEntries(example.filter(([key]) => !isText(key))),
    ...(name === 'email' && mailServer),
  })
  let sent = ''
  const integration = bindIntegration(definition, entry, {
    externalURL: 'http://am.example',
    clock: new ManualClock(now),
    network: {
      async request({ url, body = '' }) {
        sent += url + Buffer.from(body).toString()
        return {
          status: 200,
          headers: { 'content-type': 'application/json' },
          body: '{"ok":true,"access_token":"t","issues":[]}',
        }
      },
    },
    mail: {
      async send(mail) {
        sent += Buffer.concat(mail.data).toString()
        return { sent: true }
      },
    },
    ...defaultRenderers(),
  })
  await integration.send(deliveryOf(digest.alerts, digest), new AbortController().signal)
  await integration.close()
  expect(sent).toMatch(/DatabaseDown.*DiskFull/s)
})
