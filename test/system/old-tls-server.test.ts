// A real TLS 1.2 server that does not offer secure renegotiation (RFC 5746), as some appliances and proxies.

import { expect, test } from 'vitest'
import { startRouter } from '../support/processes/alert-router.ts'
import { run, startProcess } from '../support/processes/child-process.ts'
import { freePort } from '../support/processes/free-port.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'

test('a webhook is delivered to it', async () => {
  await using scratch = await scratchDirectory()
  const port = await freePort()
  const inScratch = { cwd: scratch.path }
  const certificate =
    'req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -subj /CN=old -addext subjectAltName=IP:127.0.0.1'
  await run(['openssl', ...certificate.split(' ')], inScratch)
  const flags = `--http -a -p ${port} --x509keyfile=key --x509certfile=cert --priority=NORMAL:-VERS-TLS1.3:%DISABLE_SAFE_RENEGOTIATION`
  await using server = startProcess(['gnutls-serv', ...flags.split(' ')], inScratch)
  await server.printed(/listening/)
  // This server answers only a GET.
  const configFile = await scratch.write(
    'alertmanager.yml',
    `route: { receiver: old, group_wait: 0s }
receivers: [{ name: old, webhook_configs: [{ url: 'https://127.0.0.1:${port}', method: GET, http_config: { tls_config: { ca_file: cert } } }] }]`,
  )
  await using router = await startRouter('tocsin', {
    configFile,
    directory: scratch.path,
    flags: ['--log.level=debug'],
  })
  await router.post('/api/v2/alerts', [{ labels: { alertname: 'DiskFull' } }])
  await expect.poll(() => router.process.output()).toMatch(/Notification sent/)
})
