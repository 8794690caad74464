// Reads the file of --cluster.tls-config: the certificates with which the instances of a cluster recognize each other.
// The format is that of Alertmanager's cluster/tls_config.go.

import { acceptsClient, asksForCertificate, tlsOptions } from '../api/web/tls.ts'
import { tlsServerConfig } from '../api/web/web-config.ts'
import type { TransportTls } from '../cluster/memberlist/tls-transport.ts'
import { checkTls, readTlsMaterial, tlsConnectOptions } from '../platform/network/http-client/tls.ts'
import { decodeText, readConfigText, type Warn } from '../platform/schema/decode-text.ts'
import { member } from '../platform/schema/field.ts'
import { initialValues, object } from '../platform/schema/fields/object.ts'
import { tlsConfig } from '../platform/schema/http-client/tls.ts'

const clusterTls = object(
  'the TLS configuration of the cluster',
  {
    tls_server_config: member(tlsServerConfig, 'For connections that other replicas open.', {
      initial: { ...initialValues(tlsServerConfig.members), enabled: false },
    }),
    tls_client_config: member(tlsConfig, 'For connections to other replicas.', {
      initial: initialValues(tlsConfig.members),
    }),
  },
  {
    finish(value, complain) {
      if (!value.tlsServerConfig.enabled)
        complain(undefined, "missing 'tls_server_config'", 'Add the certificate of this replica.')
      return value
    },
  },
)

/**
 * Opens the file. The certificates are read again for each connection.
 * @throws ConfigError, or an Error for a certificate that cannot be used
 */
export function openClusterTls(file: string, warn?: Warn): TransportTls {
  const { tlsServerConfig: server, tlsClientConfig: client } = decodeText(clusterTls, {
    text: readConfigText(file, '--cluster.tls-config'),
    file,
    warn,
  })
  checkTls(client)
  tlsOptions(server)
  return {
    serverOptions: () => tlsOptions(server),
    requestsCertificate: asksForCertificate(server),
    // Without client_ca, any certificate from a public authority counts as verified.
    verifiesMembers:
      server.clientAuthType === 'RequireAndVerifyClientCert' && (server.clientCa !== '' || server.clientCaFile !== ''),
    acceptsClient: (socket) => acceptsClient(server, socket),
    async clientOptions() {
      return tlsConnectOptions(client, await readTlsMaterial(client))
    },
  }
}
