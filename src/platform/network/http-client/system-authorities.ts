// Makes connections trust the certificate authorities of the operating system. Finds these authorities like Go
// (crypto/x509, root_unix.go and root_linux.go). By default, Node.js trusts only its own list of authorities.
//
// `tls.getCACertificates('system')` cannot replace this file: with SSL_CERT_DIR alone, it drops the public authorities.

import { X509Certificate } from 'node:crypto'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { TlsConfig } from '../../schema/http-client/tls.ts'

type Environment = Readonly<Record<string, string | undefined>>

/**
 * Where systems keep their bundle of certificate authorities. Only the first readable file is used, so the order is the
 * same as in Alertmanager.
 */
const usualFiles = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/pki/tls/cacert.pem',
  '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
  '/etc/ssl/cert.pem',
]

/** Directories with certificate authorities. All of them are used, in addition to the file. */
const usualDirectories = ['/etc/ssl/certs', '/etc/pki/tls/certs']

export class SystemAuthorities {
  readonly #environment: Environment
  #installed: Promise<void> | undefined

  /** @param environment may contain SSL_CERT_FILE and SSL_CERT_DIR, which replace the usual files and directories. */
  constructor(environment: Environment) {
    this.#environment = environment
  }

  /**
   * Makes the system's authorities the default of this thread. Further calls only wait for the first one. Call this
   * method before each connection that uses the default authorities. It takes several milliseconds, so it is not called
   * at the start of the program.
   */
  install(): Promise<void> {
    this.#installed ??= this.#install()
    return this.#installed
  }

  async #install(): Promise<void> {
    const found = await readSystemAuthorities(this.#environment)
    // Variables that name only missing files leave those of Node.js as the default.
    if (found.length === 0) return
    const tls = process.getBuiltinModule('node:tls')
    const trusted = [...found, ...tls.getCACertificates('extra')]
    try {
      tls.setDefaultCACertificates(trusted)
    } catch {
      tls.setDefaultCACertificates(trusted.filter(isCertificate))
    }
  }
}

/** Whether connections with this tls_config verify certificates with the default authorities. */
export function usesSystemAuthorities(tls: TlsConfig | undefined): boolean {
  return tls === undefined || (tls.ca === '' && tls.caFile === '' && !tls.insecureSkipVerify)
}

/** Returns the certificates in a PEM text, and ignores everything else in the text. */
export function splitCertificates(pem: string): readonly string[] {
  return pem.match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g) ?? []
}

export function isCertificate(pem: string): boolean {
  try {
    return new X509Certificate(pem).subject !== undefined
  } catch {
    return false
  }
}

/**
 * Returns the certificates that Go would find. On a system without a file of authorities, such as a minimal container
 * image, those of Node.js take its place: Alertmanager's image has that file in /etc/ssl/certs, so a private authority
 * is trusted there in addition to the public ones.
 */
export async function readSystemAuthorities(
  environment: Environment,
  usual = { files: usualFiles, directories: usualDirectories },
): Promise<readonly string[]> {
  const { SSL_CERT_FILE: file = '', SSL_CERT_DIR: directories = '' } = environment
  const ofSystem = splitCertificates((await readFirst(usual.files)) ?? '')
  const certificates = new Set(file === '' ? ofSystem : splitCertificates((await readIfPossible(file)) ?? ''))
  if (ofSystem.length === 0 && (file === '' || directories === '')) {
    for (const certificate of process.getBuiltinModule('node:tls').rootCertificates) certificates.add(certificate)
  }
  for (const directory of directories === '' ? usual.directories : directories.split(':')) {
    const names = await readdir(directory).catch(() => [])
    const texts = await Promise.all(names.map((name) => readIfPossible(join(directory, name))))
    for (const text of texts) for (const certificate of splitCertificates(text ?? '')) certificates.add(certificate)
  }
  return [...certificates]
}

async function readFirst(paths: readonly string[]): Promise<string | undefined> {
  for (const path of paths) {
    const text = await readIfPossible(path)
    if (text !== undefined) return text
  }
  return undefined
}

/** Returns the content of a file, or undefined if `path` is a directory, is missing, or is not readable. */
function readIfPossible(path: string): Promise<string | undefined> {
  return readFile(path, 'latin1').catch(() => undefined)
}
