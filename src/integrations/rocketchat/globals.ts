// Rocket.Chat's keys in the `global` section.

import { member, optional } from '../../platform/schema/field.ts'
import { nullableSecret, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { httpUrl } from '../../platform/schema/fields/url-fields.ts'

export const rocketchatGlobals = {
  rocketchat_api_url: member(httpUrl, 'The URL of the Rocket.Chat server.', { initial: 'https://open.rocket.chat/' }),
  rocketchat_token: member(optional(nullableSecret), 'The personal access token of a Rocket.Chat user.'),
  rocketchat_token_file: member(workingDirectoryPath, 'A file that contains the token, read for each notification.'),
  rocketchat_token_id: member(optional(nullableSecret), 'The ID of the user.'),
  rocketchat_token_id_file: member(workingDirectoryPath, 'A file that contains the ID, read for each notification.'),
} as const
