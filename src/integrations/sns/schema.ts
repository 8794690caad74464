// The schema of one entry of sns_configs. Follows Alertmanager's notify/sns/config.go, and sigv4_config.go of
// prometheus/sigv4.

import { type Infer, member } from '../../platform/schema/field.ts'
import { mapOf } from '../../platform/schema/fields/collection-fields.ts'
import { boolean } from '../../platform/schema/fields/number-fields.ts'
import { type Decoded, object, type ReportIssueIn } from '../../platform/schema/fields/object.ts'
import { templateText } from '../../platform/schema/fields/template-fields.ts'
import { secret, text } from '../../platform/schema/fields/text-fields.ts'
import { countSet } from '../../platform/schema/only-one.ts'
import { httpConfigMember, sendResolvedMember } from '../entry-members.ts'

const sigv4 = object(
  'sigv4',
  {
    region: member(text, 'The AWS region. Defaults to the environment’s or profile’s region.'),
    access_key: member(
      text,
      'The access key ID. Without it, credentials come from the same sources as in AWS’s SDKs: environment, web identity token, profile, container, EC2 instance. A container’s credentials are fetched without `proxy_url`.',
    ),
    secret_key: member(secret, 'The secret access key.'),
    profile: member(text, 'The name of a profile in the shared credentials file.'),
    role_arn: member(text, 'The ARN of a role to assume.'),
    external_id: member(text, 'The external ID for assuming the role. Requires `role_arn`.'),
    session_name: member(text, 'Accepted for compatibility. Has no effect on SNS, as in Alertmanager.'),
    tags: member(mapOf(text), 'Accepted for compatibility. Has no effect on SNS, as in Alertmanager.'),
    use_fips_sts_endpoint: member(boolean, 'Accepted for compatibility. Has no effect on SNS, as in Alertmanager.'),
    service_name: member(text, 'Accepted for compatibility. Has no effect on SNS, as in Alertmanager.'),
  },
  {
    finish(value, report) {
      if (value.accessKey === '' && value.secretKey !== undefined)
        report('secret_key', 'this secret_key has no access_key', 'Set both of them, or none.')
      if (value.accessKey !== '' && value.secretKey === undefined)
        report('access_key', 'this access_key has no secret_key', 'Set both of them, or none.')
      if (value.externalId !== '' && value.roleArn === '')
        report('external_id', 'external_id goes with role_arn only', 'Add role_arn, or remove external_id.')
      return value
    },
  },
)

const members = {
  send_resolved: sendResolvedMember(true),
  http_config: httpConfigMember,
  api_url: member(templateText, 'The SNS API URL. Defaults to the region’s public endpoint.'),
  sigv4: member(sigv4, 'Options for signing requests (AWS Signature Version 4).', { always: true }),
  topic_arn: member(templateText, 'The ARN of the topic that receives the message. FIFO topics are supported.'),
  phone_number: member(templateText, 'The phone number that receives a text message, in E.164 format.'),
  target_arn: member(templateText, 'The ARN of the mobile platform endpoint that receives the message.'),
  subject: member(templateText, 'The subject for email subscribers.', {
    initial: '{{ template "sns.default.subject" . }}',
  }),
  message: member(
    templateText,
    'The message. Truncated to 1600 bytes for phone numbers, and otherwise to 256 KiB including attributes; a truncated message has a `truncated` attribute.',
    { initial: '{{ template "sns.default.message" . }}' },
  ),
  attributes: member(
    mapOf(templateText),
    'Message attributes. Names and values are templates. Empty ones are left out.',
  ),
  use_aws_http_client: member(boolean, 'Accepted for compatibility. Has no effect.'),
} as const

/** Exactly one of `topicArn`, `phoneNumber` and `targetArn` is set. Text options that are not set are ''. */
export const snsConfig = object('an sns integration', members, { finish })

export type SnsConfig = Infer<typeof snsConfig>

function finish(value: Decoded<typeof members>, report: ReportIssueIn<typeof members>): Decoded<typeof members> {
  const destinations = countSet(value.topicArn, value.phoneNumber, value.targetArn)
  if (destinations === 0)
    report(undefined, 'this sns integration has no destination', 'Add topic_arn, phone_number or target_arn.')
  if (destinations > 1)
    report(undefined, 'only one of topic_arn, phone_number and target_arn can be set', 'Remove the others.')
  return value
}
