// Converts the credentials, TLS settings and HTTP settings of a resource.

import { adjusted, copied, fields, listOf, mapping, ofObject, referenced } from './converter.ts'

export const secret = referenced('Secret')

/** A Secret that was made from a file often ends with a line break, which no URL contains. */
export const secretUrl = referenced('Secret', (url) => url.trim())

const secretOrConfigMap = ofObject((source, path, conversion) => {
  if (source.secret !== undefined) return secret(source.secret, `${path}.secret`, conversion)
  return source.configMap === undefined
    ? []
    : referenced('ConfigMap')(source.configMap, `${path}.configMap`, conversion)
})

export const tlsConfig = fields({
  ...copied('serverName insecureSkipVerify minVersion maxVersion'),
  ca: secretOrConfigMap,
  cert: secretOrConfigMap,
  keySecret: ['key', secret],
})

const proxy = {
  ...copied('proxyUrl noProxy proxyFromEnvironment'),
  proxyConnectHeader: mapping((header) => [header, listOf(secret)]),
}

export const httpConfig = adjusted(
  ({ proxyURL, ...others }) => ({ ...others, proxyUrl: proxyURL || others.proxyUrl }),
  fields({
    ...proxy,
    ...copied('followRedirects enableHttp2'),
    authorization: fields({ ...copied('type'), credentials: secret }),
    basicAuth: fields({ username: secret, password: secret }),
    bearerTokenSecret: ['bearer_token', secret],
    oauth2: fields({
      ...proxy,
      ...copied('tokenUrl scopes endpointParams'),
      clientId: secretOrConfigMap,
      clientSecret: secret,
      tlsConfig,
    }),
    tlsConfig,
  }),
)
