// Converts tls_config to options for Node's TLS. Files are read for each request, so a rotated certificate takes effect
// at once.

import { constants } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { isIP } from 'node:net'
import type { ConnectionOptions, SecureVersion } from 'node:tls'
import type { TlsConfig } from '../../schema/http-client/tls.ts'
import { fileProblem } from '../file-problem.ts'
import { serverNameOption } from '../server-name-option.ts'
import { isCertificate, splitCertificates } from './system-authorities.ts'

/** Certificates and key in PEM format. Members that are not configured are ''. */
export interface TlsMaterial {
  readonly ca: string
  readonly cert: string
  readonly key: string
}

type NameOptions = Pick<ConnectionOptions, 'servername' | 'checkServerIdentity'>

/** The options for tls.connect. */
export interface TlsConnectOptions extends NameOptions {
  readonly ca?: string
  readonly cert?: string
  readonly key?: string
  readonly rejectUnauthorized: boolean
  readonly minVersion?: SecureVersion
  readonly maxVersion?: SecureVersion
  readonly ciphers: string
  readonly secureOptions: number
  /** Trusts an intermediate certificate that is listed as an authority, even if its root is not listed, like Go. */
  readonly allowPartialTrustChain: true
}

const noMaterial: TlsMaterial = { ca: '', cert: '', key: '' }

/** Reads the certificates and the key of a tls_config. If a file cannot be read, throws an Error with its path. */
export async function readTlsMaterial(tls: TlsConfig | undefined): Promise<TlsMaterial> {
  if (tls === undefined) return noMaterial
  const read = (path: string): Promise<string> => readFile(path, 'utf8')
  return {
    ca: tls.caFile === '' ? tls.ca : await read(tls.caFile).catch(throwReadError('CA cert', tls.caFile)),
    cert: tls.certFile === '' ? tls.cert : await read(tls.certFile).catch(throwReadError('client cert', tls.certFile)),
    key:
      tls.keyFile === ''
        ? (tls.key?.reveal() ?? '')
        : await read(tls.keyFile).catch(throwReadError('client key', tls.keyFile)),
  }
}

/**
 * Throws an Error if the configured certificates cannot be read or used. Alertmanager does not start with such
 * certificates either.
 */
export function checkTls(tls: TlsConfig | undefined): void {
  if (tls === undefined) return
  const read = (what: keyof typeof fileKeys, path: string): string => {
    try {
      return readFileSync(path, 'utf8')
    } catch (error) {
      return throwReadError(what, path)(error)
    }
  }
  const ca = tls.caFile === '' ? tls.ca : read('CA cert', tls.caFile)
  const cert = tls.certFile === '' ? tls.cert : read('specified client cert', tls.certFile)
  const key = tls.keyFile === '' ? (tls.key?.reveal() ?? '') : read('specified client key', tls.keyFile)
  tlsConnectOptions(tls, { ca, cert, key })
}

/** Returns the options for tls.connect. Throws an Error if a certificate or key is invalid. */
export function tlsConnectOptions(tls: TlsConfig | undefined, material: TlsMaterial): TlsConnectOptions {
  if (tls === undefined) return { ...asGo, rejectUnauthorized: true }
  // Like Go, Tocsin ignores broken certificates if there is also a valid one.
  const authorities = splitCertificates(material.ca).filter(isCertificate)
  if (material.ca !== '' && authorities.length === 0) {
    const source = tls.caFile === '' ? 'inline: tls_config.ca' : `file ${tls.caFile}: tls_config.ca_file`
    throw new Error(`unable to use specified CA cert ${source} ${lacksCertificate}`)
  }
  const pair = material.cert === '' ? {} : { cert: material.cert, key: material.key }
  try {
    if (material.cert !== '') checkPair(pair)
  } catch (error) {
    throw new Error(`unable to use specified client cert & key: ${explainPair(material, tls, error as OpenSslError)}`)
  }
  const minVersion = versions[tls.minVersion]
  const maxVersion = versions[tls.maxVersion]
  const allowsLegacy = [minVersion, maxVersion].some((wanted) => wanted === 'TLSv1' || wanted === 'TLSv1.1')
  return {
    ...asGo,
    ...(material.ca === '' ? {} : { ca: authorities.join('\n') }),
    ...pair,
    ...nameOptions(tls.serverName),
    rejectUnauthorized: !tls.insecureSkipVerify,
    // Node's default minimum is TLS 1.2. If the configured maximum is lower, the minimum must be lowered, too.
    ...(minVersion === undefined ? (allowsLegacy ? { minVersion: 'TLSv1' } : {}) : { minVersion }),
    ...(maxVersion === undefined ? {} : { maxVersion }),
    // OpenSSL refuses versions below TLS 1.2 at its default security level.
    ...(allowsLegacy ? { ciphers: 'DEFAULT@SECLEVEL=0' } : {}),
  }
}

/**
 * Like Go, checks the certificate for an IP address without sending that in the handshake. Node.js refuses it as
 * `servername`.
 */
function nameOptions(serverName: string): NameOptions {
  if (isIP(serverName) === 0) return serverNameOption(serverName)
  return {
    checkServerIdentity: (_, certificate) =>
      process.getBuiltinModule('node:tls').checkServerIdentity(serverName, certificate),
  }
}

/**
 * Options that accept the same servers as Go. OpenSSL's security level 1 allows RSA keys of 1024 bits, but still
 * refuses SHA-1 signatures. The default level 2 would demand 2048 bits. A server need not offer secure renegotiation
 * (RFC 5746), because the client never renegotiates.
 */
const asGo = {
  allowPartialTrustChain: true,
  ciphers: 'DEFAULT@SECLEVEL=1',
  secureOptions: constants.SSL_OP_LEGACY_SERVER_CONNECT | constants.SSL_OP_NO_RENEGOTIATION,
} as const

/** Node's names of the TLS versions. The keys are Go's names, which the configuration uses. */
const versions: Readonly<Record<string, SecureVersion>> = {
  TLS10: 'TLSv1',
  TLS11: 'TLSv1.1',
  TLS12: 'TLSv1.2',
  TLS13: 'TLSv1.3',
}

/**
 * Throws an Error if the certificate and the key are not a valid pair. This function loads node:tls dynamically, so
 * integrations without a client certificate do not use memory for node:tls until they connect.
 */
function checkPair(pair: { readonly cert?: string; readonly key?: string }): void {
  process.getBuiltinModule('node:tls').createSecureContext(pair)
}

/** The keys of the files, by what the errors of Prometheus' common/config call them. */
const fileKeys = {
  'CA cert': 'ca_file',
  'client cert': 'cert_file',
  'specified client cert': 'cert_file',
  'client key': 'key_file',
  'specified client key': 'key_file',
} as const

/** Returns why OpenSSL refuses a client certificate with its key, and what to do. */
function explainPair({ cert, key }: TlsMaterial, tls: TlsConfig, { code, reason }: OpenSslError): string {
  const certKey = `tls_config.${tls.certFile === '' ? 'cert' : 'cert_file'}`
  const keyKey = `tls_config.${tls.keyFile === '' ? 'key' : 'key_file'}`
  if (!splitCertificates(cert).some(isCertificate)) return `${certKey} ${lacksCertificate}`
  if (key.includes('ENCRYPTED')) return `${keyKey} has a passphrase; remove it with openssl pkey`
  if (code === 'ERR_OSSL_X509_KEY_VALUES_MISMATCH' || code === 'ERR_OSSL_X509_KEY_TYPE_MISMATCH')
    return `${keyKey} is not the key of ${certKey}; use the key with which the certificate was requested`
  if (code?.startsWith('ERR_SSL_')) return `${certKey} is not acceptable (${reason}); get a new certificate`
  return `${keyKey} contains no valid private key; it needs one in PEM format, with a line -----BEGIN PRIVATE KEY-----`
}

interface OpenSslError {
  readonly code?: string
  readonly reason?: string
}

const lacksCertificate =
  'contains no valid certificate; it needs one in PEM format, with a line -----BEGIN CERTIFICATE-----'

function throwReadError(what: keyof typeof fileKeys, path: string): (error: unknown) => never {
  return (error) => {
    throw new Error(`unable to read ${what}: ${fileProblem(path, error)}; check tls_config.${fileKeys[what]}`)
  }
}
