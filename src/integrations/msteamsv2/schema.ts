// The schema of one entry of msteamsv2_configs. Follows Alertmanager's notify/msteamsv2/config.go.

import { type Infer, member } from '../../platform/schema/field.ts'
import { object } from '../../platform/schema/fields/object.ts'
import { templateText } from '../../platform/schema/fields/template-fields.ts'
import { httpConfigMember, sendResolvedMember } from '../entry-members.ts'
import { requireWebhookUrl, webhookUrlMembers } from '../http/webhook-url.ts'

export const defaultTitle = '{{ template "msteamsv2.default.title" . }}'
export const defaultText = '{{ template "msteamsv2.default.text" . }}'

const members = {
  send_resolved: sendResolvedMember(true),
  http_config: {
    ...httpConfigMember,
    documentation:
      'HTTP client options. Defaults to `global.http_config`; its `proxy_url` also applies when this section does not set one.',
  },
  ...webhookUrlMembers,
  title: member(templateText, 'The card heading.', { initial: defaultTitle }),
  text: member(templateText, 'The card text, in Markdown.', {
    initial: defaultText,
  }),
} as const

/** Exactly one of `webhookUrl` and `webhookUrlFile` is set. */
export const msteamsv2Config = object('an msteamsv2 integration', members, {
  finish(value, report) {
    requireWebhookUrl(value, report)
    return value
  },
})

export type Msteamsv2Config = Infer<typeof msteamsv2Config>
