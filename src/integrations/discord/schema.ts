// The schema of one entry of discord_configs. Follows Alertmanager's notify/discord/config.go.

import { type Infer, member } from '../../platform/schema/field.ts'
import { object } from '../../platform/schema/fields/object.ts'
import { templateText } from '../../platform/schema/fields/template-fields.ts'
import { text } from '../../platform/schema/fields/text-fields.ts'
import { httpConfigMember, sendResolvedMember } from '../entry-members.ts'
import { requireWebhookUrl, webhookUrlMembers } from '../http/webhook-url.ts'

const members = {
  send_resolved: sendResolvedMember(true),
  http_config: httpConfigMember,
  ...webhookUrlMembers,
  content: member(templateText, 'The message text, above the embed. Truncated to 2000 characters.'),
  title: member(templateText, 'The embed’s title. Truncated to 256 characters.', {
    initial: '{{ template "discord.default.title" . }}',
  }),
  message: member(templateText, 'The embed’s description. Truncated to 4096 characters.', {
    initial: '{{ template "discord.default.message" . }}',
  }),
  username: member(text, 'Overrides the webhook’s name. Not a template.'),
  avatar_url: member(text, 'Overrides the webhook’s avatar. Not a template; ignored if it is not a valid URL.'),
} as const

/** Exactly one of `webhookUrl` and `webhookUrlFile` is set. */
export const discordConfig = object('a discord integration', members, {
  finish(value, report) {
    requireWebhookUrl(value, report)
    return value
  },
})

export type DiscordConfig = Infer<typeof discordConfig>
