// With `message_style: readable`, each integration names the new alert, within its vendor's limits, and no text of an alert becomes markup.

import { describe, expect, test } from 'vitest'
import { integrations } from '../../src/integrations/registry.ts'
import { bulkIf } from '../support/bulk.ts'
import { deliveredAlert, deliveryOf, resolvedAt } from '../support/delivery.ts'
import { sendWithExample } from '../support/integrations/vendor-limits.ts'

const hostile =
  '磁盘已满 🔥 <!channel> @everyone <@U1> <b>x</b> <http://evil|x> [x](http://evil) [x|http://evil] *bold* _slanted_ `code` ~struck~ {code} \\ & \n# head'
const acknowledgeURL = `http://am.example/#/acknowledge/${'0'.repeat(32)}`

function delivery(count: number) {
  const alerts = Array.from({ length: count }, (_, n) =>
    deliveredAlert(
      {
        alertname: 'Disk',
        cluster: '<b>*bold*',
        instance: n === count - 1 ? '新主机' : `旧主机 <i>_${n}_ ${'x'.repeat(30)}`,
      },
      { annotations: { summary: hostile.repeat(9) + n, runbook_url: 'https://wiki.example/a b_(c)|"><b>' } },
    ),
  )
  const added = new Set(alerts.slice(-1).map(({ labels }) => labels.fingerprint))
  return {
    ...deliveryOf(alerts),
    reason: 'new alerts added' as const,
    added,
    acknowledgeURL,
    style: { isReadable: true, zone: undefined },
  }
}

type Sent = Awaited<ReturnType<typeof sendWithExample>>

const mentions = /@everyone|<@U1>|(?<!\\)<!channel>/
const markdown = /(?<!\\)(?:\]\(http:\/\/evil|\*bold|_slanted|`|~struck|<\w)|^# /m
const html = /<(?!\/?b>|\/a>|a href="[^"<>]*">)|<b>x|&(?!lt;|gt;|amp;|quot;)/
const attachment = ({ json }: Sent) => `${json.attachments[0].title}\n${json.attachments[0].text}`
const titleAndText = ({ json }: Sent) => `${json.title}\n${json.text}`
const decodedMail = ({ body }: Sent) =>
  Buffer.from(
    body.replaceAll('=\r\n', '').replace(/=([\dA-F]{2})/g, (_, hex) => String.fromCharCode(Number.parseInt(hex, 16))),
    'latin1',
  ).toString()

/** The integration, its options, the text that people see, and what would be markup in it. */
const media: readonly [string, object, (sent: Sent) => string, RegExp[]][] = [
  ['discord', {}, ({ json }) => json.embeds[0].title + json.embeds[0].description, [mentions, markdown]],
  ['email', {}, (sent) => decodedMail(sent).replace(/.*<!DOCTYPE/s, ''), [/<b>|<i>|<http|<!channel/]],
  ['email', { html: '' }, decodedMail, []],
  ['incidentio', { max_alerts: 10 }, titleAndText, [mentions, markdown]],
  ['jira', {}, ({ json }) => json.fields.description, [/(?<!\\)(?:\[x|\*bold|_slanted|\{code)|\\\\/]],
  [
    'jira',
    { api_url: 'https://jira.example/rest/api/3' },
    ({ json }) => JSON.stringify(json.fields.description.content),
    [/"href":"http:..evil/],
  ],
  ['mattermost', {}, attachment, [mentions, markdown, /</]],
  ['msteams', {}, titleAndText, [mentions, markdown]],
  ['msteamsv2', {}, ({ json }) => json.attachments[0].content.body[1].text, [mentions, markdown]],
  ['opsgenie', {}, ({ json }) => json.description, [/<\w/]],
  ['pagerduty', {}, ({ json }) => json.payload.custom_details.alerts, []],
  ['pushover', {}, ({ form }) => `${form.message}`, []],
  ['pushover', { html: true }, ({ form }) => `${form.message}`, [html]],
  ['rocketchat', {}, attachment, [mentions, markdown]],
  ['slack', {}, attachment, [mentions, /<(?!https?:\/\/\w+\.example[^<>| ]*\|[\w ]+>)|\*bold|_slanted|`|~struck/]],
  ['sns', {}, ({ form }) => `${form.Message}`, []],
  ['sns', { topic_arn: '', phone_number: '+15005550009' }, ({ form }) => `${form.Message}`, []],
  ['telegram', {}, ({ json }) => json.text, [mentions, html]],
  ['telegram', { parse_mode: 'Markdown' }, ({ json }) => json.text, [/@everyone|(?<!\\)(?:\[x|\*|_slanted|`)/]],
  ['victorops', {}, ({ json }) => json.state_message, []],
  ['webex', {}, ({ json }) => json.markdown, [mentions, markdown, /</]],
  ['webhook', {}, titleAndText, [mentions, markdown]],
  ['wechat', { message_type: 'text' }, ({ json }) => json.text.content, [mentions, markdown]],
  ['wechat', { message_type: 'markdown' }, ({ json }) => json.markdown.content, [mentions, markdown]],
]

test('every integration is among them', () => {
  expect(new Set(media.map(([name]) => name))).toEqual(new Set(integrations.map(({ name }) => name)))
})

for (const count of [1, 3, 500])
  describe(`of ${count} alerts`, bulkIf(count > 3), () => {
    test.each(media)('%s %j', async (name, options, textOf, markups) => {
      const sent = await sendWithExample(name, delivery(count), options)
      expect([sent.result.sent, sent.exceeded]).toEqual([true, []])
      const text = textOf(sent)
      for (const part of ['新主机', '磁盘已满', acknowledgeURL]) expect(text).toContain(part)
      for (const markup of markups) expect(text).not.toMatch(markup)
      const counted = Number(/(\d+) more/.exec(text)?.[1] ?? 0)
      expect(text.split('旧主机').length + counted).toBe(count)
    })

    test('MarkdownV2, which Telegram refuses for one sign without a backslash', async () => {
      const { json, exceeded } = await sendWithExample('telegram', delivery(count), { parse_mode: 'MarkdownV2' })
      const text = json.text.replace(/\\.|\[[\w ]+\]\([^)\\]+\)/g, '').replace(/^\*([^*\n]*)\*/gm, '$1')
      expect([json.parse_mode, exceeded, text.match(/[_*[\]()~`>#+=|{}.!-]/g)]).toEqual(['MarkdownV2', [], null])
    })
  })

test('the alerts that a message only counts are reported as left out', async () => {
  const { result, form } = await sendWithExample('pushover', delivery(500))
  expect(form.message).toContain(`and ${result.leftOut?.length} more`)
})

test('a text that the user has set wins, and may have the outline in the markup of its option', async () => {
  const { json } = await sendWithExample('slack', delivery(1), {
    title: 'own',
    text: '<!here> {{ template "tocsin.title" . }}',
  })
  expect(json.attachments[0]).toMatchObject({ title: 'own', text: '<!here> Disk on 新主机 in &lt;b&gt;∗bold∗: 1 new' })
})

test.each([
  ['slack', '"warning"'],
  ['mattermost', '"warning"'],
  ['rocketchat', '"orange"'],
  ['discord', '15105570'],
  ['msteams', '"E67E22"'],
  ['msteamsv2', '"Warning"'],
])('an alert that has timed out is not green in %s', async (name, color) => {
  const alerts = [deliveredAlert({ alertname: 'Down' }, { endsAt: resolvedAt })]
  expect((await sendWithExample(name, { ...delivery(1), alerts })).body).toContain(`olor":${color}`)
})
