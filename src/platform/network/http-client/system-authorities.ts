// Makes connections trust the certificate authorities of the operating system. Finds these authorities like Go
// (crypto/x509, root_unix.go and root_linux.go). By default, Node.js trusts only its own list of authorities.

import { X509Certificate } from 'node:crypto'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { TlsConfig } from '../../schema/http-client/tls.ts'

type Environment = Readonly<Record<string, string | undefined>>

/** Files with certificate authorities. Only the first readable file is used. */
const usualFiles = [
  '/etc/ssl/certs/ca-certificates.crt', // Debian, Ubuntu, Alpine
  '/etc/pki/tls/certs/ca-bundle.crt', // Fedora, RHEL 6
  '/etc/ssl/ca-bundle.pem', // openSUSE
  '/etc/pki/tls/cacert.pem', // OpenELEC
  '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem', // RHEL 7
  '/etc/ssl/cert.pem', // Alpine, macOS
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
    // The system may have no authorities, as in a minimal container image. In this case, those of Node.js remain the default.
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

async function readSystemAuthorities(environment: Environment): Promise<readonly string[]> {
  const { SSL_CERT_FILE: file = '', SSL_CERT_DIR: directories = '' } = environment
  const certificates = new Set<string>()
  for (const path of file === '' ? usualFiles : [file]) {
    const text = await readIfPossible(path)
    if (text === undefined) continue
    for (const certificate of splitCertificates(text)) certificates.add(certificate)
    break
  }
  for (const directory of directories === '' ? usualDirectories : directories.split(':')) {
    const names = await readdir(directory).catch(() => [])
    const texts = await Promise.all(names.map((name) => readIfPossible(join(directory, name))))
    for (const text of texts) for (const certificate of splitCertificates(text ?? '')) certificates.add(certificate)
  }
  return [...certificates]
}

/** Returns the content of a file, or undefined if `path` is a directory, is missing, or is not readable. */
function readIfPossible(path: string): Promise<string | undefined> {
  return readFile(path, 'latin1').catch(() => undefined)
}
