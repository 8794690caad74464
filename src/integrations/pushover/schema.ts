// The schema of one entry of pushover_configs. Follows Alertmanager's notify/pushover/config.go.

import { hour, minute } from '../../model/time/instant.ts'
import { type Infer, member } from '../../platform/schema/field.ts'
import { boolean } from '../../platform/schema/fields/number-fields.ts'
import { type Decoded, object, type ReportIssueIn } from '../../platform/schema/fields/object.ts'
import { templateText } from '../../platform/schema/fields/template-fields.ts'
import { goDurationText, secret, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { checkOnlyOne } from '../../platform/schema/only-one.ts'
import { httpConfigMember, sendResolvedMember } from '../entry-members.ts'

const members = {
  send_resolved: sendResolvedMember(true),
  http_config: httpConfigMember,
  user_key: member(secret, 'The key of the user or group that receives the message. A template.'),
  user_key_file: member(workingDirectoryPath, 'A file that contains the user key, read for each notification.'),
  token: member(secret, 'The application’s API token. A template.'),
  token_file: member(workingDirectoryPath, 'A file that contains the token, read for each notification.'),
  title: member(templateText, 'The title. Truncated to 250 characters.', {
    initial: '{{ template "pushover.default.title" . }}',
  }),
  message: member(templateText, 'The message. Truncated to 1024 characters.', {
    initial: '{{ template "pushover.default.message" . }}',
  }),
  url: member(templateText, 'A URL below the message. Truncated to 512 characters.', {
    initial: '{{ template "pushover.default.url" . }}',
  }),
  url_title: member(templateText, 'The link text. Truncated to 100 characters.'),
  device: member(templateText, 'The device that receives the message. Defaults to all the user’s devices.'),
  sound: member(templateText, 'The notification sound. Defaults to the user’s own choice.'),
  priority: member(
    templateText,
    'From `-2` (no notification) to `2` (emergency). With `send_resolved`, a group’s emergency notifications are cancelled when it resolves.',
    {
      initial: '{{ if eq .Status "firing" }}2{{ else }}0{{ end }}',
    },
  ),
  retry: member(
    goDurationText,
    'How often Pushover repeats an emergency notification until the user acknowledges it.',
    {
      initial: minute,
    },
  ),
  expire: member(goDurationText, 'How long Pushover keeps repeating an emergency notification.', { initial: hour }),
  ttl: member(goDurationText, 'How long the message is kept on the devices. Defaults to no limit.'),
  html: member(boolean, 'Whether the message is HTML. Values in its template are then escaped.'),
  monospace: member(boolean, 'Whether to show the message in a monospace font.'),
} as const

/** Text and file options that are not set are ''. Secrets that are not set are undefined. */
export const pushoverConfig = object('a pushover integration', members, { finish })

export type PushoverConfig = Infer<typeof pushoverConfig>

function finish(value: Decoded<typeof members>, report: ReportIssueIn<typeof members>): Decoded<typeof members> {
  if (value.userKey === undefined && value.userKeyFile === '')
    report('user_key', 'this pushover integration has no user', 'Add user_key or user_key_file.')
  checkOnlyOne(value, ['user_key', 'user_key_file'], report)
  if (value.token === undefined && value.tokenFile === '')
    report('token', 'this pushover integration has no token', 'Add token or token_file.')
  checkOnlyOne(value, ['token', 'token_file'], report)
  checkOnlyOne(value, ['html', 'monospace'], report)
  return value
}
