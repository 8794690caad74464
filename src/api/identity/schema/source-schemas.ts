// The schemas of the ways to authenticate without a login: tokens, Kubernetes, a trusted proxy, and client
// certificates.

import { isIP } from 'node:net'
import { checked, type Infer, member, optional } from '../../../platform/schema/field.ts'
import { listOfEntries } from '../../../platform/schema/fields/list-of-entries.ts'
import { object } from '../../../platform/schema/fields/object.ts'
import { secret, text } from '../../../platform/schema/fields/text-fields.ts'
import { httpClient } from '../../../platform/schema/http-client/http-client.ts'
import { countSet } from '../../../platform/schema/only-one.ts'
import { providerUrl } from './credential-fields.ts'

export const token = object(
  'a token',
  {
    name: member(
      text,
      "The name used in role bindings, silences and the log. A new token may share the old one's name.",
    ),
    sha256: member(secret, "The token's SHA-256 hash, in hexadecimal."),
  },
  {
    finish(value, report) {
      if (value.name === '') report('name', 'a token needs a name', 'Add name, such as prometheus.')
      if (!/^[0-9a-f]{64}$/i.test(value.sha256?.reveal() ?? ''))
        report('sha256', 'sha256 needs 64 hexadecimal digits', 'Compute them with: printf %s "$token" | sha256sum')
      return value
    },
  },
)

export const kubernetes = object(
  'kubernetes',
  {
    audiences: member(listOfEntries(text), 'A token must have been issued for one of these audiences.'),
    api_server: member(providerUrl, 'The API server, which verifies tokens using TokenReview.'),
    issuer: member(providerUrl, "The token issuer. Tocsin verifies tokens itself, using the issuer's keys."),
    jwks_url: member(providerUrl, "The URL of these keys. By default, taken from the issuer's discovery document."),
    http_config: member(optional(httpClient), 'TLS and credentials for these requests.'),
  },
  {
    finish(value, report, context) {
      if (value.audiences.length === 0) {
        const hint = 'Add the audience of the projected tokens, such as [tocsin].'
        if (!context.hasKey(value, 'audiences')) report('audiences', 'kubernetes needs audiences', hint)
        else context.diagnostics.warn(context.positionOf(value, 'audiences'), 'kubernetes accepts no token', hint)
      }
      if (countSet(value.apiServer, value.issuer) !== 1) {
        const hint = 'Use api_server for TokenReview, or issuer to verify signatures.'
        report(undefined, 'kubernetes needs exactly one of api_server and issuer', hint)
      }
      if (value.jwksUrl !== '' && value.apiServer !== '')
        report('jwks_url', 'jwks_url has no effect with api_server', 'Remove it, or use issuer.')
      return value
    },
  },
)

export type KubernetesConfig = Infer<typeof kubernetes>

const subnet = checked(text, (value) => {
  const [, address = '', bits = '1'] = /^([^/%]+)(?:\/(\d+))?$/.exec(value) ?? []
  if (isIP(address) === 0 || Number(bits) > (isIP(address) === 4 ? 32 : 128))
    return [
      `${JSON.stringify(value)} is not an IP address or a subnet`,
      'Use a value such as 127.0.0.1 or 10.0.3.0/24.',
    ]
  return Number(bits) === 0 ? [`${value} lets anyone claim any name`, 'List only the proxies.'] : undefined
})

const headerName = checked(text, (value) =>
  /^[\w-]+$/.test(value) ? undefined : ['this is not the name of a header', 'Use a name such as X-Forwarded-Email.'],
)

export const trustedProxy = object(
  'trusted_proxy',
  {
    addresses: member(
      listOfEntries(subnet),
      'The addresses or subnets that may set X-Forwarded-For and these headers.',
    ),
    user_header: member(headerName, 'The header containing the username. Without it, the proxy authenticates no one.'),
    groups_header: member(headerName, "The header containing the user's groups, separated by commas."),
  },
  {
    finish(value, report, context) {
      const { diagnostics } = context
      if (value.addresses.length === 0) {
        const hint = "Add the proxy's addresses, such as [127.0.0.1]."
        if (!context.hasKey(value, 'addresses')) report('addresses', 'trusted_proxy needs addresses', hint)
        else diagnostics.warn(context.positionOf(value, 'addresses'), 'no proxy is trusted', hint)
      }
      if (value.groupsHeader !== '' && value.userHeader === '') {
        const hint = 'Remove it, or add user_header, such as X-Forwarded-Email.'
        diagnostics.warn(context.positionOf(value, 'groups_header'), 'groups_header needs user_header', hint)
      }
      return value
    },
  },
)

export type TrustedProxyConfig = Infer<typeof trustedProxy>

export const clientCertificate = object(
  'a client certificate',
  {
    subject: member(text, 'The full subject in RFC 4514 format, such as `CN=prometheus,O=Example`.'),
    name: member(text, "The certificate holder's username."),
  },
  {
    finish(value, report) {
      if (!/^[\w.]+=/.test(value.subject) || /(?<!\\), /.test(value.subject)) {
        const hint = 'Print it with: openssl x509 -noout -subject -nameopt RFC2253,-esc_msb -in FILE'
        report('subject', 'subject must have the form CN=prometheus,O=Example', hint)
      }
      if (value.name === '') report('name', 'a client certificate needs a name', 'Add name, such as prometheus.')
      return value
    },
  },
)
