// The sessions of users who have logged in. A session is entirely in its cookie, so it needs neither the identity provider nor the
// instance that has created it. It has no role: the role bindings are applied to each request.

import { randomUUID } from 'node:crypto'
import { type Instant, minute } from '../../../model/time/instant.ts'
import type { Identity } from '../identity.ts'
import type { LogoutScope, Logouts } from './logouts.ts'
import { SignedCookies, type SignedCookiesOptions } from './signed-cookies.ts'

const cookieName = 'session'

/** A cookie of this age is replaced by one with a later expiry, which is signed with the newest secret. */
const rotationInterval = minute

/** A user as the provider has described them. `sub` and `sid` are its ids for the user and for its own session. */
export interface ProviderUser {
  readonly identity: Identity
  readonly sub: string
  readonly sid: string | undefined
}

/** The content of a session cookie. */
export interface Session extends ProviderUser {
  readonly id: string
  /** The page sends it with each write. Pages of other origins cannot read it. */
  readonly csrfToken: string
  readonly loginAt: Instant
  readonly rotatedAt: Instant
}

export interface SessionsOptions extends SignedCookiesOptions {
  readonly logouts: Logouts
}

export class Sessions {
  readonly #options: SessionsOptions
  readonly #cookies: SignedCookies<Session>

  constructor(options: SessionsOptions) {
    this.#options = options
    this.#cookies = new SignedCookies(options)
  }

  /** Starts a session with a new id. Returns the value of a Set-Cookie header. */
  start(user: ProviderUser): Promise<string> {
    const now = this.#options.clock.now()
    return this.#write({ ...user, id: randomUUID(), csrfToken: randomUUID(), loginAt: now, rotatedAt: now })
  }

  /** Returns the session in a Cookie header, unless it has ended. */
  async find(header: string | undefined): Promise<Session | undefined> {
    const { clock, logouts } = this.#options
    const session = await this.#cookies.read(cookieName, header)
    // The configured times may have become shorter since the cookie was written.
    if (session === undefined || clock.now() >= this.#endOf(session)) return undefined
    const scopes: LogoutScope[] = [`session ${session.id}`, `sub ${session.sub}`]
    if (session.sid !== undefined) scopes.push(`sid ${session.sid}`)
    return logouts.hasEnded(scopes, session.loginAt) ? undefined : session
  }

  /** Returns the value of a Set-Cookie header if the cookie of a session is due to be replaced. */
  async rotate(session: Session): Promise<string | undefined> {
    const now = this.#options.clock.now()
    return now - session.rotatedAt < rotationInterval ? undefined : this.#write({ ...session, rotatedAt: now })
  }

  /** Ends a session. Returns the value of a Set-Cookie header that deletes its cookie. */
  async end(id: string): Promise<string> {
    await this.#options.logouts.add(`session ${id}`)
    return this.#cookies.clear(cookieName)
  }

  #write(session: Session): Promise<string> {
    return this.#cookies.write(cookieName, session, this.#endOf(session))
  }

  #endOf({ loginAt, rotatedAt }: Session): Instant {
    const { sessionMaxAge, sessionIdleTimeout } = this.#options.config
    return Math.min(loginAt + sessionMaxAge, rotatedAt + sessionIdleTimeout)
  }
}
