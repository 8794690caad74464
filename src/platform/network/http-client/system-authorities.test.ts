import { rootCertificates } from 'node:tls'
import { afterEach, expect, test } from 'vitest'
import { HttpFixture } from '../../../../test/support/integrations/http-network.ts'
import { createCertificate } from '../../../../test/support/servers/certificates.ts'
import { smtpPeer } from '../../../../test/support/servers/smtp-peer.ts'
import { SmtpTransport } from '../../../integrations/smtp/smtp-transport.ts'
import { SystemClock } from '../../event-loop/clock.ts'
import { readSystemAuthorities, SystemAuthorities } from './system-authorities.ts'

const fixture = new HttpFixture()
afterEach(() => fixture.close())

/** Two authorities, each with a server that it certifies. */
async function certifiedServers() {
  return { one: await certifiedServer('one'), other: await certifiedServer('other') }
}

async function certifiedServer(name: string) {
  const authority = createCertificate({ name })
  const pair = createCertificate({ name: 'server', for: ['127.0.0.1'], issuer: authority })
  const { url } = await fixture.serve(undefined, { tls: pair })
  return { authority: authority.cert, pair, url }
}

const broken = '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n'

test('HTTPS trusts the authorities in SSL_CERT_FILE, but for broken ones', async () => {
  const { one, other } = await certifiedServers()
  const files = await fixture.files()
  const file = await files.write('ca.pem', `# company\n${broken}${one.authority}`)
  const send = fixture.connect({}, { environment: { SSL_CERT_FILE: file, SSL_CERT_DIR: '/nowhere' } })
  expect(await send(one.url)).toMatchObject({ status: 200 })
  expect(await send(other.url)).toHaveProperty('error')
})

test('HTTPS trusts the authorities in all directories of SSL_CERT_DIR', async () => {
  const { one, other } = await certifiedServers()
  const first = await fixture.files()
  const second = await fixture.files()
  await first.write('company.pem', one.authority)
  await second.write('partner.crt', other.authority)
  const environment = { SSL_CERT_FILE: '/nowhere', SSL_CERT_DIR: `${first.path}:/nowhere:${second.path}` }
  const send = fixture.connect({}, { environment })
  expect(await send(one.url)).toMatchObject({ status: 200 })
  expect(await send(other.url)).toMatchObject({ status: 200 })
})

test('email trusts the authorities in SSL_CERT_FILE', async () => {
  const { one, other } = await certifiedServers()
  const files = await fixture.files()
  const file = await files.write('ca.pem', one.authority)
  const authorities = new SystemAuthorities({ SSL_CERT_FILE: file, SSL_CERT_DIR: '/nowhere' })
  const transport = new SmtpTransport({ clock: new SystemClock(), authorities })
  const results = []
  for (const server of [one, other]) {
    await using peer = await smtpPeer({ certificate: server.pair, implicit: true })
    const mail = { conversation: '', from: 'a@x', to: ['b@x'], data: [Buffer.from('Subject: x\r\n\r\nx\r\n')] }
    const address = { host: '127.0.0.1', port: String(peer.port), hello: 'x', encryption: 'implicit' } as const
    results.push(
      await transport.send(mail, { ...address, tls: undefined, credentials: undefined }, AbortSignal.timeout(9000)),
    )
  }
  await transport.close()
  expect(results).toEqual([{ sent: true }, { sent: false, retry: true, error: expect.stringMatching(/certificate/) }])
})

test.each([
  { variables: [], hasBundle: false, hasPublicOnes: true },
  { variables: ['SSL_CERT_FILE'], hasBundle: false, hasPublicOnes: true },
  { variables: ['SSL_CERT_DIR'], hasBundle: false, hasPublicOnes: true },
  { variables: ['SSL_CERT_FILE', 'SSL_CERT_DIR'], hasBundle: false, hasPublicOnes: false },
  { variables: [], hasBundle: true, hasPublicOnes: false },
])(
  'with a private authority, $variables and a bundle ($hasBundle), those of Node.js are trusted: $hasPublicOnes',
  async ({ variables, hasBundle, hasPublicOnes }) => {
    const files = await fixture.files()
    const company = createCertificate({ name: 'company' }).cert.trim()
    const file = await files.write('company.pem', company)
    const values: Record<string, string> = { SSL_CERT_FILE: file, SSL_CERT_DIR: files.path }
    const found = await readSystemAuthorities(Object.fromEntries(variables.map((name) => [name, values[name]])), {
      files: [hasBundle ? file : '/nowhere'],
      directories: variables.length === 0 ? [files.path] : [],
    })
    expect(new Set(found)).toEqual(new Set([company, ...(hasPublicOnes ? rootCertificates : [])]))
  },
)
