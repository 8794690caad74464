// Opsgenie's keys in the `global` section.

import { member } from '../../platform/schema/field.ts'
import { secret, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { httpUrl } from '../../platform/schema/fields/url-fields.ts'

export const opsgenieGlobals = {
  opsgenie_api_url: member(
    httpUrl,
    'The URL of the Opsgenie API. https://api.eu.opsgenie.com/ for accounts in the EU.',
    {
      initial: 'https://api.opsgenie.com/',
    },
  ),
  opsgenie_api_key: member(secret, 'The key of an API integration in Opsgenie.'),
  opsgenie_api_key_file: member(workingDirectoryPath, 'A file that contains the key, read for each notification.'),
} as const
