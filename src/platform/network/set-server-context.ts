// Gives a TLS server its certificate, and the authorities whose clients it trusts.

import type { SecureContext, SecureContextOptions, Server } from 'node:tls'

/**
 * Like `server.setSecureContext`, but trusts an intermediate authority in `ca` even without its root, as Go does.
 * Throws an Error if the options cannot be used.
 */
export function setServerContext(server: Server, options: SecureContextOptions): void {
  server.setSecureContext(options)
  if (options.ca === undefined) return
  // Servers ignore the option `allowPartialTrustChain`, and have no public way to their context: see docs/HAZARDS.md.
  const { context } = (server as Server & { readonly _sharedCreds: SecureContext })._sharedCreds
  context.setAllowPartialTrustChain()
}
