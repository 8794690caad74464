// With `message_style: readable`, each integration drops nothing while it has room, keeps its vendor's limits, and no
// text of an alert becomes markup.
// @module-tag bulk

import { describe, expect, test } from 'vitest'
import { integrations } from '../../../src/integrations/registry.ts'
import { payloadOf } from '../../../src/integrations/rendering/payload.ts'
import type { Alert } from '../../../src/model/alert.ts'
import { LabelSet } from '../../../src/model/labels/label-set.ts'
import { titleOf } from '../../../src/model/message/title.ts'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../support/delivery.ts'
import { readers } from '../../support/integrations/markup-readers.ts'
import { sendWithExample } from '../../support/integrations/vendor-limits.ts'
import { randomNumbers } from '../../support/random.ts'
import { randomAlerts } from '../../support/random-alerts.ts'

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

function readable(alerts: readonly Alert[], groupLabels: Record<string, string> = {}) {
  const { notification, ...rest } = deliveryOf(alerts)
  const style = { isReadable: true, zone: undefined }
  return {
    ...rest,
    notification: { ...notification, groupLabels: LabelSet.fromRecord(groupLabels) },
    acknowledgeURL,
    style,
  }
}

type Sent = Awaited<ReturnType<typeof sendWithExample>>

const sms = { topic_arn: '', phone_number: '+15005550009' }
const attachment = ({ json }: Sent) => json.attachments[0].text
const titleAndText = ({ json }: Sent) => `${json.title}\n${json.text}`
const decodedMail = ({ body }: Sent) =>
  Buffer.from(
    body.replaceAll('=\r\n', '').replace(/=([\dA-F]{2})/g, (_, hex) => String.fromCharCode(Number.parseInt(hex, 16))),
    'latin1',
  ).toString()

const { plain, html, commonMark, teams } = readers
const mailHtml = (sent: Sent) => decodedMail(sent).replace(/.*<body|<\/?(?!b>|i>|http|!|@|nil)[^>]*>/gs, ' ')
const jiraText = ({ json }: Sent) =>
  json.fields.description.content.map(({ content }: { content: { text: string }[] }) => content[0]?.text).join('\n')

/** The integration, its options, its text, and how the service reads that. */
const media: readonly [string, object, (sent: Sent) => string, typeof plain][] = [
  ['discord', {}, ({ json }) => `${json.embeds[0].title}\n${json.embeds[0].description}`, readers.discord],
  ['email', {}, mailHtml, (text) => ({ ...html(text.replace(/^[^>]*>/, '')), links: [] })],
  ['email', { html: '' }, decodedMail, plain],
  ['incidentio', { max_alerts: 10 }, titleAndText, plain],
  ['jira', {}, ({ json }) => json.fields.description, readers.jiraWiki],
  ['jira', { api_url: 'https://jira.example/rest/api/3' }, jiraText, plain],
  ['mattermost', {}, attachment, commonMark],
  ['msteams', {}, ({ json }) => json.text, teams],
  ['msteamsv2', {}, ({ json }) => JSON.stringify(json.attachments[0].content.body), readers.card],
  ['opsgenie', {}, ({ json }) => json.description.replaceAll('&lt;', '<'), plain],
  ['pagerduty', {}, ({ json }) => json.payload.custom_details.alerts, plain],
  ['pushover', {}, ({ form }) => `${form.message}`, plain],
  ['pushover', { html: true }, ({ form }) => `${form.message}`, html],
  ['rocketchat', {}, attachment, readers.rocketchat],
  ['slack', {}, attachment, readers.slack],
  ['sns', {}, ({ form }) => `${form.Message}`, plain],
  ['sns', sms, ({ form }) => `${form.Message}`, plain],
  ['telegram', {}, ({ json }) => json.text, html],
  ['telegram', { parse_mode: 'Markdown' }, ({ json }) => json.text, readers.telegramMarkdown],
  ['telegram', { parse_mode: 'MarkdownV2' }, ({ json }) => json.text, readers.telegramMarkdownV2],
  ['victorops', {}, ({ json }) => json.state_message, plain],
  ['webex', {}, ({ json }) => json.markdown, commonMark],
  ['webhook', {}, titleAndText, plain],
  ['wechat', { message_type: 'text' }, ({ json }) => json.text.content, plain],
  ['wechat', { message_type: 'markdown' }, ({ json }) => json.markdown.content.replaceAll('`', ''), plain],
]

test('every integration has a row in the table of markups', () => {
  expect(new Set(media.map(([name]) => name))).toEqual(new Set(integrations.map(({ name }) => name)))
})

for (const count of [1, 3, 500])
  describe(`of ${count} alerts`, () => {
    test.each(media)('%s %j', async (name, options, textOf, read) => {
      const sent = await sendWithExample(name, delivery(count), options)
      expect([sent.result.sent, sent.exceeded]).toEqual([true, []])
      const { text, formats, links } = read(textOf(sent))
      for (const part of ['新主机', '磁盘已满']) expect(text, 'the text that its row in `media` finds').toContain(part)
      expect(name === 'email' ? decodedMail(sent) : textOf(sent).replaceAll('\\', '')).toContain(acknowledgeURL)
      // Only Tocsin's own headings are bold.
      expect(formats.filter((format) => !/^(?:bold|strong)/i.test(format))).toEqual([])
      expect(formats.length).toBeLessThanOrEqual(6)
      expect(links.filter((link) => link.url.includes('evil') && !link.text.includes('evil'))).toEqual([])
      const counted = Number(/(\d+) more/.exec(text)?.[1] ?? 0)
      expect(text.split('旧主机').length + counted).toBe(count)
      if (['webhook', 'incidentio', 'wechat'].includes(name))
        expect(text).not.toMatch(/@everyone|<[@!]|\]\(http:..evil|<http:..evil/)
    })
  })

test.each(media.filter(([name, options]) => name !== 'pushover' && options !== sms))(
  'with room, %s %j has every label and annotation, and a name for each alert',
  async (name, options, textOf, read) => {
    const random = randomNumbers(name.length)
    for (let round = 0; round < 15; round++) {
      const alerts = randomAlerts(random)
      const sent = await sendWithExample(name, readable(alerts), options)
      const { text, links } = read(textOf(sent))
      // What the text lacks is in the title, which some services have in another field.
      const title = titleOf(payloadOf({ delivery: readable(alerts), externalURL: '' }).outline())
      const shown = [title, text, ...links.map(({ url }) => url), name === 'email' ? decodedMail(sent) : ''].join('\n')
      const values = alerts.flatMap(({ labels, annotations }) => [...labels.values, ...annotations.values])
      expect(
        values.flatMap((value) => value.split('\n')).filter((line) => !shown.includes(line)),
        text,
      ).toEqual([])
    }
  },
)

test('Telegram gets few enough hidden links, and the runbooks before the sources', async () => {
  const alerts = Array.from({ length: 12 }, (_, n) =>
    deliveredAlert(
      { alertname: `Rule${n % 3}`, namespace: 'orders', pod: `api-${n}` },
      {
        annotations: { runbook_url: `https://wiki.example/rule-${n % 3}` },
        generatorURL: `https://prometheus.example/graph?g0.expr=${'x'.repeat(900)}`,
      },
    ),
  )
  const { links } = html((await sendWithExample('telegram', readable(alerts))).json.text)
  expect(links.map(({ url }) => url).join('').length).toBeLessThan(9000)
  expect(links.filter(({ text }) => text === 'Runbook')).toHaveLength(12)
})

test('Telegram is shown an address that it would not link', async () => {
  const { json } = await sendWithExample('telegram', { ...delivery(1), acknowledgeURL: 'http://monitor:9093/#/a' })
  expect(json.text).toContain('\nAcknowledge: http://monitor:9093/#/a\n')
})

test.each([
  ['sns', sms, 'Message'],
  ['webhook', { form: { To: '+15005550009', Body: '{{ template "tocsin.message" . }}' } }, 'Body'],
])('an SMS through %s has three parts at most, and only signs of GSM-7', async (name, options, field) => {
  const annotations = { summary: 'Less than 3 % is free (<nil>). '.repeat(9), description: 'See @ops. '.repeat(99) }
  const alerts = [deliveredAlert({ alertname: 'DiskFull', instance: 'db-7' }, { annotations })]
  expect((await sendWithExample(name, readable(alerts), options)).form[field]).toMatch(/^[\n -_a-z]{200,459}$/)
})

test('the text begins with the link to acknowledge', async () => {
  expect(attachment(await sendWithExample('slack', delivery(3)))).toMatch(/^<[^>]+\|Acknowledge>\n/)
})

test('Teams has the title for a locked phone', async () => {
  const alerts = [deliveredAlert({ alertname: 'Lag', topic: '__offsets' })]
  expect((await sendWithExample('msteamsv2', readable(alerts))).json.summary).toBe('Lag on __offsets: 1 new')
})

test.each([
  ['telegram', 400, '{"ok":false,"error_code":400,"description":"Bad Request: ENTITIES_TOO_LONG"}', 2],
  ['discord', 400, '{"embeds":["0"]}', 2],
  ['webex', 413, '', 2],
  ['telegram', 400, '{"ok":false,"error_code":400,"description":"Bad Request: chat not found"}', 1],
  ['slack', 404, 'no_service', 1],
  ['slack', 500, '', 1],
])('after %s has answered %i %s, it has had %i requests', async (name, status, body, count) => {
  const sent = await sendWithExample(name, delivery(3), {}, [{ status, headers: {}, body }])
  expect([sent.requests, sent.result.sent]).toEqual([count, count === 2])
  if (count === 1) return
  expect(sent.result).toMatchObject({ problems: [{ error: expect.stringContaining('a short message has replaced') }] })
  expect(sent.body).toContain('新主机')
  expect(sent.body).not.toMatch(/parse_mode|\*\*NEW|\[Acknowledge/)
  expect(sent.body.length).toBeLessThan(1200)
})

test.each([
  ['{"success":true}', 1],
  ['{"success":false,"error":"invalid"}', 1],
  ['{"ok":false}', 1],
  ['', 1],
  ['{"ok":false,"error":"invalid_attachments"}', 2],
])('after a chat behind slack_configs has answered 200 %s, it has had %i requests', async (body, count) => {
  const { requests } = await sendWithExample('slack', delivery(3), {}, [{ status: 200, headers: {}, body }])
  expect(requests).toBe(count)
})

test('with threading, the subject of a mail changes only in square brackets', async () => {
  const alerts = ['Lag', 'Down'].map((alertname, n) =>
    deliveredAlert({ alertname, namespace: 'orders', pod: `api-${n}` }),
  )
  const subjects = []
  for (const some of [alerts.slice(0, 1), alerts]) {
    const options = { threading: { enabled: true, thread_by_date: 'none' } }
    const { body } = await sendWithExample('email', readable(some, { namespace: 'orders' }), options)
    subjects.push(/^Subject: (.*)/m.exec(body)?.[1])
  }
  expect(subjects).toEqual(['[Lag on api-0: 1 new] Alert in orders', '[Lag, Down: 2 new] Alert in orders'])
})

test.each([
  ['critical', 'danger'],
  ['warning', 'warning'],
  ['info', '#1a5fb4'],
  ['', 'danger'],
])('the severity "%s" has the colour %s', async (severity, color) => {
  const { json } = await sendWithExample('slack', readable([deliveredAlert({ alertname: 'Lag', severity })]))
  expect(json.attachments[0].color).toBe(color)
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
  expect(json.attachments[0]).toMatchObject({
    title: 'own',
    text: '<!here> Disk on 新主机 in `&lt;b&gt;*bold*:` 1 new',
  })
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

describe('a mail', () => {
  const disks = (more = {}) =>
    ['db-1', 'db-2'].map((instance) => deliveredAlert({ alertname: 'Disk', instance, job: 'node' }, more))

  test.each([{}, { endsAt: resolvedAt }])('links to its alerts in both parts: %j', async (more) => {
    const mail = { ...readable([]), ...deliveryOf(disks(more), { receiver: 'db (eu)' }), acknowledgeURL: undefined }
    const parts = decodedMail(await sendWithExample('email', mail))
    expect(parts.match(/#\/alerts\?[^\s"]*/g)).toEqual(Array(2).fill('#/alerts?receiver=db%20%5C%28eu%5C%29'))
  })

  test('does not repeat the labels of its headings', async () => {
    const text = mailHtml(await sendWithExample('email', readable(disks())))
    expect(text.match(/\b(?:alertname|instance|job)=\S+/g)).toEqual(['job=node'])
  })
})

test.each(['email', 'slack'])("of Grafana's internal annotations, %s has only the values", async (name) => {
  const annotations = { __orgId__: '1', __value_string__: "[ var='A' value=97 ]", __values__: '{"A":97}' }
  const sent = await sendWithExample(name, readable([deliveredAlert({ alertname: 'Disk' }, { annotations })]))
  expect(new Set(decodedMail(sent).match(/__\w+__/g))).toEqual(new Set(['__values__']))
})

describe.each(['email', 'slack'])("Grafana's internal labels in %s", (name) => {
  const alert = (instance: string, uid: string) =>
    deliveredAlert({ alertname: 'Disk', instance, __alert_rule_uid__: uid, __grafana_receiver__: 'ops' })
  const partsOf = async (alerts: ReturnType<typeof alert>[], groupLabels?: (typeof alerts)[0]['labels']) => {
    const delivery = readable(alerts)
    const notification = { ...delivery.notification, ...(groupLabels && { groupLabels }) }
    const sent = await sendWithExample(name, { ...delivery, notification })
    const whole = decodedMail(sent)
    return { whole, shown: whole.replace(/https?:[^\s"|]*/g, '') }
  }

  test('are left out, except from links', async () => {
    const { whole, shown } = await partsOf([alert('db-1', 'be2y'), alert('db-2', 'ce9x')])
    expect(shown).not.toMatch(/__|be2y|ce9x/)
    expect(whole).toContain('__alert_rule_uid__')
  })

  test('are left out if the group has them', async () => {
    const one = alert('db-1', 'be2y')
    expect((await partsOf([one], one.labels)).shown).not.toMatch(/__\w+__|be2y/)
  })

  test('are shown if nothing else tells two alerts apart', async () => {
    const { shown } = await partsOf([alert('db-1', 'be2y'), alert('db-1', 'ce9x')])
    expect(shown).toMatch(/__alert_rule_uid__=be2y.*__alert_rule_uid__=ce9x/s)
    expect(shown).not.toContain('__grafana_receiver__')
  })
})

test('a text is not cut inside a URL', async () => {
  const annotations = { logs: `https://logs.example/${'x'.repeat(1500)}` }
  const { form } = await sendWithExample('pushover', readable([deliveredAlert({ alertname: 'Disk' }, { annotations })]))
  expect(form.message).toContain('logs: ...')
})
