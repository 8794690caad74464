// The beginning of a session with a mail server: the greeting, EHLO and STARTTLS. nodemailer performs these steps, and
// this file explains their failures.

import type SMTPConnection from 'nodemailer/lib/smtp-connection'
import { explainConnectionFailure, shortenHandshake } from '../../platform/network/connection-failure.ts'
import { abortError, handshakeStep, type Step, timeoutError } from '../../platform/network/connection-step.ts'
import type { MailServer } from '../mail.ts'
import { SessionError } from './session-error.ts'
import { connectionRateError, greetingStep, helloAdvice, replyStep, smtpSettings } from './smtp-advice.ts'
import { isBlocked, isBusy, limitsConnectionRate, parseReply } from './smtp-reply.ts'

/** The members that nodemailer adds to its errors. */
interface NodemailerError extends Error {
  readonly code?: string
  readonly originalCode?: string
  /** The reply that has caused the error. */
  readonly response?: string
  /** The command of that reply, or `CONN`. */
  readonly command?: string
}

/** How much of a reply an error contains. What is not a mail server may send anything. */
const maxQuoteLength = 512

/**
 * Waits until the server has replied to EHLO, and also to STARTTLS if the connection uses it. Rejects with an explained
 * error.
 */
export function greet(connection: SMTPConnection, server: MailServer, signal: AbortSignal): Promise<void> {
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
      const step = stepOf(connection, server)
      reject(signal.aborted ? abortError(signal, step) : explainSessionFailure(error, { server, step, connection }))
    }
    const onEnd = (): void => settle(new Error('Connection closed unexpectedly'))
    const abort = (): void => connection.close()
    signal.addEventListener('abort', abort)
    connection.on('error', settle)
    connection.once('end', onEnd)
    connection.connect(settle)
    if (signal.aborted) abort()
  })
}

function stepOf({ lastServerResponse, upgrading }: SMTPConnection, server: MailServer): Step {
  if (lastServerResponse === false) return greetingStep(server)
  if (!upgrading) return replyStep(lastServerResponse.startsWith('250') ? 'STARTTLS' : 'EHLO')
  const mend = 'the server has accepted STARTTLS, so see its log, and check for a firewall that inspects mail'
  return { ...handshakeStep(server.port, smtpSettings(server)), mend }
}

/** Explains an error with which nodemailer has ended a connection, while the client was at `step`. */
export function explainSessionFailure(
  error: NodemailerError,
  {
    server,
    step,
    connection,
  }: { readonly server: MailServer; readonly step: Step; readonly connection: SMTPConnection },
): Error {
  if (error.response !== undefined) return refusalOf(error.response, error.command)
  if (error.code === 'ETIMEDOUT') return timeoutError(step)
  // The server has refused one command and hung up, while nodemailer had gone on to the next.
  const last = connection.lastServerResponse || ''
  if (/^[45]\d\d/.test(last) && !connection.upgrading) return refusalOf(last, undefined)
  const settings = smtpSettings(server)
  const hasGreeted = connection.lastServerResponse !== false
  if (hasGreeted && /ECONNRESET|EPIPE|closed unexpectedly/.test(`${error.originalCode} ${error.message}`)) {
    // The port speaks SMTP, so its kind of encryption is right. But a server may refuse a client certificate without an
    // alert.
    const isAfterStartTls =
      server.encryption === 'starttls' && connection.lastServerResponse.toString().startsWith('220')
    const isEncrypting = isAfterStartTls && (connection.upgrading || connection.secure)
    const mend = isEncrypting
      ? `${shortenHandshake(settings)}; if the server demands a client certificate, set tls_config.cert_file and key_file`
      : step.mend
    return new SessionError(`the server closed the connection instead of ${step.awaited}; ${mend}`)
  }
  return new SessionError(explainConnectionFailure(error, settings))
}

function refusalOf(response: string, command: string | undefined): SessionError {
  const reply = parseReply(response)
  const text = reply.text.replace(/\p{C}/gu, '?').slice(0, maxQuoteLength)
  if (reply.status === 0)
    return new SessionError(`the port does not speak SMTP (it says: ${text}); check the port in smarthost`)
  if (limitsConnectionRate(reply)) return connectionRateError(text)
  const options = { isBusy: isBusy(reply) }
  if (command === 'STARTTLS')
    return new SessionError(
      `STARTTLS was refused: ${text}; repair TLS on the server, or set require_tls to false`,
      options,
    )
  if (command === 'HELO') return new SessionError(`EHLO and HELO were refused: ${text}; ${helloAdvice}`, options)
  // Google's relay answers `EHLO localhost` with 421.
  if (command === 'EHLO' && !options.isBusy)
    return new SessionError(`EHLO was refused: ${text}; ${helloAdvice}`, options)
  const refused = isBlocked(reply) ? 'mail' : undefined
  return new SessionError(`the server refused the connection: ${text}`, { ...options, refused })
}
