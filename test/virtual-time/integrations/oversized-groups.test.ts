// Too long is never nothing: whatever the size of a group, each integration sends a message that names its first alert,
// and that is within its vendor's limits.
// @module-tag bulk

import { expect, test } from 'vitest'
import { integrations } from '../../../src/integrations/registry.ts'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../support/delivery.ts'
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

const withAnnotations = (...all: Record<string, string>[]) =>
  deliveryOf(all.map((annotations, index) => deliveredAlert({ alertname: `Alert${index}` }, { annotations })))
const trace = 'at x y '.repeat(900)
const url = `https://grafana.example/d/a_b?${'var-pod=x_y&'.repeat(56)}end`
const tenAlerts = withAnnotations(...Array.from({ length: 10 }, (_, n) => ({ text: `${n} ${trace}`, url: url + n })))

test.each([
  ['HTML', '| safeHtml', `<pre>${trace}</pre>`, /^<pre>at x .*…<\/pre>short$/, 'HTML'],
  ['HTML', '', `a < b & ${trace}`, /^a &lt; b &amp; .*…short$/, 'HTML'],
  ['Markdown', '', `*disk_full* \`\`\`${trace}\`\`\``, /…\n```short$/, 'Markdown'],
  ['MarkdownV2', '', `*disk\\_full* \\(1\\) ${trace}`, /…short$/, 'MarkdownV2'],
  ['MarkdownV2', '', `*${trace}*`, /…short$/, undefined],
])('Telegram keeps %s unless shortening has left a format open (%#)', async (mode, pipe, text, expected, sentMode) => {
  const options = { message: `{{ range .Alerts }}{{ .Annotations.text ${pipe} }}{{ end }}`, parse_mode: mode }
  const { json } = await sendWithExample('telegram', withAnnotations({ text }, { text: 'short' }), options)
  expect([json.text, json.parse_mode]).toEqual([expect.stringMatching(expected), sentMode])
})

test.each([
  ['telegram', {}],
  ['discord', {}],
  ['webex', {}],
  ['webhook', { max_body_size: 4000 }],
])('%s keeps a long URL whole', async (name, options) => {
  const { body, json, result } = await sendWithExample(name, tenAlerts, options)
  const kept = 10 - (result.leftOut?.length ?? 0)
  expect([body.match(/grafana/g)?.length, body.match(/end\d/g)?.length]).toEqual([kept, kept])
  if (name === 'telegram') expect(json.parse_mode).toBe('HTML')
})

test('a long URL is dropped if it leaves no room for a second new alert', async () => {
  const { form } = await sendWithExample('pushover', tenAlerts)
  expect(form.message).toContain('Alert1')
  expect(form.message).not.toContain('https')
})

test.each([
  ['needs three alerts', `{{ (index .Alerts 2).Status }}${list}`, /^firingLabels:.*…$/s],
  ['lists no alerts', trace, /^at x y .*…$/],
  ['counts the missing alerts itself', `${list}+{{ .TruncatedAlerts }}`, /\+7$/],
])('a template that %s is sent without a further line', async (_, message, expected) => {
  const { json, exceeded } = await sendWithExample('discord', tenAlerts, { message })
  expect([json.embeds[0].description, exceeded]).toEqual([expect.stringMatching(expected), []])
})

test('JSON stays valid', async () => {
  const { form } = await sendWithExample('sns', delivery, { message: '{{ toJson . }}' })
  expect(JSON.parse(`${form.Message}`).alerts.length).toBeGreaterThan(100)
  expect(Object.values(form)).toContain('truncated')
})

test('an SMS gets no character that needs a wider encoding', async () => {
  const { form } = await sendWithExample('sns', tenAlerts, { topic_arn: '', phone_number: '+15005550009' })
  expect(form.Message).toMatch(/^\p{ASCII}*\.\.\. shortened: 10 firing in total$/u)
})

test('the title counts all alerts, and a short second text does not hide that some are missing', async () => {
  const { json, result } = await sendWithExample('rocketchat', tenAlerts, { text: list, message_text: '@here' })
  expect([json.attachments[0].title, result.leftOut?.length]).toEqual([expect.stringContaining('FIRING:10'), 7])
})

test('the first alert keeps its URL if there is room for one', async () => {
  const { form } = await sendWithExample('pushover', withAnnotations({ url: `${url}0` }, { url: `${url}1` }))
  expect(form.message?.match(/Alert\d|https|end\d/g)).toEqual(['Alert0', 'https', 'end0', 'Alert1'])
})

test('a message with resolutions ends with the totals of the group', async () => {
  const alerts = tenAlerts.alerts.map((alert, index) => (index < 4 ? alert : { ...alert, endsAt: resolvedAt }))
  const { json } = await sendWithExample('telegram', { ...deliveryOf(alerts), reason: 'some alerts resolved' })
  expect(json.text).toMatch(/\n… shortened: 4 firing and 6 resolved in total$/)
})
