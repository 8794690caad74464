// The mistakes that people make most often, and the messages that they get. Read the messages as someone who sees
// Tocsin for the first time.

import { describe, expect, test } from 'vitest'
import { parseConfig } from '../../../../test/support/parse-config.ts'
import { ConfigError } from '../../../platform/schema/config-error.ts'

const base = 'route: {receiver: a}\nreceivers:\n- name: a\n'
const slack = (lines: string): string => `${base}  slack_configs:\n  - api_url: http://x.example\n    ${lines}\n`
const webhook = (lines: string): string => `${base}  webhook_configs:\n  - ${lines}\n`
const root = (lines: string): string => `receivers: [{name: a}]\nroute:\n  receiver: a\n  ${lines}\n`
const top = (lines: string): string => `${base}${lines}\n`
const global = (lines: string): string => `global:\n  ${lines}\n${base}`
const receiver = (lines: string): string => `${base}  ${lines}\n`
const interval = (lines: string): string => `${base}time_intervals:\n- name: nights\n  time_intervals:\n  - ${lines}\n`
const fence =
  'this line is the fence of a Markdown code block, and not YAML. Remove the fences, and anything outside them. If the backticks belong to a message, indent them like its text.'

/**
 * The name of a mistake, a file with it, and its errors as `line:column: message. Hint.`, with the corrected line if
 * there is one.
 */
type Row = readonly [mistake: string, text: string, ...errors: string[]]

const mistakes: Readonly<Record<string, readonly Row[]>> = {
  'files that were pasted from Markdown': [
    ['a fence around the file', `\`\`\`yaml\n${base}\`\`\`\n`, `1:1: ${fence}`],
    ['a fence, and a template without quotes', `${slack('text: {{ .Status }}')}\`\`\`\n`, `7:1: ${fence}`],
  ],
  'files that another program should have rendered': [
    [
      'a value of Helm',
      global('slack_api_url: {{ .Values.slack }}'),
      '2:18: this file is a Helm template that was not rendered. Check the output of helm template instead.',
    ],
    [
      'a condition of Helm',
      'route:\n  receiver: a\n  {{- if .Values.x }}\n  group_by: [a]\n  {{- end }}\nreceivers: [{name: a}]\n',
      '3:3: this file is a Helm template that was not rendered. Check the output of helm template instead.',
    ],
    [
      'a function of Helm',
      'route:\n{{- toYaml .Values.route | nindent 2 }}\nreceivers: [{name: a}]\n',
      '2:1: this file is a Helm template that was not rendered. Check the output of helm template instead.',
    ],
    [
      'a Helm value in quotes',
      global('slack_api_url: "{{ .Values.slack }}"'),
      '2:19: this file is a Helm template that was not rendered. Check the output of helm template instead.',
    ],
    [
      'a condition of Jinja',
      'route: {receiver: a}\n{% if slack %}\nreceivers: [{name: a}]\n{% endif %}\n',
      '2:1: this file is a Jinja template that was not rendered. Check the file that Ansible or Salt writes instead.',
    ],
    [
      'a variable of Jinja',
      global('slack_api_url: {{ slack_url }}'),
      '2:18: this file is a template that was not rendered. Check the file that Helm, Ansible or another program generates from it instead.',
    ],
    [
      'an expression of ERB',
      global('slack_api_url: <%= @slack_url %>'),
      '2:18: this file is an ERB template that was not rendered. Check the file that Puppet or Chef writes instead.',
    ],
    [
      'a variable of Terraform',
      global('slack_api_url: ${var.slack_url}'),
      '2:18: this file is a Terraform template that was not rendered. Check the file that Terraform writes instead.',
    ],
    [
      'a function of consul-template',
      global('slack_api_url: {{ key "slack/url" }}'),
      '2:18: this file is a template that was not rendered. Check the file that Helm, Ansible or another program generates from it instead.',
    ],
  ],
  'a typo beside a template that lists the values of labels': [
    ...[
      `'{{ with .GroupLabels }}{{ .Values | join " " }}{{ end }}'`,
      `'It''s {{ .Values | join " " }}'`,
      `"\\"{{ .Values | join \\" \\" }}"`,
      `&title '{{ .Values | join " " }}'`,
      `|\n      {{ .Values | join " " }}`,
    ].map(
      (title): Row => [
        title,
        slack(`chanel: a\n    title: ${title}`),
        expect.stringMatching(/^6:5: .*Did you mean "channel"/),
      ],
    ),
  ],
  'advice that must fit the mistake': [
    [
      'a backslash in double quotes',
      root('routes: [{match_re: {code: "5\\d+"}}]'),
      expect.stringContaining(String.raw`write each backslash twice, as in "\\d+"`),
    ],
    [
      'matchers in braces without quotes',
      root('routes: [{matchers: [{team="db", env="prod"}]}]'),
      expect.stringContaining(`Write '{team="db", env="prod"}'.`),
    ],
    [
      'Content-Type among the headers',
      webhook('{url: "http://h", http_config: {http_headers: {content-type: {values: [text/plain]}}}}'),
      expect.stringContaining('set content_type next to url'),
    ],
    ...[
      ['team == "db"', 'team="db"'],
      ['team="db" && env="prod"', 'team="db", env="prod"'],
      ['team<>db', 'team!="db"'],
      ['team~="db.*"', 'team=~"db.*"'],
      ['team="db" || team="web"', 'team=~"db|web"'],
    ].map(
      ([typed = '', meant]): Row => [
        typed,
        root(`routes: [{matchers: ['${typed}']}]`),
        expect.stringContaining(`Did you mean ${meant}?`),
      ],
    ),
  ],
  'files that are not a configuration': [
    [
      'a Secret',
      'apiVersion: v1\nkind: Secret\nmetadata:\n  name: alertmanager-main\nstringData:\n  alertmanager.yaml: |\n    route: {receiver: a}\n',
      `6:3: this is a Kubernetes Secret, which contains a configuration. Put the contents of alertmanager.yaml in a separate file: kubectl get secret alertmanager-main -o jsonpath='{.data.alertmanager\\.yaml}' | base64 -d`,
    ],
    [
      'a ConfigMap',
      'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  namespace: monitoring\n  name: am\ndata:\n  config.yml: |-\n    route: {receiver: a}\n',
      `7:3: this is a Kubernetes ConfigMap, which contains a configuration. Put the contents of config.yml in a separate file: kubectl get configmap am -o jsonpath='{.data.config\\.yml}'`,
    ],
    [
      'an AlertmanagerConfig',
      'apiVersion: monitoring.coreos.com/v1alpha1\nkind: AlertmanagerConfig\nmetadata: {name: a}\nspec:\n  route: {receiver: a}\n',
      '2:1: this is an AlertmanagerConfig, which only the Prometheus Operator reads. Check the configuration that the Operator generates from it. It is in the Secret alertmanager-NAME-generated.',
    ],
    [
      'a PrometheusRule',
      'apiVersion: monitoring.coreos.com/v1\nkind: PrometheusRule\nmetadata: {name: a}\nspec: {groups: []}\n',
      '2:1: this is a Kubernetes PrometheusRule. This file is for Kubernetes. Tocsin needs its own file, with a route and receivers.',
    ],
    [
      'the configuration of Prometheus',
      'global:\n  scrape_interval: 15s\nalerting: {}\nscrape_configs: []\n',
      '4:1: this is the configuration of Prometheus. This file is for Prometheus. Tocsin needs its own file, with a route and receivers.',
    ],
    [
      'alerting rules',
      'groups:\n- name: a\n  rules: []\n',
      '1:1: this is a file of alerting rules. This file is for Prometheus: add it to rule_files in prometheus.yml. Tocsin needs its own file, with a route and receivers.',
    ],
    [
      'a web configuration',
      'basic_auth_users:\n  admin: x\n',
      '1:1: this is a web configuration. Pass it as --web.config.file.',
    ],
    [
      'a configuration of Mimir',
      'template_files: {}\nalertmanager_config: |\n  route: {receiver: a}\n',
      '2:1: this is a configuration for Mimir or Cortex, which contains one for Tocsin. Put the contents of alertmanager_config in a separate file.',
    ],
    [
      'the values of a chart',
      'alertmanager:\n  config:\n    route: {receiver: a}\n',
      '1:1: these are the values of a Helm chart. Put the alertmanager.config section in a separate file.',
    ],
    [
      'a provisioning file of Grafana',
      'apiVersion: 1\ncontactPoints: []\n',
      '2:1: this is a provisioning file of Grafana. This file is for Grafana. Tocsin needs its own file, with a route and receivers.',
    ],
    [
      'a Docker Compose file',
      'services:\n  tocsin: {image: tocsin}\n',
      '1:1: this is a Docker Compose file. This file is for Docker Compose. Tocsin needs its own file, with a route and receivers.',
    ],
    ['an empty file', '', '1:1: the file is empty. Add at least a route and a receiver.'],
    [
      'another file',
      'hello: world\n',
      '1:1: unknown key "hello" in the configuration. Known keys: include, global, route, inhibit_rules, receivers, templates, mute_time_intervals, time_intervals, heartbeats, outbound_heartbeat, silence_defaults, silence_events, acknowledgement_defaults, tracing, event_recorder.',
      '1:1: there is no route. Add a route with a receiver.',
    ],
  ],
  'templates without quotes': [
    [
      'a template',
      slack('title: {{ .Status | toUpper }}'),
      `6:12: this template has no quotes, so YAML reads its braces as a mapping. Put the whole value in quotes.\n    title: '{{ .Status | toUpper }}'`,
    ],
    [
      'two templates',
      slack('title: {{ .Status }}\n    text: {{ range .Alerts }}{{ .Annotations.summary }}{{ end }}'),
      `6:12: this template has no quotes, so YAML reads its braces as a mapping. Put the whole value in quotes.\n    title: '{{ .Status }}'`,
      `7:11: this template has no quotes, so YAML reads its braces as a mapping. Put the whole value in quotes.\n    text: '{{ range .Alerts }}{{ .Annotations.summary }}{{ end }}'`,
    ],
    [
      'a template with single quotes and a comment',
      slack(`title: {{ .Status }} it's # here`),
      `6:12: this template has no quotes, so YAML reads its braces as a mapping. Put the whole value in quotes.\n    title: '{{ .Status }} it''s'`,
    ],
    [
      'a template over several lines',
      slack('text: {{ range .Alerts }}\n      {{ .Annotations.summary }}\n      {{ end }}'),
      '6:11: this template has no quotes, so YAML reads its braces as a mapping. Write text: | here, and put the template on the lines below.',
    ],
    [
      'a template in a secret',
      webhook('url: {{ .CommonLabels.url }}'),
      '5:10: this template has no quotes, so YAML reads its braces as a mapping. Put the whole value in quotes.',
    ],
    [
      'a template and another mistake',
      slack('title: {{ .Status }}\n    chanel: x'),
      `6:12: this template has no quotes, so YAML reads its braces as a mapping. Put the whole value in quotes.\n    title: '{{ .Status }}'`,
      '7:5: unknown key "chanel" in a slack integration. Did you mean "channel"?',
    ],
    [
      'a template with a colon',
      slack('title: Alert: {{ .Status }}'),
      '6:12: YAML: a text that contains a colon and a blank needs quotes. Put the whole value in quotes.',
    ],
  ],
  'environment variables': [
    [
      'in braces',
      global('slack_api_url: ${SLACK_URL}'),
      '2:18: environment variables, such as SLACK_URL, are not expanded. Start with --config.expand-env. Or put the value in a file, and use the key ending in _file.',
    ],
    [
      'with a default',
      global('slack_api_url: ${SLACK_URL:-http://x.example/hunter2}'),
      '2:18: environment variables, such as SLACK_URL, are not expanded. Start with --config.expand-env. Or put the value in a file, and use the key ending in _file.',
    ],
    [
      'without braces',
      webhook('url: $HOOK'),
      '5:10: environment variables, such as HOOK, are not expanded. Write ${HOOK}, and start with --config.expand-env. Or put the value in a file, and use the key ending in _file.',
    ],
    [
      'of Kubernetes',
      webhook('url: $(HOOK)'),
      '5:10: environment variables, such as HOOK, are not expanded. Write ${HOOK}, and start with --config.expand-env. Or put the value in a file, and use the key ending in _file.',
    ],
    [
      'in several values, beside another mistake',
      `${base}  telegram_configs:\n  - chat_id: \${CHAT}\n    bot_token: \${TOKEN}\n    mesage: x\n  webhook_configs:\n  - url: "\${HOOK}"\n`,
      '5:14: environment variables, such as CHAT, are not expanded. Start with --config.expand-env. Or put the value in a file, and use the key ending in _file.',
      '7:5: unknown key "mesage" in a telegram integration. Did you mean "message"?',
    ],
  ],
  'keys from elsewhere': [
    [
      'HipChat',
      receiver('hipchat_configs: [{room_id: 1}]'),
      '4:3: unknown key "hipchat_configs" in a receiver. HipChat was shut down in 2019. Remove it.',
    ],
    [
      'HipChat in global',
      global('hipchat_auth_token: x'),
      '2:3: unknown key "hipchat_auth_token" in global. HipChat was shut down in 2019. Remove it.',
    ],
    [
      'teams of Opsgenie',
      receiver('opsgenie_configs: [{api_key: x, teams: ops}]'),
      '4:35: unknown key "teams" in an opsgenie integration. Use responders: responders: [{type: team, name: …}].',
    ],
    [
      'a subject',
      `global: {smtp_smarthost: "localhost:25", smtp_from: a@example.org}\n${base}  email_configs: [{to: b@example.org, subject: x, body: y}]\n`,
      '5:39: unknown key "subject" in an email. Set it as a header: headers: {Subject: …}.',
      '5:51: unknown key "body" in an email. Use html, or text for plain text.',
    ],
    [
      'an integration at the top level',
      top('slack_configs: [{channel: x}]'),
      '4:1: unknown key "slack_configs" in the configuration. It belongs in a receiver. Check the indentation.',
    ],
    [
      'a key of a route at the top level',
      top('group_by: [a]'),
      '4:1: unknown key "group_by" in the configuration. It belongs in a route. Check the indentation.',
    ],
    [
      'a key of a route in global',
      global('group_wait: 5s'),
      '2:3: unknown key "group_wait" in global. It belongs in a route. Check the indentation.',
    ],
    [
      'a key of global in a receiver',
      receiver('slack_api_url: http://x.example'),
      '4:3: unknown key "slack_api_url" in a receiver. It belongs in global. Check the indentation.',
    ],
    [
      'a key of an integration in a receiver',
      receiver('webhook_url: http://x.example'),
      '4:3: unknown key "webhook_url" in a receiver. It belongs in an integration entry, such as one in slack_configs or webhook_configs. Check the indentation.',
    ],
    [
      'a no-break space after a colon',
      `${base}  webhook_configs:\n  - url:\u00a0http://x.example\n`,
      expect.stringMatching(/^5:9: this is a no-break space \(U\+00A0\)/),
    ],
    [
      'a no-break space as indentation',
      'route:\n\u00a0\u00a0receiver: a\nreceivers: [{name: a}]\n',
      '1:1: there is no route. Add a route with a receiver.',
      expect.stringMatching(/^2:1: this is a no-break space \(U\+00A0\)/),
    ],
    [
      'a service without an integration',
      receiver('googlechat_configs: [{url: http://x.example}]'),
      '4:3: unknown key "googlechat_configs" in a receiver. Use webhook_configs, which needs no bridge for this service: copy Tocsin\'s config/examples/google-chat.yml.',
    ],
    [
      'the URL of a Slack webhook',
      receiver('slack_configs: [{webhook_url: http://x.example}]'),
      '4:20: unknown key "webhook_url" in a slack integration. Use api_url.',
    ],
    [
      'the headers of a webhook',
      webhook('url: http://x.example\n    headers: {X-Key: x}'),
      '6:5: unknown key "headers" in a webhook. Use http_headers under http_config: http_config: {http_headers: {X-Name: {values: [value]}}}.',
    ],
    [
      'a password in a webhook',
      webhook('url: http://x.example\n    basic_auth: {username: u}'),
      '6:5: unknown key "basic_auth" in a webhook. Put it under http_config: http_config: {basic_auth: …}.',
    ],
    [
      'TLS options in http_config',
      webhook('url: http://x.example\n    http_config: {insecure_skip_verify: true}'),
      '6:19: unknown key "insecure_skip_verify" in http_config. Put it under tls_config: tls_config: {insecure_skip_verify: true}.',
    ],
    [
      'a label in a route',
      root('routes: [{severity: critical}]'),
      '4:13: unknown key "severity" in a route. Write a matcher: matchers: [severity="critical"].',
    ],
    [
      'the external URL',
      global('external_url: http://x.example'),
      '2:3: unknown key "external_url" in global. Use the --web.external-url flag.',
    ],
    [
      'the users of the web configuration',
      top('basic_auth_users: {ada: hash}'),
      '4:1: unknown key "basic_auth_users" in the configuration. It belongs in a file of its own, which you pass as --web.config.file.',
    ],
    [
      'keys of mails and chats in a webhook',
      webhook('url: http://x.example\n    title: x\n    subject: x'),
      '6:5: unknown key "title" in a webhook. Use payload, which replaces the whole body.',
      '7:5: unknown key "subject" in a webhook. Use payload, which replaces the whole body.',
    ],
    ['a misspelled key', root('groupby: [a]'), '4:3: unknown key "groupby" in a route. Did you mean "group_by"?'],
    [
      'a misspelled section',
      'route: {receiver: a}\nreciever: [{name: a}]\n',
      '2:1: unknown key "reciever" in the configuration. Did you mean "receivers"?',
    ],
  ],
  'missing values': [
    ['no route', 'receivers: [{name: a}]\n', '1:1: there is no route. Add a route with a receiver.'],
    [
      'no receiver',
      'route: {group_by: [a]}\nreceivers: [{name: a}]\n',
      '1:8: the root route needs a receiver. Add receiver. It is notified of alerts that match no other route.',
    ],
    [
      'an unknown receiver',
      'route: {receiver: team-a}\nreceivers: [{name: team_a}]\n',
      '1:19: there is no receiver "team-a". Did you mean "team_a"?',
    ],
    [
      'two receivers with one name',
      'route: {receiver: a}\nreceivers: [{name: a}, {name: a}]\n',
      '2:31: there are two receivers named "a". Rename one of the two.',
    ],
    [
      'a URL without a scheme',
      webhook('url: example.org/x'),
      '5:10: invalid URL: it does not start with http:// or https://. Use a complete URL, such as https://example.org/path.',
    ],
    ['a webhook without a URL', webhook('send_resolved: true'), '5:5: this webhook has no url. Add url or url_file.'],
    [
      'a Telegram chat in quotes',
      receiver('telegram_configs: [{bot_token: x, chat_id: "5"}]'),
      '4:46: "5" is not a whole number. Use a number without quotes.',
    ],
    [
      'a receiver without a name',
      'route: {receiver: a}\nreceivers: [{webhook_configs: []}]\n',
      '1:19: there is no receiver "a". Define it under receivers.',
      '2:13: this receiver has no name. Add name.',
    ],
    [
      'a URL for Slack, and another mistake',
      `route: {receiver: a, groupby: [b]}\nreceivers: [{name: a, slack_configs: [{channel: x}]}]\n`,
      '1:22: unknown key "groupby" in a route. Did you mean "group_by"?',
      '2:39: this slack integration has neither a URL nor a token. Add api_url or app_token here, or slack_api_url or slack_app_token to global.',
    ],
    [
      'a URL for Slack, beside a misspelled key and two receivers with one name',
      'route:\n  receiver: a\n  groupby: [b]\nreceivers:\n- name: a\n  slack_configs:\n  - channel: x\n- name: a\n',
      '3:3: unknown key "groupby" in a route. Did you mean "group_by"?',
      '7:5: this slack integration has neither a URL nor a token. Add api_url or app_token here, or slack_api_url or slack_app_token to global.',
      '8:9: there are two receivers named "a". Rename one of the two.',
    ],
    [
      'a misspelled URL for Slack',
      `global: {slack_api_ur: "http://x.example"}\n${base}  slack_configs: [{channel: x}]\n`,
      '1:10: unknown key "slack_api_ur" in global. Did you mean "slack_api_url"?',
    ],
    [
      'a mail server',
      receiver('email_configs: [{to: a@example.org}]'),
      '4:19: this email has no mail server. Add smarthost here, or smtp_smarthost to global.',
      '4:19: this email has no sender. Add from here, or smtp_from to global.',
    ],
    [
      'a key for Opsgenie',
      receiver('opsgenie_configs: [{message: x}]'),
      '4:22: this opsgenie integration has no key. Add api_key here, or opsgenie_api_key to global.',
    ],
    [
      'a key for PagerDuty',
      receiver('pagerduty_configs: [{severity: x}]'),
      '4:23: this pagerduty integration has no key. Add routing_key, or service_key for the old API.',
    ],
  ],
  matchers: [
    [
      'a mapping',
      root('routes: [{matchers: [{severity: critical}]}]'),
      '4:24: a matcher is a text, not a mapping. Write severity="critical".',
    ],
    [
      'a mapping without a list',
      root('routes: [{matchers: {severity: critical}}]'),
      '4:23: matchers are a list of texts. Write them in brackets: [severity="critical"].',
    ],
    [
      'a text without a list',
      root('routes: [{matchers: severity="critical"}]'),
      '4:23: matchers are a list of texts. Write them in brackets: [severity="critical"].',
    ],
    [
      'no operator',
      root('routes: [{matchers: [critical]}]'),
      '4:24: bad matcher format: critical. Use a label, an operator (=, !=, =~, !~) and a value, such as severity="critical".',
    ],
    [
      'an invalid regular expression',
      root(`routes: [{matchers: ['a=~"*x"']}]`),
      '4:24: error parsing regexp: missing argument to repetition operator: `*`. Use .* to match any text. Patterns use RE2 syntax, which does not support lookaround or backreferences.',
    ],
    [
      'a lookahead',
      root(`routes: [{matchers: ['a=~"(?!x).*"']}]`),
      '4:24: error parsing regexp: invalid or unsupported Perl syntax: `(?!`. Use .* to match any text. Patterns use RE2 syntax, which does not support lookaround or backreferences.',
    ],
    [
      'a list of values',
      root('routes: [{match: {severity: [critical, warning]}}]'),
      '4:31: a label cannot have several values. Use matchers: [severity=~"critical|warning"].',
    ],
    [
      'matchers of the root',
      root('matchers: [a=b]'),
      '4:3: the root route cannot have matchers: it matches every alert. Move it to a child route.',
    ],
  ],
  times: [
    [
      'beyond midnight',
      interval('times: [{start_time: "22:00", end_time: "06:00"}]'),
      '7:26: start time cannot be equal or greater than end time. Split the range at midnight: times: [{start_time: "22:00", end_time: "24:00"}, {start_time: "00:00", end_time: "06:00"}].',
    ],
    [
      'until midnight',
      interval('times: [{start_time: "22:00", end_time: "00:00"}]'),
      '7:26: start time cannot be equal or greater than end time. Write the end of the day as 24:00: times: [{start_time: "22:00", end_time: "24:00"}].',
    ],
    [
      'an hour with one digit',
      interval('times: [{start_time: "9:00", end_time: "17:00"}]'),
      `7:26: couldn't parse timestamp 9:00, invalid format. Use 24-hour HH:MM, with the earlier time first, such as 09:00 and 17:00.`,
    ],
    [
      'a time that a tool has converted to minutes',
      interval('times: [{start_time: 09:00, end_time: 1020}]'),
      `7:26: couldn't parse timestamp 1020, invalid format. Use 24-hour HH:MM, with the earlier time first, such as 09:00 and 17:00. If a tool such as Ansible generates this file, quote the times in its source.`,
    ],
    ...['0900', '17'].map(
      (time): Row => [
        `the time ${time}`,
        interval(`times: [{start_time: ${time}, end_time: "18:00"}]`),
        `7:26: couldn't parse timestamp ${time}, invalid format. Use 24-hour HH:MM, with the earlier time first, such as 09:00 and 17:00.`,
      ],
    ),
    [
      'time_zone in an interval',
      interval('time_zone: Europe/Berlin'),
      '7:5: unknown key "time_zone" in a time interval. Use location.',
    ],
    [
      'time_zone in a rota',
      top(
        "- name: r\n  rota: {time_zone: Europe/Berlin, rotations: [{from: '2026-01-05 09:00', every: 7d, receivers: [b]}]}\n- {name: b, webhook_configs: [{url: 'http://h'}]}",
      ),
      '5:10: unknown key "time_zone" in a rota. Use location.',
    ],
    [
      'a list of days as a text',
      interval('weekdays: monday:friday'),
      '7:15: expected a list, found a single value. Put it in brackets, such as [a, b]. Or put each item on its own line, starting with a dash.',
    ],
    [
      'an abbreviated day',
      interval('weekdays: [mon]'),
      '7:16: mon is not a valid weekday. Use a weekday or a range, such as monday or monday:friday.',
    ],
    [
      'an unknown time zone',
      interval('location: CEST'),
      '7:15: unknown time zone CEST. Use a name from the time zone database, such as Europe/Berlin, or UTC.',
    ],
    [
      'an unknown time interval',
      root('routes: [{mute_time_intervals: [nights]}]'),
      '4:35: there is no time interval "nights". Define it under time_intervals.',
    ],
    [
      'a duration without a unit',
      root('group_wait: 30'),
      '4:15: not a valid duration string: "30". Use whole numbers with units (ms, s, m, h, d, w, y), such as 30s or 1h30m.',
    ],
    [
      'a duration in words',
      root('group_wait: 5 minutes'),
      '4:15: unknown unit " minutes" in duration "5 minutes". Use whole numbers with units (ms, s, m, h, d, w, y), such as 30s or 1h30m.',
    ],
    [
      'a fraction',
      root('group_wait: 1.5m'),
      '4:15: unknown unit "." in duration "1.5m". Use whole numbers with units (ms, s, m, h, d, w, y), such as 30s or 1h30m.',
    ],
  ],
  YAML: [
    [
      'no blank after a colon',
      'route:\n  receiver:a\nreceivers: [{name: a}]\n',
      '2:3: expected a mapping, found a single value. Add a space after the colon: `key: value`.',
    ],
    [
      'a tab',
      'route:\n\treceiver: a\nreceivers: [{name: a}]\n',
      '2:1: YAML: Tabs are not allowed as indentation. Indent with spaces, not with tabs.',
    ],
    [
      'a tab in a blank line',
      'route: {receiver: a}\n\t\nreceivers: [{name: a}]\n',
      '2:1: YAML: Tabs are not allowed as indentation. Indent with spaces. If the line is blank, remove the tab.',
    ],
    [
      'wrong indentation',
      'route:\n  receiver: a\n   group_by: [a]\nreceivers: [{name: a}]\n',
      '3:4: YAML: this line is indented too much, because the key above it has a value already. Align it with the keys above it.',
    ],
    [
      'a missing quote',
      'route:\n  receiver: "a\nreceivers: [{name: a}]\n',
      '2:13: this text has no closing quote. Add the quote at the end of the text.',
    ],
    [
      'a missing dash',
      'route: {receiver: a}\nreceivers:\n  name: a\n',
      '3:3: expected a list, found a mapping. Start each list item with a dash and a space.',
    ],
    [
      'a key twice',
      'route: {receiver: a}\nroute: {receiver: b}\nreceivers: [{name: a}]\n',
      '2:1: "route" is set twice in the configuration. Remove one of the two.',
    ],
    [
      'a value that begins with @',
      slack('channel: @team'),
      '6:14: YAML: Plain value cannot start with reserved character @. Put the value in quotes.',
    ],
    [
      'a value that begins with *',
      root('routes: [{match_re: {a: *x}}]'),
      '4:27: unknown anchor. Put the value in quotes if it starts with an asterisk. Otherwise, define the anchor above this line.',
    ],
    [
      'a text with a colon',
      slack('text: Alert: disk full'),
      '6:11: YAML: a text that contains a colon and a blank needs quotes. Put the whole value in quotes.',
    ],
    [
      'a text for a list',
      root('group_by: alertname'),
      '4:13: expected a list, found a single value. Put it in brackets, such as [a, b]. Or put each item on its own line, starting with a dash.',
    ],
    [
      'a bracket that is not closed',
      'route: {receiver: a}\nreceivers: [{name: a}\ntemplates: []\n',
      '3:1: YAML: a bracket above this line is not closed. Add the missing ] above.',
    ],
  ],
}

function errorsOf(text: string): readonly string[] {
  try {
    parseConfig(text, { file: 'am.yml', mode: 'fallback' })
    return []
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    return error.problems.map(({ line, column, message, hint, source }) => {
      const corrected = source?.corrected === undefined ? '' : `\n${source.corrected}`
      return `${line}:${column}: ${message}. ${hint}${corrected}`
    })
  }
}

describe.each(Object.entries(mistakes))('%s', (_, rows) => {
  test.each(rows)('%s', (_, text, ...errors) => {
    expect(errorsOf(text)).toEqual(errors)
  })
})
