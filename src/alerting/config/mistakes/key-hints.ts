// Hints for unknown keys that people carry over: from older versions of Alertmanager, from other sections of the file,
// or from the documentation of a service.

import { nearestName } from '../../../model/nearest-name.ts'
import type { KeyHint } from '../../../platform/schema/decode-context.ts'
import type { Field, Shape } from '../../../platform/schema/field.ts'
import { configFile } from '../schema/config-schema.ts'

const noHipchat = 'HipChat was shut down in 2019. Remove it.'
const useBridge = 'There is no integration for this service. Use webhook_configs with a bridge that forwards to it.'
const copyExample = (name: string): string =>
  `Use webhook_configs, which needs no bridge for this service: copy Tocsin's config/examples/${name}.yml.`
const inHttpConfig = (key: string): string => `Put it under http_config: http_config: {${key}: …}.`
const emailHeaders = 'Set it as a header: headers: {Subject: …}.'

/** The hints for unknown keys, by the name of the object in which people write them. */
const hints: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'the configuration': {
    alerting: 'This is a section of prometheus.yml.',
    external_url: 'Use the --web.external-url flag.',
    routes: 'Did you mean "route"? If this file is a part, use the main file that includes it.',
    silences: 'Create silences in the web UI, with amtool or through the API.',
  },
  'a part': {
    include: 'A part cannot include files. Add them to include in the main file.',
    global: 'Only the main file has this section.',
    route: "Use routes, with a list of routes. They become children of the main file's root route.",
    mute_time_intervals: 'Use time_intervals.',
  },
  global: {
    hipchat_api_url: noHipchat,
    hipchat_url: noHipchat,
    hipchat_auth_token: noHipchat,
    external_url: 'Use the --web.external-url flag.',
    opsgenie_api_host: 'Use opsgenie_api_url.',
    scrape_interval: 'This key belongs in prometheus.yml.',
    evaluation_interval: 'This key belongs in prometheus.yml.',
    slack_webhook_url: 'Use slack_api_url.',
    smtp_host: 'Use smtp_smarthost, with the port: smtp_smarthost: mail.example.org:587.',
    smtp_port: 'Include it in smtp_smarthost: smtp_smarthost: mail.example.org:587.',
    tls_config: 'For email, use smtp_tls_config. For other integrations, put it under http_config.',
    smtp_to: 'List the recipients under `to` in email_configs.',
  },
  'a receiver': {
    hipchat_configs: noHipchat,
    teams_configs: 'Use msteamsv2_configs.',
    dingtalk_configs: copyExample('dingtalk'),
    feishu_configs: copyExample('feishu'),
    googlechat_configs: copyExample('google-chat'),
    gotify_configs: copyExample('gotify'),
    line_configs: useBridge,
    matrix_configs: copyExample('matrix'),
    ntfy_configs: copyExample('ntfy'),
    signal_configs: useBridge,
    sms_configs: useBridge,
    twilio_configs: copyExample('twilio'),
    zulip_configs: useBridge,
  },
  'a route': {
    severity: 'Write a matcher: matchers: [severity="critical"].',
    match_regex: 'Use matchers with the =~ operator.',
    inhibit_rules: 'Inhibition rules have their own top-level section.',
  },
  'an inhibition rule': {
    equals: 'Use equal.',
    source: 'Use source_matchers.',
    target: 'Use target_matchers.',
  },
  'an email': {
    subject: emailHeaders,
    cc: 'Add the address to `to`, and set it as a header: headers: {Cc: …}.',
    bcc: 'Add the address to `to`, and list the other recipients in a header: headers: {To: …}.',
    reply_to: 'Set it as a header: headers: {Reply-To: …}.',
    body: 'Use html, or text for plain text.',
    template: 'Use html, or text for plain text.',
    smtp_smarthost: 'Use smarthost.',
    smtp_from: 'Use from.',
    host: 'Use smarthost, with the port: smarthost: mail.example.org:587.',
    password: 'Use auth_password.',
    username: 'Use auth_username.',
  },
  'a slack integration': {
    url: 'Use api_url.',
    webhook_url: 'Use api_url.',
    slack_api_url: 'Use api_url.',
    message: 'Use text.',
    icon: 'Use icon_emoji or icon_url.',
    token: 'Use app_token.',
    blocks: 'Blocks are not supported. Use title, text and fields.',
    attachments: 'Each message has one attachment, defined by title, text and fields.',
  },
  'a webhook': {
    webhook_url: 'Use url.',
    api_url: 'Use url.',
    headers: 'Use http_headers under http_config: http_config: {http_headers: {X-Name: {values: [value]}}}.',
    method: 'Webhooks are always sent with POST.',
    body: 'Use payload.',
    title: 'Use payload, which replaces the whole body.',
    subject: 'Use payload, which replaces the whole body.',
    text: 'Use payload, which replaces the whole body.',
    message: 'Use payload, which replaces the whole body.',
    template: 'Use payload, which replaces the whole body.',
  },
  'an opsgenie integration': {
    teams: 'Use responders: responders: [{type: team, name: …}].',
    recipients: 'Use responders: responders: [{type: user, username: …}].',
    alias: "It is always derived from the group's labels.",
  },
  'a pagerduty integration': {
    integration_key: 'Use routing_key for the Events API v2, or service_key for a "Prometheus" integration.',
    api_key: 'Use routing_key for the Events API v2, or service_key for a "Prometheus" integration.',
  },
  'a telegram integration': {
    token: 'Use bot_token.',
    api_token: 'Use bot_token.',
    text: 'Use message.',
    channel: 'Use chat_id.',
  },
  'a discord integration': { url: 'Use webhook_url.', text: 'Use message.', api_url: 'Use webhook_url.' },
  'an msteams integration': { url: 'Use webhook_url.', api_url: 'Use webhook_url.' },
  'an msteamsv2 integration': { url: 'Use webhook_url.', api_url: 'Use webhook_url.' },
  'a pushover integration': { user: 'Use user_key.', api_token: 'Use token.' },
  http_config: {
    insecure_skip_verify: 'Put it under tls_config: tls_config: {insecure_skip_verify: true}.',
    ca_file: 'Put it under tls_config: tls_config: {ca_file: …}.',
    headers: 'Use http_headers: http_headers: {X-Name: {values: [value]}}.',
    username: 'Put it under basic_auth: basic_auth: {username: …, password_file: …}.',
    password: 'Put it under basic_auth: basic_auth: {username: …, password_file: …}.',
  },
  'a time interval': { start_time: 'Put it under times: times: [{start_time: …, end_time: …}].' },
  'a rotation': { time_zone: 'Use location, beside rotations in the rota.' },
  'a time range': { start: 'Use start_time.', end: 'Use end_time.' },
}

/**
 * Keys that belong in http_config. In older versions of Alertmanager, some of them belonged directly in
 * webhook_configs.
 */
const httpKeys = ['basic_auth', 'bearer_token', 'bearer_token_file', 'authorization', 'tls_config', 'proxy_url']

/**
 * The objects that a hint can name as the right place for a key. Keys of other objects are too common for a useful
 * hint.
 */
const mainObjects: readonly string[] = ['the configuration', 'global', 'a route', 'a receiver', 'an inhibition rule']

/** Returns a function that gives a hint for each unknown key. */
export function createKeyHint(): KeyHint {
  let owners: ReadonlyMap<string, readonly string[]> | undefined
  return (key, object, known) => {
    const hint =
      Object.hasOwn(hints, object) && Object.hasOwn(hints[object] ?? {}, key) ? hints[object]?.[key] : undefined
    if (hint !== undefined) return hint
    if (key === 'time_zone' && known.includes('location')) return 'Use location.'
    if (known.includes(`smtp_${key}`)) return `For email, use smtp_${key}.`
    if (known.includes('http_config') && httpKeys.includes(key)) return inHttpConfig(key)
    if (webFileKeys.includes(key) && !object.endsWith('the overlay'))
      return 'It belongs in a file of its own, which you pass as --web.config.file.'
    const nearest = nearestName(key, known)
    if (nearest !== undefined) return `Did you mean "${nearest}"?`
    owners ??= findOwners()
    const places = owners.get(key) ?? []
    const others = places.filter((name) => mainObjects.includes(name))
    if (object.endsWith('the overlay')) {
      if (webKeys.includes(key)) return 'It belongs under web.'
      if (places.length > 0) return `It belongs in the main file. Known keys here: ${known.join(', ')}.`
    }
    if (others.length > 0) return `It belongs in ${others.join(' or in ')}. Check the indentation.`
    if (object === 'a receiver' && places.length > 0) {
      return 'It belongs in an integration entry, such as one in slack_configs or webhook_configs. Check the indentation.'
    }
    return `Known keys: ${known.join(', ')}.`
  }
}

/** The keys of the web configuration that an overlay can have. */
const webKeys = ['tocsin', 'basic_auth_users', 'basic_auth_excluded_paths']

/** The keys that only the file of --web.config.file has. */
const webFileKeys = [...webKeys, 'tls_server_config', 'http_server_config']

/** Returns, for each key of the configuration, the names of the objects that can contain the key. */
function findOwners(): ReadonlyMap<string, readonly string[]> {
  const owners = new Map<string, string[]>()
  const seen = new Set<Shape>()
  const visit = ({ shape }: Field<unknown>): void => {
    if (seen.has(shape)) return
    seen.add(shape)
    if (shape.type === 'list') visit(shape.item)
    if (shape.type === 'optional') visit(shape.field)
    if (shape.type === 'lazy') visit(shape.field())
    if (shape.type !== 'object') return
    for (const [key, { field }] of Object.entries(shape.members)) {
      owners.set(key, [...new Set([...(owners.get(key) ?? []), shape.name])])
      visit(field)
    }
  }
  visit(configFile)
  return owners
}
