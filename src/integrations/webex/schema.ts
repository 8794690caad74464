// The schema of one entry of webex_configs. Follows WebexConfig in Alertmanager's config/notifiers.go.

import { type Infer, member } from '../../platform/schema/field.ts'
import { object } from '../../platform/schema/fields/object.ts'
import { templateText } from '../../platform/schema/fields/template-fields.ts'
import { httpUrl } from '../../platform/schema/fields/url-fields.ts'
import { httpConfigMember, sendResolvedMember } from '../entry-members.ts'

const members = {
  send_resolved: sendResolvedMember(true),
  http_config: {
    ...httpConfigMember,
    documentation: 'HTTP client options. Required, since it must contain the bot’s access token as `authorization`.',
  },
  api_url: member(httpUrl, 'The Webex API URL. Defaults to `global.webex_api_url`.'),
  message: member(templateText, 'The message, in Markdown. Truncated to 7439 bytes.', {
    initial: '{{ template "webex.default.message" . }}',
  }),
  room_id: member(templateText, 'The ID of the room that receives the message.', { always: true }),
} as const

/** `apiUrl` is undefined until it is inherited from `global`. */
export const webexConfig = object('a webex integration', members, {
  finish(value, report) {
    if (value.roomId === '') report('room_id', 'this webex integration has no room', 'Add room_id.')
    if (value.httpConfig?.authorization === undefined) {
      report(
        'http_config',
        'this webex integration has no token',
        'Add the token of the bot as http_config: {authorization: {credentials: …}}.',
      )
    }
    return value
  },
})

export type WebexConfig = Infer<typeof webexConfig>
