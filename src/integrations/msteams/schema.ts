// The schema of one entry of msteams_configs. Follows Alertmanager's notify/msteams/config.go.

import { type Infer, member } from '../../platform/schema/field.ts'
import { object } from '../../platform/schema/fields/object.ts'
import { templateText } from '../../platform/schema/fields/template-fields.ts'
import { httpConfigMember, sendResolvedMember } from '../entry-members.ts'
import { requireWebhookUrl, webhookUrlMembers } from '../http/webhook-url.ts'

const members = {
  send_resolved: sendResolvedMember(true),
  http_config: httpConfigMember,
  ...webhookUrlMembers,
  title: member(templateText, 'The card title.', { initial: '{{ template "msteams.default.title" . }}' }),
  summary: member(templateText, 'The card summary, which Teams shows in notifications.', {
    initial: '{{ template "msteams.default.summary" . }}',
  }),
  text: member(templateText, 'The card text, in Markdown.', {
    initial: '{{ template "msteams.default.text" . }}',
  }),
} as const

/** Exactly one of `webhookUrl` and `webhookUrlFile` is set. */
export const msteamsConfig = object('an msteams integration', members, {
  finish(value, report) {
    requireWebhookUrl(value, report)
    return value
  },
})

export type MsteamsConfig = Infer<typeof msteamsConfig>
