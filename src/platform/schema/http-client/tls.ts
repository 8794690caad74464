// `tls_config`: the certificates and TLS versions of a connection. The settings correspond to TLSConfig in
// prometheus/common/config.

import { type Field, type Infer, member } from '../field.ts'
import { boolean } from '../fields/number-fields.ts'
import { object } from '../fields/object.ts'
import { choice, filePath, masked, secret, text, workingDirectoryPath } from '../fields/text-fields.ts'
import { checkOnlyOne, countSet } from '../only-one.ts'

/** The TLS versions, from the oldest to the newest. */
export const tlsVersions = ['TLS10', 'TLS11', 'TLS12', 'TLS13'] as const

/** The description of all keys that end in `_ref`. */
export const secretReference = 'Not supported: requires a secret manager.'

function tlsConfigWith(path: Field<string>) {
  return object(
    'tls_config',
    {
      ca: member(masked(text), 'Certificates (PEM) of the authorities trusted to sign the server certificate.'),
      cert: member(masked(text), 'Client certificate (PEM).'),
      key: member(secret, 'Private key (PEM) of the client certificate.'),
      ca_file: member(path, 'File with the `ca` certificates, read for each connection.'),
      cert_file: member(path, 'File with the client certificate, read for each connection.'),
      key_file: member(path, 'File with the private key, read for each connection.'),
      ca_ref: member(text, secretReference),
      cert_ref: member(text, secretReference),
      key_ref: member(text, secretReference),
      server_name: member(text, 'Name that the server certificate must be valid for. Defaults to the URL’s host.'),
      insecure_skip_verify: member(boolean, 'Do not verify the server certificate.', { always: true }),
      min_version: member(choice(tlsVersions, { what: 'TLS version' }), 'Minimum TLS version.'),
      max_version: member(choice(tlsVersions, { what: 'TLS version' }), 'Maximum TLS version.'),
    },
    {
      finish(value, report) {
        checkOnlyOne(value, ['ca', 'ca_file', 'ca_ref'], report)
        const certs = countSet(value.cert, value.certFile, value.certRef)
        const keys = countSet(value.key, value.keyFile, value.keyRef)
        checkOnlyOne(value, ['cert', 'cert_file', 'cert_ref'], report)
        checkOnlyOne(value, ['key', 'key_file', 'key_ref'], report)
        if (certs > 0 && keys === 0) report(undefined, 'a client certificate needs its key', 'Add key_file (or key).')
        if (keys > 0 && certs === 0) report(undefined, 'a client key needs its certificate', 'Add cert_file (or cert).')
        return value
      },
    },
  )
}

/** TLS settings. Relative paths are resolved against the folder of the configuration file. */
export const tlsConfig = tlsConfigWith(filePath)

/**
 * The TLS settings of `smtp_tls_config` and `tracing`. Relative paths are resolved against the working directory, as in
 * Alertmanager.
 */
export const workingDirectoryTlsConfig = tlsConfigWith(workingDirectoryPath)

export type TlsConfig = Infer<typeof tlsConfig>
