// Decides what the integrations of a bounded part inherit from `global`. They may use its credentials, but only with
// its servers. Otherwise, a part could obtain the password of the mail server by naming a mail server of its own.

import { isDeepStrictEqual } from 'node:util'
import type { DecodeContext } from '../../../platform/schema/decode-context.ts'
import { camelCase, initialValues } from '../../../platform/schema/fields/object.ts'
import { type HttpClientConfig, httpClient } from '../../../platform/schema/http-client/http-client.ts'
import type { TlsConfig } from '../../../platform/schema/http-client/tls.ts'
import { Secret } from '../../../platform/schema/secret.ts'
import { defaultGlobalConfig, type GlobalConfig } from '../schema/global-schema.ts'

/** The keys with which an entry determines where its requests go, or who can read them on the way. */
const destinationKeys = [
  'url',
  'url_file',
  'api_url',
  'api_url_file',
  'app_url',
  'webhook_url',
  'webhook_url_file',
  'smarthost',
  'http_config',
  'tls_config',
  'require_tls',
  'force_implicit_tls',
]

/** Returns the section from which an entry inherits. */
export function boundedGlobals(entry: object, globals: GlobalConfig, context: DecodeContext): GlobalConfig {
  const choosesDestination = destinationKeys.some((key) => {
    if (!context.hasKey(entry, key)) return false
    // Emails often repeat the settings of `global`, which is harmless.
    const repeated = globals[camelCase(`smtp_${key}`)]
    return repeated === undefined || !isDeepStrictEqual(Reflect.get(entry, camelCase(key)), repeated)
  })
  if (!choosesDestination) return globals
  if (missesLogin(entry, globals, context)) {
    const hint =
      'It specifies its own server or connection settings. Remove those settings, or add credentials if the server requires any.'
    context.diagnostics.warn(context.positionOf(entry), 'this entry does not inherit the login from global', hint)
  }
  return withoutCredentials(globals)
}

/** A missing API key is an error. A missing login is not, and would only be noticed when notifications fail. */
function missesLogin(entry: object, { smtpAuthUsername, httpConfig }: GlobalConfig, context: DecodeContext): boolean {
  if ('smarthost' in entry) return smtpAuthUsername !== '' && !context.hasKey(entry, 'auth_username')
  if (httpConfig === undefined || context.hasKey(entry, 'http_config')) return false
  return !isDeepStrictEqual(httpConfig, anonymousClient(httpConfig))
}

function withoutCredentials(globals: GlobalConfig): GlobalConfig {
  const credentials = Object.keys(globals).filter(
    (key) => globals[key] instanceof Secret || /File$|^smtpAuth/.test(key),
  )
  // Only the email integration knows the type of this key.
  const smtpTls = globals.smtpTlsConfig as TlsConfig | undefined
  return {
    ...globals,
    ...Object.fromEntries(credentials.map((key) => [key, defaultGlobalConfig[key]])),
    httpConfig: globals.httpConfig && anonymousClient(globals.httpConfig),
    smtpTlsConfig: smtpTls && anonymousTls(smtpTls),
  }
}

/** Keeps the proxy and the certificate authorities, without which nothing may be reachable. */
function anonymousClient(client: HttpClientConfig): HttpClientConfig {
  const { basicAuth, authorization, oauth2, bearerToken, bearerTokenFile, httpHeaders } = initialValues(
    httpClient.members,
  )
  const unset = { basicAuth, authorization, oauth2, bearerToken, bearerTokenFile, httpHeaders }
  return { ...client, ...unset, tlsConfig: anonymousTls(client.tlsConfig) }
}

function anonymousTls(tls: TlsConfig): TlsConfig {
  return { ...tls, cert: '', certFile: '', key: undefined, keyFile: '' }
}
