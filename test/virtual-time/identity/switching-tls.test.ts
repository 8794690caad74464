// A port keeps its protocol until a restart, so the log must say when the web configuration asks for the other one.

import { expect, test } from 'vitest'
import { securedServer } from '../../support/identity/secured-server.ts'

const withTls = { tls_server_config: { cert_file: 'server.crt', key_file: 'server.key' } }

test.each([
  ['on', {}, withTls],
  ['off', withTls, {}],
])('turning TLS %s logs one warning, and turning it back logs none', async (state, before, after) => {
  await using server = await securedServer(before)
  async function warningsAfter(config: object): Promise<string[]> {
    await server.configure(config)
    // Each connection makes the server look at the file. A port with TLS refuses this request.
    await fetch(`${server.url}/-/ready`).catch(() => {})
    return server.log.filter((line) => line.includes('turns TLS'))
  }
  const warning = expect.stringMatching(`level=WARN .*turns TLS ${state}, .* restart`)
  expect(await warningsAfter(before)).toEqual([])
  expect(await warningsAfter(after)).toEqual([warning])
  expect(await warningsAfter({ ...after, http_server_config: { http2: true } })).toEqual([warning])
  expect(await warningsAfter(before)).toEqual([warning])
})
