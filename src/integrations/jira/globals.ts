// Jira's keys in the `global` section.

import { member } from '../../platform/schema/field.ts'
import { httpUrl } from '../../platform/schema/fields/url-fields.ts'

export const jiraGlobals = {
  jira_api_url: member(httpUrl, 'The URL of the Jira REST API, such as https://example.atlassian.net/rest/api/3/.'),
} as const
