// The schema of one entry of telegram_configs. Follows Alertmanager's notify/telegram/config.go.

import { type Infer, member } from '../../platform/schema/field.ts'
import { boolean, integer, longInteger } from '../../platform/schema/fields/number-fields.ts'
import { type Decoded, object, type ReportIssueIn } from '../../platform/schema/fields/object.ts'
import { templateText } from '../../platform/schema/fields/template-fields.ts'
import { secret, text, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { httpUrl } from '../../platform/schema/fields/url-fields.ts'
import { checkOnlyOne } from '../../platform/schema/only-one.ts'
import { httpConfigMember, sendResolvedMember, timeoutMember } from '../entry-members.ts'

const parseModes: readonly string[] = ['', 'Markdown', 'MarkdownV2', 'HTML']

export const defaultMessage = '{{ template "telegram.default.message" . }}'

const members = {
  send_resolved: sendResolvedMember(true),
  http_config: httpConfigMember,
  api_url: member(httpUrl, 'The Telegram Bot API URL. Defaults to `global.telegram_api_url`.', { always: true }),
  bot_token: member(secret, 'The bot token. Defaults to `global.telegram_bot_token`.'),
  bot_token_file: member(
    workingDirectoryPath,
    'A file that contains the token, read for each notification. Relative paths start at the working directory.',
  ),
  chat_id: member(longInteger, 'The ID of the chat that receives the message. Group IDs are negative.'),
  chat_id_file: member(workingDirectoryPath, 'A file that contains the chat ID, read for each notification.'),
  message_thread_id: member(integer(), 'The ID of a topic in the chat. Leave it out for the topic General.'),
  message: member(
    templateText,
    'The message. If it exceeds 4096 visible characters, it omits whole alerts and states the totals.',
    { initial: defaultMessage },
  ),
  disable_notifications: member(boolean, 'Whether to send the message silently.'),
  parse_mode: member(
    text,
    'The message format: `HTML`, `Markdown`, `MarkdownV2`, or empty for plain text. With `HTML`, values in the template are escaped.',
    { initial: 'HTML' },
  ),
  // Alertmanager 0.35 also prints `0s`, with which an older amtool cannot read the status.
  timeout: { ...timeoutMember, always: false },
} as const

/**
 * Exactly one of `chatId` and `chatIdFile` is set. `chatId` is '0' if it is not set. `apiUrl`, `botToken` and
 * `botTokenFile` may be inherited from `global`.
 */
export const telegramConfig = object('a telegram integration', members, { finish })

export type TelegramConfig = Infer<typeof telegramConfig>

function finish(value: Decoded<typeof members>, report: ReportIssueIn<typeof members>): Decoded<typeof members> {
  checkOnlyOne(value, ['bot_token', 'bot_token_file'], report)
  if (value.chatId === '0' && value.chatIdFile === '')
    report('chat_id', 'this telegram integration has no chat', 'Add chat_id or chat_id_file.')
  if (value.chatId !== '0' && value.chatIdFile !== '')
    report('chat_id_file', 'only one of chat_id and chat_id_file can be set', 'Remove one of the two.')
  if (!parseModes.includes(value.parseMode)) {
    report(
      'parse_mode',
      `${JSON.stringify(value.parseMode)} is not a parse mode of Telegram`,
      'Use HTML, Markdown, MarkdownV2, or "" for plain text.',
    )
  }
  return value
}
