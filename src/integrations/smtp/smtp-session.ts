// One session with a mail server, on nodemailer's SMTPConnection. This file adds what an operator needs after a
// failure: the command that was refused or has hung, and what to do about it.

import type { Socket } from 'node:net'
import { Readable } from 'node:stream'
import type { ConnectionOptions } from 'node:tls'
import SMTPConnection, {
  type CustomAuthenticationContext,
  type SentMessageInfo,
  type SMTPError,
} from 'nodemailer/lib/smtp-connection'
import type { Duration } from '../../model/time/instant.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import { runAfterCallback } from '../../platform/event-loop/next-iteration.ts'
import { abortError, type Step } from '../../platform/network/connection-step.ts'
import type { MailServer, OutgoingMail, RefusedRecipient } from '../mail.ts'
import { withAdvice } from '../with-advice.ts'
import { authenticate, type Credentials, isLocalhost } from './authenticate.ts'
import { explainSessionFailure, greet } from './greet.ts'
import { tlsOptionsFor } from './open-socket.ts'
import { SessionError } from './session-error.ts'
import {
  accessAdvice,
  connectionRateError,
  loginWithoutTlsAdvice,
  replyStep,
  type SessionState,
  sizeAdvice,
} from './smtp-advice.ts'
import { isBlocked, isBusy, isPermanent, limitsConnectionRate, parseReply, type SmtpReply } from './smtp-reply.ts'

/** The time limit for the greeting and for STARTTLS. Some servers delay their greeting to repel spammers. */
const greetingTimeout: Duration = 60_000

/** The time limit for one reply (RFC 5321, 4.5.3.2). The attempt's signal usually aborts sooner. */
const replyTimeout: Duration = 5 * 60_000

/** If all recipients are refused, the error contains the replies for this many. */
const maxQuotedRefusals = 5

const checkSender = 'check that the server allows the address in from'

/** The name under which nodemailer knows authenticate.ts. It is never sent. */
const loginMethod = 'SASL'

export class SmtpSession {
  readonly #connection: SMTPConnection
  readonly #server: MailServer
  /** The extensions in the server's last reply to EHLO. The keys are names in upper case, the values are parameters. */
  #extensions: ReadonlyMap<string, string> = new Map()
  readonly #closed: Promise<void>
  /** The error that has ended the session. Undefined while the session can be used. */
  #failure: Error | undefined
  /** Rejects the login or the delivery that is under way. */
  #rejectPending: ((error: Error) => void) | undefined
  #mailCount = 0
  #login: SessionState['login'] = 'not configured'
  #runLogin: ((context: CustomAuthenticationContext) => Promise<void>) | undefined
  /**
   * The commands of the login or the delivery, by their names in errors. nodemailer may send several before the first
   * reply.
   */
  #commands: readonly string[] = ['EHLO']
  /** How many of them have a reply. */
  #replies = 0

  private constructor(socket: Socket, server: MailServer, tls: ConnectionOptions) {
    const isImplicitTls = server.encryption === 'implicit'
    const countReply = ({ tnx }: { readonly tnx?: unknown }): void => {
      if (tnx === 'server') this.#replies++
    }
    const ignore = (): void => undefined
    this.#server = server
    this.#connection = new SMTPConnection({
      connection: socket,
      host: server.host,
      secure: isImplicitTls,
      secured: isImplicitTls,
      // `requireTLS` is not used, because it would send STARTTLS even to servers that do not offer it. Instead, `start`
      // checks that the connection is encrypted.
      ignoreTLS: server.encryption !== 'starttls',
      tls: tlsOptionsFor(server.host, tls),
      name: server.hello,
      connectionTimeout: greetingTimeout,
      greetingTimeout,
      socketTimeout: replyTimeout,
      socketCloseTimeout: 0,
      customAuth: { [loginMethod]: (context) => this.#runLogin?.(context) },
      transactionLog: true,
      logger: { debug: countReply, trace: ignore, info: ignore, warn: ignore, error: ignore, fatal: ignore },
    })
    this.#closed = new Promise((resolve) => this.#connection.once('end', () => resolve()))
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
    const session = new SmtpSession(socket, server, tls)
    const connection = session.#connection
    await greet(connection, server, signal)
    session.#extensions = parseExtensions(connection.lastServerResponse || '')
    connection.on('error', (error: Error) => session.#fail(session.#explain(error)))
    // After a 421, nodemailer ends the connection first, and then passes on the reply.
    connection.once('end', () =>
      runAfterCallback(() => session.#fail(new SessionError('the server closed the connection'))),
    )
    if (server.encryption !== 'starttls' || connection.secure) return session
    await session.quit(signal)
    const mend =
      server.credentials && !isLocalhost(server.host)
        ? loginWithoutTlsAdvice
        : 'use a port with TLS in smarthost, or set require_tls to false to send without encryption'
    throw new SessionError(`the server does not offer STARTTLS, which require_tls demands; ${mend}`)
  }

  get isOpen(): boolean {
    return this.#failure === undefined && !this.#connection.destroyed
  }

  get mailCount(): number {
    return this.#mailCount
  }

  /** Authenticates with the server. Like Alertmanager, does nothing if the server does not offer authentication. */
  async authenticate(
    credentials: Credentials,
    { host, signal }: { readonly host: string; readonly signal: AbortSignal },
  ): Promise<void> {
    const mechanisms = this.#extensions.get('AUTH')
    this.#login = mechanisms === undefined ? 'not offered' : 'done'
    if (mechanisms === undefined) return
    // Mechanism names are in upper case (RFC 4422, 3.1), but some servers offer `auth plain login`.
    const offered = mechanisms.toUpperCase().match(/[^ =]+/g) ?? []
    const server = { host, isEncrypted: this.#connection.secure, offersStartTls: this.#extensions.has('STARTTLS') }
    // nodemailer would append the last reply to the error, and that may repeat a secret.
    let failure: unknown
    this.#runLogin = ({ sendCommand }) =>
      authenticate(async (line) => parseReply((await sendCommand(line)).response), {
        offered,
        credentials,
        server,
      }).catch((error) => {
        failure = error
        throw new Error('the login has failed')
      })
    const { error } = await this.#run(['AUTH'], signal, (done) => this.#connection.login({ method: loginMethod }, done))
    if (error) throw failure ?? this.#explain(error)
  }

  /**
   * Delivers a mail to the recipients that the server accepts, and returns the others. Throws a SessionError if no
   * recipient gets the mail.
   */
  async deliver({ from, to, data }: OutgoingMail, signal: AbortSignal): Promise<readonly RefusedRecipient[]> {
    const commands = ['MAIL', ...to.map((recipient) => `RCPT for ${recipient}`), 'DATA', 'the mail']
    const [first, ...others] = data
    const message =
      first && others.length === 0 ? Buffer.from(first.buffer, first.byteOffset, first.length) : Readable.from(data)
    this.#mailCount++
    const { error, result } = await this.#run<SentMessageInfo>(commands, signal, (done) =>
      this.#connection.send({ from, to: [...to], use8BitMime: true }, message, done),
    ).catch((failure) => {
      const refused = failure instanceof SessionError ? failure.refused : undefined
      const isBeforeMail = this.#replies < commands.length - 1
      throw new SessionError(reportIfBug(failure, 'delivery'), { isBeforeMail, mayHaveArrived: !isBeforeMail, refused })
    })
    if (!error) return this.#refusedRecipients(result?.rejectedErrors ?? [])
    const refusal = this.#refusalOfMail(error)
    if (refusal.isOfRecipients) await this.#reset(signal)
    throw refusal
  }

  closeIfSilent(): void {
    if (this.#replies === 0) this.#connection.close()
  }

  /** Ends a transaction that has no recipient. If the server refuses that, the session is closed. */
  async #reset(signal: AbortSignal): Promise<void> {
    const reset = this.#run(['RSET'], signal, (done) => this.#connection.reset(done))
    const { error } = await reset.catch((error: Error) => ({ error }))
    if (error) this.#connection.close()
  }

  /** Sends QUIT, and waits until the connection is closed. If `signal` aborts, the connection is closed at once. */
  async quit(signal: AbortSignal): Promise<void> {
    if (!this.isOpen) return
    const close = (): void => this.#connection.close()
    signal.addEventListener('abort', close)
    this.#connection.quit()
    if (signal.aborted) close()
    await this.#closed
    signal.removeEventListener('abort', close)
  }

  /** Explains why nodemailer has not sent a mail. */
  #refusalOfMail({ message, command, code, response, rejectedErrors }: SMTPError): SessionError {
    if (response === undefined)
      return new SessionError(message, code === 'EENVELOPE' ? { refused: 'mail' } : { isBeforeMail: true })
    const reply = parseReply(response)
    // Without its option `nodelay`, Sendmail reports the limit only in its reply to RCPT.
    if (limitsConnectionRate(reply)) return connectionRateError(reply.text)
    if (command === 'MAIL FROM') {
      const text = this.#refusalText('MAIL', reply, sizeAdvice(reply) ?? (isPermanent(reply) ? checkSender : undefined))
      // A further session would not help with a server that is busy.
      return new SessionError(
        text,
        isBusy(reply) ? { isBusy: true } : { isBeforeMail: true, refused: isBlocked(reply) ? 'mail' : undefined },
      )
    }
    if (rejectedErrors !== undefined) {
      const refusals = this.#refusedRecipients(rejectedErrors)
      const errors = refusals.slice(0, maxQuotedRefusals).map(({ error }) => error)
      if (refusals.length > errors.length) errors.push(`and ${refusals.length - errors.length} more`)
      const refused = refusals.every((refusal) => refusal.isPermanent) ? 'mail' : undefined
      return new SessionError(errors.join('; '), { isBusy: isBusy(reply), isOfRecipients: !isBusy(reply), refused })
    }
    // Microsoft 365 checks the sender only at the end.
    const advice = /SendAsDenied|\b5\.7\.60\b/.test(reply.text) ? checkSender : sizeAdvice(reply)
    const text = this.#refusalText(this.#commands[this.#replies - 1] ?? 'the mail', reply, advice)
    return new SessionError(text, { isBusy: isBusy(reply), refused: isPermanent(reply) ? 'mail' : undefined })
  }

  #refusedRecipients(errors: readonly SMTPError[]): readonly RefusedRecipient[] {
    return errors.map(({ recipient = '', response = '' }) => {
      const reply = parseReply(response)
      return { recipient, isPermanent: isPermanent(reply), error: this.#refusalText(`RCPT for ${recipient}`, reply) }
    })
  }

  /** @param otherAdvice what to do unless encryption or a login is missing */
  #refusalText(what: string, reply: SmtpReply, otherAdvice?: string): string {
    const couldEncrypt = !this.#connection.secure && this.#extensions.has('STARTTLS')
    const advice = accessAdvice(reply, { couldEncrypt, login: this.#login }) ?? otherAdvice
    return withAdvice(`${what} was refused: ${reply.text}`, advice)
  }

  /** What the session waits for, or has waited for last. */
  get #step(): Step {
    return replyStep(this.#commands[this.#replies] ?? this.#commands.at(-1) ?? '')
  }

  #explain(error: Error): Error {
    return explainSessionFailure(error, { server: this.#server, step: this.#step, connection: this.#connection })
  }

  /**
   * Resolves with what nodemailer passes to the callback of a method. Rejects if the connection fails, or if `signal`
   * aborts.
   */
  #run<T>(
    commands: readonly string[],
    signal: AbortSignal,
    call: (done: (error: SMTPError | null, result?: T) => void) => void,
  ): Promise<{ readonly error: SMTPError | null; readonly result: T | undefined }> {
    this.#commands = commands
    this.#replies = 0
    return new Promise((resolve, reject) => {
      const settle = (finish: () => void): void => {
        this.#rejectPending = undefined
        signal.removeEventListener('abort', abort)
        finish()
      }
      const abort = (): void => {
        this.#fail(abortError(signal, this.#step))
        this.#connection.close()
      }
      this.#rejectPending = (error) => settle(() => reject(error))
      signal.addEventListener('abort', abort)
      if (signal.aborted) abort()
      else if (this.isOpen) call((error, result) => settle(() => resolve({ error, result })))
      else this.#fail(new SessionError('the server closed the connection'))
    })
  }

  /** Ends the session with an error. If the session has already failed, it keeps its first error. */
  #fail(error: Error): void {
    this.#failure ??= error
    this.#rejectPending?.(this.#failure)
  }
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
