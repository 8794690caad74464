// A server starts with each example of the security guide and of its reference.
// @module-tag bulk

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { securedServer } from '../../support/identity/secured-server.ts'
import { sessionSecret } from '../../support/identity/token-issuer.ts'
import { codeBlocks } from '../../support/markdown.ts'
import { protocols } from '../../support/servers/status-clients.ts'

const examples = ['guides/security.md', 'reference/access.md'].flatMap((path) => {
  const page = readFileSync(new URL(`../../../docs/${path}`, import.meta.url), 'utf8')
  return codeBlocks(page)
    .filter(({ language, text }) => language === 'yaml' && !text.startsWith('scheme:'))
    .map(({ text, line }) => ({ text, heading: page.split('\n', line).findLast((each) => each.startsWith('##')) }))
})

test('the manual has an example for each way to log in', () => {
  const headings = examples.map(({ heading }) => heading).join()
  expect(headings).toMatch(
    /Passwords.*Tokens.*Keycloak.*Dex.*Google.*Entra ID.*Okta.*AD FS.*oauth2-proxy.*Kubernetes.*certificates/,
  )
})

test.each(examples)('$heading', async ({ text }) => {
  const files = { 'client.secret': 'secret', 'session.secret': sessionSecret, token: 'token' }
  await using server = await securedServer(text.replaceAll('/var/run/secrets/kubernetes.io/serviceaccount/', ''), {
    files,
  })
  using send = protocols[text.includes('tls_server_config') ? 'HTTP/2' : 'HTTP/1.1'].open(server.port)
  const status = await send({ method: 'GET', path: '/api/v2/silences', headers: {} })
  expect(status).toBe(text.includes('role_bindings') ? 401 : 200)
})
