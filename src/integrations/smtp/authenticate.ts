// SMTP authentication (RFC 4954). Chooses a mechanism, and responds to the server's challenges. Follows Alertmanager's
// notify/email/email.go and Go's net/smtp. nodemailer's `login` has no identity for PLAIN, and sends the password for LOGIN whatever the
// server asks.

import { createHmac } from 'node:crypto'
import XOAuth2 from 'nodemailer/lib/xoauth2'
import { redact } from '../../platform/network/secrets/redact.ts'
import { SessionError } from './session-error.ts'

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

export interface SmtpReply {
  readonly status: number
  /** All lines of the reply, including the status. */
  readonly text: string
}

/**
 * Authenticates with the first mechanism in `offered` that is supported and has a credential. Throws an Error if there is
 * no such mechanism, or if the server refuses the credential. The error contains no secrets.
 */
export async function authenticate(
  sendCommand: SendCommand,
  options: { readonly offered: readonly string[]; readonly credentials: Credentials; readonly server: AuthServer },
): Promise<void> {
  const { offered, credentials, server } = options
  const mechanism = chooseMechanism(offered, credentials)
  if (mechanism.initialResponse !== undefined && !server.isEncrypted && !isLocalhost(server.host)) {
    const secret = mechanism.name === 'PLAIN' ? 'password' : 'token'
    throw new Error(`AUTH ${mechanism.name} would reveal the ${secret}: the connection is not encrypted`)
  }
  const initialResponse = mechanism.initialResponse === undefined ? '' : ` ${base64(mechanism.initialResponse)}`
  let reply = await sendCommand(`AUTH ${mechanism.name}${initialResponse}`)
  while (reply.status === 334) {
    const response = mechanism.respond(Buffer.from(reply.text.slice(4), 'base64'))
    if (response === undefined) {
      await sendCommand('*')
      throw new Error(`AUTH ${mechanism.name}: unexpected challenge`)
    }
    reply = await sendCommand(base64(response))
  }
  if (reply.status === 235) return
  const secrets = secretsSentBy(mechanism, credentials)
  const message = `AUTH ${mechanism.name} was refused: ${redact(reply.text, secrets)}`
  throw new SessionError(message, reply.status === 535 ? { refused: 'login' } : {})
}

/**
 * Returns the first usable mechanism in the server's order. If there is none, throws an Error with the reason for each
 * mechanism.
 */
function chooseMechanism(offered: readonly string[], credentials: Credentials): Mechanism {
  const { username: user, token } = credentials
  if (token !== undefined) {
    if (!offered.includes('XOAUTH2')) throw new Error(`the server does not offer XOAUTH2, but ${offered.join(', ')}`)
    const initialResponse = Buffer.from(new XOAuth2({ user }).buildXOAuth2Token(token), 'base64').toString()
    // Gmail explains a refusal in a challenge, and sends its 535 after an empty response.
    return { name: 'XOAUTH2', initialResponse, respond: () => '' }
  }
  const reasons: string[] = []
  for (const name of offered) {
    if (name !== 'CRAM-MD5' && name !== 'LOGIN' && name !== 'PLAIN') {
      reasons.push(name === 'XOAUTH2' ? 'XOAUTH2: auth_xoauth2 is not set' : `${name} is not supported`)
      continue
    }
    const credential = name === 'CRAM-MD5' ? credentials.secret : credentials.password
    if ('text' in credential && credential.text !== '') return createMechanism(name, credentials, credential.text)
    const missing = name === 'CRAM-MD5' ? 'auth_secret is not set' : 'auth_password is not set'
    reasons.push(`${name}: ${'error' in credential ? credential.error : missing}`)
  }
  throw new Error(`no usable authentication mechanism: ${reasons.join('; ')}`)
}

function createMechanism(name: Mechanism['name'], { username, identity }: Credentials, credential: string): Mechanism {
  if (name === 'CRAM-MD5') {
    const digest = (challenge: Buffer): string => createHmac('md5', credential).update(challenge).digest('hex')
    return { name, respond: (challenge) => `${username} ${digest(challenge)}` }
  }
  if (name === 'LOGIN') {
    const responses = new Map([
      ['username:', username],
      ['password:', credential],
    ])
    return { name, respond: (challenge) => responses.get(challenge.toString().toLowerCase()) }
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
function isLocalhost(host: string): boolean {
  return host === 'localhost' || host === '127.0.0.1' || host === '::1'
}

function base64(text: string): string {
  return Buffer.from(text).toString('base64')
}
