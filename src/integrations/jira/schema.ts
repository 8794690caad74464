// The schema of one entry of jira_configs. Follows Alertmanager's notify/jira/config.go.

import { type Infer, member } from '../../platform/schema/field.ts'
import { anyMap } from '../../platform/schema/fields/any-value.ts'
import { listOrEmpty } from '../../platform/schema/fields/collection-fields.ts'
import { type Decoded, object, type ReportIssueIn } from '../../platform/schema/fields/object.ts'
import { templateText, withTemplates } from '../../platform/schema/fields/template-fields.ts'
import { choice, duration, text } from '../../platform/schema/fields/text-fields.ts'
import { httpUrl } from '../../platform/schema/fields/url-fields.ts'
import { httpConfigMember, sendResolvedMember } from '../entry-members.ts'
import { issueText } from './issue-text.ts'

const apiTypes = ['auto', 'cloud', 'datacenter'] as const

const members = {
  send_resolved: sendResolvedMember(true, 'Whether to update and resolve the issue when all alerts have resolved.'),
  http_config: {
    ...httpConfigMember,
    documentation:
      'HTTP client options. Defaults to `global.http_config`. Jira requires `basic_auth` or `authorization`.',
  },
  api_url: member(httpUrl, 'The REST API URL, v2 or v3. Defaults to `global.jira_api_url`.'),
  api_type: member(
    choice(apiTypes, { what: 'type of a Jira API' }),
    'The API for searching issues. With `auto`, hosts under atlassian.net use `cloud`, and all others `datacenter`.',
    { initial: 'auto' },
  ),
  project: member(templateText, 'The project key.'),
  summary: issueText(
    'summary',
    'The summary. Line breaks become spaces. Truncated to 255 characters.',
    '{{ template "jira.default.summary" . }}',
  ),
  description: issueText(
    'description',
    'The description. Truncated to 32767 characters. For API v3, it must be JSON in the Atlassian Document Format.',
    '{{ template "jira.default.description" . }}',
  ),
  labels: member(
    listOrEmpty(templateText),
    'Issue labels, in addition to the label that identifies the group. Templates. A label is trimmed, and white space inside it becomes `_`.',
  ),
  priority: member(templateText, 'The priority name.', {
    initial: '{{ template "jira.default.priority" . }}',
  }),
  issue_type: member(templateText, 'The name of the issue type.'),
  reopen_transition: member(
    text,
    'The name of the transition that reopens a resolved issue. Omit it if your workflow refuses to edit a closed issue, because the issue is edited first. An alert that returns then gets a new issue.',
  ),
  resolve_transition: member(text, 'The name of the transition that resolves an issue.'),
  wont_fix_resolution: member(text, 'Issues with this resolution are ignored: a new issue is created instead.'),
  reopen_duration: member(
    duration,
    'How long a resolved issue can still be reopened; after that, a new issue is created. Requires `reopen_transition`.',
  ),
  fields: member(
    withTemplates(anyMap),
    'Additional issue fields, which take precedence over the options above. Their strings are templates.',
  ),
} as const

/** Text options that are not set are ''. `apiUrl` may be inherited from `global`. */
export const jiraConfig = object('a jira integration', members, { finish })

export type JiraConfig = Infer<typeof jiraConfig>

function finish(value: Decoded<typeof members>, report: ReportIssueIn<typeof members>): Decoded<typeof members> {
  if (value.project === '') report('project', 'this jira integration has no project', 'Add project.')
  if (value.issueType === '') report('issue_type', 'this jira integration has no issue type', 'Add issue_type.')
  if (value.apiType === '')
    report('api_type', 'this jira integration has no api_type', `Use one of: ${apiTypes.join(', ')}.`)
  return value
}
