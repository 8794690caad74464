// VictorOps's keys in the `global` section.

import { member } from '../../platform/schema/field.ts'
import { secret, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { httpUrl } from '../../platform/schema/fields/url-fields.ts'

export const victoropsGlobals = {
  victorops_api_url: member(httpUrl, 'The URL of the REST endpoint of VictorOps (Splunk On-Call).', {
    initial: 'https://alert.victorops.com/integrations/generic/20131114/alert/',
  }),
  victorops_api_key: member(secret, 'The API key of the REST endpoint.'),
  victorops_api_key_file: member(workingDirectoryPath, 'A file that contains the key, read for each notification.'),
} as const
