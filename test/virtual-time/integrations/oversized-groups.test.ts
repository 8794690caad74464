// Too long is never nothing: whatever the size of a group, each integration sends a message that names its first alert,
// and that is within its vendor's limits.
// @module-tag bulk

import { expect, test } from 'vitest'
import { integrations } from '../../../src/integrations/registry.ts'
import { deliveredAlert, deliveryOf } from '../../support/delivery.ts'
import { sendWithExample } from '../../support/integrations/vendor-limits.ts'

const description = 'Größe 🔥 & <b> '.repeat(40)
const delivery = deliveryOf(
  Array.from({ length: 1500 }, (_, n) =>
    deliveredAlert({ alertname: 'Crash', pod: `pod-${n}-x` }, { annotations: { description: description + n } }),
  ),
)

const list = '{{ template "__text_alert_list" .Alerts }}'

/** The defaults of these do not list the alerts. */
const listing: Readonly<Record<string, object>> = {
  slack: { text: list, message_text: list, api_url: 'https://slack.com/api/chat.postMessage', update_message: true },
  rocketchat: { text: list, message_text: list },
  pagerduty: { description: list },
  email: { html: '', text: list },
}

test.each(integrations.map(({ name }) => name))('%s', async (name) => {
  const previous = { threadTs: '1', channelId: 'C' }
  const sent = await sendWithExample(name, { ...delivery, previous }, listing[name])
  expect(sent).toMatchObject({ result: { sent: true }, body: expect.stringContaining('pod-0-x'), exceeded: [] })
})

const withLongDescription = deliveryOf(
  ['Trace', 'Second', 'Third', 'Fourth'].map((alertname, index) =>
    deliveredAlert(
      { alertname },
      { annotations: { description: index ? `about ${alertname}` : 'at x.y '.repeat(900) } },
    ),
  ),
)

test.each([
  ['webhook', { max_body_size: 4000 }],
  ['telegram', {}],
])('one long description leaves room for the other alerts in %s', async (name, options) => {
  const { body, exceeded } = await sendWithExample(name, withLongDescription, options)
  expect(body.match(/about \w+/g)).toEqual(['about Second', 'about Third', 'about Fourth'])
  expect(body).toMatch(/(at x\.y ){200}.*…/)
  expect(exceeded).toEqual([])
  if (name === 'webhook') expect(Buffer.byteLength(body)).toBeLessThanOrEqual(4000)
})

test('Telegram gets plain text if shortening may have cut the markup of an annotation', async () => {
  const delivery = deliveryOf(
    [`<pre>${'at x.y '.repeat(900)}</pre>`, 'short'].map((description, index) =>
      deliveredAlert({ alertname: `Alert${index}` }, { annotations: { description } }),
    ),
  )
  const message = '{{ range .Alerts }}<b>{{ .Labels.alertname }}</b> {{ .Annotations.description | safeHtml }}{{ end }}'
  const { json } = await sendWithExample('telegram', delivery, { message })
  expect(json.text).toMatch(/^Alert0 at x\.y .*…Alert1 short$/)
  expect(json.parse_mode).toBeFalsy()
})
