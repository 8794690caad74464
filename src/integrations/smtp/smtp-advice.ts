// Says which key of an email to change after a failure of its mail server. See connection-failure.ts for failures of
// the connection.

import { type ConnectionSettings, settingsWith } from '../../platform/network/connection-failure.ts'
import type { Step } from '../../platform/network/connection-step.ts'
import type { MailServer } from '../mail.ts'
import { SessionError } from './session-error.ts'
import { isBlocked, isPermanent, type SmtpReply, withoutAddresses } from './smtp-reply.ts'

const turnTlsOn = 'set force_implicit_tls to true'

/** What to do if the server refuses the name in EHLO. */
export const helloAdvice = 'set hello, or smtp_hello in global, to the full host name of this machine'

/**
 * What to do if a login is configured, and the port offers no encryption. `require_tls` alone would help with neither
 * value.
 */
export const loginWithoutTlsAdvice =
  'use a port with TLS in smarthost, usually 587 or 465, or send without a login: remove auth_username, and set require_tls to false'

/** Returns what to do if the server refuses a mail because of its size. */
export function sizeAdvice({ status, text }: SmtpReply): string | undefined {
  const isTooLarge = status === 552 && /\b5\.3\.4\b|size|too (?:big|large)/i.test(text)
  return isTooLarge ? 'set message_style: readable, which shows the texts of at most 20 alerts' : undefined
}

/** Returns the error for a server that limits the rate of connections. */
export function connectionRateError(reply: string): SessionError {
  const advice = 'raise that limit for this machine (in Sendmail, ClientRate in the access file)'
  const text = `the server limits how often a client may connect (${reply}), so all mails wait two minutes; ${advice}`
  return new SessionError(text, { refused: 'connection rate' })
}

/** Returns the names of the settings for the connection to a mail server. */
export function smtpSettings({ encryption }: Pick<MailServer, 'encryption'>): ConnectionSettings {
  if (encryption === 'implicit')
    return settingsWith('smarthost', 'set force_implicit_tls to false, so that STARTTLS is used')
  return { ...settingsWith('smarthost', 'set require_tls to false'), turnTlsOn }
}

/** The step of waiting for the greeting. A port that expects TLS waits for the client, too. */
export function greetingStep({ port, encryption }: Pick<MailServer, 'port' | 'encryption'>): Step {
  const check = 'check the port in smarthost'
  return {
    awaited: `the greeting on port ${port}`,
    mend:
      encryption === 'implicit' ? check : `if the port expects TLS from the start, ${turnTlsOn}; otherwise ${check}`,
  }
}

/** The step of waiting for the reply to a command, such as `DATA`. */
export function replyStep(command: string): Step {
  return { awaited: `the reply to ${command}`, mend: "see the server's log" }
}

/** How far a session has come with encryption and login. */
export interface SessionState {
  /** True if the session is not encrypted, although the server offers STARTTLS. */
  readonly couldEncrypt: boolean
  readonly login: 'done' | 'not configured' | 'not offered'
}

/**
 * Returns what to do if a refusal may be due to the name in EHLO or to a missing encryption or login, and otherwise
 * undefined.
 */
export function accessAdvice(reply: SmtpReply, { couldEncrypt, login }: SessionState): string | undefined {
  const { status, text } = reply
  if (isBlocked(reply)) return 'ask its operator to unblock this machine, or use another smarthost'
  // Postfix reports a refused EHLO only in its reply to RCPT.
  if (/\b(?:helo|ehlo)\b/i.test(withoutAddresses(text)) && !/gr[ea]y.?list/i.test(text)) return helloAdvice
  const namesLimit = /too (?:much|many)|\brate\b|(?:\b|rate_?)limit|throttl/i.test(text)
  if (!isPermanent(reply) && namesLimit && !/recipients/i.test(text))
    return 'that is a limit of the server: raise it there, or give the receiver a rate_limit'
  // 530 demands STARTTLS (RFC 3207, 4) or a login (RFC 4954, 6). Enhanced codes x.7.y concern security and policy (RFC
  // 3463).
  const isDenied = status === 530 || /^\d{3}[ -][45]\.7\.|relay|authenticat/i.test(text)
  if (!isDenied || login === 'done' || /gr[ea]y.?list|try (?:again )?later/i.test(text)) return undefined
  if (couldEncrypt && (login === 'not offered' || /TLS|encrypt/i.test(text))) return 'set require_tls to true'
  return login === 'not offered'
    ? 'auth_username was not used, because the server offers no AUTH on this port: use its port for submission in smarthost, usually 587'
    : 'if the server demands a login, set auth_username and auth_password'
}
