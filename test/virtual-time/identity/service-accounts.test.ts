// Tokens of Kubernetes service accounts, against a test double of the API server.
// @module-tag bulk

import { describe, expect, test } from 'vitest'
import { hour, minute, second } from '../../../src/model/time/instant.ts'
import { bearer, securedServer } from '../../support/identity/secured-server.ts'
import { forgeries, signingKey, tokenIssuer } from '../../support/identity/token-issuer.ts'

const account = { sub: 'system:serviceaccount:monitoring:prometheus' }

function verifying(by: string) {
  return test.extend('cluster', async ({ task: _ }, { onCleanup }) => {
    const stack = new AsyncDisposableStack()
    onCleanup(() => stack.disposeAsync())
    const issuer = stack.use(await tokenIssuer())
    const kubernetes = {
      audiences: ['tocsin'],
      [by]: issuer.url,
      http_config: { authorization: { credentials: 'own' } },
    }
    const role_bindings = [{ role: 'viewer', groups: ['system:serviceaccounts:monitoring'] }]
    const server = stack.use(await securedServer({ tocsin: { kubernetes, role_bindings } }))
    const status = async (token: string | Promise<string>) => (await server.whoAmI(bearer(await token))).status
    return { issuer, status, ...server }
  })
}

describe.each(['issuer', 'api_server'])('with %s', (by) => {
  const test = verifying(by)

  test('only service accounts are accepted, until their tokens expire', async ({ cluster }) => {
    const { issuer, status, clock } = cluster
    const token = issuer.sign({ ...account, exp: clock.now() / second + 20 })
    expect(await status(token)).toBe(200)
    expect(await status(issuer.sign({ sub: 'system:serviceaccount:shop:default' }))).toBe(403)
    expect(await status(issuer.sign({ sub: 'kubernetes-admin' }))).toBe(401)
    expect(issuer.requests[0]?.headers.authorization).toBe('Bearer own')
    await clock.advance(21 * second)
    expect(await status(token)).toBe(401)
  })

  test('a flood of forged tokens neither reaches Kubernetes nor locks out a known token', async ({ cluster }) => {
    const { issuer, status, log } = cluster
    const token = issuer.sign(account)
    expect(await Promise.all([status(token), status(token)])).toEqual([200, 200])
    await Promise.all(Array.from({ length: 30 }, () => status(issuer.sign(account, signingKey()))))
    expect(issuer.requests).toHaveLength(by === 'issuer' ? 2 : 11)
    expect(await status(token)).toBe(200)
    expect(log.join()).not.toContain('eyJ')
  })

  test('a known token outlasts an outage', async ({ cluster: { issuer, status, clock, log } }) => {
    const token = issuer.sign(account)
    await status(token)
    issuer.state.isDown = true
    await clock.advance(10 * minute)
    expect([await status(token), await status(issuer.sign(account, signingKey()))]).toEqual([200, 503])
    expect(log.join()).toContain('The identity provider cannot be used')
    await clock.advance(hour)
    expect(await status(token)).toBe(by === 'issuer' ? 200 : 503)
  })

  test('a withdrawn key or token is refused, and a new one accepted', async ({
    cluster: { issuer, status, clock },
  }) => {
    const token = issuer.sign(account)
    await status(token)
    issuer.state.key = signingKey()
    issuer.state.issued.clear()
    await clock.advance(5 * minute)
    expect(await status(token)).toBe(401)
    issuer.state.key = signingKey()
    await clock.advance(10 * second)
    expect(await status(issuer.sign(account))).toBe(200)
  })
})

verifying('issuer')('a token from the future is refused with the remedy', async ({ cluster: { issuer, whoAmI } }) => {
  const token = await issuer.sign({ ...account, nbf: Date.now() / 1000 + 3600 })
  expect((await whoAmI(bearer(token))).text).toContain('not valid yet: compare the clock')
})

verifying('issuer')('forged tokens are refused', async ({ cluster: { issuer, status } }) => {
  for (const [name, forge] of Object.entries(forgeries)) expect(await status(forge(issuer, account)), name).toBe(401)
  expect(await status(issuer.sign({ ...account, exp: undefined }))).toBe(401)
})

verifying('api_server')('a review must confirm the audience', async ({ cluster: { issuer, status } }) => {
  expect(await status(issuer.sign({ ...account, aud: 'vault' }))).toBe(401)
  issuer.state.checksAudience = false
  expect(await status(issuer.sign({ ...account, aud: 'vault' }))).toBe(401)
})
