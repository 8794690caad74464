// A server on a port of loopback, for tests of the connection: plain HTTP, TLS and HTTP/2.

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { compare } from 'bcryptjs'
import { accessCheck } from '../../../src/api/access/access-check.ts'
import type { AccessControlOptions } from '../../../src/api/access/access-control.ts'
import { LogoutHints } from '../../../src/api/identity/oidc/logout-hints.ts'
import { Logouts } from '../../../src/api/identity/oidc/logouts.ts'
import { type ListenOptions, type ListenTarget, listen } from '../../../src/api/listen.ts'
import { createServer } from '../../../src/api/server.ts'
import { WebConfigFile } from '../../../src/api/web/web-config-file.ts'
import { EventBus } from '../../../src/model/events/event-bus.ts'
import { SystemClock } from '../../../src/platform/event-loop/clock.ts'
import { HttpNetwork } from '../../../src/platform/network/http-client/http-network.ts'
import { RecordStore } from '../../../src/platform/records/record-store.ts'
import { apiFixture } from '../api-fixture.ts'
import { scratchDirectory } from '../scratch-directory.ts'
import { memoryStorage } from '../storage/memory-storage.ts'
import { createCertificate, type KeyAndCertificate } from './certificates.ts'

/** Issues the certificates of the servers. */
export const authority = createCertificate({ name: 'authority' })

/** A certificate for the names. Its subject is `name`. */
export function certificateFor(name: string, names: readonly string[] = ['127.0.0.1']) {
  return createCertificate({ name, for: names, issuer: authority })
}

export function tcp(host: string, port = 0): ListenTarget {
  return { kind: 'tcp', host, port, text: `${host}:${port}` }
}

/** Starts a server with real stores, by default on a free port of 127.0.0.1. */
export async function listeningServer(options: Partial<ListenOptions> = {}) {
  const clock = new SystemClock()
  const defaults = { targets: [tcp('127.0.0.1')], webConfig: undefined, clock }
  const given = { ...defaults, ...options }
  const access = given.webConfig && accessCheck(accessOptions({ ...given, file: given.webConfig }))
  const listeners = await listen(createServer(apiFixture({ clock }).deps, { access }), given)
  const port = listeners.addresses[0]?.port ?? 0
  return { listeners, port, [Symbol.asyncDispose]: () => listeners.close() }
}

/** Completes the options of an access check with defaults. */
export function accessOptions(given: Pick<AccessControlOptions, 'file' | 'clock'>): AccessControlOptions {
  const records = new RecordStore({ clock: given.clock, storage: memoryStorage() })
  return {
    ...given,
    bus: new EventBus(),
    network: new HttpNetwork({ clock: given.clock, version: 'test' }),
    logouts: new Logouts({ clock: given.clock, records }),
    logoutHints: new LogoutHints({ records }),
    corsOrigin: undefined,
    externalURL: () => 'http://localhost:9093',
    comparePassword: ({ password, hash }) => compare(password, hash),
  }
}

/** A web configuration that enables TLS. */
export const tlsConfig = 'tls_server_config: {cert_file: cert.pem, key_file: key.pem}\n'

/** Starts a server with a web configuration. Disposing of the server also removes the folder of its files. */
export async function webServer(config = tlsConfig, limits: NonNullable<ListenOptions['limits']> = {}) {
  const directory = await scratchDirectory()
  const write = (name: string, text: string): void => writeFileSync(join(directory.path, name), text)
  const store = ({ cert, key }: KeyAndCertificate): void => {
    write('cert.pem', cert)
    write('key.pem', key)
  }
  store(certificateFor('first'))
  write('ca.pem', authority.cert)
  write('web.yml', config)
  const errors: unknown[] = []
  const webConfig: WebConfigFile = new WebConfigFile(join(directory.path, 'web.yml'), {
    clock: new SystemClock(),
    onProblem: () => webConfig.problem && errors.push(webConfig.problem),
  })
  const server = await listeningServer({ webConfig, limits })
  return {
    ...server,
    /** What the server has reported about its web configuration. */
    errors,
    /** Writes a file into the folder of the web configuration, web.yml. */
    write,
    /** Replaces the server's certificate and key. */
    store,
    async [Symbol.asyncDispose]() {
      await server[Symbol.asyncDispose]()
      await directory[Symbol.asyncDispose]()
    },
  }
}
