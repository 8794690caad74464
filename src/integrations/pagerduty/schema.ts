// The schema of one entry of pagerduty_configs. Follows Alertmanager's notify/pagerduty/config.go.

import type { JsonValue } from '../../formats/go/json.ts'
import { member } from '../../platform/schema/field.ts'
import { type AnyValue, anyMap } from '../../platform/schema/fields/any-value.ts'
import { listOrEmpty } from '../../platform/schema/fields/collection-fields.ts'
import { type Decoded, object, type ReportIssueIn } from '../../platform/schema/fields/object.ts'
import { templateText, withTemplates } from '../../platform/schema/fields/template-fields.ts'
import { secret, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { httpUrl } from '../../platform/schema/fields/url-fields.ts'
import { checkOnlyOne } from '../../platform/schema/only-one.ts'
import { yamlText } from '../../platform/schema/yaml/yaml-value.ts'
import { httpConfigMember, sendResolvedMember, timeoutMember } from '../entry-members.ts'

const image = object('an image', {
  src: member(templateText, 'The image URL. Images without one are left out.'),
  alt: member(templateText, 'The alternative text.'),
  href: member(templateText, 'A URL that the image links to.'),
})

const link = object('a link', {
  href: member(templateText, 'The URL. Links without one are left out.'),
  text: member(templateText, 'The link text.'),
})

const members = {
  send_resolved: sendResolvedMember(true),
  http_config: httpConfigMember,
  service_key: member(
    secret,
    'The integration key for Events API v1. If set, events are sent to that API instead of v2. A template.',
  ),
  service_key_file: member(workingDirectoryPath, 'A file that contains the service key, read for each notification.'),
  routing_key: member(secret, 'The integration key for Events API v2. A template.'),
  routing_key_file: member(workingDirectoryPath, 'A file that contains the routing key, read for each notification.'),
  url: member(httpUrl, 'The Events API v2 URL. Defaults to `global.pagerduty_url`.'),
  client: member(templateText, 'The name of the monitoring client.', {
    initial: '{{ template "pagerduty.default.client" . }}',
  }),
  client_url: member(templateText, 'A URL that the client name links to.', {
    initial: '{{ template "pagerduty.default.clientURL" . }}',
  }),
  description: member(templateText, 'The incident title. Truncated to 1024 characters.', {
    initial: '{{ template "pagerduty.default.description" .}}',
  }),
  details: member(
    withTemplates(anyMap),
    'Custom incident details. Any YAML map; its strings are templates. By default, it contains `firing`, `resolved`, `num_firing` and `num_resolved`.',
  ),
  images: member(listOrEmpty(image), 'Images to show with the incident.'),
  links: member(listOrEmpty(link), 'Links to show with the incident.'),
  source: member(templateText, 'The affected system. Defaults to `client`.'),
  severity: member(templateText, '`critical`, `error`, `warning` or `info`. Defaults to `error`.'),
  class: member(templateText, 'The event class.'),
  component: member(templateText, 'The affected component of the source.'),
  group: member(templateText, 'The cluster or group of sources.'),
  timeout: timeoutMember,
} as const

type DecodedPagerduty = Decoded<typeof members>

/**
 * Text and file options that are not set are ''. Secrets that are not set are undefined. `details` includes the default
 * details.
 */
export interface PagerdutyConfig extends Omit<DecodedPagerduty, 'details'> {
  readonly details: Readonly<Record<string, JsonValue>>
  /** `details` in the order of the configuration file. Used to print the configuration. */
  readonly originalDetails: AnyValue
}

export const pagerdutyConfig = object<typeof members, PagerdutyConfig>('a pagerduty integration', members, {
  finish,
  restore: (value) => ({ ...value, details: value.originalDetails }),
})

const defaultDetails: Readonly<Record<string, string>> = {
  firing: '{{ .Alerts.Firing | toJson }}',
  resolved: '{{ .Alerts.Resolved | toJson }}',
  num_firing: '{{ .Alerts.Firing | len }}',
  num_resolved: '{{ .Alerts.Resolved | len }}',
}

function finish(value: DecodedPagerduty, report: ReportIssueIn<typeof members>): PagerdutyConfig {
  const { routingKey, routingKeyFile, serviceKey, serviceKeyFile } = value
  if (routingKey === undefined && serviceKey === undefined && routingKeyFile === '' && serviceKeyFile === '')
    report(undefined, 'this pagerduty integration has no key', 'Add routing_key, or service_key for the old API.')
  checkOnlyOne(value, ['routing_key', 'routing_key_file'], report)
  checkOnlyOne(value, ['service_key', 'service_key_file'], report)
  return { ...value, ...completeDetails(value.details), source: value.source || value.client }
}

function completeDetails(given: AnyValue): Pick<PagerdutyConfig, 'details' | 'originalDetails'> {
  // The cast is safe, because the schema's anyMap accepts only maps with text keys.
  const details = { ...(given.json as Readonly<Record<string, JsonValue>>) }
  const entries = given.yaml.kind === 'map' ? [...given.yaml.entries] : []
  for (const [key, text] of Object.entries(defaultDetails)) {
    if (Object.hasOwn(details, key)) continue
    details[key] = text
    entries.push({ key: yamlText(key), value: yamlText(text) })
  }
  return { details, originalDetails: { json: details, yaml: { kind: 'map', entries } } }
}
