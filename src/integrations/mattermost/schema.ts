// The schema of one entry of mattermost_configs. Follows Alertmanager's notify/mattermost/config.go.

import { type Infer, member, optional } from '../../platform/schema/field.ts'
import { listOfEntries } from '../../platform/schema/fields/list-of-entries.ts'
import { boolean } from '../../platform/schema/fields/number-fields.ts'
import { object } from '../../platform/schema/fields/object.ts'
import { templateText } from '../../platform/schema/fields/template-fields.ts'
import { httpConfigMember, sendResolvedMember } from '../entry-members.ts'
import { checkWebhookUrl, webhookUrlMembers } from '../http/webhook-url.ts'
import { attachmentField } from '../rendering/attachment-field.ts'

const fields = member(listOfEntries(attachmentField), 'Titles and values, shown as a table.')

const attachmentMembers = {
  fallback: member(templateText, 'Plain text for clients that cannot show the attachment, such as in notifications.'),
  color: member(templateText, 'The color of the bar beside the attachment.'),
  pretext: member(templateText, 'Text above the attachment.'),
  text: member(templateText, 'The text, in Markdown.'),
  author_name: member(templateText, 'The author’s name.'),
  author_link: member(templateText, 'A URL that the author’s name links to.'),
  author_icon: member(templateText, 'The URL of an image beside the author’s name.'),
  title: member(templateText, 'The title.'),
  title_link: member(templateText, 'A URL that the title links to.'),
  fields,
  thumb_url: member(templateText, 'The URL of a thumbnail beside the attachment.'),
  footer: member(templateText, 'Text below the attachment.'),
  footer_icon: member(templateText, 'The URL of an image beside the footer.'),
  image_url: member(templateText, 'The URL of an image inside the attachment.'),
} as const

const attachment = object('an attachment', attachmentMembers)

const priority = object('priority', {
  priority: member(templateText, '`standard`, `important` or `urgent`. Any other value means `standard`.'),
  requested_ack: member(boolean, 'Whether to ask readers for an acknowledgement. Ignored for `standard`.'),
  persistent_notifications: member(
    boolean,
    'Whether to repeat the notification until readers acknowledge it. Only for `urgent`.',
  ),
})

const props = object('props', {
  card: member(templateText, 'Text that readers can open beside the message, in Markdown.'),
})

const { fallback, color, text, title, title_link, ...otherMembers } = attachmentMembers

const members = {
  send_resolved: sendResolvedMember(true),
  http_config: httpConfigMember,
  ...webhookUrlMembers,
  channel: member(templateText, 'Overrides the webhook’s channel.'),
  username: member(templateText, 'The sender’s name.', {
    initial: '{{ template "mattermost.default.username" . }}',
  }),
  text: member(
    text.field,
    'The attachment text, in Markdown. With `attachments`, the text of the message itself, truncated to 16383 characters.',
    { initial: '{{ template "mattermost.default.text" . }}' },
  ),
  fallback: member(fallback.field, fallback.documentation, {
    initial: '{{ template "mattermost.default.fallback" . }}',
  }),
  color: member(color.field, color.documentation, { initial: '{{ template "mattermost.default.color" . }}' }),
  pretext: otherMembers.pretext,
  author_name: otherMembers.author_name,
  author_link: otherMembers.author_link,
  author_icon: otherMembers.author_icon,
  title: member(title.field, title.documentation, { initial: '{{ template "mattermost.default.title" . }}' }),
  title_link: member(title_link.field, title_link.documentation, {
    initial: '{{ template "mattermost.default.titlelink" . }}',
  }),
  fields,
  thumb_url: otherMembers.thumb_url,
  footer: otherMembers.footer,
  footer_icon: otherMembers.footer_icon,
  image_url: otherMembers.image_url,
  icon_url: member(templateText, 'The URL of the sender’s icon.'),
  icon_emoji: member(templateText, 'The name of an emoji to use as the sender’s icon.'),
  attachments: member(
    listOfEntries(attachment),
    'Replaces the attachment defined by `fallback`, `color`, `title` and similar keys.',
  ),
  type: member(templateText, 'The post type. Mattermost accepts types that begin with `custom_`.'),
  props: member(optional(props), 'Additional post properties.'),
  priority: member(optional(priority), 'The message priority.'),
} as const

/** At most one of `webhookUrl` and `webhookUrlFile` is set. If neither is, the URL comes from `global`. */
export const mattermostConfig = object('a mattermost integration', members, {
  finish(value, report) {
    checkWebhookUrl(value, report)
    return value
  },
})

export type MattermostConfig = Infer<typeof mattermostConfig>
export type MattermostAttachment = Infer<typeof attachment>
export type MattermostPriority = Infer<typeof priority>
