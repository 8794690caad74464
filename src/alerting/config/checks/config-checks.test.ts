// Warnings about configurations that load, but do not do what their author expects.

import { mkdirSync, readFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { ManualClock } from '../../../../test/support/manual-clock.ts'
import { type ScratchDirectory, scratchDirectory } from '../../../../test/support/scratch-directory.ts'
import { summarizeProblem } from '../../../platform/schema/config-error.ts'
import { DecodeContext } from '../../../platform/schema/decode-context.ts'
import { loadConfig } from '../load-config.ts'

let scratch: ScratchDirectory
beforeAll(async () => {
  scratch = await scratchDirectory()
  await scratch.write('own.tmpl', '{{ define "own.title" }}{{ .Status }}{{ end }}')
})
afterAll(() => scratch[Symbol.asyncDispose]())

/** Loads a configuration, and returns its warnings as `line:column: message. Hint.` */
async function warningsOf(text: string): Promise<readonly string[]> {
  const file = await scratch.write('am.yml', text)
  const clock = new ManualClock(Date.UTC(2026, 5, 15))
  const { warnings } = await loadConfig(file, { mode: 'fallback', clock })
  return warnings.map((warning) => summarizeProblem(warning).replaceAll(`${scratch.path}/`, '').replace('am.yml:', ''))
}

const base = 'receivers: [{name: a}]\nroute:\n  receiver: a\n'

/** Returns a configuration with `text` as the text of a Slack message, in line 7. */
function inSlack(text: string, more = ''): string {
  return `route: {receiver: a}\nreceivers:\n- name: a\n  slack_configs:\n  - api_url: http://x.example\n    ${more}\n    text: ${text}\n`
}

function inEmail(options: string): string {
  return `route: {receiver: a}\nreceivers: [{name: a, email_configs: [{from: f@x, smarthost: 'x:25', ${options}}]}]\n`
}

type Row = readonly [name: string, text: string, ...warnings: string[]]

const sections: readonly Row[] = [
  ['the least', base],
  [
    'two routes that escalate the same alert',
    'receivers: [{name: a, webhook_configs: [{url: "http://h"}]}]\nroute:\n  receiver: a\n  escalate: [{after: 1m, receiver: a}]\n  routes:\n  - {matchers: [a=b], continue: true}\n  - {matchers: [c=d], continue: true}\n  - {matchers: [c=e]}\n',
    '6:33: an alert that also matches a later route is escalated twice to the same receiver. Set escalate: [] on one of the two routes.',
  ],
  ['an empty document at the end', `---\n${base}---\n`],
  [
    'a second document',
    `${base}---\ninhibit_rules: []\n`,
    '4:1: a second YAML document begins here, but only the first one is read. Remove this line, and merge what follows with the keys above it.',
  ],
  [
    'a month that Alertmanager 0.35 refuses',
    `${base}time_intervals: [{name: t, time_intervals: [{months: ['12:13']}]}]\n`,
    expect.stringMatching(/^4:\d+: the time interval "t" has a month outside 1 to 12/),
  ],
  [
    'retired services, each once, and without their URLs',
    `route: {receiver: a}
receivers:
- name: a
  msteams_configs: [{webhook_url: 'https://x.webhook.office.com/s'}, {webhook_url: 'https://outlook.office.com/s'}]
  msteamsv2_configs: [{webhook_url: 'https://p.westeurope.logic.azure.com:443/s'}]
  opsgenie_configs: [{api_key: k}]
`,
    expect.stringMatching(/^4:35: Microsoft has retired Office 365 connectors/),
    expect.stringMatching(/^5:37: Teams workflow .* were retired on 2025-11-30/),
    expect.stringMatching(/^6:\d+: Opsgenie shuts down on 2027-04-05\. Move to Jira Service Management/),
  ],
  [
    'JSON into which texts get without toJson',
    `route: {receiver: a}
receivers:
- name: a
  webhook_configs:
  - {url: 'http://h', content_type: application/json, body: '["{{ .CommonAnnotations.text }}"]'}
  - {url: 'http://h', content_type: application/json, body: '["{{ .Status }}", {{ toJson .CommonAnnotations.text }}]'}
`,
    expect.stringMatching(/^5:\d+: this body is not valid JSON if an alert contains a quotation mark/),
  ],
  [
    'a JSON body without toJson and without a content type',
    `route: {receiver: a}
receivers:
- name: a
  webhook_configs:
  - {url: 'http://h', body: '{"key": "hush", "cards": [{"text": "{{ .CommonAnnotations.summary }} /?key=hush {{ index .CommonLabels "b" }}"}]}'}
  - {url: 'http://h', body: '{"text": "{{ range .Alerts.Resolved }}{{ .Annotations.summary | html }}{{ end }}"}'}
  - {url: 'http://h', payload: '{"text": "{{ .CommonAnnotations.summary }}"}'}
  - {url: 'http://h', body: '{"text": {{ toJson .CommonAnnotations.summary }}}'}
  - {url: 'http://h', body: '[{{ .CommonLabels.severity }}] "{{ .CommonAnnotations.summary }}"'}
`,
    `5:29: this body is not valid JSON if an alert contains a quotation mark or a line break. Use a mapping, so that Tocsin escapes the strings: body: {key: …, cards: [{text: '{{ .CommonAnnotations.summary }} … {{ index .CommonLabels "b" }}'}]}. Or pass each string through toJson, without quotes around it, and set content_type: application/json.`,
    expect.stringMatching(/^6:\d+: this body is not valid JSON/),
    expect.stringMatching(/^7:\d+: this payload is not valid JSON/),
  ],
  ['tracing', `${base}tracing: {endpoint: x}\n`],
  ['events for Kafka', `${base}event_recorder: {kafka_outputs: [{brokers: ['x:1'], topic: t}]}\n`],
  ['the event recorder', `${base}event_recorder: {stdout_outputs: [{}]}\n`],
  [
    'a deprecated key',
    `${base}mute_time_intervals: []\n`,
    '4:1: mute_time_intervals is deprecated. Use time_intervals.',
  ],
  [
    'a file that does not exist',
    'receivers: [{name: a, webhook_configs: [{url_file: /nowhere}]}]\nroute: {receiver: a}\n',
    '1:52: cannot read the file /nowhere: there is no such file. Notifications that need it will fail. Check the path and its permissions.',
  ],
  [
    'a directory in place of a file',
    'receivers: [{name: a, webhook_configs: [{url_file: /dev}]}]\nroute: {receiver: a}\n',
    expect.stringMatching(/^1:52: cannot read the file \/dev: it is a directory.* Docker creates a directory/),
  ],
  [
    'a device in place of a file',
    'receivers: [{name: a, webhook_configs: [{url_file: /dev/null}]}]\nroute: {receiver: a}\n',
  ],
  [
    'a file whose name may be a secret',
    'receivers: [{name: a, webhook_configs: [{url_file: hush/1}]}]\nroute: {receiver: a}\n',
    expect.stringMatching(/^1:52: cannot read the file: there is no such file.* The value is hidden/),
  ],
  [
    'copies for others than the recipients',
    inEmail(`to: a@x, headers: {cc: 'a@x, b@x', BCC: c@x}`),
    expect.stringContaining('an address in the Cc header receives no email'),
    expect.stringContaining('an address in the Bcc header receives no email'),
  ],
  ...['a@x; b@x', 'a@x b@x', 'a@x;b@x;'].map(
    (to): Row => [
      `the recipients ${to}`,
      inEmail(`to: '${to}'`),
      '2:74: every email fails, because this is not a list of addresses. Separate the addresses with commas: a@x, b@x',
    ],
  ),
  ['a line without an address', inEmail('to: "ops\\nBo <b@x>"'), expect.stringContaining('"ops" gets no email')],
  ['recipients on several lines', inEmail('to: "a@x,\\nBo\\n<b@x>,\\nCy <c@x>\\n"')],
  ['a recipient that is only a name', inEmail('to: ops'), expect.stringContaining('Use one or more email addresses')],
  ['recipients with names, and a group', inEmail(`to: '"A; B" <a@x>, ops: b@x, c@x;'`)],
  [
    'a global sender that is only a name, and a port that is none',
    `global: {smtp_from: 'Alerts - Staging', smtp_smarthost: 'x:5877777'}\nroute: {receiver: a}\nreceivers: [{name: a, email_configs: [{to: a@x}, {to: b@x}]}]`,
    `1:21: every email fails, because the sender is not an address. Write one address, such as '"Alerts - Staging" <alerts@example.org>'.`,
    expect.stringMatching(/^1:57: every email fails, because this address does not end with a port/),
  ],
  ['a global sender that no mail has', `global: {smtp_from: Alerts}\n${inEmail('to: a@x')}`],
  ['two senders', inEmail('to: a@x').replace('f@x', `'f@x, g@x'`), expect.stringContaining('more than one address')],
  [
    "a severity that PagerDuty's newer API does not have",
    'route: {receiver: a}\nreceivers: [{name: a, pagerduty_configs: [{routing_key: k, severity: high}, {service_key: k, severity: high}]}]',
    '2:70: PagerDuty does not recognize this severity, so Tocsin has to replace it in every event. Write critical, error, warning or info.',
  ],
  [
    'line breaks in headers',
    inSlack(
      'a',
      'http_config: {authorization: {credentials: "hush\\n"}, http_headers: {X-Key: {secrets: ["hush\\n"]}}}',
    ),
    expect.stringMatching(
      /^6:19: every request fails, because the value of the header Authorization has a line break.*\|-/,
    ),
    expect.stringContaining('the header X-Key has a line break'),
  ],
  ['a copy for a recipient', inEmail(`to: 'a@x, b@x', headers: {Cc: 'B <B@x>'}`)],
  ['a copy that may be for a recipient', inEmail(`to: '{{ .CommonLabels.to }}', headers: {Cc: b@x}`)],
  [
    'a template in http_headers',
    inSlack('a', `http_config: {http_headers: {Title: {values: ['{{ .Status }}']}}}`),
    expect.stringMatching(/^6:\d+: the Title header is sent as written/),
  ],
  ['template files', `${base}templates: ['*.tmpl']\n`],
  [
    'template files that do not exist',
    `${base}templates: ['*.tmpl', 'x/*.tmpl']\n`,
    '4:23: no file matches x/*.tmpl. Paths are relative to the folder containing the configuration file. Matching subfolders with ** is not supported.',
  ],
  [
    'a receiver without a route',
    'receivers: [{name: a}, {name: b}]\nroute: {receiver: a}\n',
    '1:31: no route uses the receiver "b". It is never notified. Add a route with this receiver, or remove the receiver.',
  ],
  [
    'a fallback without integrations',
    'receivers: [{name: a, fallback: b}, {name: b}]\nroute: {receiver: a}\n',
    '1:33: the fallback "b" has no integrations. No one is notified while "a" is failing. Add an integration to the fallback, or choose another receiver.',
  ],
  [
    'a fallback with an integration',
    'receivers: [{name: a, fallback: b}, {name: b, webhook_configs: [{url: "http://b.test/"}]}]\nroute: {receiver: a}\n',
  ],
  [
    'a time interval in the past',
    `${base}time_intervals: [{name: move, time_intervals: [{years: [2024, "2025"]}, {years: ["2026"]}]}]\n`,
    '4:56: this part of the time interval "move" is in the past. It no longer has any effect. Change its years, or remove it.',
  ],
  [
    'a month in the past',
    `${base}time_intervals: [{name: move, time_intervals: [{years: ["2026"], months: [may]}, {years: ["2026"], months: [june]}]}]\n`,
    '4:56: this part of the time interval "move" is in the past. It no longer has any effect. Change its years, or remove it.',
  ],
]

const values: readonly Row[] = [
  [
    'a token that is a placeholder',
    'route: {receiver: a}\nreceivers:\n- name: a\n  telegram_configs: [{chat_id: 1, bot_token: "${TOKEN}"}]\n',
    '4:47: environment variables, such as TOKEN, are not expanded. Start with --config.expand-env. Or put the value in a file, and use the key ending in _file.',
  ],
  [
    'a channel without quotes',
    inSlack('x', 'channel: #alerts'),
    `6:14: this channel is read as a comment, because it is not quoted. Write channel: '#alerts'.`,
  ],
]

const matchers: readonly Row[] = [
  [
    'single quotes',
    `${base}  routes: [{matchers: ["a = 'b c'"]}]\n`,
    `4:24: in the matcher a = 'b c', the single quotes are part of the value. Did you mean a="b c"? Matchers use double quotes.`,
  ],
  ['single quotes in double quotes', `${base}  routes: [{matchers: ['a="''b''"']}]\n`],
  [
    'a matcher that only the classic grammar accepts',
    `${base}  routes: [{matchers: [a==b]}]\n`,
    '4:24: the matcher a==b will be rejected by a later version. Did you mean a="b"? As written, this means a="=b".',
  ],
]

const routes: readonly Row[] = [
  [
    'routes that can all be reached',
    `${base}  routes: [{matchers: [a=b]}, {matchers: [a=c]}, {matchers: [a=~"b|d"]}, {}]\n`,
  ],
  [
    'a route after one that matches everything',
    `${base}  routes:\n  - {}\n  - {matchers: [a=b]}\n`,
    '6:16: no alert can reach this route, because the route on line 5 matches all of its alerts first. Move this route before the other one, or set continue: true there to notify both.',
  ],
  [
    'a repeated pattern among a hundred routes',
    `${base}  routes:\n${Array.from({ length: 100 }, (_, i) => `  - matchers: [a=~"team-${Math.min(i, 98)}-.*"]\n`).join('')}`,
    '104:15: no alert can reach this route, because the route on line 103 matches all of its alerts first. Move this route before the other one, or set continue: true there to notify both.',
  ],
  ['a route after one with continue', `${base}  routes: [{continue: true}, {matchers: [a=b]}]\n`],
  [
    'a route after one with fewer matchers',
    `${base}  routes:\n  - matchers: [a=~"b|c"]\n  - matchers: [x=y, a=b]\n`,
    '6:15: no alert can reach this route, because the route on line 5 matches all of its alerts first. Move this route before the other one, or set continue: true there to notify both.',
  ],
  ['a route after one with more matchers', `${base}  routes: [{matchers: [a=b, x=y]}, {matchers: [a=b]}]\n`],
  [
    'a route that contradicts its parent',
    `${base}  routes: [{matchers: [a=b], routes: [{matchers: [a=c]}]}]\n`,
    '4:50: no alert can reach this route, because the matchers for the label a contradict each other. An alert has to match {a="b",a="c"}, including the parent routes\' matchers.',
  ],
  [
    'a repeat interval that is too short',
    `${base}  repeat_interval: 1m\n  routes: [{matchers: [a=b]}]\n`,
    '4:20: the repeat_interval 1m is shorter than the group_interval 5m. Reminders are sent every group_interval. Shorten group_interval to send them sooner.',
  ],
]

const rules: readonly Row[] = [
  ['a rule', `${base}inhibit_rules: [{source_matchers: [a=b], target_matchers: [a=c], equal: [x]}]\n`],
  ['a rule without source matchers', `${base}inhibit_rules: [{target_matchers: [a=c]}]\n`],
  [
    'a rule that requires an equal label with different values',
    `${base}inhibit_rules: [{source_matchers: [a=b], target_matchers: [a=~"c|d"], equal: [x, a]}]\n`,
    '4:78: this rule inhibits nothing, because its source and target never have the same a. Remove a from equal, or change the matchers for this label.',
  ],
  [
    'a rule with contradictory matchers',
    `${base}inhibit_rules: [{source_matchers: [a=b, a=c], target_matchers: [a=d]}]\n`,
    '4:35: this rule inhibits nothing, because the source matchers for the label a contradict each other. An alert has to match all of them. To match one of several values, use =~ with a|b.',
  ],
  [
    'a rule with one kind of alerts',
    `${base}inhibit_rules: [{source_matchers: [a=b], target_matchers: [a=b]}]\n`,
    '4:59: this rule inhibits nothing, because its source and target match the same alerts. Alerts that match both sides do not inhibit each other. Use different matchers for source and target.',
  ],
]

const templates: readonly Row[] = [
  [
    'usual templates',
    inSlack(
      `'{{ range .Alerts }}{{ .Labels.x }}{{ .Annotations.summary }}{{ end }}{{ template "slack.default.text" . }}'`,
    ),
  ],
  ['a template of a file', `${inSlack(`'{{ template "own.title" . }}'`)}templates: [own.tmpl]\n`],
  [
    'a template that is not defined',
    inSlack(`'{{ template "team.title" . }}'`),
    '7:25: this template fails: template "team.title" not defined. Define it with {{ define "team.title" }} in a file listed under templates.',
  ],
  [
    'a template whose name is like that of a built-in file',
    inSlack(`'{{ template "email.html" . }}'`),
    '7:25: this template fails: template "email.html" not defined. Define it with {{ define "email.html" }} in a file listed under templates.',
  ],
  [
    'a template whose folder is missing',
    `${inSlack(`'{{ template "team.title" . }}'`)}templates: [own.tmpl, /nowhere/*.tmpl]\n`,
    expect.stringMatching(
      /not defined. No file matches \/nowhere\/\*.tmpl in templates. Paths are relative to/,
    ) as string,
    expect.stringContaining('no file matches') as string,
  ],
  [
    'a misspelled default template',
    inSlack(`'{{ template "slack.default.txt" . }}'`),
    '7:25: this template fails: template "slack.default.txt" not defined. Did you mean "slack.default.text"?',
  ],
  [
    'an unfinished action',
    inSlack('"{{ .Status"'),
    '7:11: this template fails: unclosed action. The template language is documented at https://pkg.go.dev/text/template.',
  ],
  [
    'a misspelled function',
    inSlack('"x {{ .Status | toUper }}"'),
    '7:27: this template fails: function "toUper" not defined. Did you mean "toUpper"?',
  ],
  [
    'a function of a bridge',
    inSlack('"{{ .Status | markdown }}"'),
    '7:25: this template fails: function "markdown" not defined. It exists only in bridges such as prometheus-webhook-dingtalk. Use the service\'s own markup.',
  ],
  [
    'a function of Helm',
    inSlack('"{{ .Status | coalesce 1 }}"'),
    '7:25: this template fails: function "coalesce" not defined. Use or: {{ or .CommonLabels.team "unknown" }}.',
  ],
  [
    'a function that exists nowhere',
    inSlack('"{{ frobnicate }}"'),
    expect.stringMatching(
      /^7:15: this template fails: function "frobnicate" not defined\. Available functions: add, addDuration, and, append, .* urlquery\.$/,
    ) as string,
  ],
  [
    'a variable of alerting rules',
    inSlack('"{{ $labels.instance }}"'),
    '7:15: this template fails: undefined variable "$labels". It exists only in alerting rules. Use it in one of the rule\'s annotations, then use that annotation here.',
  ],
  [
    'labels outside of an alert',
    inSlack('"{{ .Labels.instance }}"'),
    `7:16: this template fails: can't evaluate field Labels in type template.Data. Write .CommonLabels, or {{ range .Alerts }}{{ .Labels }}{{ end }}.`,
  ],
  [
    'common labels inside of an alert',
    inSlack('"{{ range .Alerts }}{{ .CommonLabels.x }}{{ end }}"'),
    `7:35: this template fails: can't evaluate field CommonLabels in type template.Alert. Inside {{ range }}, write $.CommonLabels.`,
  ],
  [
    'a field in lower case',
    inSlack('"{{ .status }}"'),
    `7:16: this template fails: can't evaluate field status in type template.Data. Did you mean .Status?`,
  ],
  ['a value that only real alerts have', inSlack('"{{ humanizeDuration .CommonAnnotations.age }}"')],
  [
    'a text that needs a firing alert',
    inSlack('"{{ (index .Alerts.Firing 0).Labels }}"', 'send_resolved: true'),
    expect.stringMatching(
      /^7:11: this template fails when all alerts are resolved: .*index out of range\. First check/,
    ) as string,
  ],
  ['a text that needs a firing alert, and is sent only then', inSlack('"{{ (index .Alerts.Firing 0).Labels }}"')],
  [
    'a payload',
    'route: {receiver: a}\nreceivers: [{name: a, webhook_configs: [{url: "http://x", payload: {a: ["{{ nope 1 }}"]}}]}]\n',
    expect.stringMatching(/^2:77: this template fails: function "nope" not defined/) as string,
  ],
  [
    'a subject',
    'route: {receiver: a}\nreceivers: [{name: a, email_configs: [{to: a@b.c, from: a@b.c, smarthost: "b.c:25", headers: {subject: "{{ .X }}"}}]}]\n',
    expect.stringMatching(/^2:109: this template fails: can't evaluate field X/) as string,
  ],
  [
    'a label of a route',
    `${base}  labels: {team: "{{ .X }}"}\n`,
    expect.stringMatching(
      /^4:23: this template fails: can't evaluate field X in type template.Data\. Available fields: /,
    ) as string,
  ],
]

describe.each([
  ['sections', sections],
  ['values', values],
  ['matchers', matchers],
  ['routes', routes],
  ['inhibition rules', rules],
  ['templates', templates],
])('%s', (_, rows) => {
  test.each(rows)('%s', async (_, text, ...expected) => {
    expect(await warningsOf(text)).toEqual(expected)
  })
})

test('a check on another machine does not expect the folders of this one', async () => {
  const file = await scratch.write(
    'am.yml',
    'route: {receiver: a}\nreceivers: [{name: a, webhook_configs: [{url_file: /nowhere/url}, {url_file: nowhere}]}]\n',
  )
  const { warnings } = await loadConfig(file, { mode: 'fallback', clock: new ManualClock(), purpose: 'check' })
  expect(warnings.map(({ column }) => column)).toEqual([78])
})

describe('on call', () => {
  const example = readFileSync(new URL('../../../../test/support/rota-of-routes/config.yml', import.meta.url), 'utf8')
  const check = async (text: string, hasHints = false): Promise<string> => {
    const options = {
      mode: 'fallback',
      clock: new ManualClock(Date.UTC(2026, 5, 15)),
      purpose: 'check',
      hasHints,
    } as const
    const { warnings, parts } = await loadConfig(await scratch.write('am.yml', text), options)
    const all = new Set([...warnings, ...parts.flatMap(({ part }) => part?.warnings ?? [])])
    return [...all].map(({ message }) => message).join('\n')
  }
  const gap = (time: string) => `3 routes take turns here, but none is active from ${time} (Europe/Zurich)`
  const heartbeat = (matcher: string) =>
    `this route escalates the heartbeat {${matcher}} to "second-line", although heartbeats are meant to fire`
  const twice = 'an alert that also matches a later route is escalated twice to the same receiver'
  const expecting = (matcher: string) => `heartbeats: [{name: h, matchers: [${matcher}], expect_every: 5m}]\n`

  // biome-ignore format: a table
  test.each<[string, string | RegExp, string, string]>([
    ['a rota of routes', '', '', ''],
    ['a shift that is too short', '7d', '6d23h', gap('2026-06-29 08:00 to 2026-06-29 09:00')],
    ['a day that no one takes', 'week-b, b-for-a', 'week-b', gap('2027-01-20 09:00 to 2027-01-21 09:00')],
    ['a rota that ends', /INTERVAL=3/g, '$&;UNTIL=20270501', gap('2027-05-03 09:00 on')],
    ['a day that two take', 'mute_time_intervals: [b-for-a],', '', twice],
    ['a child route, which is always active', '[week-b, b-for-a]', '$&, routes: [{matchers: [a=b]}]', `${twice}\n${twice}`],
    ['a Watchdog that inherits the steps', ', escalate: []', '', heartbeat('alertname="Watchdog"')],
    ['a Watchdog that goes on to the rota', 'escalate: []', '$&, continue: true', heartbeat('alertname="Watchdog"')],
    ['a heartbeat without a route', '', expecting('job=backup'), heartbeat('job="backup"')],
    ['a heartbeat with a safe route', '', expecting('alertname=Watchdog'), ''],
  ])('%s', async (_, from, to, expected) => {
    expect(await check(example.replace(from, to))).toBe(expected)
  })

  // biome-ignore format: a table
  test.each<[string, RegExp, string, string]>([
    ['one remaining shift', /^.*receiver: on-call-[bc], active.*\n/gm, '', 'this is the only shift here, and it is not active from 2026-06-15'],
    ['time intervals on the parent of the shifts', /(?<=escalate: \[\] \}\n)(?:.*\n){4}/, '    - { mute_time_intervals: [b-for-a], routes: [{ matchers: [a=b] }] }\n', 'the child routes do not inherit these mute_time_intervals'],
  ])('a hint about %s', async (_, from, to, expected) => {
    expect(await check(example.replace(from, to), true)).toContain(expected)
  })

  test.each([
    ['mute_time_intervals', ''],
    ['active_time_intervals', twice],
  ])('a part with a day route, and one with the day in %s', async (key, expected) => {
    const paging = 'receiver: b, escalate: [{after: 1m, receiver: b}]'
    await scratch.write(
      'part.yml',
      `routes: [{${paging}, active_time_intervals: [day], continue: true}, {${paging}, ${key}: [day]}]
receivers: [{name: b, webhook_configs: [{url: 'http://h'}]}]
time_intervals: [{name: day, time_intervals: [{times: [{start_time: '08:00', end_time: '18:00'}]}]}]`,
    )
    expect(await check(`${base}include: part.yml`)).toBe(expected)
  })
})

test.each([
  ['team=db severity=critical', 'warning', 'write team="db", severity="critical"'],
  ['team=“db”', 'hint', 'Write team="db", with straight quotes.'],
  ['team="db*"', 'hint', 'write team=~"db.*"'],
])('the matcher %s gets a %s', async (matcher, severity, hint) => {
  const file = await scratch.write('am.yml', `${base}  routes: [{matchers: ['${matcher}']}]\n`)
  const { warnings } = await loadConfig(file, {
    mode: 'fallback',
    clock: new ManualClock(),
    purpose: 'check',
    hasHints: true,
  })
  expect(warnings).toMatchObject([{ severity, hint: expect.stringContaining(hint) }])
})

describe('a wrong indentation', () => {
  const remarksOn = async (text: string) => (await warningsOf(text)).filter((each) => !each.includes('is deprecated'))

  test.each([
    ['{source_matchers: [alertname=NodeDown]}, {target_matchers: [a=b], equal: [node]}', /^4:17: .* every other alert/],
    ['{target_matchers: [a=b]}, {source_match: {alertname: NodeDown}, equal: []}', /^4:43: .* every other alert/],
    ['{source_matchers: [a=b], target_matchers: [a=c]}, {equal: [node]}', /^4:67: .* inhibits nothing/],
  ])('of the inhibition rules %s gets a hint in the log', async (rules, hint) => {
    expect(await remarksOn(`${base}inhibit_rules: [${rules}]`)).toEqual([expect.stringMatching(hint)])
  })

  test.each([
    '{target_matchers: [a=b]}',
    '{source_matchers: [a=b], equal: [node]}',
    '{source_matchers: [a=b], target_matchers: [alertname=~".*"]}',
  ])('is not assumed for the inhibition rule %s', async (rule) => {
    expect(await remarksOn(`${base}inhibit_rules: [${rule}]`)).toEqual([])
  })

  test.each([
    ['match_re: {team: db, continue: true}', /^4:34: continue is inside match_re, .* matches only alerts with/],
    ['match: {team: db, receiver: a}', /^4:31: receiver is inside match, /],
    ['match: {team: db, group_wait: 1m}', /^4:31: group_wait is inside match, /],
    ['labels: {team: db, continue: true}', /^4:32: continue is inside labels, .* does not apply/],
  ])('of the route %s gets a hint in the log', async (route, hint) => {
    expect(await remarksOn(`${base}  routes: [{${route}}]`)).toEqual([expect.stringMatching(hint)])
  })

  test.each([
    'match: {receiver: a}, receiver: a',
    'match: {receiver: otlp}',
    'match: {alertname: TocsinDeadLetters, receiver: a}',
    'match: {repeat_interval: 1h}, repeat_interval: 1h',
    'match_re: {repeat_interval: .+}',
  ])('is not assumed for the route %s', async (route) => {
    expect(await remarksOn(`${base}  routes: [{${route}}]`)).toEqual([])
  })
})

describe('a file that was saved from the status', () => {
  const options = { mode: 'fallback', clock: new ManualClock() } as const

  test.each([
    ["slack_configs: [{api_url: 'https://h/key'}]", 'this value is'],
    ["webhook_configs: [{url: 'https://h/key', payload: {api_key: abcdef}}]", 'this value and 1 more are'],
    ["telegram_configs: [{bot_token: '1:a', chat_id: 1}]", 'this value is'],
  ])('gets a warning for %s', async (receiver, values) => {
    const file = await scratch.write('am.yml', `route: {receiver: a}\nreceivers: [{name: a, ${receiver}}]`)
    const { original, textWithoutSecrets } = await loadConfig(file, options)
    for (const text of [original(), textWithoutSecrets()]) {
      const { warnings } = await loadConfig(await scratch.write('saved.yml', text), options)
      expect(warnings).toMatchObject([{ severity: 'warning', message: expect.stringContaining(`${values} <secret>`) }])
    }
  })

  test('is not assumed for a comment or a message that has the word', async () => {
    expect(await warningsOf(inSlack("'kubectl get secret <secret>'", '# token: <secret>'))).toEqual([])
  })
})

test.each([
  ['"job"', '(stringSlice "job")'],
  ['"job" "instance"', '(stringSlice "job" "instance")'],
  ['.Status', '(stringSlice "job" "instance")'],
])('.Remove %s gets the list that it needs', async (names, list) => {
  const warningsFor = (args: string) => warningsOf(inSlack(`'{{ .CommonLabels.Remove ${args} }}'`))
  expect(await warningsFor(names)).toEqual([expect.stringContaining(`.Remove ${list}`)])
  expect(await warningsFor(list)).toEqual([])
})

test('addDuration with swapped arguments gets a warning, but a duration that the sample lacks does not', async () => {
  const warningsFor = (args: string) => warningsOf(inSlack(`'{{ range .Alerts }}{{ addDuration ${args} }}{{ end }}'`))
  expect(await warningsFor('.StartsAt "-30m"')).toEqual([expect.stringContaining('addDuration "-30m" .StartsAt')])
  expect(await warningsFor('.Annotations.window .StartsAt')).toEqual([])
})

describe('mistakes that would show only at night', () => {
  async function hintsOf(text: string): Promise<readonly string[]> {
    const options = { mode: 'fallback', clock: new ManualClock(), purpose: 'check', hasHints: true } as const
    const { warnings } = await loadConfig(await scratch.write('am.yml', text), options)
    return warnings.map(({ severity, message, hint }) => `${severity}: ${message}. ${hint}`)
  }

  test.each([
    ['matchers: [namespace=~"shop-*"]', 'namespace=~"shop-.*"'],
    ['matchers: [job!~"node_*|db-*"]', 'job!~"node_.*|db-.*"'],
    ['match_re: {namespace: shop-*}', 'namespace=~"shop-.*"'],
  ])('a wildcard of the shell in %s', async (route, meant) => {
    expect(await hintsOf(`${base}  routes: [{${route}}]`)).toContainEqual(expect.stringContaining(`write ${meant}.`))
  })

  test.each([
    ['team==db', 'Did you mean team="db"? As written, this means team="=db".'],
    ['team===db', 'Did you mean team="db"?'],
    ['team!==db', 'Did you mean team!="db"?'],
    ['team=!db', 'Did you mean team!="db"?'],
    ['team!=~db.*', 'Did you mean team!~"db.*"?'],
    ['{env="a==b", team==db}', 'Did you mean env="a==b", team="db"?'],
    ['team==db && env==prod', 'Did you mean team="db", env="prod"?'],
    ['team=db or team=web', 'Did you mean team=~"db|web"?'],
    ['team=db or web', 'Did you mean team=~"db|web"?'],
    ['team=db || env=prod', 'use a separate route or rule'],
    ['code>=500', 'cannot compare numbers'],
    ['query=a==b', 'Write query="a==b".'],
  ])('the operator in %s', async (matcher, hint) => {
    expect(await hintsOf(`${base}  routes: [{matchers: ['${matcher}']}]`)).toContainEqual(expect.stringContaining(hint))
  })

  test.each([
    '  routes: [{match: {severity: critical|warning}}]',
    'inhibit_rules: [{source_match: {severity: critical|warning}, target_matchers: [a=b], equal: [c]}]',
    'inhibit_rules: [{target_match: {severity: critical|warning}, source_matchers: [a=b], equal: [c]}]',
  ])('a pattern in %s', async (lines) => {
    const hint = expect.stringMatching(/^hint: .* write severity=~"critical\|warning"\. .* under matchers/)
    expect(await hintsOf(base + lines)).toContainEqual(hint)
  })

  test('alternatives get one piece of advice', async () => {
    const hints = await hintsOf(`${base}  routes: [{matchers: ['team=db || team=web']}]`)
    expect(hints).toEqual([expect.stringContaining('Did you mean team=~"db|web"?')])
  })

  test.each([
    ['{{ range .Alerts }}a', 'An {{ end }} is probably missing'],
    ['{{ if .A }}{{ if .B }}a{{ else }}b{{ else }}c{{ end }}', 'add an {{ end }} before it'],
  ])('a missing end in %s', async (text, hint) => {
    expect(await hintsOf(inSlack(`'${text}'`))).toEqual([expect.stringContaining(hint)])
  })

  test('a missing end before the next define', async () => {
    await scratch.write('end.tmpl', '{{ define "a" }}{{ if .A }}a{{ end }}\n{{ define "b" }}b{{ end }}')
    await expect(hintsOf(`${base}templates: [end.tmpl]`)).rejects.toThrow(/end.tmpl:2:.*An \{\{ end \}\} is probably/s)
  })

  test.each(['shop-.*', '[a-z_-]*', 'a[_*]', '[[:alpha:]_*]', 'a-\\\\*', '\\\\Qa-*\\\\E', '(a-)*', 'ab*'])(
    'no hint for the pattern %s',
    async (pattern) => {
      expect(await hintsOf(`${base}  routes: [{matchers: ['a=~"${pattern}"']}]`)).toEqual([])
    },
  )

  const night = "times: [{start_time: '00:00', end_time: '07:00'}]"
  test.each([
    ['Asia/Tokyo', night, 1],
    ['Europe/London', night, 1],
    ['Asia/Tokyo', 'weekdays: [sunday]}, {weekdays: [saturday]', 1],
    ['Asia/Tokyo', `${night}, location: UTC`, 0],
    ['Asia/Tokyo', "times: [{start_time: '00:00', end_time: '24:00'}]", 0],
    ['Etc/UTC', night, 0],
    ['null', night, 0],
  ])('the time zone %s and the interval {%s} get %s hints', async (zone, interval, count) => {
    const text = `${base}global: {time_zone: ${zone}}\ntime_intervals: [{name: n, time_intervals: [{${interval}}]}]`
    const hint = expect.stringMatching(`^hint: .*"n" is in UTC.* Add location: ${zone} `)
    expect(await hintsOf(text)).toEqual(Array(count).fill(hint))
  })

  test.each([
    ['mute_time_intervals: [night]', '', 'webhook', 1],
    ['active_time_intervals: [night]', '', 'webhook', 1],
    ['mute_time_intervals: [night], receiver: rota', '', 'webhook', 1],
    ['', '', 'webhook', 0],
    ['mute_time_intervals: [night]', '', 'silent', 0],
    ['mute_time_intervals: [night]', '', 'pagerduty', 0],
    ['mute_time_intervals: [night], notify_resolved_when_muted: true', '', 'webhook', 0],
    ['mute_time_intervals: [night]', 'notify_resolved_when_muted: false,', 'webhook', 0],
  ])('a route with {%s} below {%s} to a %s gets %s hints about missed resolutions', async (own, root, name, count) => {
    const text = `
route: {receiver: ${name}, ${root} routes: [{matchers: [a=b], ${own}}]}
receivers:
  - {name: webhook, webhook_configs: [{url: 'http://h'}]}
  - {name: silent, webhook_configs: [{url: 'http://h', send_resolved: false}]}
  - {name: pagerduty, pagerduty_configs: [{routing_key: k}]}
  - {name: rota, rota: {rotations: [{from: '2026-01-05 12:00', every: 1h, receivers: [pagerduty, webhook]}]}}
time_intervals: [{name: night, time_intervals: [{${night}}]}]`
    const about = (found: readonly string[]) => found.filter((each) => each.includes('is not told'))
    const hint = expect.stringMatching(/^hint: .*"webhook".*notify_resolved_when_muted: true/)
    expect(about(await hintsOf(text))).toEqual(Array(count).fill(hint))
    expect(about(await warningsOf(text))).toEqual([])
  })

  test.each([
    ['smtp_smarthost: smtp.office365.com:587, smtp_auth_username: a, smtp_auth_password: p', '', 1],
    ['smtp_auth_username: a', "smarthost: 'SMTP.Office365.com:587', auth_password_file: /dev/null", 1],
    ['smtp_smarthost: smtp.office365.com:25', '', 0],
    ['smtp_smarthost: mail.example.org:587, smtp_auth_username: a, smtp_auth_password: p', '', 0],
    [
      'smtp_smarthost: smtp.office365.com:587, smtp_auth_username: a, smtp_auth_password: p',
      "auth_xoauth2: {client_id: i, client_secret: s, token_url: 'https://h'}",
      0,
    ],
  ])('mails with {%s} and {%s} get %s hints about Exchange Online', async (globals, own, count) => {
    const text = `global: {smtp_from: a@example.org, ${globals}}
route: {receiver: a}
receivers: [{name: a, email_configs: [{to: b@example.org, ${own}}, {to: c@example.org, ${own}}]}]`
    const about = (found: readonly string[]) => found.filter((each) => each.includes('Microsoft'))
    expect(about(await hintsOf(text))).toEqual(Array(count).fill(expect.stringMatching(/^hint: .*auth_xoauth2/)))
    expect(about(await warningsOf(text))).toEqual([])
  })

  describe('a route to a receiver without integrations', () => {
    const pager = "{name: pager, webhook_configs: [{url: 'http://h'}]}"
    const withRoutes = (routes: string, { root = '', receiver = pager } = {}) => `
route: {receiver: pager, ${root} routes: [${routes}]}
receivers: [${receiver}, {name: 'null'}]
time_intervals: [{name: night, time_intervals: [{${night}}]}, {name: sunday, time_intervals: [{weekdays: [sunday]}]}]`
    const discard = (more: string) => `{matchers: [severity=info], receiver: 'null', ${more}}`
    const atNight = 'active_time_intervals: [night]'
    const escalate = 'escalate: [{after: 5m, receiver: pager}]'
    const about = (hints: readonly string[]) => hints.filter((hint) => hint.includes('discards its alerts'))

    test.each([atNight, 'mute_time_intervals: [night]', `${atNight}, mute_time_intervals: [sunday]`])(
      'with %s gets a hint, also at a load',
      async (intervals) => {
        const text = withRoutes(discard(intervals))
        expect(about(await hintsOf(text))).toEqual([
          expect.stringMatching(/^hint: .*at all times.* Replace this route/),
        ])
        expect(about(await warningsOf(text))).toHaveLength(1)
      },
    )

    test('gets the hint although it inherits steps, which it never reaches', async () => {
      expect(about(await hintsOf(withRoutes(discard(atNight), { root: `${escalate},` })))).toHaveLength(1)
    })

    test.each([
      ['has no time intervals', withRoutes(discard(''))],
      ['continues', withRoutes(discard(`${atNight}, continue: true`))],
      ['has children', withRoutes(discard(`${atNight}, routes: [{matchers: [team=db], receiver: pager}]`))],
      ['is in a trial', withRoutes(discard(atNight), { receiver: '{name: pager}' })],
      [
        'covers the gap after a shift',
        withRoutes(`{matchers: [severity=info], mute_time_intervals: [night], continue: true}, ${discard(atNight)}`),
      ],
    ])('gets no hint if it %s', async (_, text) => {
      expect(about(await hintsOf(text))).toEqual([])
    })
  })

  test.each([
    ['23:59', 1],
    ['24:00', 0],
    ['23:00', 0],
  ])('time ranges that end at %s get %s hints', async (end, count) => {
    const evening = `{times: [{start_time: '22:00', end_time: '${end}'}]}`
    const text = `${base}time_intervals: [{name: n, time_intervals: [${evening}, ${evening}]}]`
    expect(await hintsOf(text)).toEqual(Array(count).fill(expect.stringMatching(/^hint: .*"n" ends at 23:59.*24:00/)))
  })

  test.each([
    ['severity=error', 'severity=critical', 1],
    ['severity=~info|warning', 'severity=~error|critical', 1],
    ['severity=critical', 'severity=error', 0],
    ['severity=page', 'severity=critical', 0],
    ['severity=minor', 'severity=warning', 0],
    ['severity=Minor', 'severity=Warning', 0],
    ['severity=warning', 'severity=minor', 0],
    ['severity=minor', 'severity=major', 1],
    ['severity=info', 'severity=warning', 1],
    ['severity=~info|critical', 'severity=warning', 0],
    ['severity=maintenance', 'severity=critical', 0],
    ['severity=info, alertname=Maintenance', 'severity=critical', 0],
    ['severity=warning', 'severity=critical, alertname=TargetDown', 0],
    ['severity!=critical', 'severity=critical', 0],
  ])('%s inhibits %s: %s hints', async (source, target, count) => {
    const text = `${base}inhibit_rules: [{source_matchers: [${source}], target_matchers: [${target}], equal: [instance]}]`
    expect(await hintsOf(text)).toEqual(Array(count).fill(expect.stringMatching(/^hint: .* Swap the source/)))
  })

  test.each([
    ['hush', 'warning', 'is next to the configuration'],
    ['hushed/password', 'hint', 'is next to the configuration'],
    ['hush-hush', 'warning', 'is not next to the configuration'],
  ])('the password file %s is not in the working directory', async (path, severity, place) => {
    mkdirSync(`${scratch.path}/hushed`, { recursive: true })
    for (const name of ['hush', 'hushed/password']) await scratch.write(name, 'secret')
    const found = await hintsOf(`${base}global: {smtp_auth_password_file: ${path}}`)
    expect(found).toEqual([expect.stringMatching(`^${severity}: cannot read the file: .* ${place}`)])
    expect(found[0]).toContain(`working directory (${process.cwd()})`)
    expect(found[0]).not.toContain('hush')
  })

  const linked = (text: string): string => text.replace('name: a', '$&\n  acknowledge_links: true')

  test("one's own template without the acknowledge link gets the line that mends it", async () => {
    const [hint = '', ...others] = await hintsOf(linked(inSlack("'{{ .CommonLabels.alertname }}'")))
    expect([hint, others]).toEqual([expect.stringMatching(/^hint: .* have no acknowledgement link/), []])
    const line = hint.split('Add this to its text: ')[1]
    expect(await hintsOf(linked(inSlack(`'{{ .CommonLabels.alertname }} ${line}'`)))).toEqual([])
  })

  test.each([
    [", html: '<p>{{ .Status }}</p>'", 1],
    ['', 0],
  ])('a mail with acknowledge links and the options "%s" gets %s hints', async (options, count) => {
    const text = inEmail(`to: t@x${options}`).replace('name: a', '$&, acknowledge_links: true')
    expect(await hintsOf(text)).toHaveLength(count)
  })

  test.each([
    ['24h', [expect.stringMatching(/^hint: this route is active for at most 8h .* may never be sent/)]],
    ['1h', []],
  ])('office hours with a group_interval of %s', async (interval, hints) => {
    const office = "time_intervals: [{name: o, time_intervals: [{times: [{start_time: '09:00', end_time: '17:00'}]}]}]"
    const route = `{matchers: [a=b], active_time_intervals: [o], group_interval: ${interval}, repeat_interval: 48h}`
    expect(await hintsOf(`${base}  routes: [${route}]\n${office}`)).toEqual(hints)
  })
})

test('the checks of templates look at each receiver a fixed number of times', async () => {
  using rangeOf = vi.spyOn(DecodeContext.prototype, 'rangeOf')
  const callsFor = async (count: number): Promise<number> => {
    const receivers = Array.from(
      { length: count },
      (_, index) => `- {name: r${index}, slack_configs: [{api_url: 'http://h', text: '${index} {{ .Status }}'}]}\n`,
    )
    const file = await scratch.write('am.yml', `route: {receiver: r0}\nreceivers:\n${receivers.join('')}`)
    rangeOf.mockClear()
    await loadConfig(file, { mode: 'fallback', clock: new ManualClock(), purpose: 'check', hasHints: true })
    return rangeOf.mock.calls.length
  }
  expect(await callsFor(100)).toBeLessThanOrEqual(10 * (await callsFor(10)))
})
