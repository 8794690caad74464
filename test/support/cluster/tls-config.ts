// A file for --cluster.tls-config, for members on loopback.

import type { ScratchDirectory } from '../scratch-directory.ts'
import { createCertificate } from '../servers/certificates.ts'

/** Writes the file and its certificates, and returns its path. */
export async function writeClusterTlsConfig(
  scratch: ScratchDirectory,
  clientAuth = 'RequireAndVerifyClientCert',
): Promise<string> {
  const issuer = createCertificate({ name: 'authority' })
  const { cert, key } = createCertificate({ name: 'member', for: ['127.0.0.1'], issuer })
  await scratch.write('ca.pem', issuer.cert)
  await scratch.write('member.pem', cert)
  await scratch.write('member.key', key)
  const pair = 'cert_file: member.pem, key_file: member.key'
  return scratch.write(
    'tls.yml',
    `
tls_server_config: { ${pair}, client_ca_file: ca.pem, client_auth_type: ${clientAuth} }
tls_client_config: { ${pair}, ca_file: ca.pem }
`,
  )
}
