// Finds integrations whose own templates leave out the link that `acknowledge_links` promises. No one could answer from
// their messages, so every alert would escalate.

import type { IntegrationConfig } from '../../../integrations/integration.ts'
import { integrationLabel } from '../../../model/integration-name.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { templateDataFromJson } from '../../../platform/template/data-from-json.ts'
import { sampleData } from '../../../platform/template/sample-data.ts'
import { TemplateError } from '../../../platform/template/template-error.ts'
import type { Config } from '../config.ts'
import type { ReceiverConfig } from '../schema/receiver-schema.ts'
import type { CheckedConfig } from './config-check.ts'

const link = 'https://alerts.example.org/acknowledge-link'

const inHtml = '<a href="{{ . }}">Acknowledge</a>'
const inMarkdown = '[Acknowledge]({{ . }})'

/** The option with the text of each integration's message, and a link in its markup. */
const messages: Readonly<Record<string, readonly [option: string, link: string]>> = {
  email: ['html', inHtml],
  slack: ['text', '<{{ . }}|Acknowledge>'],
  telegram: ['message', inHtml],
  discord: ['message', inMarkdown],
  mattermost: ['text', inMarkdown],
  msteams: ['text', inMarkdown],
  msteamsv2: ['text', inMarkdown],
  rocketchat: ['text', inMarkdown],
  webex: ['message', inMarkdown],
}

/** Its findings are hints. */
export function* checkAcknowledgeLinks({ config, decoded, context, now }: CheckedConfig): Generator<Finding> {
  const receivers = new Map(config.receivers.map((each) => [each.name, each]))
  for (const written of decoded.receivers) {
    const receiver = receivers.get(written.name)
    for (const finding of receiver ? missingLinks(receiver, config, now) : [])
      yield { range: context.positionOf(written, 'acknowledge_links').range, ...finding }
  }
}

/** Returns a message and what to do for each integration of a receiver whose messages lack the link. */
export function missingLinks(
  { acknowledgeLinks, integrations }: ReceiverConfig,
  config: Pick<Config, 'templateSet'>,
  now: Instant,
): readonly Pick<Finding, 'message' | 'hint'>[] {
  return integrations
    .filter((entry) => acknowledgeLinks && !hasLink(entry, config, now))
    .map((entry) => {
      const [option = 'message', markup = 'Acknowledge: {{ . }}'] = messages[entry.name] ?? []
      return {
        message: `messages sent via ${integrationLabel(entry)} have no acknowledgement link, because its templates do not print one`,
        hint: `Add this to its ${option}: {{ with .AcknowledgeURL }}${markup}{{ end }}`,
      }
    })
}

function hasLink(entry: IntegrationConfig, { templateSet }: Pick<Config, 'templateSet'>, now: Instant): boolean {
  // PagerDuty has a field for links, and the standard body of a webhook has one for this link.
  const { body, payload } = entry.config as { readonly body?: unknown; readonly payload?: unknown }
  const hasStandardBody = ['webhook', 'incidentio'].includes(entry.name) && !body && !payload
  if (entry.name === 'pagerduty' || hasStandardBody) return true
  const data = templateDataFromJson(sampleData(now), now, link)
  return templatesIn(entry.config).some((template) => {
    try {
      return templateSet.renderText(template, data, now).includes(link)
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error
      // What the template prints for real alerts is not known.
      return true
    }
  })
}

function templatesIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return value.includes('{{') ? [value] : []
  if (typeof value !== 'object' || value === null) return []
  return (value instanceof Map ? [...value.values()] : Object.values(value)).flatMap(templatesIn)
}
