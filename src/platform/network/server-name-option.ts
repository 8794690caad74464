// The name by which a TLS client asks for a certificate (SNI).

import { isIP } from 'node:net'

/**
 * Returns the `servername` option of tls.connect for a host. RFC 6066, section 3, allows neither an IP address, which
 * Node.js rejects, nor the final dot of `hook.example.org.`, which Go's servers reject.
 */
export function serverNameOption(host: string): { readonly servername?: string } {
  const servername = host.replace(/\.$/, '')
  // A URL has brackets around an IPv6 address.
  return servername === '' || servername.startsWith('[') || isIP(servername) !== 0 ? {} : { servername }
}
