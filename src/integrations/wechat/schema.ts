// The schema of one entry of wechat_configs. Follows WechatConfig in Alertmanager's config/notifiers.go.

import { type Infer, member } from '../../platform/schema/field.ts'
import { object } from '../../platform/schema/fields/object.ts'
import { templateText } from '../../platform/schema/fields/template-fields.ts'
import { secret, text, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { httpUrl } from '../../platform/schema/fields/url-fields.ts'
import { checkOnlyOne } from '../../platform/schema/only-one.ts'
import { httpConfigMember, sendResolvedMember } from '../entry-members.ts'

const members = {
  send_resolved: sendResolvedMember(false),
  http_config: httpConfigMember,
  api_secret: member(secret, 'The application secret. Defaults to `global.wechat_api_secret`. A template.'),
  api_secret_file: member(
    workingDirectoryPath,
    'A file that contains the secret, read before fetching an access token. Relative paths start at the working directory.',
  ),
  corp_id: member(templateText, 'The corporation ID. Defaults to `global.wechat_api_corp_id`.'),
  message: member(templateText, 'The message.', { initial: '{{ template "wechat.default.message" . }}' }),
  api_url: member(httpUrl, 'The WeCom API URL. Defaults to `global.wechat_api_url`.'),
  to_user: member(templateText, 'The users that receive the message, separated by `|`, or `@all`.', {
    initial: '{{ template "wechat.default.to_user" . }}',
  }),
  to_party: member(templateText, 'The departments that receive the message, separated by `|`.', {
    initial: '{{ template "wechat.default.to_party" . }}',
  }),
  to_tag: member(templateText, 'The tags whose members receive the message, separated by `|`.', {
    initial: '{{ template "wechat.default.to_tag" . }}',
  }),
  agent_id: member(templateText, 'The application’s agent ID.', {
    initial: '{{ template "wechat.default.agent_id" . }}',
  }),
  message_type: member(text, 'The message format: `text` or `markdown`. Defaults to `text`.'),
} as const

/**
 * `messageType` is `text` or `markdown`. Keys that can be inherited from `global` are '' or undefined if the entry does
 * not set them.
 */
export const wechatConfig = object('a wechat integration', members, {
  finish(value, report) {
    const messageType = value.messageType || 'text'
    if (messageType !== 'text' && messageType !== 'markdown')
      report('message_type', `${JSON.stringify(messageType)} is not a message type`, 'Use text or markdown.')
    checkOnlyOne(value, ['api_secret', 'api_secret_file'], report)
    return { ...value, messageType }
  },
})

export type WechatConfig = Infer<typeof wechatConfig>
