// Submits mails over SMTP. Mails to the same server with the same credentials and certificates share sessions.

import type { LookupFunction } from 'node:net'
import type { ConnectionOptions } from 'node:tls'
import { errorMessage } from '../../model/error-message.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { Semaphore } from '../../platform/event-loop/semaphore.ts'
import { abortMessage } from '../../platform/network/abort-reason.ts'
import { SystemAuthorities, usesSystemAuthorities } from '../../platform/network/http-client/system-authorities.ts'
import { readTlsMaterial, type TlsMaterial, tlsConnectOptions } from '../../platform/network/http-client/tls.ts'
import type { MailCredentials, MailResult, MailServer, MailTransport, OutgoingMail } from '../mail.ts'
import type { Credential, Credentials } from './authenticate.ts'
import { SessionError } from './session-error.ts'
import { SessionPool } from './session-pool.ts'
import type { SmtpSession } from './smtp-session.ts'

/**
 * The maximum number of mails that are submitted to one mail server at once. Mail servers commonly allow ten to fifty
 * connections from one client.
 */
const maxPermits = 5

/** The options with which a pool opens its sessions. */
interface SessionOptions {
  readonly server: MailServer
  readonly tls: ConnectionOptions
  readonly credentials: Credentials | undefined
}

export class SmtpTransport implements MailTransport {
  readonly #clock: Clock
  readonly #lookup: LookupFunction | undefined
  readonly #authorities: SystemAuthorities
  /** The permits of each mail server. They are never removed, because configurations name only a few mail servers. */
  readonly #permits = new Map<string, Semaphore>()
  /** The session pools. Their keys contain everything that distinguishes sessions, including secrets and certificates. */
  readonly #pools = new Map<string, SessionPool>()

  /**
   * @param options.lookup resolves host names. The default is Node's dns.lookup.
   * @param options.authorities the certificate authorities that are trusted if there is no tls_config. The default is
   *   those of the operating system.
   */
  constructor(options: {
    readonly clock: Clock
    readonly lookup?: LookupFunction
    readonly authorities?: SystemAuthorities
  }) {
    this.#clock = options.clock
    this.#lookup = options.lookup
    this.#authorities = options.authorities ?? new SystemAuthorities(process.env)
  }

  permits(address: string): Semaphore {
    const permits = this.#permits.get(address) ?? new Semaphore(maxPermits)
    this.#permits.set(address, permits)
    return permits
  }

  async send(mail: OutgoingMail, server: MailServer, signal: AbortSignal): Promise<MailResult> {
    let pool: SessionPool
    try {
      pool = await this.#poolFor(server)
    } catch (error) {
      return { sent: false, retry: false, error: `tls_config cannot be used: ${errorMessage(error)}` }
    }
    try {
      await pool.deliver(mail, signal)
      return { sent: true }
    } catch (error) {
      const cause = signal.aborted ? abortMessage(signal) : errorMessage(error)
      const refused = error instanceof SessionError ? error.refused : undefined
      return {
        sent: false,
        retry: refused !== 'mail',
        error: `${server.host}:${server.port}: ${cause}`,
        ...(refused && { refused }),
      }
    }
  }

  async prepare(): Promise<void> {
    await loadSessionCode()
  }

  async close(): Promise<void> {
    await Promise.all([...this.#pools.values()].map((pool) => pool.close()))
    this.#pools.clear()
  }

  /**
   * Returns the session pool for a server. Reads certificates and credentials for each mail, so they can be rotated.
   * Throws if the certificates are invalid.
   */
  async #poolFor(server: MailServer): Promise<SessionPool> {
    const { host, port, hello, encryption } = server
    if (encryption !== 'none' && usesSystemAuthorities(server.tls)) await this.#authorities.install()
    const material = encryption === 'none' ? undefined : await readTlsMaterial(server.tls)
    const tls = material === undefined ? {} : tlsOptionsOf(server, material)
    const credentials = server.credentials && (await readCredentials(server.credentials))
    const key = JSON.stringify([host, port, hello, encryption, tls, credentials])
    const existing = this.#pools.get(key)
    if (existing !== undefined) return existing
    for (const [otherKey, other] of this.#pools) if (other.isEmpty) this.#pools.delete(otherKey)
    const pool = new SessionPool({
      clock: this.#clock,
      openSession: (signal) => this.#openSession({ server, tls, credentials }, signal),
    })
    this.#pools.set(key, pool)
    return pool
  }

  async #openSession({ server, tls, credentials }: SessionOptions, signal: AbortSignal): Promise<SmtpSession> {
    // This import must finish before the socket opens. Otherwise, the server's greeting could arrive before anything
    // listens for it.
    const { openSocket, SmtpSession } = await loadSessionCode()
    const { host, port, encryption } = server
    const socketTls = encryption === 'implicit' ? tls : undefined
    const socket = await openSocket({ host, port, tls: socketTls, clock: this.#clock, lookup: this.#lookup, signal })
    const session = await SmtpSession.start(socket, { server, tls, signal })
    if (credentials === undefined) return session
    try {
      await session.authenticate(credentials, { host, signal })
      return session
    } catch (error) {
      await session.quit(signal)
      throw error
    }
  }
}

/** Loads nodemailer and Node's TLS. They are not imported statically, because that would slow down the start. */
async function loadSessionCode(): Promise<typeof import('./open-socket.ts') & typeof import('./smtp-session.ts')> {
  return { ...(await import('./open-socket.ts')), ...(await import('./smtp-session.ts')) }
}

function tlsOptionsOf({ tls }: MailServer, material: TlsMaterial): ConnectionOptions {
  const serverName = tls?.serverName ?? ''
  return { ...tlsConnectOptions(tls, material), ...(serverName === '' ? {} : { servername: serverName }) }
}

async function readCredentials({ password, secret, ...others }: MailCredentials): Promise<Credentials> {
  return { ...others, password: await credentialOf(password), secret: await credentialOf(secret) }
}

async function credentialOf(read: () => Promise<string>): Promise<Credential> {
  try {
    return { text: await read() }
  } catch (error) {
    return { error: errorMessage(error) }
  }
}
