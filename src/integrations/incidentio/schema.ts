// The schema of one entry of incidentio_configs. Follows Alertmanager's notify/incidentio/config.go.

import { member } from '../../platform/schema/field.ts'
import { mapOf } from '../../platform/schema/fields/collection-fields.ts'
import { type Decoded, object, type ReportIssueIn } from '../../platform/schema/fields/object.ts'
import { templateText } from '../../platform/schema/fields/template-fields.ts'
import { secret, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { httpUrl } from '../../platform/schema/fields/url-fields.ts'
import type { HttpClientConfig } from '../../platform/schema/http-client/http-client.ts'
import { checkOnlyOne } from '../../platform/schema/only-one.ts'
import { httpConfigMember, maxAlertsMember, sendResolvedMember, timeoutMember } from '../entry-members.ts'

const members = {
  send_resolved: sendResolvedMember(true),
  http_config: httpConfigMember,
  url: member(httpUrl, 'The URL of an alert source in incident.io.', { always: true }),
  url_file: member(workingDirectoryPath, 'A file that contains the URL, read for each notification.', { always: true }),
  alert_source_token: member(
    secret,
    'The alert source’s token. Replaces an `authorization` from `global.http_config`.',
  ),
  alert_source_token_file: member(workingDirectoryPath, 'A file that contains the token, read for each request.'),
  max_alerts: maxAlertsMember,
  timeout: timeoutMember,
  metadata: member(
    mapOf(templateText),
    'Additional values for the alert source, sent as `metadata`. The values are templates.',
  ),
} as const

type DecodedIncidentio = Decoded<typeof members>

/** Exactly one of `url` and `urlFile` is set. withTokenAuthorization adds the token to `httpConfig`. */
export interface IncidentioConfig extends DecodedIncidentio {
  /** `httpConfig` without the token. Used to print the configuration. */
  readonly originalHttpConfig?: HttpClientConfig | undefined
}

export const incidentioConfig = object<typeof members, IncidentioConfig>('an incidentio integration', members, {
  finish,
  restore: (value) => ({ ...value, httpConfig: value.originalHttpConfig ?? value.httpConfig }),
})

/** Returns the entry with its token as the `authorization` of `httpConfig`. */
export function withTokenAuthorization(config: IncidentioConfig): IncidentioConfig {
  const { httpConfig, alertSourceToken, alertSourceTokenFile } = config
  if (httpConfig === undefined || !hasToken(config)) return config
  const authorization = {
    type: 'Bearer',
    credentials: alertSourceToken,
    credentialsFile: alertSourceTokenFile,
    credentialsRef: '',
  }
  return { ...config, httpConfig: { ...httpConfig, authorization }, originalHttpConfig: httpConfig }
}

function finish(value: DecodedIncidentio, report: ReportIssueIn<typeof members>): IncidentioConfig {
  const { url, urlFile, httpConfig } = value
  if (url === undefined && urlFile === '')
    report(undefined, 'this incidentio integration has no url', 'Add url or url_file.')
  checkOnlyOne(value, ['url', 'url_file'], report)
  checkOnlyOne(value, ['alert_source_token', 'alert_source_token_file'], report)
  if (httpConfig === undefined) return value
  if (httpConfig.authorization !== undefined && hasToken(value)) {
    report(
      'http_config',
      'a token and an authorization in http_config exclude each other',
      'Remove authorization from http_config.',
    )
  }
  if (httpConfig.authorization === undefined && !hasToken(value)) {
    report('http_config', 'this incidentio integration has no token', 'Add alert_source_token.')
  }
  return value
}

function hasToken({ alertSourceToken, alertSourceTokenFile }: DecodedIncidentio): boolean {
  return alertSourceToken !== undefined || alertSourceTokenFile !== ''
}
