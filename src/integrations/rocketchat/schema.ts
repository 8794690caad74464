// The schema of one entry of rocketchat_configs. Follows Alertmanager's notify/rocketchat/config.go.

import { type Infer, member, optional } from '../../platform/schema/field.ts'
import { listOfEntries } from '../../platform/schema/fields/list-of-entries.ts'
import { boolean } from '../../platform/schema/fields/number-fields.ts'
import { type Decoded, object, type ReportIssueIn } from '../../platform/schema/fields/object.ts'
import { templateText } from '../../platform/schema/fields/template-fields.ts'
import { nullableSecret, text, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { httpUrl } from '../../platform/schema/fields/url-fields.ts'
import { checkOnlyOne } from '../../platform/schema/only-one.ts'
import { httpConfigMember, sendResolvedMember } from '../entry-members.ts'

// Unlike elsewhere, the keys of fields and actions have no underscores, and empty values are printed. The reason is
// that Alertmanager's structs for them have no YAML tags.
const field = object('a field', {
  short: member(optional(boolean), 'Whether the field is short enough to be shown beside another one.', {
    always: true,
  }),
  title: member(templateText, 'The title.', { always: true }),
  value: member(templateText, 'The value.', { always: true }),
})

const ignored = 'Accepted for compatibility but ignored: only plain buttons are supported.'

const action = object('an action', {
  type: member(text, ignored, { always: true }),
  text: member(templateText, 'The button text.', { always: true }),
  url: member(templateText, 'A URL that the button opens.', { always: true }),
  imageurl: member(text, ignored, { always: true }),
  iswebview: member(boolean, ignored, { always: true }),
  webviewheightratio: member(text, ignored, { always: true }),
  msg: member(templateText, 'A message that the button posts to the chat.', { always: true }),
  msginchatwindow: member(boolean, ignored, { always: true }),
  msgprocessingtype: member(text, ignored, { always: true }),
})

export const defaultColor = '{{ if eq .Status "firing" }}red{{ else }}green{{ end }}'

const members = {
  send_resolved: sendResolvedMember(false),
  http_config: httpConfigMember,
  api_url: member(httpUrl, 'The Rocket.Chat server URL. Defaults to `global.rocketchat_api_url`.'),
  token_id: member(optional(nullableSecret), 'The user ID. Defaults to `global.rocketchat_token_id`.'),
  token_id_file: member(
    workingDirectoryPath,
    'A file that contains the ID, read for each notification. Takes precedence over `token_id`.',
  ),
  token: member(optional(nullableSecret), 'The user’s personal access token. Defaults to `global.rocketchat_token`.'),
  token_file: member(
    workingDirectoryPath,
    'A file that contains the token, read for each notification. Takes precedence over `token`.',
  ),
  channel: member(templateText, 'The channel (`#alerts`) or user (`@name`).'),
  color: member(templateText, 'The color of the bar beside the message.', {
    initial: defaultColor,
  }),
  title: member(templateText, 'The title. Truncated to 1024 characters.', {
    initial: '{{ template "rocketchat.default.title" . }}',
  }),
  title_link: member(templateText, 'A URL that the title links to.', {
    initial: '{{ template "rocketchat.default.titlelink" . }}',
  }),
  text: member(templateText, 'The text. If it exceeds 5000 characters, it omits whole alerts and says how many.', {
    initial: '{{ template "rocketchat.default.text" . }}',
  }),
  message_text: member(
    templateText,
    'The message text outside the attachment, shown in desktop and push notifications. Same limit as `text`.',
  ),
  fields: member(listOfEntries(field), 'Titles and values, shown as a table.'),
  short_fields: member(boolean, 'The default `short` value for fields.', { always: true }),
  emoji: member(templateText, 'An emoji for the sender’s avatar, such as `:bell:`.', {
    initial: '{{ template "rocketchat.default.emoji" . }}',
  }),
  icon_url: member(templateText, 'The URL of the sender’s avatar.', {
    initial: '{{ template "rocketchat.default.iconurl" . }}',
  }),
  image_url: member(templateText, 'The URL of an image inside the message.'),
  thumb_url: member(templateText, 'The URL of a thumbnail beside the message.'),
  link_names: member(boolean, 'Accepted for compatibility but ignored: Rocket.Chat has no such option.', {
    always: true,
  }),
  actions: member(listOfEntries(action), 'Buttons below the message.'),
} as const

/** Keys that can be inherited from `global` are '' or undefined if the entry does not set them. */
export const rocketchatConfig = object('a rocketchat integration', members, { finish })

export type RocketchatConfig = Infer<typeof rocketchatConfig>

function finish(value: Decoded<typeof members>, report: ReportIssueIn<typeof members>): Decoded<typeof members> {
  checkOnlyOne(value, ['token', 'token_file'], report)
  checkOnlyOne(value, ['token_id', 'token_id_file'], report)
  return value
}
