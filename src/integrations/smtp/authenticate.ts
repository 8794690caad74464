// SMTP authentication (RFC 4954). Chooses a mechanism, and responds to the server's challenges. Follows Alertmanager's
// notify/email/email.go and Go's net/smtp. It runs as a custom method of nodemailer's `login`, whose own methods have
// no identity for PLAIN, and send the password for LOGIN whatever the server asks.

import { createHmac } from 'node:crypto'
import XOAuth2 from 'nodemailer/lib/xoauth2'
import { bytesOf } from '../../formats/go/text/go-string.ts'
import { createRedactor } from '../../platform/network/secrets/redact.ts'
import { withAdvice } from '../with-advice.ts'
import { SessionError } from './session-error.ts'
import { loginWithoutTlsAdvice } from './smtp-advice.ts'
import { isBusy, type SmtpReply } from './smtp-reply.ts'

/** A credential, or the reason why it could not be read. `text` is '' if no credential is configured. */
export type Credential = { readonly text: string } | { readonly error: string }

/** The content of MailCredentials, after the password and the secret have been read. */
export interface Credentials {
  readonly username: string
  readonly identity: string
  readonly password: Credential
  readonly secret: Credential
  readonly token?: string | undefined
}

interface AuthServer {
  readonly host: string
  readonly isEncrypted: boolean
  readonly offersStartTls: boolean
}

/** A SASL mechanism with its credentials. */
interface Mechanism {
  readonly name: 'CRAM-MD5' | 'LOGIN' | 'PLAIN' | 'XOAUTH2'
  /** The response that the client sends with the AUTH command, before any challenge. */
  readonly initialResponse?: string
  /** Returns the response to a challenge, or undefined if the mechanism does not expect this challenge. */
  respond(challenge: Buffer): string | undefined
}

/** Sends one line and waits for the reply. */
export type SendCommand = (line: string) => Promise<SmtpReply>

/** The maximum length of a command, without its CRLF (RFC 5321, 4.5.3.1.4). */
const maxCommandLength = 510

/** No supported mechanism has more challenges. */
const maxChallenges = 3

/**
 * Authenticates with the first mechanism in `offered` that is supported and has a credential. Throws a SessionError if
 * there is no such mechanism, or if the server refuses the credential. The error contains no secrets.
 */
export async function authenticate(
  sendCommand: SendCommand,
  options: { readonly offered: readonly string[]; readonly credentials: Credentials; readonly server: AuthServer },
): Promise<void> {
  const { offered, credentials, server } = options
  const mechanism = chooseMechanism(offered, credentials, server)
  if (mechanism.initialResponse !== undefined && !server.isEncrypted && !isLocalhost(server.host)) {
    const secret = mechanism.name === 'PLAIN' ? 'password' : 'token'
    throw new SessionError(
      `AUTH ${mechanism.name} would reveal the ${secret}: the connection is not encrypted; ${encryptionAdvice(server)}`,
    )
  }
  const { reply, unexpected, explanation } = await converse(sendCommand, mechanism)
  if (reply.status === 235) return
  const withoutSecrets = createRedactor(secretsSentBy(mechanism, credentials))
  if (unexpected !== undefined) {
    const challenge = JSON.stringify(withoutSecrets(unexpected))
    throw new SessionError(
      `AUTH ${mechanism.name}: unexpected challenge ${challenge}; enable another mechanism on the server`,
    )
  }
  const reason = withoutSecrets(explanation ? `${reply.text} (${explanation})` : reply.text)
  const isRefused = reply.status >= 500
  const advice = isRefused ? adviceFor(mechanism, reply, server) : undefined
  throw new SessionError(withAdvice(`AUTH ${mechanism.name} was refused: ${reason}`, advice), {
    isBusy: isBusy(reply),
    refused: isRefused ? 'login' : isBusy(reply) ? undefined : 'login for now',
  })
}

/** The end of an exchange. */
interface Outcome {
  readonly reply: SmtpReply
  /** The challenge after which the client has cancelled the exchange. */
  readonly unexpected?: string
  /** The challenge in which the server has explained why it refuses a token. */
  readonly explanation?: string | undefined
}

/** Sends AUTH, and responds to the challenges. */
async function converse(sendCommand: SendCommand, { name, initialResponse, respond }: Mechanism): Promise<Outcome> {
  const command = `AUTH ${name}`
  const first = initialResponse === undefined ? undefined : base64(initialResponse)
  // A response that makes the command too long has to follow the server's empty challenge (RFC 4954, 4).
  const isInline = first !== undefined && `${command} ${first}`.length <= maxCommandLength
  let reply = await sendCommand(isInline ? `${command} ${first}` : command)
  if (first !== undefined && !isInline && reply.status === 334) reply = await sendCommand(first)
  let explanation: string | undefined
  for (let challenges = 1; reply.status === 334; challenges++) {
    const challenge = Buffer.from(reply.text.slice(4), 'base64')
    const response = challenges <= maxChallenges ? respond(challenge) : undefined
    if (response === undefined) {
      await sendCommand('*')
      return { reply, unexpected: challenge.toString() }
    }
    if (name === 'XOAUTH2') explanation = challenge.toString().replace(/\s+/g, ' ').trim()
    reply = await sendCommand(base64(response))
  }
  return { reply, explanation }
}

function encryptionAdvice({ offersStartTls }: AuthServer): string {
  return offersStartTls ? 'set require_tls to true' : loginWithoutTlsAdvice
}

/** Returns what to do after a permanent refusal. */
function adviceFor({ name }: Mechanism, { status, text }: SmtpReply, server: AuthServer): string {
  // 538 means that the mechanism needs encryption (RFC 4954, 6).
  if (!server.isEncrypted && (status === 538 || /TLS|encrypt/i.test(text))) return encryptionAdvice(server)
  if (name === 'XOAUTH2')
    return 'check auth_username, the scopes in auth_xoauth2, and that the application may send for this mailbox'
  if (name === 'CRAM-MD5') return 'check auth_username and auth_secret'
  return 'check auth_username and auth_password, or set auth_xoauth2 if the provider takes no passwords'
}

/**
 * Returns the first usable mechanism in the server's order. If there is none, throws an Error with the file that cannot
 * be read, or else with the reason for each mechanism.
 */
function chooseMechanism(offered: readonly string[], credentials: Credentials, server: AuthServer): Mechanism {
  const { username: user, token } = credentials
  if (token !== undefined) {
    if (!offered.includes('XOAUTH2'))
      throw new SessionError(
        `the server does not offer XOAUTH2, but ${offered.join(', ')}; set auth_password instead of auth_xoauth2`,
      )
    const initialResponse = Buffer.from(new XOAuth2({ user }).buildXOAuth2Token(token), 'base64').toString()
    // Gmail explains a refusal in a challenge, and sends its 535 after an empty response.
    return { name: 'XOAUTH2', initialResponse, respond: () => '' }
  }
  const reasons: string[] = []
  let unreadable: string | undefined
  for (const name of offered) {
    if (name !== 'CRAM-MD5' && name !== 'LOGIN' && name !== 'PLAIN') {
      reasons.push(name === 'XOAUTH2' ? 'XOAUTH2: auth_xoauth2 is not set' : `${name} is not supported`)
      continue
    }
    const credential = name === 'CRAM-MD5' ? credentials.secret : credentials.password
    if ('text' in credential && credential.text !== '') return createMechanism(name, credentials, credential.text)
    const missing = name === 'CRAM-MD5' ? 'auth_secret is not set' : 'auth_password is not set'
    if ('error' in credential) unreadable ??= credential.error
    reasons.push(`${name}: ${missing}`)
  }
  if (unreadable !== undefined)
    throw new SessionError(
      `${unreadable}; check the path, which starts at the working directory if it is relative, and the file's owner and mode`,
    )
  // Servers often offer the mechanisms with a password only after STARTTLS.
  const mend =
    server.isEncrypted || offered.some((name) => name === 'PLAIN' || name === 'LOGIN')
      ? ''
      : `; for further ones, ${encryptionAdvice(server)}`
  throw new SessionError(`no usable authentication mechanism: ${reasons.join('; ')}${mend}`)
}

function createMechanism(name: Mechanism['name'], { username, identity }: Credentials, credential: string): Mechanism {
  if (name === 'CRAM-MD5') {
    const digest = (challenge: Buffer): string => createHmac('md5', bytesOf(credential)).update(challenge).digest('hex')
    return { name, respond: (challenge) => `${username} ${digest(challenge)}` }
  }
  if (name === 'LOGIN') {
    const responses = new Map([
      ['username', username],
      ['password', credential],
    ])
    // Most servers ask for `Username:`, and aiosmtpd for `User Name` with a NUL at its end.
    const lettersOf = (challenge: Buffer): string =>
      challenge
        .toString()
        .toLowerCase()
        .replace(/[ :\0]/g, '')
    return { name, respond: (challenge) => responses.get(lettersOf(challenge)) }
  }
  return { name, initialResponse: `${identity}\0${username}\0${credential}`, respond: () => undefined }
}

/** Returns the secrets that the server's error message might contain. */
function secretsSentBy(mechanism: Mechanism, { password, secret, token }: Credentials): readonly string[] {
  const texts = [password, secret].flatMap((credential) => ('text' in credential ? [credential.text] : []))
  if (token !== undefined) texts.push(token)
  if (mechanism.initialResponse !== undefined) texts.push(mechanism.initialResponse)
  return texts
}

/** Whether a host is local, like isLocalhost in Go's net/smtp. */
export function isLocalhost(host: string): boolean {
  return host === 'localhost' || host === '127.0.0.1' || host === '::1'
}

function base64(text: string): string {
  return Buffer.from(bytesOf(text)).toString('base64')
}
