// `webhook_url` and `webhook_url_file`: the secret URL of a chat service's incoming webhook.

import { member } from '../../platform/schema/field.ts'
import { workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { secretHttpUrl } from '../../platform/schema/fields/url-fields.ts'
import { checkOnlyOne } from '../../platform/schema/only-one.ts'
import type { Secret } from '../../platform/schema/secret.ts'
import type { RequestInput } from '../contract.ts'

/** The schema members for `webhook_url` and `webhook_url_file`. */
export const webhookUrlMembers = {
  webhook_url: member(secretHttpUrl, 'The webhook URL. Treated as a secret.'),
  webhook_url_file: member(
    workingDirectoryPath,
    'A file that contains the webhook URL, read for each notification. Relative paths start at the working directory.',
  ),
} as const

/** The values of `webhook_url` and `webhook_url_file`. At most one of them is set. */
export interface WebhookUrl {
  readonly webhookUrl: Secret | undefined
  readonly webhookUrlFile: string
}

type ReportWebhookIssue = (key: 'webhook_url' | 'webhook_url_file' | undefined, message: string, hint: string) => void

/** Reports an error unless exactly one of `webhook_url` and `webhook_url_file` is set. */
export function requireWebhookUrl(value: WebhookUrl, report: ReportWebhookIssue): void {
  if (value.webhookUrl === undefined && value.webhookUrlFile === '')
    report(undefined, 'this integration has no URL', 'Add webhook_url or webhook_url_file.')
  checkWebhookUrl(value, report)
}

/**
 * Reports an error if both `webhook_url` and `webhook_url_file` are set. Integrations that can inherit the URL from
 * `global` call this instead of requireWebhookUrl.
 */
export function checkWebhookUrl(value: WebhookUrl, report: ReportWebhookIssue): void {
  checkOnlyOne(value, ['webhook_url', 'webhook_url_file'], report)
}

/** Returns the webhook URL. Reads `webhook_url_file` on every call, so the URL can be rotated. */
export async function readWebhookUrl({
  config,
  readFile,
}: Pick<RequestInput<WebhookUrl>, 'config' | 'readFile'>): Promise<string> {
  return config.webhookUrl === undefined
    ? readFile('webhook_url_file', config.webhookUrlFile)
    : config.webhookUrl.reveal()
}
