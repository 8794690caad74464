// The schema of the web configuration: TLS, users and headers, in the format that all Prometheus projects share
// (exporter-toolkit, web/tls_config.go). tls.ts reads the certificates.

import type { Problem } from '../../platform/schema/config-error.ts'
import { decodeWithContext, type Warn } from '../../platform/schema/decode-text.ts'
import { checked, type Field, type Infer, member, optional } from '../../platform/schema/field.ts'
import { list, listOrEmpty, mapOf } from '../../platform/schema/fields/collection-fields.ts'
import { boolean, goDuration, integer } from '../../platform/schema/fields/number-fields.ts'
import { type Decoded, initialValues, object } from '../../platform/schema/fields/object.ts'
import { choice, filePath, secret, text } from '../../platform/schema/fields/text-fields.ts'
import { tlsVersions } from '../../platform/schema/http-client/tls.ts'
import { Secret } from '../../platform/schema/secret.ts'
import { identityConfig } from '../identity/schema/identity-schema.ts'
import { type AccessSettings, accessSettings } from './access-settings.ts'
import { cipherNames, curveNames } from './tls-names.ts'

const clientAuthTypes = [
  'NoClientCert',
  'RequestClientCert',
  'RequireAnyClientCert',
  'RequireClientCert',
  'VerifyClientCertIfGiven',
  'RequireAndVerifyClientCert',
] as const

const tlsVersion = choice(tlsVersions, { what: 'TLS version' })

/** The section `tls_server_config`. The file of --cluster.tls-config has the same section. */
export const tlsServerConfig = object(
  'tls_server_config',
  {
    cert: member(text, 'The certificate of the server (PEM).'),
    key: member(secret, 'The private key of the certificate (PEM).'),
    client_ca: member(text, 'The certificates of the authorities that sign client certificates (PEM).'),
    cert_file: member(filePath, 'A file with the certificate. It is loaded again when it changes.'),
    key_file: member(filePath, 'A file with the private key. It is loaded again when it changes.'),
    client_auth_type: member(
      choice(clientAuthTypes, { what: 'client authentication type' }),
      'Whether clients need a certificate, and whether it is verified.',
    ),
    client_ca_file: member(filePath, 'A file with the certificates of `client_ca`.'),
    cipher_suites: member(
      listOrEmpty(choice(Object.keys(cipherNames), { what: 'cipher suite' })),
      'The cipher suites for TLS 1.2 and older.',
    ),
    curve_preferences: member(
      listOrEmpty(choice(Object.keys(curveNames), { what: 'curve' })),
      'The elliptic curves, in order of preference.',
    ),
    min_version: member(tlsVersion, 'The oldest accepted TLS version.', { initial: 'TLS12' }),
    max_version: member(tlsVersion, 'The newest accepted TLS version.', { initial: 'TLS13' }),
    prefer_server_cipher_suites: member(
      boolean,
      'Whether the order of cipher suites is that of the server, not that of the client.',
      {
        initial: true,
      },
    ),
    client_allowed_sans: member(
      list(text),
      'Subject alternative names. A client certificate must have one of them, so an empty list accepts none.',
    ),
  },
  {
    finish(value, complain, context) {
      const needsNoCertificate = value.clientAuthType === '' || value.clientAuthType === 'NoClientCert'
      const warnOfNames = (message: string, hint: string): void =>
        context.diagnostics.warn(
          context.positionOf(value, 'client_allowed_sans'),
          `client_allowed_sans ${message}`,
          hint,
        )
      if (needsNoCertificate && value.clientAllowedSans?.length)
        warnOfNames(
          'has no effect, because no client is asked for a certificate',
          'Set client_auth_type: RequireAndVerifyClientCert.',
        )
      if (!needsNoCertificate && value.clientAllowedSans === undefined && context.hasKey(value, 'client_allowed_sans'))
        warnOfNames('has no value, so every name is allowed', 'Write [] to allow none, or remove the key.')
      const used = [value.cert, value.certFile, value.keyFile, value.clientCaFile, value.clientCa, value.clientAuthType]
      const enabled = value.key !== undefined || used.some((part) => part !== '')
      if (!enabled) return { ...value, enabled }
      if (value.cert === '' && value.certFile === '')
        complain(undefined, 'missing one of cert or cert_file', 'Add the certificate of the server.')
      if (value.key === undefined && value.keyFile === '')
        complain(undefined, 'missing one of key or key_file', 'Add the private key of the certificate.')
      if ((value.clientCa !== '' || value.clientCaFile !== '') && needsNoCertificate) {
        complain(
          value.clientCaFile === '' ? 'client_ca' : 'client_ca_file',
          "client CA's have been configured without a Client Auth Policy",
          'Set client_auth_type: RequireAndVerifyClientCert.',
        )
      }
      return { ...value, enabled }
    },
  },
)

/** The headers that can be configured, with their allowed values. An empty list allows any value. */
const headerValues: Readonly<Record<string, readonly string[]>> = {
  'Strict-Transport-Security': [],
  'X-Content-Type-Options': ['nosniff'],
  'X-Frame-Options': ['deny', 'sameorigin'],
  'X-XSS-Protection': [],
  'Content-Security-Policy': [],
}

const headers: Field<ReadonlyMap<string, string>> = checked(mapOf(text), (found) => {
  for (const [name, value] of found) {
    const values = Object.hasOwn(headerValues, name) ? headerValues[name] : undefined
    if (values === undefined)
      return [
        `HTTP header ${JSON.stringify(name)} can not be configured`,
        `Known: ${Object.keys(headerValues).join(', ')}.`,
      ]
    if (values.length > 0 && !values.includes(value))
      return [`invalid value for ${name}`, `Use one of: ${values.join(', ')}.`]
    if (/[\0\r\n]/.test(value)) return [`the value of ${name} has a line break`, 'Write it in one line.']
  }
  return undefined
})

const bcryptHash = /^\$2[aby]?\$(?:0[4-9]|[12]\d|3[01])\$[./A-Za-z0-9]{53}$/

/** White space at the end is dropped. YAML's `|` adds a line break, and Go's bcrypt reads no further than the hash. */
const passwordHash: Field<Secret | undefined> = {
  ...secret,
  decode(node, context) {
    const hash = secret.decode(node, context)
    return hash && new Secret(hash.reveal().trimEnd())
  },
}

const users = checked(mapOf(passwordHash), (found) => {
  for (const [name, hash] of found) {
    if (!bcryptHash.test(hash?.reveal() ?? ''))
      return [`the password of ${JSON.stringify(name)} is not a bcrypt hash`, 'Create one with: htpasswd -nBC 10 ""']
  }
  return undefined
})

const httpServer = object('http_server_config', {
  http2: member(boolean, 'Whether HTTP/2 is enabled. It needs TLS.', { initial: true }),
  headers: member(headers, 'Headers of every response.'),
})

const rateLimit = object('rate_limit', {
  burst: member(integer(), 'How many requests are accepted at once.'),
  interval: member(goDuration, 'How long it takes until one more request is accepted; 0 for no limit.'),
})

/** The keys of the web configuration. */
export const sections = {
  tls_server_config: member(tlsServerConfig, 'TLS. Without a certificate, the server uses plain HTTP.', {
    initial: { ...initialValues(tlsServerConfig.members), enabled: false },
  }),
  http_server_config: member(httpServer, 'Options of HTTP.', { initial: initialValues(httpServer.members) }),
  rate_limit: member(rateLimit, 'How many requests are accepted from all clients together.'),
  basic_auth_users: member(
    users,
    'The users that may use the server, with bcrypt hashes of their passwords. Without users, everyone may.',
  ),
  basic_auth_excluded_paths: member(
    listOrEmpty(text),
    'Paths that everyone may request, such as /-/healthy for probes that have no password. The rate limit does not apply to them.',
  ),
  tocsin: member(optional(identityConfig), 'Identities, roles, the silence policy, and rate limits for each client.'),
}

/**
 * Whether a client certificate says who the client is. Without client_ca, any certificate from a public authority would
 * count as verified.
 */
export function knowsClients(tls: Infer<typeof tlsServerConfig>): boolean {
  return verifiesClients(tls) && (tls.clientCa !== '' || tls.clientCaFile !== '')
}

/** Whether the server refuses a client whose certificate it cannot verify. */
export function verifiesClients({ clientAuthType }: { readonly clientAuthType: string }): boolean {
  return clientAuthType === 'VerifyClientCertIfGiven' || clientAuthType === 'RequireAndVerifyClientCert'
}

export type WebConfig = Decoded<typeof sections> & AccessSettings & { readonly warnings: readonly Problem[] }
export type TlsServerConfig = WebConfig['tlsServerConfig']

/**
 * Parses the web configuration.
 * @param source the text of `file`
 * @param options.warn see `YamlSource`
 * @param options.previous the settings that the file replaces in a running server
 * @throws a ConfigError that lists all problems
 */
export function parseWebConfig(
  source: string,
  file: string,
  { warn, previous }: { readonly warn?: Warn | undefined; readonly previous?: AccessSettings | undefined } = {},
): WebConfig {
  // With the section `tocsin`, in whichever document, the file is Tocsin's own. Ignoring a part of it could leave the
  // server without logins.
  const isOwn = /^["']?tocsin["']? *:/m.test(source)
  const webConfig = object('the web configuration', sections, {
    finish(value, _report, context) {
      const verifiesCertificates = knowsClients(value.tlsServerConfig)
      return { ...value, ...accessSettings(value, { verifiesCertificates, previous }, context) }
    },
  })
  const { value, context } = decodeWithContext(webConfig, { text: source, file, warn: isOwn ? undefined : warn })
  return { ...value, warnings: context.diagnostics.warnings }
}
