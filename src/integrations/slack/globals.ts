// Slack's keys in the `global` section, and how entries inherit them. Follows Alertmanager's config/config.go.

import { member } from '../../platform/schema/field.ts'
import type { Decoded } from '../../platform/schema/fields/object.ts'
import { filePath, secret, workingDirectoryPath } from '../../platform/schema/fields/text-fields.ts'
import { httpUrl, secretHttpUrl } from '../../platform/schema/fields/url-fields.ts'
import { Secret, secretStandIn } from '../../platform/schema/secret.ts'
import type { ReportIssue } from '../contract.ts'
import { inheritSecret } from '../inherit-secret.ts'
import type { SlackConfig } from './schema.ts'

/** The end of the URL with which a bot posts. Only its response identifies the message, for updates and replies. */
export const postMethod = '/chat.postMessage'

export const slackGlobals = {
  slack_api_url: member(secretHttpUrl, 'The URL of an incoming webhook in Slack.'),
  slack_api_url_file: member(workingDirectoryPath, 'A file that contains the URL, read for each notification.'),
  slack_app_token: member(secret, 'The token of a Slack app, for `slack_app_url`.'),
  slack_app_token_file: member(filePath, 'A file that contains the token, read for each notification.'),
  slack_app_url: member(httpUrl, 'The URL for messages with an app token.', {
    initial: 'https://slack.com/api/chat.postMessage',
  }),
} as const

type SlackGlobals = Decoded<typeof slackGlobals>

/** Reports a `global` section that has both an app token and a webhook URL. */
export function checkSlackGlobals(globals: SlackGlobals, report: ReportIssue): void {
  const hasApp = globals.slackAppToken !== undefined || globals.slackAppTokenFile !== ''
  const hasWebhook = globals.slackApiUrl !== undefined || globals.slackApiUrlFile !== ''
  // slack_api_url may equal slack_app_url, because configurations from before slack_app_token existed may still set it
  // to that URL.
  const url = globals.slackApiUrl?.reveal()
  if (hasApp && hasWebhook && url !== globals.slackAppUrl && url !== secretStandIn)
    report('slack_app_token', 'slack_app_token and slack_api_url exclude each other', 'Remove one of the two.')
}

/**
 * Returns the entry with its missing keys filled in from `global`. If the entry then has an app token, its messages go
 * to `app_url`, and the token becomes the authorization of the requests.
 */
export function inheritSlack(
  config: SlackConfig,
  globals: SlackGlobals & { readonly httpConfig?: unknown },
  report: ReportIssue,
): SlackConfig {
  const inherited = withCredentials(config, globals, report)
  const key = config.updateMessage
    ? 'update_message'
    : config.postUpdatesToThread
      ? 'post_updates_to_thread'
      : undefined
  const url = inherited.apiUrl?.reveal() ?? ''
  if (key !== undefined && !url.endsWith(postMethod) && url !== secretStandIn)
    report(
      key,
      `${key} requires the token of a bot`,
      `Set app_token. Or set api_url: https://slack.com/api${postMethod}, and the token as http_config.authorization.credentials.`,
    )
  return inherited
}

function withCredentials(
  config: SlackConfig,
  globals: SlackGlobals & { readonly httpConfig?: unknown },
  report: ReportIssue,
): SlackConfig {
  const inherited = withWebhook(withApp(config, globals), globals)
  if (inherited.apiUrl === undefined && inherited.apiUrlFile === '' && !hasToken(inherited)) {
    report(
      undefined,
      'this slack integration has neither a URL nor a token',
      'Add api_url or app_token here, or slack_api_url or slack_app_token to global.',
    )
  }
  if (!hasToken(inherited)) return inherited
  if (inherited.httpConfig?.authorization !== undefined) {
    report(
      'http_config',
      'http_config cannot have an authorization beside the token of a Slack app',
      'Remove the authorization, or the token.',
    )
  }
  if (inherited.appUrl === undefined)
    report('app_url', 'this slack integration has no URL for its app', 'Add app_url here, or slack_app_url to global.')
  return {
    ...inherited,
    apiUrl: new Secret(inherited.appUrl ?? ''),
    httpConfig: inherited.httpConfig && {
      ...inherited.httpConfig,
      authorization: {
        type: 'Bearer',
        credentials: inherited.appToken,
        credentialsFile: inherited.appTokenFile,
        credentialsRef: '',
      },
    },
  }
}

/** Fills in the app token from `global`, unless the entry has a URL, an app token or an authorization of its own. */
function withApp(config: SlackConfig, globals: SlackGlobals & { readonly httpConfig?: unknown }): SlackConfig {
  const appUrl = config.appUrl ?? globals.slackAppUrl
  // An inherited http_config is the same object as the global one.
  const isOwn = config.httpConfig !== globals.httpConfig
  const hasOwnAuthorization = isOwn && config.httpConfig?.authorization !== undefined
  const hasOwnUrl = config.apiUrl !== undefined || config.apiUrlFile !== ''
  if (hasToken(config) || hasOwnAuthorization || hasOwnUrl) return { ...config, appUrl }
  return { ...config, appUrl, appToken: globals.slackAppToken, appTokenFile: globals.slackAppTokenFile }
}

function withWebhook(config: SlackConfig, globals: SlackGlobals): SlackConfig {
  const [apiUrl, apiUrlFile] = inheritSecret(
    [config.apiUrl, config.apiUrlFile],
    [globals.slackApiUrl, globals.slackApiUrlFile],
  )
  return { ...config, apiUrl, apiUrlFile }
}

function hasToken({ appToken, appTokenFile }: SlackConfig): boolean {
  return appToken !== undefined || appTokenFile !== ''
}
