// One session with a mail server. nodemailer's SMTPConnection handles the greeting, STARTTLS and replies. SmtpSession sends all later
// commands itself, because nodemailer's `send` and `login` differ from Alertmanager: `send` drops refused recipients, and for `login` see
// authenticate.ts.
//
// HAZARD: nodemailer has no public method that sends a single command. However, it passes such a function to the handlers of custom
// authentication methods. openCommandChannel registers a handler to get this function, and the session uses the function for all of its
// commands. Mails are written directly to nodemailer's private `_socket`, which is the encrypted socket after STARTTLS. An update of
// nodemailer may break both. In that case, smtp-session.test.ts fails.

import type { Socket } from 'node:net'
import type { ConnectionOptions } from 'node:tls'
import SMTPConnection from 'nodemailer/lib/smtp-connection'
import type { Duration } from '../../model/time/instant.ts'
import type { MailServer, OutgoingMail } from '../mail.ts'
import { authenticate, type Credentials, type SmtpReply } from './authenticate.ts'
import { tlsOptionsFor } from './open-socket.ts'
import { SessionError } from './session-error.ts'

/** The time limit for the greeting and for STARTTLS. Some servers delay their greeting on purpose, to repel spammers. */
const greetingTimeout: Duration = 60_000

/** The time limit for one reply (RFC 5321, 4.5.3.2). The attempt's signal usually aborts sooner. */
const replyTimeout: Duration = 5 * 60_000

/** nodemailer's function that sends a single command. See HAZARD at the top of this file. */
type CommandChannel = (line: string, done: (error: Error | null, reply: { readonly response: string }) => void) => void

export class SmtpSession {
  readonly #connection: SMTPConnection
  readonly #sendLine: CommandChannel
  /** The extensions in the server's last reply to EHLO. The keys are names in upper case, the values are parameters. */
  readonly #extensions: ReadonlyMap<string, string>
  readonly #closed: Promise<void>
  /** The error that has ended the session. Undefined while the session can be used. */
  #failure: Error | undefined
  /** Rejects the command that waits for its reply. */
  #rejectPending: ((error: Error) => void) | undefined
  #mailCount = 0

  private constructor(connection: SMTPConnection, closed: Promise<void>) {
    this.#connection = connection
    this.#closed = closed
    this.#sendLine = openCommandChannel(connection)
    this.#extensions = parseExtensions(connection.lastServerResponse || '')
    connection.on('error', (error: Error) => this.#fail(error))
    connection.once('end', () => this.#fail(new Error('the server closed the connection')))
  }

  /**
   * Starts a session over an open socket. If `server.encryption` is `starttls`, encrypts the connection. Closes the
   * socket if the session cannot be started.
   */
  static async start(
    socket: Socket,
    options: {
      readonly server: MailServer
      /** The TLS options for STARTTLS. */
      readonly tls: ConnectionOptions
      readonly signal: AbortSignal
    },
  ): Promise<SmtpSession> {
    const { server, tls, signal } = options
    const isImplicitTls = server.encryption === 'implicit'
    const connection = new SMTPConnection({
      connection: socket,
      host: server.host,
      secure: isImplicitTls,
      secured: isImplicitTls,
      // `requireTLS` is not used, because it would send STARTTLS even to servers that do not offer it. Instead, the end
      // of this method checks that the connection is encrypted.
      ignoreTLS: server.encryption !== 'starttls',
      tls: tlsOptionsFor(server.host, tls),
      name: server.hello,
      connectionTimeout: greetingTimeout,
      greetingTimeout,
      socketTimeout: replyTimeout,
      socketCloseTimeout: 0,
    })
    const closed = new Promise<void>((resolve) => connection.once('end', () => resolve()))
    await greet(connection, signal)
    const session = new SmtpSession(connection, closed)
    if (server.encryption !== 'starttls' || connection.secure) return session
    await session.quit(signal)
    throw new SessionError('the server does not offer STARTTLS, which require_tls demands')
  }

  get isOpen(): boolean {
    return this.#failure === undefined
  }

  get mailCount(): number {
    return this.#mailCount
  }

  /** Authenticates with the server. Like Alertmanager, does nothing if the server does not offer authentication. */
  async authenticate(
    credentials: Credentials,
    { host, signal }: { readonly host: string; readonly signal: AbortSignal },
  ): Promise<void> {
    const offered = this.#extensions.get('AUTH')
    if (offered === undefined) return
    await authenticate((line) => this.#sendCommand(line, signal), {
      // Mechanism names are in upper case (RFC 4422, 3.1), but some servers offer `auth plain login`.
      offered: offered
        .toUpperCase()
        .split(/[ =]+/)
        .filter((name) => name !== ''),
      credentials,
      server: { host, isEncrypted: this.#connection.secure },
    })
  }

  /** Delivers a mail to all of its recipients. If the server refuses one of them, no recipient gets the mail. */
  async deliver(mail: OutgoingMail, signal: AbortSignal): Promise<void> {
    const body = this.#extensions.has('8BITMIME') ? ' BODY=8BITMIME' : ''
    const utf8 = this.#extensions.has('SMTPUTF8') ? ' SMTPUTF8' : ''
    try {
      await this.#expect('MAIL', `MAIL FROM:<${mail.from}>${body}${utf8}`, signal)
    } catch (error) {
      throw new SessionError((error as Error).message, { isBeforeMail: true })
    }
    for (const recipient of mail.to) await this.#expect(`RCPT for ${recipient}`, `RCPT TO:<${recipient}>`, signal)
    await this.#expect('DATA', 'DATA', signal, 3)
    // The socket is missing only if the connection has ended. The next command then fails.
    const { _socket: socket } = this.#connection
    if (socket) for (const part of mail.data) socket.write(part)
    await this.#expect('the mail', '.', signal)
    this.#mailCount++
  }

  /** Sends QUIT, and waits until the connection is closed. If `signal` aborts, the connection is closed at once. */
  async quit(signal: AbortSignal): Promise<void> {
    if (this.#failure !== undefined) return
    const close = (): void => this.#connection.close()
    signal.addEventListener('abort', close)
    this.#connection.quit()
    if (signal.aborted) close()
    await this.#closed
    signal.removeEventListener('abort', close)
  }

  /**
   * Sends a command. Throws a SessionError unless the reply's status begins with `firstDigit`. `what` names the command
   * in this error.
   */
  async #expect(what: string, line: string, signal: AbortSignal, firstDigit = 2): Promise<void> {
    const reply = await this.#sendCommand(line, signal)
    if (Math.trunc(reply.status / 100) === firstDigit) return
    // A 5xx says that the same command would fail again (RFC 5321, 4.2.1).
    throw new SessionError(`${what} was refused: ${reply.text}`, reply.status >= 500 ? { refused: 'mail' } : {})
  }

  #sendCommand(line: string, signal: AbortSignal): Promise<SmtpReply> {
    return new Promise((resolve, reject) => {
      const settle = (finish: () => void): void => {
        this.#rejectPending = undefined
        signal.removeEventListener('abort', abort)
        finish()
      }
      const fail = (error: Error): void => settle(() => reject(error))
      const abort = (): void => {
        this.#fail(new Error('aborted'))
        this.#connection.close()
      }
      this.#rejectPending = fail
      signal.addEventListener('abort', abort)
      if (signal.aborted) abort()
      if (this.#failure !== undefined) {
        fail(this.#failure)
        return
      }
      this.#sendLine(line, (_, { response }) => settle(() => resolve(parseReply(response))))
    })
  }

  /** Ends the session with an error. If the session has already failed, it keeps its first error. */
  #fail(error: Error): void {
    this.#failure ??= error
    this.#rejectPending?.(this.#failure)
  }
}

/** Returns nodemailer's function that sends a single command. See HAZARD at the top of this file. */
function openCommandChannel(connection: SMTPConnection): CommandChannel {
  const method = 'COMMANDS'
  let channel: CommandChannel | undefined
  connection.customAuth.set(method, (context) => {
    channel = context.sendCommand
    context.resolve()
  })
  connection.login({ method }, () => {})
  if (channel === undefined) throw new SessionError('the connection was closed')
  return channel
}

/** Waits until the server has replied to EHLO, and also to STARTTLS if the connection uses it. */
function greet(connection: SMTPConnection, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const settle = (error?: Error | null): void => {
      signal.removeEventListener('abort', abort)
      connection.off('error', settle)
      connection.off('end', onEnd)
      if (error == null) {
        resolve()
        return
      }
      // Without a listener, a later error of the connection would be an uncaught exception.
      connection.on('error', () => {})
      reject(error)
    }
    const onEnd = (): void => settle(new Error('the server closed the connection'))
    const abort = (): void => connection.close()
    signal.addEventListener('abort', abort)
    connection.on('error', settle)
    connection.once('end', onEnd)
    connection.connect(settle)
    if (signal.aborted) abort()
  })
}

/** Parses the reply to EHLO, which has one line for each extension, such as `250-AUTH PLAIN LOGIN`. */
function parseExtensions(reply: string): ReadonlyMap<string, string> {
  const extensions = new Map<string, string>()
  for (const line of reply.split('\n').slice(1)) {
    const [, name = '', parameters = ''] = /^\d{3}[ -]([^\s=]*)[\s=]?(.*)$/.exec(line.trim()) ?? []
    extensions.set(name.toUpperCase(), parameters)
  }
  return extensions
}

function parseReply(response: string): SmtpReply {
  return { status: Number(/^\d{3}/.exec(response)?.[0] ?? 0), text: response.replaceAll('\n', ' ') }
}
