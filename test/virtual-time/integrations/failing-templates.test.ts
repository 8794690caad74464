// A mistake in one template costs only its field. The fields come from the schemas, so a new one is tested too.

import PostalMime from 'postal-mime'
import { describe, expect, test } from 'vitest'
import type { IntegrationDefinition } from '../../../src/integrations/contract.ts'
import { bindIntegration } from '../../../src/integrations/integration.ts'
import { integrations } from '../../../src/integrations/registry.ts'
import type { Alert } from '../../../src/model/alert.ts'
import type { Field } from '../../../src/platform/schema/field.ts'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../support/delivery.ts'
import { defaultRenderers } from '../../support/integrations/default-renderers.ts'
import { decodeExample, exampleEntry, exampleText } from '../../support/integrations/integration-example.ts'
import { sendWithExample } from '../../support/integrations/vendor-limits.ts'
import { ManualClock } from '../../support/manual-clock.ts'

const failing = 'partial output {{ .Nothing }}'
const builtIn = '{{ .Status | toUpper }}: DiskFull on db-1 (template failed)'
const empty = '{{ "" }}'

const alert = (labels: Record<string, string> = {}, more: Parameters<typeof deliveredAlert>[1] = {}) =>
  deliveredAlert({ alertname: 'DiskFull', instance: 'db-1', severity: 'critical', ...labels }, more)
const ended = (each: Alert): Alert => ({ ...each, endsAt: resolvedAt, updatedAt: resolvedAt })
const hosts = (...severities: string[]) =>
  severities.map((severity, n) => alert({ severity, instance: `db-${n}` }, { annotations: { summary: `full ${n}` } }))

/** What the examples lack. An SNS message is for people only if it goes to a phone. */
const additions: Record<string, object> = {
  email: { smarthost: 'mail.example.org:25', from: 'a@example.org' },
  sns: { topic_arn: '', phone_number: '+15005550009' },
}

/** Sends alerts to a service that accepts them. Returns the result, and the requests or the mail. */
async function send(definition: IntegrationDefinition, options: object, alerts: readonly Alert[]) {
  const example = exampleEntry(definition, exampleText(definition.name))
  const { entry, problems } = decodeExample(definition, { ...example, ...additions[definition.name], ...options })
  expect(problems).toEqual([])
  const sent: unknown[] = []
  const isResolved = alerts.every(({ endsAt }) => endsAt === resolvedAt)
  const issues = isResolved ? [{ key: 'OPS-1', fields: { status: { statusCategory: { key: 'new' } } } }] : []
  const transitions = [{ name: 'Done', id: '7' }]
  const body = JSON.stringify({ ok: true, success: true, errcode: 0, access_token: 't', issues, transitions })
  const integration = bindIntegration(definition, entry, {
    externalURL: 'http://am.example',
    clock: new ManualClock(),
    ...defaultRenderers(),
    network: {
      async request({ method, url, body: text = '' }) {
        // Jira escapes the parentheses of the built-in text.
        sent.push({ method, url, body: Buffer.from(text).toString().replaceAll('\\\\', '') })
        return { status: 200, headers: { 'content-type': 'application/json' }, body }
      },
    },
    mail: {
      async send({ to, data }) {
        const { headers, text, html } = await PostalMime.parse(Buffer.concat(data))
        sent.push({ to, text, html, headers: headers.filter(({ key }) => !/^(message-id|content-type)$/.test(key)) })
        return { sent: true }
      },
    },
  })
  return { result: await integration.send(deliveryOf(alerts), new AbortController().signal), sent }
}

/** Returns a value in which each template is `templateAt(path)`. Returns undefined for a field without templates. */
function filled({ shape }: Field<unknown>, path: string, templateAt: (path: string) => string): unknown {
  switch (shape.type) {
    case 'text':
      return shape.format === 'template' ? templateAt(path) : undefined
    case 'optional':
      return filled(shape.field, path, templateAt)
    case 'either':
      return filled(shape.fields[0] as Field<unknown>, path, templateAt)
    case 'list': {
      const item = filled(shape.item, path, templateAt)
      return item && [item]
    }
    case 'map': {
      const key = path === 'headers' ? 'Subject' : 'own'
      const value = filled(shape.value, `${path}.${key}`, templateAt)
      return value && { [key]: value }
    }
    case 'object': {
      const members = Object.entries(shape.members)
        .filter(([key]) => !skipped.test(key))
        .map(([key, { field }]) => [key, filled(field, path ? `${path}.${key}` : key, templateAt)])
        .filter(([, value]) => value !== undefined)
      return members.length > 0 ? Object.fromEntries(members) : undefined
    }
    default:
      return undefined
  }
}

/**
 * The options that are rendered with `render.strict`, such as destinations. They and Jira's labels have tests of their
 * own below. A Slack button with a URL ignores the last three.
 */
const skipped =
  /^(?:http_config|api_url|to|from|channel|room_id|routing_key|responders|project|issue_type|device|to_\w+|agent_id|corp_id|topic_arn|target_arn|phone_number|labels|name|confirm)$/

/** The options that get the built-in text if their template fails. All others become empty. */
const texts =
  /(?:^|\.)(?:title|summary|description|message|message_text|text|html|Subject|subject|content|pretext|fallback|footer|card|note|entity|class|component|group|entity_display_name|state_message|own)$|fields\.value$/

/** What the repaired field says about a critical alert, if it is neither the built-in text nor empty. */
const repairs: Record<string, string> = {
  'pagerduty severity': '{{ if eq .Status "firing" }}critical{{ else }}error{{ end }}',
  'pagerduty source': builtIn,
  'pagerduty links.text': empty,
  'opsgenie priority': 'P1',
  'pushover priority': '{{ if eq .Status "firing" }}1{{ else }}0{{ end }}',
  'victorops message_type': 'CRITICAL',
  'sns attributes.own': empty,
}

const forPeople = integrations.filter(({ name }) => name !== 'webhook' && name !== 'incidentio')

describe.each(forPeople.map((definition) => [definition.name, definition] as const))('%s', (name, definition) => {
  const paths: string[] = []
  filled(definition.config, '', (path) => String(paths.push(path)))
  const repairOf = (path: string) => repairs[`${name} ${path}`] ?? (texts.test(path) ? builtIn : empty)
  const optionsWith = (path: string, template: string) => {
    const templateAt = (other: string) => (other === path ? template : (repairs[`${name} ${other}`] ?? `the ${other}`))
    const { attachments, ...options } = filled(definition.config, '', templateAt) as Record<string, unknown>
    return path.startsWith('attachments.') ? { ...options, attachments } : options
  }

  test.each(paths)('%s is repaired, and the other fields are unchanged', async (path) => {
    const { result, sent } = await send(definition, optionsWith(path, failing), [alert()])
    const reference = await send(definition, optionsWith(path, repairOf(path)), [alert()])
    const advice = `if ${path} is a destination, add it to \`skipped\` in this file; if it is a text, to \`texts\``
    expect(sent, advice).toEqual(reference.sent)
    expect(sent, advice).not.toEqual([])
    expect(reference.result, advice).not.toHaveProperty('problems')
    // A Slack button with a URL has no value.
    if (`${name} ${path}` === 'slack actions.value') return
    const error = expect.stringMatching(/^the template of .* failed: .*Nothing/)
    expect(result).toMatchObject({ sent: true, problems: [{ reason: 'templateError', error }] })
  })

  test.each(paths)('with a failing %s, the resolution closes the same incident', async (path) => {
    const { result, sent } = await send(definition, optionsWith(path, failing), [ended(alert())])
    const isKeptInJira = name === 'jira' && path === 'description'
    const kept = isKeptInJira ? { [path]: { template: builtIn, enable_update: false } } : {}
    const reference = await send(definition, { ...optionsWith(path, repairOf(path)), ...kept }, [ended(alert())])
    expect(result.sent).toBe(true)
    expect(sent).toEqual(reference.sent)
  })
})

describe('the built-in text', () => {
  const textFor = async (alerts: readonly Alert[]) =>
    (await sendWithExample('victorops', deliveryOf(alerts), { state_message: failing })).json.state_message

  test('names the status, the alerts and their objects, but no annotation', async () => {
    const [first, second, third] = hosts('warning', 'critical', 'critical') as [Alert, Alert, Alert]
    expect(await textFor([first, second, ended(third)])).toBe(
      'FIRING: DiskFull: db-1, db-0; resolved: db-2 (template failed)',
    )
    expect(await textFor([ended(first), ended(second)])).toBe('RESOLVED: DiskFull: db-1, db-0 (template failed)')
    expect(await textFor([first, alert({ alertname: 'Down', instance: 'web-1' })])).toBe(
      'FIRING: Down, DiskFull: Down web-1, DiskFull db-0 (template failed)',
    )
  })

  test.each([
    ['https://user:hush@shop.example/health?token=hush#key=hush', 'https://shop.example/health'],
    ['https://hush@shop.example?to=a@b&key=hush', 'https://shop.example'],
    ['postgres://app:hu/sh?@hush@db:5432/orders?password=hush', 'postgres://db:5432/orders'],
    ['app:hush@tcp(db:3306)/', 'tcp(db:3306)/'],
    ['shop.example/health?token=hush', 'shop.example/health'],
    ['https://shop.example:8443/@news', 'https://shop.example:8443/@news'],
    ['rabbit@mq-1', 'rabbit@mq-1'],
  ])('shows %s as %s', async (instance, shown) => {
    expect(await textFor([alert({ instance })])).toBe(`FIRING: DiskFull on ${shown} (template failed)`)
    expect(await textFor([alert({ instance }), alert()])).toBe(`FIRING: DiskFull: ${shown}, db-1 (template failed)`)
  })

  test('makes no mention and no markup', async () => {
    const delivery = deliveryOf([alert({ instance: '<!channel> <b>' })])
    const { json } = await sendWithExample('slack', delivery, { title: failing, text: failing })
    expect(JSON.stringify([json.attachments[0].title, json.attachments[0].text])).not.toContain('<!')
    expect((await sendWithExample('telegram', delivery, { message: failing })).json.text).toContain('&lt;b&gt;')
  })

  test.each(forPeople.map((definition) => [definition.name, definition] as const))(
    'is within the limits of %s, and says why it is there',
    async (name, definition) => {
      const options = filled(definition.config, '', () => failing) as object
      for (const instance of ['db', '数据库_*'.repeat(300)]) {
        const alerts = Array.from({ length: 500 }, (_, n) => alert({ instance: `${n}${instance}` }))
        const { result, body, exceeded } = await sendWithExample(name, deliveryOf(alerts), {
          ...options,
          ...additions[name],
        })
        expect(result.sent).toBe(true)
        expect(exceeded).toEqual([])
        expect(body.replaceAll('=\r\n', '')).toMatch(/template[ +]failed/)
      }
    },
  )

  test('reports the alerts that it has no room for', async () => {
    const alerts = Array.from({ length: 300 }, (_, n) => alert({ instance: `db-${n}` }))
    const { result, form } = await sendWithExample('pushover', deliveryOf(alerts), { message: failing })
    expect(form.message).toMatch(new RegExp(` and ${result.leftOut?.length} more \\(template failed\\)$`))
  })
})

describe('an empty title', () => {
  const summary = '{{ .CommonAnnotations.summary }} '
  const twoHosts = hosts('critical', 'critical')

  test.each([
    ['pagerduty', { description: summary }],
    ['pagerduty', { source: '{{ .CommonLabels.instance }}' }],
    ['pagerduty', { description: summary, routing_key: '', service_key: 'k' }],
    ['opsgenie', { message: summary }],
    ['victorops', { entity_display_name: summary }],
    ['jira', { summary }],
  ])('of %s gets the built-in text: %j', async (name, options) => {
    const { result, sent } = await send(definitionOf(name), options, twoHosts)
    expect(JSON.stringify(sent)).toContain('FIRING: DiskFull: db-0, db-1 (template failed)')
    expect(result).toMatchObject({ problems: [{ error: `${Object.keys(options)[0]} is empty after templating` }] })
  })

  test('of a resolution for PagerDuty gets it too, but is no mistake', async () => {
    const options = { description: summary, severity: '{{ if .Alerts.Firing }}critical{{ end }}' }
    const { json, result } = await sendWithExample('pagerduty', deliveryOf(twoHosts.map(ended)), options)
    expect(json.event_action).toBe('resolve')
    expect(json.payload).toMatchObject({ summary: expect.stringMatching(/^RESOLVED: /), severity: 'error' })
    expect(result).not.toHaveProperty('problems')
  })

  test.each([
    ['slack', { title: empty, text: empty }],
    ['discord', { title: empty, message: empty }],
    ['telegram', { message: empty }],
    ['webex', { message: empty }],
    ['mattermost', { title: empty, text: empty }],
    ['pushover', { title: empty }],
    ['victorops', { entity_display_name: '' }],
    ['jira', { summary: '', fields: { summary: 'own' } }],
  ])('of %s stays empty: %j', async (name, options) => {
    const { result, sent } = await send(definitionOf(name), options, twoHosts)
    expect(JSON.stringify(sent)).not.toMatch(/template[ +]failed/)
    expect(result).not.toHaveProperty('problems')
  })
})

describe('a severity or priority', () => {
  const common = '{{ .CommonLabels.severity }}'
  const valueFor = async (name: string, template: string | undefined, alerts: readonly Alert[]) => {
    const option = { pagerduty: 'severity', victorops: 'message_type' }[name] ?? 'priority'
    const { json, form, result } = await sendWithExample(
      name,
      deliveryOf(alerts),
      template ? { [option]: template } : {},
    )
    return [(json.payload ?? (json || form))[option], 'problems' in result ? 'repaired' : 'as it is']
  }

  const perAlert = (critical: string, other: string) =>
    `{{ range .Alerts }}{{ if eq .Labels.severity "critical" }}${critical}{{ else }}${other}{{ end }}{{ end }}`

  test.each([
    ['pagerduty', common, ['warning', 'critical'], 'critical', 'repaired'],
    ['pagerduty', common, ['info', 'warning'], 'warning', 'repaired'],
    ['pagerduty', common, ['warning', 'error'], 'error', 'repaired'],
    ['pagerduty', common, ['page'], 'critical', 'repaired'],
    ['pagerduty', common, ['none', 'info'], 'info', 'repaired'],
    ['pagerduty', common, ['odd', 'info'], 'error', 'repaired'],
    ['pagerduty', 'info', ['critical'], 'info', 'as it is'],
    ['pagerduty', 'Warning\n', ['critical'], 'warning', 'as it is'],
    ['opsgenie', '{{ range .Alerts }}P1{{ end }}', ['critical', 'critical'], 'P1', 'repaired'],
    ['opsgenie', perAlert('P3', 'P4'), ['warning', 'warning'], 'P4', 'repaired'],
    ['opsgenie', perAlert('P3', 'P4'), ['warning', 'critical', 'warning'], 'P3', 'repaired'],
    ['opsgenie', perAlert(' p3,\n', ' p4,\n'), ['warning', 'warning'], 'P4', 'repaired'],
    ['opsgenie', perAlert('high', 'P4'), ['warning', 'critical'], 'P1', 'repaired'],
    ['opsgenie', perAlert('', 'P4'), ['warning', 'warning', 'critical'], 'P1', 'repaired'],
    ['opsgenie', perAlert('P3', ''), ['warning', 'critical', 'critical'], 'P3', 'repaired'],
    ['opsgenie', 'P45', ['warning'], 'P2', 'repaired'],
    ['pagerduty', perAlert('warning', 'info'), ['warning', 'critical'], 'warning', 'repaired'],
    ['pushover', perAlert('0', '-1'), ['warning', 'warning'], '-1', 'repaired'],
    ['pushover', perAlert('-1', '-2'), ['warning', 'critical'], '-1', 'repaired'],
    ['opsgenie', 'high', ['P5', 'P4'], 'P4', 'repaired'],
    ['opsgenie', common, ['odd'], 'P3', 'repaired'],
    ['opsgenie', common, ['warning', 'critical'], undefined, 'as it is'],
    ['pushover', common, ['critical'], '1', 'repaired'],
    ['pushover', empty, ['critical'], '', 'as it is'],
    ['victorops', failing, ['warning'], 'WARNING', 'repaired'],
    ['victorops', common, ['warning'], 'CRITICAL', 'as it is'],
  ])('of %s with %j and %j is %s', async (name, template, severities, ...expected) => {
    expect(await valueFor(name, template, hosts(...severities))).toEqual(expected)
  })

  test('does not follow a resolved alert', async () => {
    const [critical, warning] = hosts('critical', 'warning') as [Alert, Alert]
    expect(await valueFor('pagerduty', common, [ended(critical), warning])).toEqual(['warning', 'repaired'])
    expect(await valueFor('opsgenie', perAlert('P1', 'P4'), [ended(critical), warning])).toEqual(['P4', 'repaired'])
  })

  test.each([
    ['pagerduty', ['page'], 'critical'],
    ['pagerduty', ['critical', 'warning'], 'critical'],
    ['pagerduty', ['odd', 'warning'], 'error'],
    ['pagerduty', ['warning', 'info'], 'warning'],
    ['pagerduty', ['info'], 'info'],
    ['opsgenie', ['warning', 'critical'], 'P1'],
    ['victorops', ['warning', 'info'], 'WARNING'],
    ['victorops', ['page', 'warning'], 'CRITICAL'],
  ])('in the example for %s with %j is %s', async (name, severities, value) => {
    expect(await valueFor(name, undefined, hosts(...severities))).toEqual([value, 'as it is'])
  })
})

test.each(integrations.map((definition) => [definition.name, definition] as const))(
  'the example for %s needs no repair for mixed alerts',
  async (_, definition) => {
    const alerts = [
      alert({ severity: 'page', team: 'db' }),
      alert({ instance: 'db-2', severity: 'warning', team: 'web' }),
      deliveredAlert({ alertname: 'DiskFull' }),
    ]
    for (const group of [alerts, alerts.map(ended)]) {
      const { result, sent } = await send(definition, {}, group)
      expect(result).toMatchObject({ sent: true })
      expect(result).not.toHaveProperty('problems')
      // Jira rejects an option without a value, and Opsgenie a team without a name.
      expect(JSON.stringify(sent).replaceAll('\\', '')).not.toMatch(/"value":null|\{"type":"team"\}/)
    }
  },
)

describe('nothing is repaired', () => {
  test.each([
    ['email', { to: failing }],
    ['email', { from: failing }],
    ['email', { headers: { Cc: failing } }],
    ['pagerduty', { routing_key: failing }],
    ['opsgenie', { api_key: failing }],
    ['opsgenie', { responders: [{ type: 'team', name: failing }] }],
    ['victorops', { routing_key: failing }],
    ['pushover', { user_key: failing }],
    ['pushover', { device: failing }],
    ['mattermost', { channel: failing }],
    ['rocketchat', { channel: failing }],
    ['webex', { room_id: failing }],
    ['jira', { project: failing }],
    ['sns', { phone_number: failing }],
    ['webhook', { url: `http://hook.example/${failing}` }],
    ['webhook', { body: { text: failing } }],
    ['webhook', { payload: { text: failing } }],
    ['incidentio', { metadata: { text: failing } }],
    ['sns', { phone_number: '', topic_arn: 'arn:topic', message: failing }],
    ['sns', { phone_number: '', target_arn: 'arn:target', subject: failing }],
  ])('in a destination, or for a program: %s %j', async (name, options) => {
    const { result, sent } = await send(definitionOf(name), options, [alert()])
    expect(result).toMatchObject({ sent: false, retry: false, error: expect.stringContaining('Nothing') })
    expect(sent).toEqual([])
  })

  const watchdog = alert({ alertname: 'Watchdog', severity: 'none' })

  test.each(
    forPeople.filter(({ name }) => name !== 'slack').map((definition) => [definition.name, definition] as const),
  )('while only alerts with severity=none fire: %s', async (_, definition) => {
    const options = filled(definition.config, '', () => failing) as object
    expect((await send(definition, options, [watchdog])).result.sent).toBe(false)
    expect((await send(definition, options, [watchdog, alert()])).result.sent).toBe(true)
    // Another alert may have opened the incident.
    expect((await send(definition, options, [ended(watchdog)])).result.sent).toBe(true)
  })

  test('in an invalid severity, an empty title or a field of Slack for such alerts', async () => {
    const options = { severity: '{{ .CommonLabels.severity }}', description: empty }
    const { json } = await sendWithExample('pagerduty', deliveryOf([watchdog]), options)
    expect(json.payload).toMatchObject({ severity: 'none', summary: '' })
    expect((await sendWithExample('slack', deliveryOf([watchdog]), { text: failing })).json.attachments[0].text).toBe(
      '',
    )
  })
})

test.each([
  [
    'jira',
    { labels: ['kept', failing], fields: { kept: 1, lost: { value: failing } } },
    { labels: ['kept'], fields: { kept: 1 } },
  ],
  ['email', { headers: { 'X-Kept': 'a', 'X-Lost': failing } }, { headers: { 'X-Kept': 'a' } }],
  ['pagerduty', { details: { own: failing } }, { details: { own: `"${builtIn}"` } }],
])('%s repairs a single item of %j', async (name, options, repaired) => {
  const { sent } = await send(definitionOf(name), options, [alert()])
  expect(sent).toEqual((await send(definitionOf(name), repaired, [alert()])).sent)
})

test('a label that fails for the resolution leaves the labels of a Jira issue alone', async () => {
  const options = { labels: ['{{ (index .Alerts.Firing 0).Labels.instance }}'] }
  const { sent } = await send(definitionOf('jira'), options, [ended(alert())])
  expect(sent).toMatchObject([
    {},
    {},
    { method: 'PUT', body: expect.not.stringContaining('"labels"') },
    { method: 'POST' },
  ])
})

describe('if Telegram cannot parse a message', () => {
  const rejection = (description: string) => ({
    status: 400,
    headers: {},
    body: JSON.stringify({ ok: false, error_code: 400, description: `Bad Request: ${description}` }),
  })
  const unparsable = rejection("can't parse entities: Can't find end of the entity starting at byte offset 13")
  const options = {
    parse_mode: 'Markdown',
    message: '*Down:* {{ .CommonAnnotations.summary }} [runbook](http://r.example)',
  }
  const exporter = (labels = {}) => deliveryOf([alert(labels, { annotations: { summary: 'node_exporter' } })])

  test('it gets the same text without parse_mode', async () => {
    const { result, json, requests } = await sendWithExample('telegram', exporter(), options, [unparsable])
    expect(requests).toBe(2)
    expect(json).toEqual({
      chat_id: '-1001234567890',
      text: '*Down:* node_exporter [runbook](http://r.example)',
      disable_web_page_preview: 'true',
    })
    const error = expect.stringMatching(/^message is not valid in parse_mode Markdown: .*byte offset 13/)
    expect(result).toMatchObject({ sent: true, problems: [{ reason: 'templateError', error }] })
  })

  test('HTML keeps its tags, but not its escapes', async () => {
    const message = '<br>{{ "a < b" }} <a href="{{ "http://p.example/?a=1&b=2" }}">graph</a>'
    const { json } = await sendWithExample('telegram', exporter(), { message }, [unparsable])
    expect(json.text).toBe('<br>a < b <a href="http://p.example/?a=1&b=2">graph</a>')
  })

  test('a text that is too long with its tags loses the tags, and no alert', async () => {
    const message =
      '{{ range .Alerts }}<a href="http://p.example/{{ printf "%060d" 1 }}">{{ .Labels.instance }}</a><br>\n{{ end }}'
    const alerts = hosts(...Array(60).fill('critical'))
    const { json } = await sendWithExample('telegram', deliveryOf(alerts), { message }, [unparsable])
    expect(json.text).toBe(alerts.map((_, n) => `db-${n}\n`).join(''))
  })

  test.each([
    ['after another error', exporter(), rejection('chat not found')],
    ['for severity=none', exporter({ severity: 'none' }), unparsable],
  ])('there is no second request %s', async (_, delivery, response) => {
    const { result, requests } = await sendWithExample('telegram', delivery, options, [response])
    expect([requests, result.sent]).toEqual([1, false])
  })

  test('a failure of the second request is retried', async () => {
    const { result } = await sendWithExample('telegram', exporter(), options, [
      unparsable,
      { status: 502, headers: {}, body: '' },
    ])
    expect(result).toMatchObject({
      sent: false,
      retry: true,
      error: expect.stringMatching(/502.*can't parse entities/),
    })
  })
})

function definitionOf(name: string): IntegrationDefinition {
  return integrations.find((each) => each.name === name) as IntegrationDefinition
}
