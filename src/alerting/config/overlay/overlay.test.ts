import { describe, expect, test } from 'vitest'
import { parseConfig } from '../../../../test/support/parse-config.ts'
import { ConfigError, summarizeProblem } from '../../../platform/schema/config-error.ts'
import type { Route } from '../../routing/route.ts'

const main = `route:
  receiver: chat
  routes:
    - { receiver: pager, matchers: [team="db", severity="critical"] }
    - receiver: pager
      match: { team: web }
      routes: [{ matchers: [env="test"] }]
    - { receiver: chat, matchers: [team="db"], notify_resolved_when_muted: false }
receivers:
  - { name: chat, fallback: pager }
  - { name: pager }
  - { name: mail }
`

const load = (text: string, environment?: Record<string, string>) =>
  parseConfig(main, { file: 'a/main.yml', mode: 'fallback', environment, overlay: { file: 'b/overlay.yml', text } })

function refusal(text: string, environment?: Record<string, string>): string {
  try {
    load(text, environment)
  } catch (error) {
    if (error instanceof ConfigError) return error.problems.map(summarizeProblem).join('\n')
    throw error
  }
  return 'accepted'
}

test('the keys act as if they were in the main file', () => {
  const config = load(`
receivers: [{ name: pager, fallback: mail, rate_limit: { notifications: 5, per: 1m } }]
heartbeats: [{ name: watchdog, matchers: [alertname="Watchdog"], expect_every: 5m }]
outbound_heartbeat: { url: 'https://ping.example', http_config: { tls_config: { ca_file: ca.pem } } }
`)
  expect(config.receivers[1]).toMatchObject({ fallback: { receiver: 'mail' }, rateLimit: { notifications: 5 } })
  expect(config.receiversInUse).toContain('mail')
  expect(config.heartbeats).toMatchObject([{ name: 'watchdog' }])
  expect(config.outboundHeartbeat?.httpConfig?.tlsConfig?.caFile).toBe('b/ca.pem')
  expect(config.original()).toMatch(/# +fallback: mail/)
  expect(config.hash).not.toBe(load('').hash)
})

describe('an entry selects the routes in these lines, and their children inherit', () => {
  const lines = (route: Route): number[] => [
    ...(route.notifyResolvedWhenMuted ? [route.line] : []),
    ...route.routes.flatMap(lines),
  ]
  test.each([
    ['', [2, 4, 5, 7]],
    ['receiver: pager,', [4, 5, 7]],
    ['matchers: [team="web"],', [5, 7]],
    ['receiver: pager, matchers: [team = db],', [4]],
  ])('%s', (selector, expected) => {
    expect(lines(load(`routes: [{ ${selector} notify_resolved_when_muted: true }]`).route)).toEqual(expected)
  })
})

test.each([
  ['receivers:\n- name: pagre', 'b/overlay.yml:2:9: the main file has no receiver "pagre". Did you mean "pager"?'],
  ['receivers:\n- name: pager\n  fallback: sms', 'b/overlay.yml:3:13: there is no receiver "sms"'],
  ['receivers:\n- name: pager\n  fallback: chat', 'b/overlay.yml:3:13: the fallbacks form a cycle'],
  ['receivers:\n- name: chat\n  fallback: mail', 'b/overlay.yml:3:3: fallback is also set in line 10 of the main file'],
  ['receivers:\n- name: mail\n  fallback_after: 1m', 'b/overlay.yml:3:19: fallback_after needs a fallback'],
  [
    'receivers:\n- name: mail\n  labels: {}',
    'b/overlay.yml:3:3: unknown key "labels" in a receiver of the overlay. It belongs in the main file.',
  ],
  ['basic_auth_users: {}', 'It belongs under web.'],
  ['routes:\n- matchers: [team="x"]', 'b/overlay.yml:2:3: this entry selects no route'],
  [
    'routes:\n- notify_resolved_when_muted: true\n- notify_resolved_when_muted: true',
    'b/overlay.yml:3:3: notify_resolved_when_muted is also set in line 2.',
  ],
  ['silence_events:\n- receiver: sms', 'b/overlay.yml:2:13: there is no receiver "sms"'],
  ['\n\nreceivers: [', 'b/overlay.yml:3:'],
  ['receivers: []\n---\nroutes: []', 'b/overlay.yml:2:1'],
])('%j is refused at its own position', (text, expected) => {
  expect(refusal(text)).toContain(expected)
})

describe('the keys of integrations and of global', () => {
  const withIntegrations = `route: { receiver: chat }
receivers:
  - name: chat
    webhook_configs: &hooks
      - { url: 'https://a.example', payload: { a: b } }
      - { <<: { url: 'https://b.example', method: PUT } }
  - { name: copy, webhook_configs: *hooks }
  - { name: shop/alerts/chat }
  - name: mail
    email_configs: [{ to: a@example.org, from: b@example.org, smarthost: 'smtp.example.org:587', auth_username: b }]
`
  const loadBoth = (text: string) =>
    parseConfig(withIntegrations, { file: 'a/main.yml', mode: 'fallback', overlay: { file: 'b/overlay.yml', text } })
  const xoauth2 = "{ client_id: id, client_secret: hunter2, token_url: 'https://login.example' }"

  test('are added by position, and not to other receivers that share an anchor', () => {
    const { receivers } = loadBoth('receivers: [{ name: chat, webhook_configs: [{}, { body: hello }] }]')
    const [chat, copy] = receivers.map(({ integrations }) => integrations.map(({ config }) => config))
    expect(chat).toMatchObject([{ body: undefined }, { body: 'hello', method: 'PUT' }])
    expect(copy).toMatchObject([{ body: undefined }, { body: undefined }])
  })

  test.each([
    `global: { smtp_auth_xoauth2: ${xoauth2} }`,
    `receivers: [{ name: mail, email_configs: [{ auth_xoauth2: ${xoauth2} }] }]`,
  ])('accepts %s, and hides the secret', (text) => {
    const config = loadBoth(text)
    expect(config.receivers[3]?.integrations[0]?.config).toMatchObject({ authXoauth2: { clientId: 'id' } })
    expect(config.original() + config.overlay?.textWithoutSecrets()).not.toContain('hunter2')
  })

  test('an entry of the Operator may be gone, and its secret stays hidden', () => {
    const config = loadBoth('receivers: [{ name: shop/alerts/chat, webhook_configs: [{ signing_secret: hunter2 }] }]')
    expect(config.warnings.map(summarizeProblem).join()).toContain('the main file has no entry 1 in this list')
    expect(config.overlay?.textWithoutSecrets()).not.toContain('hunter2')
  })

  test.each([
    ['{ body: a }', 'b/overlay.yml:3:29: only one of payload, body and form can be set'],
    ['{}, { method: GET }', 'b/overlay.yml:3:27: method is also set in line 6 of the main file'],
    ['{}, {}, { body: a }', 'b/overlay.yml:3:29: the main file has no entry 3 in this list'],
    ['{ url: a }', 'b/overlay.yml:3:23: unknown key "url" in a webhook of the overlay'],
  ])('%s is refused', (entries, expected) => {
    expect(() => loadBoth(`receivers:\n- name: chat\n  webhook_configs: [${entries}]`)).toThrow(expected)
  })
})

test('a carriage return ends a line, and a comment', () => {
  const text = '# Fallbacks\rreceivers:\r  - name: pager # hunter2\r    fallback: mail\r'
  expect(load(text).receivers[1]?.fallback?.receiver).toBe('mail')
  expect(load(text).overlay?.textWithoutSecrets()).toBe('\nreceivers:\n  - name: pager \n    fallback: mail\n')
  expect(refusal(text.replace('mail', 'sms'))).toContain('b/overlay.yml:4:15: there is no receiver "sms"')
  expect(refusal(`${text}---\rroutes: []`)).toContain('b/overlay.yml:5:1: a second YAML document')
})

test.each(['', '# Nothing yet.\n', '---\n', '{}'])('%j causes a warning', (text) => {
  expect(load(text).warnings.map(summarizeProblem).join()).toContain('b/overlay.yml:1:1: the overlay is empty')
})

test('the lines of an overlay that is not YAML are not quoted', () => {
  expect(() => load('web: { basic_auth_users: { ada: hunter2: a } }')).toThrow(
    expect.toSatisfy((error: ConfigError) => !error.withLines().includes('hunter2')),
  )
})

test('a receiver of the Operator may be gone', () => {
  const { warnings } = load('receivers: [{ name: shop/alerts/pager, fallback: mail }]')
  expect(warnings.map(summarizeProblem).join()).toContain('b/overlay.yml:1:21: the main file has no receiver')
})

test('environment variables are expanded, and refused in web', () => {
  const variable = (name: string) => `\${${name}}`
  const text = `receivers:\n- name: pager\n  fallback: ${variable('SECOND')}`
  expect(load(text, { SECOND: 'mail' }).receivers[1]?.fallback?.receiver).toBe('mail')
  expect(refusal(text, {})).toContain('b/overlay.yml:3:13: the environment variable SECOND is not set')
  expect(refusal(`web:\n  a: ${variable('A')}`, { A: 'a' })).toContain('not expanded in web')
})

test("an overlay's text without secrets has nothing of web, and can be decoded again", () => {
  const { overlay } = load('web:\n  basic_auth_users: { ada: hunter2 }\nreceivers: [{ name: pager, fallback: mail }]')
  const text = `${overlay?.textWithoutSecrets()}`
  expect(text).not.toContain('hunter2')
  expect(load(text).receivers[1]?.fallback?.receiver).toBe('mail')
})

test.each(['', 'time_intervals:', 'time_intervals: [{ name: own }]'])('adds a rota to a main file with %j', (own) => {
  const shift = "recurrence: { rrule: FREQ=DAILY, start: '2026-12-07T09:00', duration: 12h }"
  const text = `routes: [{ matchers: [team="web"], active_time_intervals: [day] }]
time_intervals: [{ name: day, time_intervals: [{ location: Europe/Zurich, ${shift} }, { ${shift} }] }]`
  const options = { file: 'main.yml', mode: 'fallback' } as const
  const config = parseConfig(main + own, { ...options, overlay: { file: 'overlay.yml', text } })
  expect(config.route.routes[1]?.activeTimeIntervals).toEqual(['day'])
  expect(config.timeIntervals.has('own')).toBe(own.includes('own'))
  expect(config.original().match(/# +rrule: FREQ=DAILY/g)).toHaveLength(2)
  expect(parseConfig(config.original(), options).timeIntervals.get('day')).toHaveLength(2)
})

test('a mistake in a recurrence is reported once, at its key', () => {
  const text =
    'time_intervals:\n- name: a\n  time_intervals:\n  - recurrence: { rrule: FREQ=DAILY, start: monday, duration: 1d }'
  expect(refusal(text)).toMatch(/^b\/overlay.yml:4:45: start must be a date[^\n]*$/)
})
