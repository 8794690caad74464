// One session with a mail server. nodemailer's SMTPConnection handles the greeting, STARTTLS and replies. SmtpSession sends all later
// commands itself, because nodemailer's `send` and `login` differ from Alertmanager: `send` has other parameters of MAIL, and hides which command hangs, and for `login` see
// authenticate.ts.
//
// HAZARD: nodemailer has no public method that sends a single command. However, it passes such a function to the handlers of custom
// authentication methods. openCommandChannel registers a handler to get this function, and the session uses the function for all of its
// commands. Mails are written directly to nodemailer's private `_socket`, which is the encrypted socket after STARTTLS. An update of
// nodemailer may break both. In that case, smtp-session.test.ts fails.

import type { Socket } from 'node:net'
import type { ConnectionOptions } from 'node:tls'
import SMTPConnection from 'nodemailer/lib/smtp-connection'
import { errorMessage } from '../../model/error-message.ts'
import type { Duration } from '../../model/time/instant.ts'
import { abortError, type Step } from '../../platform/network/connection-step.ts'
import type { MailServer, OutgoingMail, RefusedRecipient } from '../mail.ts'
import { authenticate, type Credentials } from './authenticate.ts'
import { explainSessionFailure, greet } from './greet.ts'
import { tlsOptionsFor } from './open-socket.ts'
import { SessionError } from './session-error.ts'
import { accessAdvice, replyStep, type SessionState } from './smtp-advice.ts'
import { isBusy, isPermanent, parseReply, type SmtpReply } from './smtp-reply.ts'

/** The time limit for the greeting and for STARTTLS. Some servers delay their greeting on purpose, to repel spammers. */
const greetingTimeout: Duration = 60_000

/** The time limit for one reply (RFC 5321, 4.5.3.2). The attempt's signal usually aborts sooner. */
const replyTimeout: Duration = 5 * 60_000

/** If all recipients are refused, the error contains the replies for this many. */
const maxQuotedRefusals = 5

const checkSender = 'check that the server allows the address in from'

interface Command {
  /** The name of the command in errors. */
  readonly what: string
  readonly line: string
}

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
  #login: SessionState['login'] = 'not configured'
  /** What the session waits for, or has waited for last. */
  #step: Step = replyStep('EHLO')

  private constructor(connection: SMTPConnection, server: MailServer, closed: Promise<void>) {
    this.#connection = connection
    this.#closed = closed
    this.#sendLine = openCommandChannel(connection)
    this.#extensions = parseExtensions(connection.lastServerResponse || '')
    connection.on('error', (error: Error) =>
      this.#fail(explainSessionFailure(error, { server, step: this.#step, connection })),
    )
    connection.once('end', () => this.#fail(new SessionError('the server closed the connection')))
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
    await greet(connection, server, signal)
    const session = new SmtpSession(connection, server, closed)
    if (server.encryption !== 'starttls' || connection.secure) return session
    await session.quit(signal)
    throw new SessionError(
      'the server does not offer STARTTLS, which require_tls demands; use a port with TLS in smarthost, or set require_tls to false to send without encryption',
    )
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
    this.#login = offered === undefined ? 'not offered' : 'done'
    if (offered === undefined) return
    await authenticate((line) => this.#sendCommand({ what: 'AUTH', line }, signal), {
      // Mechanism names are in upper case (RFC 4422, 3.1), but some servers offer `auth plain login`.
      offered: offered
        .toUpperCase()
        .split(/[ =]+/)
        .filter((name) => name !== ''),
      credentials,
      server: { host, isEncrypted: this.#connection.secure },
    })
  }

  /**
   * Delivers a mail to the recipients that the server accepts, and returns the others. Throws a SessionError if no recipient gets the
   * mail.
   */
  async deliver(mail: OutgoingMail, signal: AbortSignal): Promise<readonly RefusedRecipient[]> {
    await this.#sendSender(mail.from, signal)
    const refusals = await this.#sendRecipients(mail.to, signal)
    await this.#expect({ what: 'DATA', line: 'DATA', firstDigit: 3 }, signal)
    // The socket is missing only if the connection has ended. The next command then fails.
    const socket = this.#connection._socket || undefined
    // The mail and the dot that ends it leave in one system call.
    socket?.cork()
    for (const part of mail.data) socket?.write(part)
    const accepted = this.#expect({ what: 'the mail', line: '.', firstDigit: 2 }, signal)
    socket?.uncork()
    await accepted
    this.#mailCount++
    return refusals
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

  async #sendSender(from: string, signal: AbortSignal): Promise<void> {
    const body = this.#extensions.has('8BITMIME') ? ' BODY=8BITMIME' : ''
    const utf8 = this.#extensions.has('SMTPUTF8') ? ' SMTPUTF8' : ''
    const reply = await this.#sendCommand({ what: 'MAIL', line: `MAIL FROM:<${from}>${body}${utf8}` }, signal).catch(
      (error) => {
        throw new SessionError(errorMessage(error), { isBeforeMail: true })
      },
    )
    if (Math.trunc(reply.status / 100) === 2) return
    const message = this.#refusalText('MAIL', reply, isPermanent(reply) ? checkSender : undefined)
    // A further session would not help with a server that is busy.
    throw new SessionError(message, isBusy(reply) ? { isBusy: true } : { isBeforeMail: true })
  }

  /** Returns the recipients that the server refuses. Throws a SessionError if those are all. */
  async #sendRecipients(recipients: readonly string[], signal: AbortSignal): Promise<readonly RefusedRecipient[]> {
    const refusals: RefusedRecipient[] = []
    for (const recipient of recipients) {
      const what = `RCPT for ${recipient}`
      const reply = await this.#sendCommand({ what, line: `RCPT TO:<${recipient}>` }, signal)
      if (Math.trunc(reply.status / 100) === 2) continue
      const error = this.#refusalText(what, reply)
      // These concern the whole session. After a 421, the server closes it.
      if (isBusy(reply) || reply.status === 421 || !this.isOpen)
        throw new SessionError(error, { isBusy: isBusy(reply) })
      refusals.push({ recipient, isPermanent: isPermanent(reply), error })
    }
    if (refusals.length === 0 || refusals.length < recipients.length) return refusals
    const errors = refusals.slice(0, maxQuotedRefusals).map(({ error }) => error)
    if (refusals.length > errors.length) errors.push(`and ${refusals.length - errors.length} more`)
    throw new SessionError(
      errors.join('; '),
      refusals.every((refusal) => refusal.isPermanent) ? { refused: 'mail' } : {},
    )
  }

  /** Sends a command. Throws a SessionError unless the reply's status begins with `firstDigit`. */
  async #expect(command: Command & { readonly firstDigit: number }, signal: AbortSignal): Promise<void> {
    const reply = await this.#sendCommand(command, signal)
    if (Math.trunc(reply.status / 100) === command.firstDigit) return
    // Microsoft 365 checks the sender only at the end.
    const message = this.#refusalText(
      command.what,
      reply,
      /SendAsDenied|\b5\.7\.60\b/.test(reply.text) ? checkSender : undefined,
    )
    throw new SessionError(message, { isBusy: isBusy(reply), refused: isPermanent(reply) ? 'mail' : undefined })
  }

  /** @param otherAdvice what to do unless encryption or a login is missing */
  #refusalText(what: string, reply: SmtpReply, otherAdvice?: string): string {
    const couldEncrypt = !this.#connection.secure && this.#extensions.has('STARTTLS')
    const advice = accessAdvice(reply, { couldEncrypt, login: this.#login }) ?? otherAdvice
    return `${what} was refused: ${reply.text}${advice === undefined ? '' : `; ${advice}`}`
  }

  #sendCommand({ what, line }: Command, signal: AbortSignal): Promise<SmtpReply> {
    this.#step = replyStep(what)
    return new Promise((resolve, reject) => {
      const settle = (finish: () => void): void => {
        this.#rejectPending = undefined
        signal.removeEventListener('abort', abort)
        finish()
      }
      const fail = (error: Error): void => settle(() => reject(error))
      const abort = (): void => {
        this.#fail(abortError(signal, this.#step))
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

/** Parses the reply to EHLO, which has one line for each extension, such as `250-AUTH PLAIN LOGIN`. */
function parseExtensions(reply: string): ReadonlyMap<string, string> {
  const extensions = new Map<string, string>()
  for (const line of reply.split('\n').slice(1)) {
    const [, name = '', parameters = ''] = /^\d{3}[ -]([^\s=]*)[\s=]?(.*)$/.exec(line.trim()) ?? []
    extensions.set(name.toUpperCase(), parameters)
  }
  return extensions
}
