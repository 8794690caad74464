// The schema of the `global` section, which contains defaults for all receivers. Most of its keys are defined by the
// integrations.

import { integrations } from '../../../integrations/registry.ts'
import { minute } from '../../../model/time/instant.ts'
import { type Field, type Members, member, optional } from '../../../platform/schema/field.ts'
import {
  camelCase,
  type Decoded,
  initialValues,
  object,
  type ReportIssueIn,
} from '../../../platform/schema/fields/object.ts'
import { duration } from '../../../platform/schema/fields/text-fields.ts'
import { httpClient } from '../../../platform/schema/http-client/http-client.ts'
import { messageStyleMembers } from './message-style-schema.ts'

const ownMembers = {
  resolve_timeout: member(
    duration,
    'How long until an alert without an end time resolves, unless it is received again.',
    {
      initial: 5 * minute,
      always: true,
    },
  ),
  http_config: member(optional(httpClient), 'HTTP client settings for integrations without an `http_config`.', {
    initial: initialValues(httpClient.members),
  }),
  ...messageStyleMembers,
} as const

/**
 * The order in which Alertmanager prints the keys. An integration's key that is not in this list counts as one that
 * only Tocsin has, and comes last.
 */
const printedOrder: readonly string[] = [
  ...Object.keys(ownMembers),
  'jira_api_url',
  'smtp_from',
  'smtp_hello',
  'smtp_smarthost',
  'smtp_auth_username',
  'smtp_auth_password',
  'smtp_auth_password_file',
  'smtp_auth_secret',
  'smtp_auth_secret_file',
  'smtp_auth_identity',
  'smtp_require_tls',
  'smtp_tls_config',
  'smtp_force_implicit_tls',
  'slack_api_url',
  'slack_api_url_file',
  'slack_app_token',
  'slack_app_token_file',
  'slack_app_url',
  'pagerduty_url',
  'opsgenie_api_url',
  'opsgenie_api_key',
  'opsgenie_api_key_file',
  'wechat_api_url',
  'wechat_api_secret',
  'wechat_api_secret_file',
  'wechat_api_corp_id',
  'victorops_api_url',
  'victorops_api_key',
  'victorops_api_key_file',
  'telegram_api_url',
  'telegram_bot_token',
  'telegram_bot_token_file',
  'webex_api_url',
  'rocketchat_api_url',
  'rocketchat_token',
  'rocketchat_token_file',
  'rocketchat_token_id',
  'rocketchat_token_id_file',
  'mattermost_webhook_url',
  'mattermost_webhook_url_file',
]

const members: Members = inPrintedOrder({
  ...ownMembers,
  ...Object.assign({}, ...integrations.map(({ globals }) => globals)),
})

/** The decoded `global` section. Only the integration that defines a key knows the type of the key's value. */
export interface GlobalConfig extends Decoded<typeof ownMembers> {
  readonly [vendorKey: string]: unknown
}

export const globalConfig: Field<GlobalConfig> = object<Members, GlobalConfig>('global', members, { finish })

/** The `global` section of a configuration file that does not have one. */
export const defaultGlobalConfig: GlobalConfig = typed(initialValues(members))

function finish(value: Decoded<Members>, report: ReportIssueIn<Members>): GlobalConfig {
  const isSet = (key: string): boolean => ![undefined, ''].includes(value[camelCase(key)] as string | undefined)
  for (const key of Object.keys(members)) {
    const file = `${key}_file`
    if (members[file] === undefined || !isSet(key) || !isSet(file)) continue
    report(file, `only one of ${key} and ${file} can be set`, 'Remove one of them.')
  }
  for (const definition of integrations) {
    definition.checkGlobals?.(value, (key, message, hint = '') => report(key, message, hint))
  }
  return typed(value)
}

/**
 * Casts the decoded section to GlobalConfig. TypeScript cannot infer this type, because the integrations' keys are
 * added to `members` at run time.
 */
function typed(value: Decoded<Members>): GlobalConfig {
  return value as unknown as GlobalConfig
}

function inPrintedOrder(all: Members): Members {
  const indexOf = (key: string): number =>
    printedOrder.includes(key) ? printedOrder.indexOf(key) : printedOrder.length
  const sorted = Object.entries(all).sort(([a], [b]) => indexOf(a) - indexOf(b))
  return Object.fromEntries(
    sorted.map(([key, each]) => [key, printedOrder.includes(key) ? each : { ...each, isExtension: true }]),
  )
}
