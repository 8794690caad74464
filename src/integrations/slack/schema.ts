// The schema of one entry of slack_configs. Follows SlackConfig in Alertmanager's config/notifiers.go.

import { type Infer, member, optional } from '../../platform/schema/field.ts'
import { list } from '../../platform/schema/fields/collection-fields.ts'
import { listOfEntries } from '../../platform/schema/fields/list-of-entries.ts'
import { boolean } from '../../platform/schema/fields/number-fields.ts'
import { type Decoded, object, type ReportIssueIn } from '../../platform/schema/fields/object.ts'
import { templateText } from '../../platform/schema/fields/template-fields.ts'
import { filePath, secret, text, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { httpUrl, secretHttpUrl } from '../../platform/schema/fields/url-fields.ts'
import { checkOnlyOne } from '../../platform/schema/only-one.ts'
import { httpConfigMember, sendResolvedMember, timeoutMember } from '../entry-members.ts'
import { attachmentField } from '../rendering/attachment-field.ts'

const confirm = object(
  'confirm',
  {
    text: member(templateText, 'The question.'),
    title: member(templateText, 'The dialog title.'),
    ok_text: member(templateText, 'The confirm button’s text.'),
    dismiss_text: member(templateText, 'The cancel button’s text.'),
  },
  {
    finish(value, report) {
      if (value.text === '') report('text', 'this confirmation has no text', 'Add text.')
      return value
    },
  },
)

const actionMembers = {
  type: member(templateText, 'The action type: `button`.'),
  text: member(templateText, 'The button text.'),
  url: member(templateText, 'A URL that the button opens. `name`, `value` and `confirm` are then ignored.'),
  style: member(templateText, '`default`, `primary` or `danger`.'),
  name: member(templateText, 'The name that Slack sends to the app that handles the button.'),
  value: member(templateText, 'The value that Slack sends to that app.'),
  confirm: member(optional(confirm), 'A dialog that asks for confirmation first.'),
} as const

const action = object('an action', actionMembers, {
  finish(value, report) {
    if (value.type === '') report('type', 'this action has no type', 'Add type: button.')
    if (value.text === '') report('text', 'this action has no text', 'Add text.')
    if (value.url === '' && value.name === '')
      report('name', 'this action has neither url nor name', 'Add one of them.')
    return value.url === '' ? value : { ...value, name: '', value: '', confirm: undefined }
  },
})

const members = {
  send_resolved: sendResolvedMember(false),
  http_config: httpConfigMember,
  api_url: member(
    secretHttpUrl,
    'The URL of an incoming webhook. Defaults to `global.slack_api_url`. Takes precedence over `global.slack_app_token`.',
  ),
  api_url_file: member(
    workingDirectoryPath,
    'A file that contains the URL, read for each notification. Relative paths start at the working directory.',
  ),
  app_token: member(secret, 'The Slack app’s token, for `app_url`. Defaults to `global.slack_app_token`.'),
  app_token_file: member(filePath, 'A file that contains the token, read for each notification.'),
  app_url: member(httpUrl, 'The URL for messages sent with an app token. Defaults to `global.slack_app_url`.'),
  channel: member(templateText, 'The channel (`#alerts`) or user (`@name`).'),
  username: member(templateText, 'The sender’s name.', {
    initial: '{{ template "slack.default.username" . }}',
  }),
  color: member(templateText, 'The color of the bar beside the message: `good`, `warning`, `danger` or `#rrggbb`.', {
    initial: '{{ template "slack.default.color" . }}',
  }),
  title: member(templateText, 'The title. Truncated to 1024 characters.', {
    initial: '{{ template "slack.default.title" . }}',
  }),
  title_link: member(templateText, 'A URL that the title links to.', {
    initial: '{{ template "slack.default.titlelink" . }}',
  }),
  pretext: member(templateText, 'Text above the title.', {
    initial: '{{ template "slack.default.pretext" . }}',
  }),
  text: member(templateText, 'The attachment text.', {
    initial: '{{ template "slack.default.text" . }}',
  }),
  message_text: member(templateText, 'The message text, outside the attachment.'),
  fields: member(listOfEntries(attachmentField), 'Titles and values, shown as a table.'),
  short_fields: member(boolean, 'The default `short` value for fields.', { always: true }),
  footer: member(templateText, 'Text below the attachment.', {
    initial: '{{ template "slack.default.footer" . }}',
  }),
  fallback: member(templateText, 'Plain text for clients that cannot show the attachment, such as in notifications.', {
    initial: '{{ template "slack.default.fallback" . }}',
  }),
  callback_id: member(templateText, 'Identifies the message to the app that handles its buttons.', {
    initial: '{{ template "slack.default.callbackid" . }}',
  }),
  icon_emoji: member(templateText, 'An emoji for the sender’s avatar, such as `:bell:`.', {
    initial: '{{ template "slack.default.iconemoji" . }}',
  }),
  icon_url: member(templateText, 'The URL of the sender’s avatar.', {
    initial: '{{ template "slack.default.iconurl" . }}',
  }),
  image_url: member(templateText, 'The URL of an image inside the attachment.'),
  thumb_url: member(templateText, 'The URL of a thumbnail beside the attachment.'),
  link_names: member(boolean, 'Whether to turn channel and user names in the text into links.', { always: true }),
  mrkdwn_in: member(
    list(text),
    'The parts of the attachment that contain markup. Defaults to `fallback`, `pretext` and `text`.',
  ),
  actions: member(listOfEntries(action), 'Buttons below the attachment.'),
  update_message: member(
    boolean,
    "Whether to update the group's first message instead of posting another one. If `channel` has changed, or Slack rejects the update, a new message is posted. Requires a bot: `app_token`, or `api_url: https://slack.com/api/chat.postMessage` with its token as `http_config.authorization`.",
    { always: true },
  ),
  // Alertmanager 0.35 also prints `false`, with which an older amtool cannot read the status.
  post_updates_to_thread: member(
    boolean,
    'Whether to post a group’s later notifications as replies to its first message. Also requires a bot.',
  ),
  timeout: timeoutMember,
} as const

/** Keys that can be inherited from `global` are '' or undefined if the entry does not set them. */
export const slackConfig = object('a slack integration', members, { finish })

export type SlackConfig = Infer<typeof slackConfig>

function finish(value: Decoded<typeof members>, report: ReportIssueIn<typeof members>): Decoded<typeof members> {
  const { apiUrl, apiUrlFile, appToken, appTokenFile } = value
  const hasWebhook = apiUrl !== undefined || apiUrlFile !== ''
  const hasApp = appToken !== undefined || appTokenFile !== ''
  checkOnlyOne(value, ['api_url', 'api_url_file'], report)
  checkOnlyOne(value, ['app_token', 'app_token_file'], report)
  if (hasWebhook && hasApp)
    report(
      appToken === undefined ? 'app_token_file' : 'app_token',
      'the URL of a webhook and the token of an app exclude each other',
      'Remove api_url, or app_token.',
    )
  return value
}
