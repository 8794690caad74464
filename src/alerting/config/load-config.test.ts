import { generateKeyPairSync } from 'node:crypto'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { createCertificate } from '../../../test/support/servers/certificates.ts'
import { ConfigError } from '../../platform/schema/config-error.ts'
import { jwtBearerGrant } from '../../platform/schema/http-client/oauth2.ts'
import { configLoader, loadConfig } from './load-config.ts'

const clock = new ManualClock()

let directory: string
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'tocsin-'))
})
afterEach(() => rm(directory, { recursive: true }))

async function write(name: string, content: string | Uint8Array): Promise<string> {
  const file = join(directory, name)
  await writeFile(file, content)
  return file
}

async function refusal(file: string): Promise<ConfigError> {
  const error: unknown = await loadConfig(file, { clock, mode: 'fallback' }).catch((reason: unknown) => reason)
  if (error instanceof ConfigError) return error
  throw new Error('the configuration was accepted')
}

const base = 'route: {receiver: team}\nreceivers: [{name: team}]\n'

function withTls(options: string, route = 'team'): string {
  return `route: {receiver: ${route}}\nreceivers:\n- name: idle\n- name: team\n  webhook_configs:\n  - url: http://x.example\n    http_config:\n      tls_config: {${options}}\n`
}

describe('files', () => {
  test('in UTF-8 and UTF-16 are read', async () => {
    for (const content of [base, `\ufeff${base}`, Buffer.from(`\ufeff${base}`, 'utf16le')]) {
      const config = await loadConfig(await write('am.yml', content), { clock, mode: 'fallback' })
      expect(config.route.receiver).toBe('team')
    }
  })

  test('that do not exist are refused', async () => {
    expect((await refusal(join(directory, 'nowhere.yml'))).problems[0]?.message).toMatch(
      /cannot read this file: ENOENT/,
    )
  })

  test('that are not UTF-8 are refused, with the position', async () => {
    const file = await write('am.yml', Buffer.from('route:\r\n  receiver: büro', 'latin1'))
    expect((await refusal(file)).problems).toMatchObject([
      { file, line: 2, column: 14, message: 'this file is not UTF-8' },
    ])
  })
})

describe('certificates', () => {
  const first = createCertificate({ name: 'first' })
  const second = createCertificate({ name: 'second' })

  beforeEach(async () => {
    await write('ca.pem', first.cert)
    await write('first.key', first.key)
    await write('second.key', second.key)
    await write('garbage.pem', 'garbage')
  })

  test.each([
    'ca_file: ca.pem',
    'cert_file: ca.pem, key_file: first.key',
    'min_version: TLS12, max_version: TLS12',
    `ca: ${JSON.stringify(first.cert)}`,
  ])('are valid: $0', async (options) => {
    await expect(
      loadConfig(await write('am.yml', withTls(options)), { clock, mode: 'fallback' }),
    ).resolves.toBeDefined()
  })

  test.each([
    ['ca_file: nowhere.pem', /^cannot read ca_file: ENOENT/],
    ['ca_file: garbage.pem', /^ca_file contains no certificate/],
    ['ca: garbage', /^ca contains no certificate/],
    ['cert_file: ca.pem, key_file: second.key', /^key_file does not belong to cert_file/],
    ['cert_file: ca.pem, key_file: garbage.pem', /^key_file contains no private key/],
    ['cert_file: garbage.pem, key_file: first.key', /^cert_file contains no certificate/],
    ['min_version: TLS13, max_version: TLS12', /^max_version is older/],
    ['ca_ref: x', /^ca_ref refers to a secret manager/],
  ])('are invalid: %s', async (options, message) => {
    const { problems } = await refusal(await write('am.yml', withTls(options)))
    expect(problems).toMatchObject([{ line: 8, message: expect.stringMatching(message) }])
  })

  test('of a receiver without routes are not checked', async () => {
    const file = await write('am.yml', withTls('ca_file: nowhere.pem', 'idle'))
    await expect(loadConfig(file, { clock, mode: 'fallback' })).resolves.toBeDefined()
  })

  test('cause only warnings for amtool', async () => {
    const file = await write('am.yml', withTls('ca_file: nowhere.pem'))
    const { warnings } = await loadConfig(file, { clock, mode: 'fallback', purpose: 'check' })
    expect(warnings).toMatchObject([
      { line: 3, message: 'no route uses the receiver "idle"' },
      { line: 8, column: 29, message: expect.stringMatching(/^cannot read ca_file.* would refuse to start$/) },
    ])
  })
})

describe('a key that signs a JWT', () => {
  const keyOf = (modulusLength: number) =>
    generateKeyPairSync('rsa', { modulusLength }).privateKey.export({ type: 'pkcs8', format: 'pem' }).toString()
  const grant = (key: string) => `{client_id: a, token_url: 'http://t/', grant_type: '${jwtBearerGrant}', ${key}}`
  const webhook = (key: string) => `webhook_configs: [{url: 'http://h/', http_config: {oauth2: ${grant(key)}}}]`
  const email = (key: string) =>
    `email_configs: [{to: a@b.c, from: d@b.c, smarthost: 'h:25', auth_username: d, auth_xoauth2: ${grant(key)}}]`
  const fileWith = (entry: string) => write('am.yml', `route: {receiver: r}\nreceivers:\n- name: r\n  ${entry}\n`)

  test.each([webhook, email])('is refused if it is too short, in %o', async (entryWith) => {
    const key = keyOf(1024)
    const inFile = `client_certificate_key_file: ${await write('short.key', key)}`
    for (const written of [`client_certificate_key: ${JSON.stringify(key)}`, inFile]) {
      const { problems } = await refusal(await fileWith(entryWith(written)))
      expect(problems).toMatchObject([
        { line: 4, message: 'this RSA key has 1024 bits, but a JWT needs at least 2048' },
      ])
    }
  })

  test('loads if it is long enough, or not there yet', async () => {
    for (const path of [await write('long.key', keyOf(2048)), 'nowhere.key']) {
      const file = await fileWith(webhook(`client_certificate_key_file: ${path}`))
      await expect(loadConfig(file, { clock, mode: 'fallback' })).resolves.toBeDefined()
    }
  })
})

describe('reloading', () => {
  test('skips parsing if the text is the same, but reads the other files again', async () => {
    const template = await write('a.tmpl', '{{ define "a" }}one{{ end }}')
    const file = await write('am.yml', `${base}templates: [${template}]\n`)
    const load = configLoader(file, { clock, mode: 'fallback' })
    const first = await load()
    await write('a.tmpl', '{{ define "a" }}two{{ end }}')
    const second = await load()
    expect(second.route).toBe(first.route)
    const texts = [first, second].map(({ templateSet }) =>
      templateSet.renderText('{{ template "a" }}', undefined as never, 0),
    )
    expect(texts).toEqual(['one', 'two'])

    await write('a.tmpl', '{{ define')
    await expect(load()).rejects.toThrow(ConfigError)
    await write('a.tmpl', '{{ define "a" }}three{{ end }}')
    await expect(load()).resolves.toMatchObject({ route: { receiver: 'team' } })

    await write('am.yml', base.replaceAll('team', 'other'))
    expect((await load()).route.receiver).toBe('other')
  })
})
