// Submits mails over SMTP. Mails to the same server with the same credentials and certificates share sessions.

import type { LookupFunction } from 'node:net'
import type { ConnectionOptions } from 'node:tls'
import { joinHostPort } from '../../formats/go/host-port.ts'
import { errorMessage } from '../../model/error-message.ts'
import { type Duration, minute } from '../../model/time/instant.ts'
import { type Clock, withDeadline } from '../../platform/event-loop/clock.ts'
import { Semaphore } from '../../platform/event-loop/semaphore.ts'
import { explainConnectionFailure } from '../../platform/network/connection-failure.ts'
import { SystemAuthorities, usesSystemAuthorities } from '../../platform/network/http-client/system-authorities.ts'
import { readTlsMaterial, tlsConnectOptions } from '../../platform/network/http-client/tls.ts'
import type { Storage } from '../../platform/storage/storage.ts'
import type { DeferredOutcome, MailCredentials, MailResult, MailServer, MailTransport, OutgoingMail } from '../mail.ts'
import type { Credential, Credentials } from './authenticate.ts'
import { DeferredMails } from './deferred-mails.ts'
import { SessionError } from './session-error.ts'
import { SessionPool } from './session-pool.ts'
import { smtpSettings } from './smtp-advice.ts'
import type { SmtpSession } from './smtp-session.ts'
import { SubmissionLimit } from './submission-limit.ts'

/**
 * The maximum number of mails that are submitted to one mail server at once. Mail servers commonly allow ten to fifty
 * connections from one client. SubmissionLimit adapts to those that allow fewer.
 */
const maxPermits = 5

/** How long the retry of a deferred mail may take. */
const deferredTimeLimit: Duration = minute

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
  /** The permits of each mail server. They are never removed, because configurations name only a few mail servers. */
  readonly #permits = new Map<string, Semaphore>()
  /** The limit that each mail server has shown. Like the permits, they are never removed. */
  readonly #limits = new Map<string, SubmissionLimit>()
  /** The servers of the configuration, by the names that stored mails have for them. */
  readonly #servers = new Map<string, MailServer>()
  readonly #deferred: DeferredMails | undefined
  #onDeferredOutcome: ((outcome: DeferredOutcome) => void) | undefined
  /** The session pools. Their keys contain everything that distinguishes sessions, including secrets and certificates. */
  readonly #pools = new Map<string, SessionPool>()

  /**
   * @param options.lookup resolves host names. The default is Node's dns.lookup.
   * @param options.authorities the certificate authorities that are trusted if there is no tls_config. The default is
   *   those of the operating system.
   * @param options.isShortLived true if the transport is closed after its first mails, and so cannot retry recipients.
   */
  constructor(options: {
    readonly clock: Clock
    readonly lookup?: LookupFunction
    readonly authorities?: SystemAuthorities
    readonly isShortLived?: boolean
  }) {
    this.#deferred = options.isShortLived
      ? undefined
      : new DeferredMails(options.clock, (outcome) => this.#onDeferredOutcome?.(outcome))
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
    const waiting = this.#deferred?.waitingAmong(mail) ?? []
    const others = mail.to.filter((recipient) => !waiting.includes(recipient))
    const errorFor = (recipient: string): string =>
      `${joinHostPort(server)}: an earlier mail to ${recipient} is still being retried`
    if (others.length === 0 && waiting.length > 0)
      return { sent: false, retry: true, error: errorFor(waiting.join(', ')) }
    const result = await this.#submit({ ...mail, to: others }, server, signal)
    if (!result.sent) return result
    const refused = [
      ...(result.refusals ?? []),
      ...waiting.map((recipient) => ({ recipient, isPermanent: false, error: errorFor(recipient) })),
    ]
    const to = refused.filter(({ isPermanent }) => !isPermanent).map(({ recipient }) => recipient)
    if (to.length === 0 || this.#deferred === undefined) return result
    const isQueued = this.#deferred.add({ ...mail, to }, (rest) => this.#submitDeferred(rest, server), nameOf(server))
    const sequel = isQueued
      ? 'this recipient is retried for up to an hour'
      : 'too many mails wait to retry this recipient'
    const refusals = refused.map((refusal) =>
      refusal.isPermanent ? refusal : { ...refusal, error: `${refusal.error}; ${sequel}` },
    )
    return { sent: true, refusals }
  }

  addServer(server: MailServer): void {
    this.#servers.set(nameOf(server), server)
  }

  keepDeferred(storage: Storage, listener: (outcome: DeferredOutcome) => void): () => void {
    this.#onDeferredOutcome = listener
    this.#deferred?.keepIn(storage, (name) => async (mail) => {
      const server = this.#servers.get(name)
      if (server !== undefined) return this.#submitDeferred(mail, server)
      return { sent: false, retry: true, error: `the configuration no longer has the mail server ${name}` }
    })
    return () => this.#deferred?.stop()
  }

  async prepare(): Promise<void> {
    await loadSessionCode()
  }

  async close(): Promise<void> {
    this.#deferred?.stop()
    await Promise.all([...this.#pools.values()].map((pool) => pool.close()))
    this.#pools.clear()
  }

  /** Takes its turn with the other mails to the server, whose callers hold the permits. */
  async #submitDeferred(mail: OutgoingMail, server: MailServer): Promise<MailResult> {
    const permits = this.permits(joinHostPort(server))
    await permits.acquire()
    try {
      return await withDeadline(this.#clock, deferredTimeLimit, 'timed out', (signal) =>
        this.#submit(mail, server, signal),
      )
    } finally {
      permits.release()
    }
  }

  /** Makes one attempt. A server may refuse an access token before its end, so the mail gets a second try with a new one. */
  async #submit(mail: OutgoingMail, server: MailServer, signal: AbortSignal): Promise<MailResult> {
    try {
      const token = await server.credentials?.token?.()
      const result = await this.#submitWith({ mail, server, token }, signal)
      if (token === undefined || result.sent || result.refused !== 'login') return result
      const renewed = await server.credentials?.token?.(token).catch((error) => {
        throw new Error(`${result.error}; no new token: ${errorMessage(error)}`)
      })
      return await this.#submitWith({ mail, server, token: renewed }, signal)
    } catch (error) {
      return { sent: false, retry: true, error: errorMessage(error) }
    }
  }

  async #submitWith({ mail, server, token }: Submission, signal: AbortSignal): Promise<MailResult> {
    let options: SessionOptions
    try {
      options = await this.#readOptions(server, token)
    } catch (error) {
      return { sent: false, retry: false, error: `tls_config cannot be used: ${errorMessage(error)}` }
    }
    const address = joinHostPort(server)
    const limit = this.#limits.get(address) ?? new SubmissionLimit(this.#clock)
    this.#limits.set(address, limit)
    try {
      const refusals = await limit.run(() => this.#poolFor(options).deliver(mail, signal), signal)
      if (refusals.length === 0) return { sent: true }
      return {
        sent: true,
        refusals: refusals.map((refusal) => ({ ...refusal, error: `${address}: ${refusal.error}` })),
      }
    } catch (error) {
      const refused = error instanceof SessionError ? error.refused : undefined
      return {
        sent: false,
        retry: refused !== 'mail',
        error: `${address}: ${explainConnectionFailure(error, smtpSettings(server))}`,
        ...(refused && { refused }),
      }
    }
  }

  /** Reads certificates and credentials. This is done for each mail, so they can be rotated. Throws if the certificates are invalid. */
  async #readOptions(server: MailServer, token: string | undefined): Promise<SessionOptions> {
    const { encryption } = server
    if (encryption !== 'none' && usesSystemAuthorities(server.tls)) await this.#authorities.install()
    const material = encryption === 'none' ? undefined : await readTlsMaterial(server.tls)
    const tls = material === undefined ? {} : tlsConnectOptions(server.tls, material)
    const credentials = server.credentials && { ...(await readCredentials(server.credentials)), token }
    return { server, tls, credentials }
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
