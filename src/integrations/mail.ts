// The interface through which integrations submit mails. SmtpTransport implements it. Tests may pass their own
// implementation.

import type { TlsConfig } from '../platform/schema/http-client/tls.ts'

/** One mail with its envelope. */
export interface OutgoingMail {
  /** The sender in the envelope, without a display name. */
  readonly from: string
  /** The recipients in the envelope, without display names. */
  readonly to: readonly string[]
  /**
   * Headers and body, with CRLF at the end of each line. These are bytes, because converting the text of a large mail
   * would block the event loop. They are in several parts, because joining those of a large mail would take twice the
   * memory.
   */
  readonly data: readonly Uint8Array[]
}

/** The server to which a mail is submitted, and the options of the connection. */
export interface MailServer {
  readonly host: string
  /** A port number, or a service name such as `submission`. */
  readonly port: string
  /** The name that the client gives in its EHLO. */
  readonly hello: string
  /** With `starttls`, encryption is mandatory: if the server does not offer STARTTLS, the mail is not sent. */
  readonly encryption: 'none' | 'starttls' | 'implicit'
  readonly tls: TlsConfig | undefined
  /** Undefined for submission without authentication. */
  readonly credentials: MailCredentials | undefined
}

/**
 * The credentials for a mail server. The transport reads them for each mail, so they can be rotated. If a credential
 * cannot be read, the mail fails only if the server asks for that credential.
 */
export interface MailCredentials {
  readonly username: string
  /** The authorization identity for PLAIN (RFC 4616). If it is '', the server derives the identity from `username`. */
  readonly identity: string
  /**
   * Reads the password for LOGIN and PLAIN. Resolves to '' if none is configured. If it rejects, the error message
   * contains no secrets.
   */
  password(): Promise<string>
  /** Reads the shared secret for CRAM-MD5. Resolves and rejects like `password`. */
  secret(): Promise<string>
  /**
   * Gets the access token for XOAUTH2, and another one than `refused`. If there is this function, no other mechanism is
   * tried. Rejects like `password`.
   */
  readonly token?: ((refused?: string) => Promise<string>) | undefined
}

export type Refusal = 'login' | 'login for now' | 'connection rate' | 'mail'

/** A recipient that the server has refused. */
export interface RefusedRecipient {
  readonly recipient: string
  /** False if the server may accept the recipient later. */
  readonly isPermanent: boolean
  /** The error message for the log, with the recipient and the reply. */
  readonly error: string
}

/** The outcome of a submission. A mail counts as sent if the server has accepted it for at least one recipient. */
export type MailResult =
  | { readonly sent: true; readonly refusedRecipients?: readonly RefusedRecipient[] }
  | {
      readonly sent: false
      /** Whether another attempt may succeed. */
      readonly retry: boolean
      /** What the server has refused: the login, a further connection, or with a 5xx all recipients or the content. */
      readonly refused?: Refusal
      /** True if the text of the mail was sent, and the server has not replied to it. */
      readonly mayHaveArrived?: true
      /** The error message for the log, without secrets. */
      readonly error: string
    }

export interface MailTransport {
  /** Submits a mail for the recipients that the server accepts. Never rejects. */
  send(mail: OutgoingMail, server: MailServer, signal: AbortSignal): Promise<MailResult>
  /** Makes a server of the configuration known to `serverNamed`. */
  addServer?(server: MailServer): void
  /** Finds a server by a name without secrets, such as `mail.example.org:587 for alerts`. */
  serverNamed?(name: string): MailServer | undefined
  /** Loads the code that the first mail needs. See Network.prepare. */
  prepare?(): Promise<void>
  /** Waits for the submissions under way, then ends all sessions. */
  close?(): Promise<void>
}
