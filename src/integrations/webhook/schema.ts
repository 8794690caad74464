// The schema of one entry of webhook_configs. Follows Alertmanager's notify/webhook/config.go.

import type { JsonValue } from '../../formats/go/json.ts'
import { isJsonObject } from '../../formats/go/json-object.ts'
import type { NamedSecret } from '../../platform/network/secrets/named-secret.ts'
import { member, optional } from '../../platform/schema/field.ts'
import { anyMap, anyValue } from '../../platform/schema/fields/any-value.ts'
import { mapOf } from '../../platform/schema/fields/collection-fields.ts'
import { integer } from '../../platform/schema/fields/number-fields.ts'
import { type Decoded, object, type ReportIssueIn } from '../../platform/schema/fields/object.ts'
import { templateText, templateUrl, withTemplates } from '../../platform/schema/fields/template-fields.ts'
import { choice, masked, secret, text, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { checkOnlyOne } from '../../platform/schema/only-one.ts'
import { type Secret, secretStandIn } from '../../platform/schema/secret.ts'
import { yamlNull } from '../../platform/schema/yaml/yaml-value.ts'
import { httpConfigMember, maxAlertsMember, sendResolvedMember, timeoutMember } from '../entry-members.ts'
import { hidingCredentials, secretsOfBody } from './body-credentials.ts'
import { signingKey, signingSchemes } from './signature.ts'

const response = object(
  'response',
  {
    success: member(
      anyMap,
      'JSON fields that a successful response must contain, each with a value or a list of values, such as `errcode: 0`. Write nested fields as `a.b`.',
    ),
    success_text: member(text, 'Text that a successful response must contain.'),
    retry: member(
      anyMap,
      'Fields and values, as in `success`. Any match marks a failure as temporary. Other failures become dead letters.',
    ),
    retry_text: member(text, 'Text that also marks a failure as temporary.'),
  },
  {
    finish(value, report) {
      for (const key of ['success', 'retry'] as const) {
        const values = Object.values(value[key].json ?? {}).flat()
        if (values.some((each) => typeof each === 'object' && each !== null))
          report(
            key,
            'a field has a mapping as its value',
            'Write the path of a nested field with dots, such as error.code: 0.',
          )
      }
      if (Object.keys(value.success.json ?? {}).length === 0 && value.successText === '')
        report(undefined, 'response does not say what a success is', 'Add success or success_text.')
      return value
    },
  },
)

const extension = { isExtension: true }

const customBody = hidingCredentials(withTemplates(masked(optional(anyValue))))
const formFields = masked(mapOf(templateText))

const members = {
  send_resolved: sendResolvedMember(true),
  http_config: httpConfigMember,
  url: member(
    templateUrl,
    'The URL to post notifications to. The `Idempotency-Key` header is the same for every attempt to send a notification, so the webhook can ignore duplicates. Templates can read the key as `.IdempotencyKey`. `.ThreadKey` stays the same from a group’s first notification until the group has resolved.',
  ),
  url_file: member(
    workingDirectoryPath,
    'A file that contains the URL, read for each notification. Relative paths start at the working directory.',
    { always: true },
  ),
  max_alerts: maxAlertsMember,
  timeout: timeoutMember,
  payload: member(
    customBody,
    'Replaces the standard payload. Any YAML value; its strings and keys are templates. Each rendered string is read as YAML, so `Disk full: db1` becomes a mapping. To keep it a string, pass it through `toJson`, or use `body`. Credentials are hidden as in `body`.',
  ),
  method: member(
    choice(['POST', 'PUT', 'PATCH', 'GET'] as const, { what: 'method of a webhook' }),
    'The HTTP method: `POST`, `PUT`, `PATCH`, or `GET`, which sends no body. Defaults to `POST`.',
    extension,
  ),
  body: member(
    customBody,
    'Replaces the standard payload. A string is a template and is sent as rendered. A mapping or list is sent as JSON; its strings are templates and remain strings. A value with literal text is a secret if its key, at any depth, is named like a credential, such as `api_key`, `accessToken` or `password`. So is the `value` beside such a `name`. If a message could contain the value by chance, as with `key: disk`, it is hidden only after its key.',
    extension,
  ),
  content_type: member(
    text,
    'The Content-Type header. Defaults to the type of what is sent. With `text/html`, values in a string `body` are escaped.',
    extension,
  ),
  form: member(
    hidingCredentials(formFields),
    'Replaces the standard payload with a URL-encoded form. The values are templates. Credentials are hidden as in `body`.',
    extension,
  ),
  max_body_size: member(
    integer({ minimum: 0 }),
    'The maximum body size in bytes. Above this size, whole alerts are left out and counted in `.TruncatedAlerts`; a single alert’s text is shortened. 0 means no limit.',
    extension,
  ),
  signing_secret: member(
    secret,
    'Signs each request. For the `standard` scheme: `whsec_` followed by a base64 key.',
    extension,
  ),
  signing_secret_file: member(
    workingDirectoryPath,
    'A file that contains the signing secret, read for each notification.',
    extension,
  ),
  signing_scheme: member(
    choice(signingSchemes, { what: 'scheme of signatures' }),
    'How requests are signed: `standard` in Standard Webhooks headers, `dingtalk` in the URL, or `feishu` in a `body` that is a mapping. Defaults to `standard`.',
    extension,
  ),
  response: member(
    optional(response),
    'Conditions on a 2xx response, for services that report errors in its body. If `signing_scheme` is `dingtalk` or `feishu`, defaults to that service’s codes.',
    extension,
  ),
} as const

type DecodedWebhook = Decoded<typeof members>

/** Exactly one of `url` and `urlFile` is set. `urlFile` is '' if it is not set. */
export interface WebhookConfig extends Omit<DecodedWebhook, 'payload' | 'body'> {
  readonly payload: JsonValue | undefined
  readonly body: JsonValue | undefined
  /** The credentials in `payload`, `body` and `form`. They are here for `secretsIn`, and are not sent from here. */
  readonly bodySecrets: readonly (Secret | NamedSecret)[]
  /** The entry as it was decoded. Used to print the configuration. */
  readonly original: DecodedWebhook
}

export const webhookConfig = object<typeof members, WebhookConfig>('a webhook', members, {
  finish,
  restore: (value) => ({ ...value.original, httpConfig: value.httpConfig }),
})

function finish(decoded: DecodedWebhook, report: ReportIssueIn<typeof members>): WebhookConfig {
  const { url, urlFile, payload, body, form } = decoded
  if (url === undefined && urlFile === '') report(undefined, 'this webhook has no url', 'Add url or url_file.')
  checkOnlyOne(decoded, ['url', 'url_file'], report)
  const bodySecrets = [
    ...secretsOfBody(payload?.yaml ?? yamlNull, { isPayload: true }),
    ...secretsOfBody(body?.yaml ?? formFields.encode(form)),
  ]
  const config = { ...decoded, payload: payload?.json, body: body?.json, bodySecrets, original: decoded }
  checkBody(config, report)
  checkSigning(config, report)
  return config
}

function checkSigning(
  { signingSecret, signingSecretFile, signingScheme, body, payload, form, method }: WebhookConfig,
  report: ReportIssueIn<typeof members>,
): void {
  checkOnlyOne({ signingSecret, signingSecretFile }, ['signing_secret', 'signing_secret_file'], report)
  if (signingScheme !== '' && signingSecret === undefined && signingSecretFile === '')
    report(
      'signing_scheme',
      'there is no secret to sign with',
      'Add signing_secret or signing_secret_file, or remove signing_scheme.',
    )
  // The body may be absent, because it is masked in the configuration that the editor of simulations starts with.
  const isMapping = isJsonObject(body ?? {}) && payload == null && form.size === 0 && method !== 'GET'
  if (signingScheme === 'feishu' && !isMapping)
    report('signing_scheme', 'the signature of Feishu is part of the body', 'Write body as a mapping.')
  const isStandard = signingScheme === '' || signingScheme === 'standard'
  const written = signingSecret?.reveal() ?? secretStandIn
  if (isStandard && written !== secretStandIn && signingKey(written) === undefined)
    report(
      'signing_secret',
      'this is not whsec_ and a key in base64',
      'Copy the whole secret, or put whsec_ in front of the key. For DingTalk or Feishu, set signing_scheme.',
    )
}

function checkBody(
  { payload, body, form, method, contentType }: WebhookConfig,
  report: ReportIssueIn<typeof members>,
): void {
  const isSet = { payload: payload != null, body: body != null, form: form.size > 0 }
  const [first, second] = (['payload', 'body', 'form'] as const).filter((key) => isSet[key])
  if (second !== undefined) report(second, 'only one of payload, body and form can be set', 'Remove the others.')
  if (first !== undefined && method === 'GET')
    report(first, 'a GET request has no body', 'Put the values into the url, with urlquery.')
  if (typeof body === 'number' || typeof body === 'boolean')
    report('body', 'this body is neither a text nor a mapping', 'Put it in quotes.')
  if (contentType !== '' && !/^[\w.+-]+\/[\w.+-]+(?:;[ -~]*)?$/.test(contentType))
    report('content_type', 'this is not a media type', 'Use one such as text/plain or application/json.')
}
