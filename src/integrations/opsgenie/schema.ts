// The schema of one entry of opsgenie_configs. Follows Alertmanager's notify/opsgenie/config.go.

import type { DecodeContext } from '../../platform/schema/decode-context.ts'
import { type Infer, member } from '../../platform/schema/field.ts'
import { listOrEmpty, mapOf } from '../../platform/schema/fields/collection-fields.ts'
import { boolean } from '../../platform/schema/fields/number-fields.ts'
import { type Decoded, object, type ReportIssueIn } from '../../platform/schema/fields/object.ts'
import { templateText } from '../../platform/schema/fields/template-fields.ts'
import { secret, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { httpUrl } from '../../platform/schema/fields/url-fields.ts'
import { checkOnlyOne } from '../../platform/schema/only-one.ts'
import { syntaxProblem } from '../../platform/template/check-syntax.ts'
import { httpConfigMember, sendResolvedMember } from '../entry-members.ts'

const responderTypes: readonly string[] = ['team', 'teams', 'user', 'escalation', 'schedule']

const responder = object('a responder', {
  id: member(templateText, 'The responder’s ID.'),
  name: member(templateText, 'The responder’s name. For the `teams` type, a comma-separated list of names.'),
  username: member(templateText, 'The username, if the responder is a user.'),
  type: member(templateText, '`team`, `teams`, `user`, `escalation` or `schedule`.'),
})

const members = {
  send_resolved: sendResolvedMember(true, 'Whether to close the Opsgenie alert when all alerts have resolved.'),
  http_config: httpConfigMember,
  api_key: member(secret, 'The key of an API integration. Defaults to `global.opsgenie_api_key`. A template.'),
  api_key_file: member(
    workingDirectoryPath,
    'A file that contains the key, read for each notification. Defaults to `global.opsgenie_api_key_file`.',
  ),
  api_url: member(httpUrl, 'The Opsgenie API URL. Defaults to `global.opsgenie_api_url`.'),
  message: member(templateText, 'The alert title. Truncated to 130 characters.', {
    initial: '{{ template "opsgenie.default.message" . }}',
  }),
  description: member(templateText, 'The alert description.', {
    initial: '{{ template "opsgenie.default.description" . }}',
  }),
  source: member(templateText, 'The alert source.', { initial: '{{ template "opsgenie.default.source" . }}' }),
  details: member(
    mapOf(templateText),
    'Custom alert properties, in addition to the common labels. Values are templates.',
  ),
  entity: member(templateText, 'The domain or server that the alert is about.'),
  responders: member(
    listOrEmpty(responder),
    'Who is responsible for the alert. Responders that are empty after rendering are left out.',
  ),
  actions: member(templateText, 'Custom actions for the alert, separated by commas.'),
  tags: member(templateText, 'Alert tags, separated by commas.'),
  note: member(templateText, 'A note for the alert.'),
  priority: member(templateText, '`P1` to `P5`.'),
  update_alerts: member(boolean, 'Whether to update an existing alert’s message and description.'),
} as const

/** Text options that are not set are ''. `apiUrl`, `apiKey` and `apiKeyFile` may be inherited from `global`. */
export const opsgenieConfig = object('an opsgenie integration', members, { finish })

export type OpsgenieConfig = Infer<typeof opsgenieConfig>

function finish(
  value: Decoded<typeof members>,
  report: ReportIssueIn<typeof members>,
  context: DecodeContext,
): Decoded<typeof members> {
  checkOnlyOne(value, ['api_key', 'api_key_file'], report)
  for (const [index, { id, name, username, type }] of value.responders.entries()) {
    const position = context.positionOfItem(value, 'responders', index)
    if (id === '' && name === '' && username === '')
      context.diagnostics.report(position, 'this responder has no name', 'Add id, name or username.')
    const problem = responderTypeProblem(type)
    if (problem !== undefined)
      context.diagnostics.report(position, problem, `Use one of: ${responderTypes.join(', ')}.`)
  }
  return value
}

/**
 * Returns the problem of a responder's type, or undefined if the type is valid. If the type is a template, it can call
 * only Go's built-in functions, because Alertmanager validates the type without its own template functions.
 */
function responderTypeProblem(type: string): string | undefined {
  if (!type.includes('{{')) {
    const isKnown = responderTypes.includes(type.toLowerCase())
    return isKnown ? undefined : `${JSON.stringify(type)} is not a type of responder`
  }
  const problem = syntaxProblem(type, 'go')
  return problem && `invalid template syntax in the type of a responder: ${problem.message}`
}
