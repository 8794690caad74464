// The health check of the container image, which must work whatever --web.config.file requires.

import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { freePort } from './support/processes/free-port.ts'
import { webServer } from './support/servers/listening-server.ts'

const script = join(import.meta.dirname, '../scripts/health-check.mjs')

/** Runs the command of the image against a port, and returns its exit code. */
function check(port: number): Promise<number | null> {
  const env = { ...process.env, HEALTHCHECK_URL: `http://127.0.0.1:${port}` }
  return new Promise((resolve) => {
    const child = execFile(process.execPath, [script], { env }, () => resolve(child.exitCode))
  })
}

const passwords = 'basic_auth_users: {alice: $2b$04$abcdefghijklmnopqrstuuYw5.V2iHcAOyHLvGeRCYuV0PgGmAgbe}\n'
const clientCertificates =
  'tls_server_config: {cert_file: cert.pem, key_file: key.pem, client_ca_file: ca.pem, client_auth_type: RequireAndVerifyClientCert}\n'

test.each([
  ['no requirements', ''],
  ['passwords', passwords],
  ['passwords and client certificates', clientCertificates + passwords],
])('a server with %s is healthy', async (_, config) => {
  await using server = await webServer(config)
  expect(await check(server.port)).toBe(0)
})

test('a server that does not respond is not healthy', async () => {
  expect(await check(await freePort())).toBe(1)
})
