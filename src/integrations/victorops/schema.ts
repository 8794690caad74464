// The schema of one entry of victorops_configs. Follows VictorOpsConfig in Alertmanager's config/notifiers.go.

import { type Infer, member } from '../../platform/schema/field.ts'
import { mapOf } from '../../platform/schema/fields/collection-fields.ts'
import { type Decoded, object, type ReportIssueIn } from '../../platform/schema/fields/object.ts'
import { templateText } from '../../platform/schema/fields/template-fields.ts'
import { secret, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { httpUrl } from '../../platform/schema/fields/url-fields.ts'
import { checkOnlyOne } from '../../platform/schema/only-one.ts'
import { httpConfigMember, sendResolvedMember } from '../entry-members.ts'

/** Names that custom fields must not have. */
const reservedFields: readonly string[] = [
  'routing_key',
  'message_type',
  'state_message',
  'entity_display_name',
  'monitoring_tool',
  'entity_id',
  'entity_state',
]

const members = {
  send_resolved: sendResolvedMember(true),
  http_config: httpConfigMember,
  api_key: member(secret, 'The REST endpoint’s API key. Defaults to `global.victorops_api_key`.'),
  api_key_file: member(
    workingDirectoryPath,
    'A file that contains the key, read for each notification. Defaults to `global.victorops_api_key_file`.',
  ),
  api_url: member(httpUrl, 'The REST endpoint URL. Defaults to `global.victorops_api_url`.', { always: true }),
  routing_key: member(templateText, 'Selects the team that receives the incident.', { always: true }),
  message_type: member(
    templateText,
    '`INFO`, `WARNING` or `CRITICAL`; any other value means `CRITICAL`. Resolved alerts always use `RECOVERY`.',
    { initial: 'CRITICAL', always: true },
  ),
  state_message: member(templateText, 'The incident description. Truncated to 20480 characters.', {
    initial: '{{ template "victorops.default.state_message" . }}',
    always: true,
  }),
  entity_display_name: member(templateText, 'The incident title.', {
    initial: '{{ template "victorops.default.entity_display_name" . }}',
    always: true,
  }),
  monitoring_tool: member(templateText, 'The name of the monitoring tool.', {
    initial: '{{ template "victorops.default.monitoring_tool" . }}',
    always: true,
  }),
  custom_fields: member(mapOf(templateText), 'Additional incident fields. Values are templates.'),
} as const

/**
 * Text and file options that are not set are ''. `apiUrl`, `apiKey` and `apiKeyFile` may be inherited from `global`.
 */
export const victoropsConfig = object('a victorops integration', members, { finish })

export type VictoropsConfig = Infer<typeof victoropsConfig>

function finish(value: Decoded<typeof members>, report: ReportIssueIn<typeof members>): Decoded<typeof members> {
  if (value.routingKey === '')
    report('routing_key', 'this victorops integration has no routing key', 'Add routing_key.')
  checkOnlyOne(value, ['api_key', 'api_key_file'], report)
  for (const name of reservedFields) {
    if (!value.customFields.has(name)) continue
    report(
      'custom_fields',
      `a custom field cannot have the name ${name}, which is a standard field`,
      'Use another name.',
    )
  }
  return value
}
