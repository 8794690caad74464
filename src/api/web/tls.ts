// Converts the TLS settings of the web configuration to options of Node.js, and checks client certificates.

import { constants } from 'node:crypto'
import { readFileSync } from 'node:fs'
import type { Socket } from 'node:net'
import {
  createSecureContext,
  type PeerCertificate,
  type SecureContextOptions,
  type SecureVersion,
  type TLSSocket,
} from 'node:tls'
import { cipherNames, curveNames, tls13Ciphers } from './tls-names.ts'
import { type TlsServerConfig, verifiesClients } from './web-config.ts'

const versions: Readonly<Record<string, SecureVersion>> = {
  TLS10: 'TLSv1',
  TLS11: 'TLSv1.1',
  TLS12: 'TLSv1.2',
  TLS13: 'TLSv1.3',
}

/** The files that `tlsOptions` reads. */
export function tlsFiles(config: TlsServerConfig): readonly string[] {
  return [config.certFile, config.keyFile, config.clientCaFile].filter((file) => file !== '')
}

/**
 * Returns the TLS options of Node.js, and reads the certificate and key files for them.
 * @throws an Error that names the file or the option that cannot be used
 */
export function tlsOptions(config: TlsServerConfig): SecureContextOptions {
  const cert = config.certFile === '' ? config.cert : readPem('cert_file', config.certFile)
  const key = config.keyFile === '' ? (config.key?.reveal() ?? '') : readPem('key_file', config.keyFile)
  const ca = config.clientCaFile === '' ? config.clientCa : readPem('client_ca_file', config.clientCaFile)
  const options: SecureContextOptions = {
    cert,
    key,
    // Without this option, Node.js trusts the public authorities, which a file without any authority must not cause.
    ...(ca === '' && config.clientCaFile === '' ? {} : { ca: ca || [] }),
    ...versionOptions(config),
    ...(config.cipherSuites.length === 0 ? {} : { ciphers: cipherList(config.cipherSuites) }),
    ...(config.curvePreferences.length === 0
      ? {}
      : { ecdhCurve: config.curvePreferences.map((name) => curveNames[name]).join(':') }),
    honorCipherOrder: config.preferServerCipherSuites,
    // In a renegotiation, a client could replace its verified certificate by any other. Go's servers do not renegotiate
    // either.
    secureOptions: constants.SSL_OP_NO_RENEGOTIATION,
  }
  try {
    createSecureContext(options)
  } catch (error) {
    throw new Error(`tls_server_config cannot be used: ${(error as Error).message}`)
  }
  return options
}

function readPem(field: string, file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch (error) {
    throw new Error(`failed to read ${field} (${file}): ${(error as Error).message}`)
  }
}

function versionOptions({ minVersion, maxVersion }: TlsServerConfig): SecureContextOptions {
  const min = versions[minVersion]
  const max = versions[maxVersion]
  return { ...(min === undefined ? {} : { minVersion: min }), ...(max === undefined ? {} : { maxVersion: max }) }
}

/**
 * Returns the cipher suites in OpenSSL's format. They include the suites of TLS 1.3, because Node.js disables TLS 1.3
 * without them.
 */
function cipherList(names: readonly string[]): string {
  const chosen = names.map((name) => cipherNames[name] as string)
  return [...tls13Ciphers, ...chosen.filter((name) => !tls13Ciphers.includes(name))].join(':')
}

/** Whether the server requests a certificate from its clients. */
export function asksForCertificate(config: TlsServerConfig): boolean {
  return config.clientAuthType !== '' && config.clientAuthType !== 'NoClientCert'
}

/** A connection. That of an HTTP/2 request loses the properties of TLS when it is closed. */
type ClientSocket = Socket & Partial<Pick<TLSSocket, 'authorized' | 'getPeerCertificate'>>

/**
 * Checks a client against client_auth_type and client_allowed_sans.
 * @returns `needs login` if certificates are optional, and the client has none that client_allowed_sans could allow
 */
export function checkClient(config: TlsServerConfig, socket: ClientSocket): 'accepted' | 'needs login' | 'refused' {
  if (!asksForCertificate(config)) return 'accepted'
  const { clientAuthType: type, clientAllowedSans: allowed } = config
  const isOptional = type === 'RequestClientCert' || type === 'VerifyClientCertIfGiven'
  // getPeerCertificate returns an empty object if the client has sent no certificate.
  const certificate: Partial<PeerCertificate> = socket.getPeerCertificate?.() ?? {}
  if (certificate.raw === undefined) {
    if (!isOptional) return 'refused'
    return allowed === undefined ? 'accepted' : 'needs login'
  }
  if (verifiesClients(config) && !socket.authorized) return 'refused'
  if (allowed === undefined) return 'accepted'
  if (parseAlternativeNames(certificate.subjectaltname ?? '').some((name) => allowed.includes(name))) return 'accepted'
  return isOptional && allowed.length === 0 ? 'needs login' : 'refused'
}

/** Whether a client may use a port that has no logins. */
export function acceptsClient(config: TlsServerConfig, socket: ClientSocket): boolean {
  return checkClient(config, socket) === 'accepted'
}

/** Whether a client certificate that was verified with `before` might not be with `after`. */
export function hasLostAuthority(before: SecureContextOptions, after: SecureContextOptions): boolean {
  if (before.ca === undefined || after.ca === undefined) return before.ca !== after.ca
  const certificatesIn = (pem: unknown): readonly string[] =>
    String(pem)
      .replace(/\s/g, '')
      .match(/-----BEGIN[^-]*-----[^-]*/g) ?? []
  const kept = certificatesIn(after.ca)
  return certificatesIn(before.ca).some((certificate) => !kept.includes(certificate))
}

/**
 * Parses the subject alternative names of a certificate.
 * @param text the names in the format of Node.js: `DNS:a.example, IP Address:127.0.0.1`. Values with special characters
 * are JSON strings.
 */
function parseAlternativeNames(text: string): readonly string[] {
  const names: string[] = []
  for (const [, quoted, plain] of text.matchAll(/(?:^|, )[^:"]+:(?:("(?:[^"\\]|\\.)*")|([^,]*))/g)) {
    if (quoted === undefined) names.push(plain ?? '')
    else names.push(JSON.parse(quoted) as string)
  }
  return names
}
