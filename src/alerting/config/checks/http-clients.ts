// Checks the certificates and the secret references in each http_config. Alertmanager makes these checks when it
// starts, not when it parses the file. Receivers that no route uses are not checked.

import { createPrivateKey, X509Certificate } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { readCredential } from '../../../platform/network/http-client/read-credential.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import type { HttpClientConfig } from '../../../platform/schema/http-client/http-client.ts'
import { jwtBearerGrant, minRsaBits, type OAuth2Config } from '../../../platform/schema/http-client/oauth2.ts'
import { type TlsConfig, tlsVersions } from '../../../platform/schema/http-client/tls.ts'
import type { DecodedConfig } from '../config.ts'

/** Finds invalid certificates, invalid keys and secret references in the receivers that routes use. */
export async function checkHttpClients({ config, context }: DecodedConfig): Promise<readonly Finding[]> {
  const checked = new Set<HttpClientConfig | OAuth2Config>()
  const problems: Finding[] = []
  const report: Report = (section, key, message, hint) =>
    problems.push({ range: context.positionOf(section, key).range, message, hint })
  for (const receiver of config.receivers) {
    if (!config.receiversInUse.has(receiver.name)) continue
    for (const integration of receiver.integrations) {
      const http = integration.config.httpConfig
      const oauth2 = http?.oauth2 ?? (integration.config as { authXoauth2?: OAuth2Config }).authXoauth2
      if (oauth2?.grantType === jwtBearerGrant && !checked.has(oauth2)) {
        checked.add(oauth2)
        await checkSigningKey(oauth2, report)
      }
      if (http === undefined || checked.has(http)) continue
      checked.add(http)
      checkSecretReferences(http, report)
      await checkTls(http.tlsConfig, report)
      if (http.oauth2?.tlsConfig !== undefined) await checkTls(http.oauth2.tlsConfig, report)
    }
  }
  return problems
}

type Report = (section: object, key: string, message: string, hint: string) => void

/**
 * Finds references to secrets in a secret manager. Alertmanager supports no secret manager, so it does not start with
 * such a reference.
 */
function checkSecretReferences(
  { basicAuth, authorization, oauth2, tlsConfig }: HttpClientConfig,
  report: Report,
): void {
  const refuse = (section: object | undefined, key: string, reference: string | undefined): void => {
    if (section === undefined || reference === undefined || reference === '') return
    report(
      section,
      key,
      `${key} refers to a secret manager, which is not supported`,
      `Use ${key.replace(/_ref$/, '_file')}.`,
    )
  }
  refuse(basicAuth, 'username_ref', basicAuth?.usernameRef)
  refuse(basicAuth, 'password_ref', basicAuth?.passwordRef)
  refuse(authorization, 'credentials_ref', authorization?.credentialsRef)
  if (oauth2?.grantType === jwtBearerGrant) refuse(oauth2, 'client_certificate_key_ref', oauth2.clientCertificateKeyRef)
  else refuse(oauth2, 'client_secret_ref', oauth2?.clientSecretRef)
  refuse(tlsConfig, 'ca_ref', tlsConfig.caRef)
  refuse(tlsConfig, 'cert_ref', tlsConfig.certRef)
  refuse(tlsConfig, 'key_ref', tlsConfig.keyRef)
}

/** Finds a key that is too short to sign a JWT. */
async function checkSigningKey(oauth2: OAuth2Config, report: Report): Promise<void> {
  const { clientCertificateKey: inline, clientCertificateKeyFile: file } = oauth2
  const bits = await readCredential('the key', inline, file)
    .then((pem) => createPrivateKey(pem).asymmetricKeyDetails?.modulusLength)
    // As in Alertmanager, the key may be missing at the load. It is read again for each token.
    .catch(() => undefined)
  if (bits === undefined || bits >= minRsaBits) return
  const key = file === '' ? 'client_certificate_key' : 'client_certificate_key_file'
  const hint = `Create one with \`openssl genrsa ${minRsaBits}\`, and register it with the provider.`
  report(oauth2, key, `this RSA key has ${bits} bits, but a JWT needs at least ${minRsaBits}`, hint)
}

async function checkTls(tls: TlsConfig, report: Report): Promise<void> {
  const { minVersion, maxVersion } = tls
  if (minVersion !== '' && maxVersion !== '' && tlsVersions.indexOf(maxVersion) < tlsVersions.indexOf(minVersion)) {
    report(tls, 'max_version', 'max_version is older than min_version', 'Swap the two, or remove one.')
    return
  }
  const ca = await pemOf(tls, { text: tls.ca, file: tls.caFile, key: 'ca' }, report)
  const cert = await pemOf(tls, { text: tls.cert, file: tls.certFile, key: 'cert' }, report)
  const key = await pemOf(tls, { text: tls.key?.reveal() ?? '', file: tls.keyFile, key: 'key' }, report)
  checkAuthorities(tls, ca, report)
  checkPair(tls, cert, key, report)
}

interface Pem {
  readonly text: string | undefined
  readonly key: string
}

async function pemOf(
  tls: TlsConfig,
  source: { text: string; file: string; key: string },
  report: Report,
): Promise<Pem> {
  if (source.text !== '') return { text: source.text, key: source.key }
  const key = `${source.key}_file`
  if (source.file === '') return { text: undefined, key }
  try {
    return { text: await readFile(source.file, 'utf8'), key }
  } catch (error) {
    const message = `cannot read ${key}: ${(error as NodeJS.ErrnoException).message}`
    report(tls, key, message, 'Check the path and its permissions.')
    return { text: undefined, key }
  }
}

function checkAuthorities(tls: TlsConfig, { text, key }: Pem, report: Report): void {
  if (text === undefined || certificatesIn(text).some(isCertificate)) return
  report(tls, key, `${key} contains no certificate`, 'Use one or more certificates in PEM format.')
}

function checkPair(tls: TlsConfig, cert: Pem, key: Pem, report: Report): void {
  if (cert.text === undefined || key.text === undefined) return
  const [first] = certificatesIn(cert.text)
  if (first === undefined || !isCertificate(first)) {
    report(tls, cert.key, `${cert.key} contains no certificate`, 'Use a certificate in PEM format.')
    return
  }
  try {
    if (new X509Certificate(first).checkPrivateKey(createPrivateKey(key.text))) return
    report(tls, key.key, `${key.key} does not belong to ${cert.key}`, "Use the certificate's private key.")
  } catch {
    report(tls, key.key, `${key.key} contains no private key`, 'Use a private key in PEM format without a password.')
  }
}

function certificatesIn(text: string): readonly string[] {
  return text.match(/-----BEGIN CERTIFICATE-----[\s\S]*?-----END CERTIFICATE-----/g) ?? []
}

function isCertificate(pem: string): boolean {
  try {
    new X509Certificate(pem)
    return true
  } catch {
    return false
  }
}
