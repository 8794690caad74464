// Submits mails over SMTP. Mails to the same server with the same credentials and certificates share sessions.

import type { LookupFunction } from 'node:net'
import type { ConnectionOptions } from 'node:tls'
import { joinHostPort } from '../../formats/go/host-port.ts'
import { errorMessage } from '../../model/error-message.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { explainConnectionFailure } from '../../platform/network/connection-failure.ts'
import { SystemAuthorities, usesSystemAuthorities } from '../../platform/network/http-client/system-authorities.ts'
import { readTlsMaterial, tlsConnectOptions } from '../../platform/network/http-client/tls.ts'
import type { MailCredentials, MailResult, MailServer, MailTransport, OutgoingMail } from '../mail.ts'
import type { Credential, Credentials } from './authenticate.ts'
import { SessionError } from './session-error.ts'
import { SessionPool } from './session-pool.ts'
import { smtpSettings } from './smtp-advice.ts'
import type { SmtpSession } from './smtp-session.ts'
import { SubmissionLimit } from './submission-limit.ts'

interface Submission {
  readonly mail: OutgoingMail
  readonly server: MailServer
  /** The access token for XOAUTH2. */
  readonly token: string | undefined
}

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
  /** The limit that each server has shown for each sender. */
  readonly #limits = new Map<string, SubmissionLimit>()
  /** The servers of the configuration, by the names that stored mails have for them. */
  readonly #servers = new Map<string, MailServer>()
  /**
   * The session pools. Their keys contain everything that distinguishes sessions, including secrets and certificates.
   */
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

  addServer(server: MailServer): void {
    this.#servers.set(nameOf(server), server)
  }

  serverNamed(name: string): MailServer | undefined {
    return this.#servers.get(name)
  }

  async prepare(): Promise<void> {
    await loadSessionCode()
  }

  async close(): Promise<void> {
    await Promise.all([...this.#pools.values()].map((pool) => pool.close()))
    this.#pools.clear()
  }

  /**
   * Makes one attempt. A server may refuse an access token before its end, so the mail gets a second try with a new
   * one.
   */
  async send(mail: OutgoingMail, server: MailServer, signal: AbortSignal): Promise<MailResult> {
    try {
      const token = await server.credentials?.token?.()
      const result = await this.#submitWith({ mail, server, token }, signal)
      if (token === undefined || result.sent || result.refused !== 'login') return result
      const renewed = await server.credentials?.token?.(token).catch((error) => {
        throw new Error(`${result.error}; no new token: ${errorMessage(error)}`)
      })
      return await this.#submitWith({ mail, server, token: renewed }, signal)
    } catch (error) {
      return { sent: false, retry: true, error: reportIfBug(error, 'delivery') }
    }
  }

  async #submitWith({ mail, server, token }: Submission, signal: AbortSignal): Promise<MailResult> {
    let options: SessionOptions
    try {
      options = await this.#readOptions(server, token)
    } catch (error) {
      return { sent: false, retry: false, error: `tls_config cannot be used: ${reportIfBug(error, 'delivery')}` }
    }
    const address = joinHostPort(server)
    const limit = this.#limitFor(`${nameOf(server)} from ${mail.from}`)
    try {
      const refusals = await limit.run(() => this.#poolFor(options).deliver(mail, signal), signal)
      if (refusals.length === 0) return { sent: true }
      return {
        sent: true,
        refusedRecipients: refusals.map((refusal) => ({ ...refusal, error: `${address}: ${refusal.error}` })),
      }
    } catch (error) {
      const { refused, mayHaveArrived }: Partial<SessionError> = error instanceof SessionError ? error : {}
      return {
        sent: false,
        retry: refused !== 'mail',
        error: `${address}: ${explainConnectionFailure(error, smtpSettings(server))}`,
        ...(refused && { refused }),
        ...(mayHaveArrived && { mayHaveArrived }),
      }
    }
  }

  /**
   * Reads certificates and credentials. This is done for each mail, so they can be rotated. Throws if the certificates
   * are invalid.
   */
  async #readOptions(server: MailServer, token: string | undefined): Promise<SessionOptions> {
    const { encryption } = server
    if (encryption !== 'none' && usesSystemAuthorities(server.tls)) await this.#authorities.install()
    const material = encryption === 'none' ? undefined : await readTlsMaterial(server.tls)
    const tls = material === undefined ? {} : tlsConnectOptions(server.tls, material)
    const credentials = server.credentials && { ...(await readCredentials(server.credentials)), token }
    return { server, tls, credentials }
  }

  #limitFor(sender: string): SubmissionLimit {
    for (const [other, { isOutdated }] of this.#limits) if (isOutdated) this.#limits.delete(other)
    return this.#limits.getOrInsertComputed(sender, () => new SubmissionLimit(this.#clock))
  }

  #poolFor({ server, tls, credentials }: SessionOptions): SessionPool {
    const { host, port, hello, encryption } = server
    const key = JSON.stringify([host, port, hello, encryption, tls, server.tls?.serverName, credentials])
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
    const settings = smtpSettings(server)
    const socket = await openSocket({
      host,
      port,
      tls: socketTls,
      clock: this.#clock,
      lookup: this.#lookup,
      settings,
      signal,
    })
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

async function readCredentials({ username, identity, password, secret }: MailCredentials): Promise<Credentials> {
  return { username, identity, password: await credentialOf(password), secret: await credentialOf(secret) }
}

async function credentialOf(read: () => Promise<string>): Promise<Credential> {
  try {
    return { text: await read() }
  } catch (error) {
    return { error: errorMessage(error) }
  }
}

function nameOf(server: MailServer): string {
  return `${joinHostPort(server)}${server.credentials ? ` for ${server.credentials.username}` : ''}`
}
