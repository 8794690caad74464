// Too long is never nothing: whatever the size of a group, each integration sends a message that names its first alert, and that is within
// its vendor's limits. The sources of the limits are in the integrations.

import { expect, test } from 'vitest'
import { bindIntegration } from '../../src/integrations/integration.ts'
import { integrations } from '../../src/integrations/registry.ts'
import type { HttpRequest } from '../../src/platform/network/network.ts'
import { deliveredAlert, deliveryOf } from '../support/delivery.ts'
import { defaultRenderers } from '../support/integrations/default-renderers.ts'
import { decodeExample, exampleEntry, exampleText } from '../support/integrations/integration-example.ts'
import { ManualClock } from '../support/manual-clock.ts'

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
  email: { smarthost: 'mail.example.org:25', from: 'a@example.org', html: '', text: list },
}

const bytes = (text: string) => Buffer.byteLength(text)
const points = (text: string) => [...text].length

/** For each integration, pairs of a size and its limit. `json` is the parsed body, and `form` has the form or the query. */
// biome-ignore lint/suspicious/noExplicitAny: each vendor has its own format
const sizes: Readonly<Record<string, (sent: { body: string; json: any; form: Record<string, string> }) => number[][]>> =
  {
    discord: ({ json }) => [
      [points(json.embeds[0].description), 4096],
      [points(json.embeds[0].title), 256],
      [points(json.content), 2000],
    ],
    email: () => [],
    incidentio: ({ body }) => [[bytes(body), 512 * 1024]],
    jira: ({ json }) => [
      [points(json.fields.summary), 255],
      [points(json.fields.description), 32_767],
    ],
    mattermost: ({ body }) => [[bytes(body), 300_000]],
    msteams: ({ body }) => [[bytes(body), 28_000]],
    msteamsv2: ({ body }) => [[bytes(body), 28 * 1024]],
    opsgenie: ({ json }) => [
      [points(json.message), 130],
      [json.description.length, 15_000],
    ],
    pagerduty: ({ body, json }) => [
      [bytes(body), 512_000],
      [points(json.payload.summary), 1024],
    ],
    pushover: ({ form }) => [
      [points(String(form.message)), 1024],
      [points(String(form.title)), 250],
    ],
    rocketchat: ({ json }) => [
      [json.text.length, 5000],
      [json.attachments[0].text.length, 5000],
    ],
    slack: ({ json }) => [
      [bytes(json.text.replaceAll('&', '&amp;').replaceAll(/[<>]/g, '&lt;')), 4000],
      [points(json.attachments[0].text), 40_000],
    ],
    sns: ({ form }) => [
      [
        bytes(
          Object.entries(form)
            .map(([name, value]) => (/^Message($|Attr)/.test(name) ? value : ''))
            .join(''),
        ),
        262_144,
      ],
      [String(form.Subject).length, 99],
    ],
    telegram: ({ json }) => [
      [points(json.text.replaceAll(/&#?\w+;/g, '.')), 4096],
      [bytes(json.text), 32_768],
    ],
    victorops: ({ json }) => [[points(json.state_message), 20_480]],
    webex: ({ json }) => [[bytes(json.markdown), 7439]],
    webhook: () => [],
    wechat: ({ json }) => [[bytes(json.text.content + json.markdown.content), 2048]],
  }

test.each(integrations.map((one) => [one.name, one] as const))('%s', async (name, definition) => {
  const example = exampleEntry(definition, exampleText(name))
  const credentials = name === 'sns' ? { sigv4: { region: 'r', access_key: 'k', secret_key: 's' } } : {}
  const { entry } = decodeExample(definition, { ...example, ...listing[name], ...credentials })
  let last: Pick<HttpRequest, 'url' | 'body'> = { url: '' }
  const acceptance = '{"ok":true,"success":true,"errcode":0,"access_token":"t","issues":[]}'
  const integration = bindIntegration(definition, entry, {
    externalURL: 'http://am.example',
    clock: new ManualClock(),
    ...defaultRenderers(),
    network: {
      async request(request) {
        last = request
        return { status: 200, headers: { 'content-type': 'application/json' }, body: acceptance }
      },
    },
    mail: {
      async send({ data }) {
        last = { url: '', body: Buffer.concat(data) }
        return { sent: true }
      },
    },
  })
  const previous = { threadTs: '1', channelId: 'C' }
  expect(await integration.send({ ...delivery, previous }, new AbortController().signal)).toMatchObject({ sent: true })
  const body = Buffer.from(last.body ?? last.url.replace(/.*?\?/, '')).toString()
  expect(body).toContain('pod-0-x')
  const isJson = body.startsWith('{')
  const form = isJson ? {} : Object.fromEntries(new URLSearchParams(body))
  const measured = sizes[name]?.({ body, json: isJson && JSON.parse(body), form })
  expect(measured?.filter(([size = 0, limit = 0]) => size > limit)).toEqual([])
})
