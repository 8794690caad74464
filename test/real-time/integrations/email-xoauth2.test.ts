// Mails with XOAUTH2, from a real process through an SMTP server, with the tokens of a token endpoint.

import type { AddressInfo } from 'node:net'
import { SMTPServer } from 'smtp-server'
import { expect, test } from 'vitest'
import { configProblems, configuredEntry } from '../../support/integrations/vendor-fixture.ts'
import { startRouter } from '../../support/processes/alert-router.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { createCertificate } from '../../support/servers/certificates.ts'
import { recordingServer } from '../../support/servers/recording-server.ts'

const certificate = createCertificate({ name: 'mail', for: ['127.0.0.1'] })

/**
 * Accepts the latest token until it is revoked, and closes the connection after each mail. A refusal has a challenge,
 * like Gmail's.
 */
async function mailService() {
  const state = { valid: '', issued: 0, logins: [] as string[], recipients: [] as string[] }
  const tokens = await recordingServer((_, response) => {
    state.valid = `access-token-${++state.issued}`
    const token = { access_token: state.valid, refresh_token: `refresh-token-${state.issued}`, expires_in: 3600 }
    response.writeHead(200, { 'Content-Type': 'application/json' }).end(JSON.stringify(token))
  })
  const smtp = new SMTPServer({
    ...certificate,
    authMethods: ['PLAIN', 'XOAUTH2'],
    disableReverseLookup: true,
    closeTimeout: 100,
    onAuth({ method, username, accessToken }, _, done) {
      state.logins.push(`${method} ${username} ${accessToken}`)
      done(
        null,
        accessToken === state.valid
          ? { user: username }
          : { data: { status: '401', schemes: 'bearer', scope: 'mail' } },
      )
    },
    onMailFrom: (_, { transaction }, done) =>
      done(Number(transaction) > 1 ? Object.assign(new Error('one mail only'), { responseCode: 421 }) : null),
    onRcptTo: ({ address }, _, done) => done(address.startsWith('gone') ? new Error('no such user') : null),
    onData(stream, { envelope }, done) {
      stream.resume().on('end', () => {
        state.recipients.push(...envelope.rcptTo.map(({ address }) => address))
        done()
      })
    },
  })
  await new Promise<void>((resolve) => smtp.on('error', () => {}).listen(0, '127.0.0.1', resolve))
  return {
    state,
    tokens,
    smarthost: `127.0.0.1:${(smtp.server.address() as AddressInfo).port}`,
    async [Symbol.asyncDispose]() {
      await new Promise<void>((resolve) => smtp.close(resolve))
      await tokens.close()
    },
  }
}

test.each([
  ['client credentials', {}, ['client_credentials', 'client_credentials']],
  ['a refresh token', { refresh_token: 'refresh-token-0' }, ['refresh-token-0', 'refresh-token-1']],
])('with %s, receivers share a token, which is renewed when the server refuses it', async (_, more, grants) => {
  await using service = await mailService()
  await using scratch = await scratchDirectory()
  const { state, tokens, smarthost } = service
  const oauth2 = {
    client_id: 'app',
    client_secret: 'client-secret-0',
    token_url: `http://127.0.0.1:${tokens.port}/token`,
    ...more,
  }
  const config = {
    global: {
      smtp_smarthost: smarthost,
      smtp_from: 'alerts@example.org',
      smtp_auth_username: 'alerts@example.org',
      smtp_auth_xoauth2: oauth2,
      smtp_tls_config: { ca: certificate.cert },
    },
    route: { receiver: 'a', group_by: ['to'], group_wait: '0s', routes: [{ matchers: ['to="b"'], receiver: 'b' }] },
    receivers: ['a', 'b'].map((name) => ({ name, email_configs: [{ to: '{{ .GroupLabels.to }}@example.org' }] })),
  }
  const configFile = await scratch.write('alertmanager.yml', JSON.stringify(config, undefined, 1))
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
  const get = async (path: string) => (await fetch(`${router.url}${path}`)).text()
  const post = (to: string) =>
    fetch(`${router.url}/api/v2/alerts`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify([{ labels: { to } }]),
    })
  for (const to of ['a', 'b', 'c']) {
    if (to === 'c') state.valid = 'revoked'
    await post(to)
    await expect.poll(() => state.recipients.at(-1), { timeout: 10_000 }).toBe(`${to}@example.org`)
  }
  expect(state.logins).toEqual([1, 1, 1, 2].map((number) => `XOAUTH2 alerts@example.org access-token-${number}`))
  const forms = tokens.requests.map(({ body }) => new URLSearchParams(body))
  expect(forms.map((form) => form.get('refresh_token') ?? form.get('grant_type'))).toEqual(grants)
  expect(await get('/metrics')).toContain('alertmanager_notification_requests_failed_total{integration="email"} 0')

  await post('gone')
  await expect
    .poll(() => get('/api/tocsin/v1/dead-letters'), { timeout: 10_000 })
    .toContain(' was refused: 550 no such user')
  const shown = (await get('/api/v2/status')) + (await get('/api/tocsin/v1/history'))
  expect(shown).not.toMatch(/(access-token|refresh-token|client-secret)-\d/)
})

test('an email with a password of its own does not use the global token, and a token needs a mailbox', () => {
  const global = '{smtp_smarthost: "m:587", smtp_from: a@x, smtp_auth_xoauth2: {client_id: c, token_url: "http://t"}}'
  const { config } = configuredEntry({
    vendor: 'email',
    entry: '{to: b@x, auth_username: u, auth_password: p}',
    global,
  })
  expect(config).toMatchObject({ authXoauth2: undefined })
  expect(configProblems({ vendor: 'email', entry: '{to: b@x}', global })).toEqual([
    'XOAUTH2 needs the address of the mailbox',
  ])
})
