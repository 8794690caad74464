// Telegram's keys in the `global` section.

import { member } from '../../platform/schema/field.ts'
import { secret, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { httpUrl } from '../../platform/schema/fields/url-fields.ts'

export const telegramGlobals = {
  telegram_api_url: member(httpUrl, 'The URL of the Telegram Bot API.', { initial: 'https://api.telegram.org' }),
  telegram_bot_token: member(secret, 'The token of a Telegram bot.'),
  telegram_bot_token_file: member(workingDirectoryPath, 'A file that contains the token, read for each notification.'),
} as const
