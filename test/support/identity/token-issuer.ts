// A test double for Kubernetes' API server and for an OpenID provider. Unlike a real one, it issues whatever token a
// test asks for.

import { generateKeyPairSync, randomUUID } from 'node:crypto'
import type { ServerResponse } from 'node:http'
import { decodeJwt, SignJWT } from 'jose'
import { recordingServer } from '../servers/recording-server.ts'
import type { TestClient } from './secured-server.ts'

export function signingKey() {
  return { kid: randomUUID() as string, ...generateKeyPairSync('ec', { namedCurve: 'P-256' }) }
}

export const sessionSecret = 'a-secret-for-the-sessions-of-tests'

export type TokenIssuer = Awaited<ReturnType<typeof tokenIssuer>>

export async function tokenIssuer() {
  const state = { key: signingKey(), isDown: false, checksAudience: true, issued: new Set<string>() }
  /**
   * With `userInfo`, the provider has that endpoint, and `token` replaces that of tokens. `metadata` is added to its
   * discovery document.
   */
  const more: Partial<Record<'userInfo' | 'token', (response: ServerResponse) => void>> & { metadata?: object } = {}
  const routes: Record<string, (body: string) => unknown> = {
    '/.well-known/openid-configuration': () => ({
      issuer: url,
      jwks_uri: `${url}/keys`,
      // Tocsin has to refuse the last two even if a provider offers them.
      id_token_signing_alg_values_supported: ['ES256', 'HS256', 'none'],
      authorization_endpoint: `${url}/authorize`,
      token_endpoint: `${url}/token`,
      ...(more.userInfo && { userinfo_endpoint: `${url}/userinfo` }),
      ...more.metadata,
    }),
    '/keys': () => ({ keys: [{ kid: state.key.kid, ...state.key.publicKey.export({ format: 'jwk' }) }] }),
    // The authorization code is the ID token, and can be redeemed any number of times.
    '/token': (body) => ({ token_type: 'Bearer', access_token: 'x', id_token: new URLSearchParams(body).get('code') }),
    '/apis/authentication.k8s.io/v1/tokenreviews': (body) => {
      const { token, audiences } = JSON.parse(body).spec
      const { sub, aud } = decodeJwt(token)
      if (!state.issued.has(token) || (state.checksAudience && !audiences.includes(aud)))
        return { status: { user: {}, error: `invalid bearer token ${token}` } }
      return { status: { authenticated: true, user: { username: sub }, ...(state.checksAudience && { audiences }) } }
    },
  }
  const server = await recordingServer(({ url: path, body }, response) => {
    if (state.isDown) response.destroy()
    else if (path === '/userinfo') more.userInfo?.(response.setHeader('content-type', 'application/json'))
    else if (path === '/token' && more.token) more.token(response.setHeader('content-type', 'application/json'))
    else response.setHeader('content-type', 'application/json').end(JSON.stringify(routes[path]?.(body)))
  })
  const url: string = server.url
  const sign = async (claims: object, key = state.key): Promise<string> => {
    const iat = Math.floor(Date.now() / 1000)
    const token = await new SignJWT({ iss: url, aud: 'tocsin', jti: randomUUID(), iat, exp: iat + 86_400, ...claims })
      .setProtectedHeader({ alg: 'ES256', kid: key.kid })
      .sign(key.privateKey)
    if (key === state.key) state.issued.add(token)
    return token
  }
  /** Begins a login. Returns the request of the callback, and the cookie that the browser has by then. */
  const beginLogin = async (tocsin: TestClient, claims: object, { query = '', issue = sign } = {}) => {
    const { headers } = await tocsin.send(`GET /-/login${query}`)
    const sent = new URL(headers.get('location') ?? '').searchParams
    const code = await issue({ sub: 'subject', email_verified: true, nonce: sent.get('nonce'), ...claims })
    return { callback: `GET /-/login/callback?code=${code}&state=${sent.get('state')}`, cookie: cookieOf(headers) }
  }
  return {
    url,
    state,
    more,
    sign,
    beginLogin,
    requests: server.requests,
    /** The value of `tocsin.oidc`. */
    oidc: { issuer: url, client_id: 'tocsin', client_secret: 'the-client-secret', session_secret: sessionSecret },
    /** Logs in, and returns the headers that the page would send. */
    async logIn(tocsin: TestClient, claims: object) {
      const login = await beginLogin(tocsin, claims)
      const cookie = cookieOf((await tocsin.send(login.callback, { cookie: login.cookie })).headers)
      return { cookie, 'x-csrf-token': (await tocsin.whoAmI({ cookie })).json().csrfToken as string }
    },
    [Symbol.asyncDispose]: () => server.close(),
  }
}

/** Returns the first cookie of a response as `name=value`. */
export function cookieOf(headers: Headers): string {
  return headers.getSetCookie()[0]?.split(';')[0] ?? ''
}

/** Tokens that differ from a valid one with the same claims in one respect. */
export const forgeries: Readonly<Record<string, (issuer: TokenIssuer, claims: object) => Promise<string>>> = {
  'alg: none': async ({ sign }, claims) =>
    `${Buffer.from('{"alg":"none"}').toString('base64url')}.${(await sign(claims)).split('.')[1]}.`,
  'an HMAC with the public key': async ({ sign, state: { key } }, claims) =>
    new SignJWT(decodeJwt(await sign(claims)))
      .setProtectedHeader({ alg: 'HS256', kid: key.kid })
      .sign(Buffer.from(key.publicKey.export({ type: 'spki', format: 'pem' }))),
  'its own key in the header': async ({ sign }, claims) => {
    const { publicKey, privateKey } = signingKey()
    return new SignJWT(decodeJwt(await sign(claims)))
      .setProtectedHeader({ alg: 'ES256', jwk: publicKey.export({ format: 'jwk' }) })
      .sign(privateKey)
  },
  'an unknown key': ({ sign }, claims) => sign(claims, signingKey()),
  'another key under a known id': ({ sign, state }, claims) => sign(claims, { ...signingKey(), kid: state.key.kid }),
  'another audience': ({ sign }, claims) => sign({ ...claims, aud: 'vault' }),
  'another issuer': ({ sign }, claims) => sign({ ...claims, iss: 'https://other.example' }),
  'an expiry in the past': ({ sign }, claims) => sign({ ...claims, exp: Date.now() / 1000 - 600 }),
  'a start in the future': ({ sign }, claims) => sign({ ...claims, nbf: Date.now() / 1000 + 3600 }),
}
