// The test that every form of an installation must pass.

import { expect } from 'vitest'
import { scratchDirectory } from '../scratch-directory.ts'
import { createCertificate } from '../servers/certificates.ts'
import { recordingServer } from '../servers/recording-server.ts'
import { smtpPeer } from '../servers/smtp-peer.ts'
import { openTraceCollector } from '../servers/trace-collector.ts'
import { startRouter } from './alert-router.ts'

/**
 * Starts `program` as a server. An alert goes in; a webhook and a mail come out over TLS, and a trace too; and the page
 * is served.
 */
export async function takesAnAlert(program: readonly string[]): Promise<void> {
  await using scratch = await scratchDirectory()
  const authority = createCertificate({ name: 'authority' })
  const certificate = createCertificate({ name: 'receiver', for: ['127.0.0.1'], issuer: authority })
  const sink = await recordingServer(undefined, { tls: certificate })
  await using _ = { [Symbol.asyncDispose]: () => sink.close() }
  await using mailbox = await smtpPeer({ certificate, extensions: ['STARTTLS'] })
  await using collector = await openTraceCollector({ protocol: 'grpc' })
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
global: { smtp_smarthost: '127.0.0.1:${mailbox.port}', smtp_from: tocsin@example.org }
tracing: { endpoint: '${collector.endpoint}', insecure: true, sampling_fraction: 1 }
route: { receiver: team, group_by: [alertname], group_wait: 0s }
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url}' }], email_configs: [{ to: team@example.org }] }]
`,
  )
  // The system's authorities take another path through the code than a `ca_file`.
  const trusting = ['env', `SSL_CERT_FILE=${await scratch.write('ca.pem', authority.cert)}`, ...program]
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path, program: trusting })
  await router.process.printed(/Traces are sent/)
  expect((await router.post('/api/v2/alerts', [{ labels: { alertname: 'Installed' } }])).status).toBe(200)
  await expect.poll(() => sink.requests[0]?.body).toContain('"alertname":"Installed"')
  await expect.poll(() => mailbox.sessions[0]?.mails[0]).toContain('Subject: [FIRING:1] Installed')

  const script = /<script[^>]* src="([^"]+)"/.exec(await (await fetch(router.url)).text())?.[1]
  expect((await fetch(new URL(`${script}`, router.url))).headers.get('content-type')).toContain('javascript')
  // These need the other threads, and the files beside dist/.
  await expect.poll(async () => JSON.stringify(await router.get('/api/tocsin/v1/history'))).toContain('Installed')
  expect(await router.get('/api/tocsin/v1/openapi.json')).toHaveProperty('paths')
  expect(await router.metric('process_resident_memory_bytes')).toBeGreaterThan(0)

  expect(await router.process.stop()).toEqual({ code: 0, signal: null })
  expect(router.process.output()).not.toMatch(/level=(?:error|warn)/i)
  expect(collector.spans.map(({ name }) => name)).toContain('POST /api/v2/alerts')
}
