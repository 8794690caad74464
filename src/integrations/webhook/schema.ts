// The schema of one entry of webhook_configs. Follows Alertmanager's notify/webhook/config.go.

import type { JsonValue } from '../../formats/go/json.ts'
import { member, optional } from '../../platform/schema/field.ts'
import { anyValue } from '../../platform/schema/fields/any-value.ts'
import { type Decoded, object, type ReportIssueIn } from '../../platform/schema/fields/object.ts'
import { templateUrl, withTemplates } from '../../platform/schema/fields/template-fields.ts'
import { masked, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { httpConfigMember, maxAlertsMember, sendResolvedMember, timeoutMember } from '../entry-members.ts'

const members = {
  send_resolved: sendResolvedMember(true),
  http_config: httpConfigMember,
  url: member(
    templateUrl,
    'The URL to which notifications are posted. The header `Idempotency-Key` is the same in every attempt to send a notification, so the webhook can ignore one that it has already received.',
  ),
  url_file: member(
    workingDirectoryPath,
    'A file that contains the URL, read for each notification. Relative paths start at the working directory.',
    { always: true },
  ),
  max_alerts: maxAlertsMember,
  timeout: timeoutMember,
  payload: member(
    withTemplates(masked(optional(anyValue))),
    'Replaces the standard payload. Any YAML value; its texts and keys are templates.',
  ),
} as const

type DecodedWebhook = Decoded<typeof members>

/** Exactly one of `url` and `urlFile` is set. `urlFile` is '' if it is not set. */
export interface WebhookConfig extends Omit<DecodedWebhook, 'payload'> {
  readonly payload: JsonValue | undefined
  /** The entry as it was decoded. Used to print the configuration. */
  readonly original: DecodedWebhook
}

export const webhookConfig = object<typeof members, WebhookConfig>('a webhook', members, {
  finish,
  restore: (value) => ({ ...value.original, httpConfig: value.httpConfig }),
})

function finish(decoded: DecodedWebhook, report: ReportIssueIn<typeof members>): WebhookConfig {
  const { url, urlFile } = decoded
  if (url === undefined && urlFile === '') report(undefined, 'this webhook has no url', 'Add url or url_file.')
  if (url !== undefined && urlFile !== '')
    report('url_file', 'only one of url and url_file can be set', 'Remove one of the two.')
  return { ...decoded, payload: decoded.payload?.json, original: decoded }
}
