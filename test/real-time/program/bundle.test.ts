// What vite.server.config.ts assumes about the packages that it bundles: see docs/HAZARDS.md.

import { once } from 'node:events'
import { globSync, readFileSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { serverCommand, startRouter } from '../../support/processes/alert-router.ts'
import { run } from '../../support/processes/child-process.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { createCertificate } from '../../support/servers/certificates.ts'
import { recordingServer } from '../../support/servers/recording-server.ts'

const minimalConfig = 'route: { receiver: canary }\nreceivers: [{ name: canary }]\n'

// In the clone, any package would be found. In an installation, none is.
test('the build loads no package but those that it has left out on purpose', () => {
  const loading = /(?<![\w.'`])(?:require|import|createRequire\)?\(.*\))\("([^."][^"]*)"\)/g
  const names = globSync(join(import.meta.dirname, '../../../dist/*.js')).flatMap((file) =>
    Array.from(readFileSync(file, 'latin1').matchAll(loading), ([, name = '']) => name),
  )
  expect([...new Set(names)].filter((name) => !isBuiltin(name)).sort()).toEqual([
    '@fastify/ajv-compiler',
    '@fastify/fast-json-stringify-compiler',
    '@grpc/proto-loader',
    'light-my-request',
    'pino',
  ])
})

// The types allow it, because the page imports types from the server's files.
test('the web UI does not use getOrInsert, which supported browsers lack', () => {
  const files = globSync(join(import.meta.dirname, '../../../dist/ui/assets/*.js'))
  const users = files.filter((file) => readFileSync(file, 'latin1').includes('getOrInsert'))
  // That is core-js, which only still older browsers load.
  expect(users).toEqual([expect.stringMatching(/\/stable-[^/]*$/)])
})

test('yaml prints no tokens, whatever the environment says', async () => {
  await using scratch = await scratchDirectory()
  const command = [...serverCommand, 'check-config', await scratch.write('a.yml', minimalConfig)]
  const { code, stdout, stderr } = await run(command, { env: { LOG_TOKENS: '1', LOG_STREAM: '1' } })
  expect(code).toBe(0)
  expect(stdout + stderr).not.toContain('canary')
})

test('the start loads neither node:https, nor node:http2, nor the SMTP client', async () => {
  await using scratch = await scratchDirectory()
  const report = await scratch.write('loaded.json', '')
  const preload = await scratch.write(
    'preload.cjs',
    `if (require('node:worker_threads').isMainThread) process.on('exit', () => {
      const loaded = { builtIn: process.moduleLoadList, files: Object.keys(require.cache) }
      require('node:fs').writeFileSync(${JSON.stringify(report)}, JSON.stringify(loaded))
    })`,
  )
  await using router = await startRouter('tocsin', {
    configFile: await scratch.write('a.yml', minimalConfig),
    directory: scratch.path,
    program: serverCommand.toSpliced(-1, 0, `--require=${preload}`),
  })
  await router.process.stop()
  const { builtIn, files }: Record<'builtIn' | 'files', string[]> = JSON.parse(readFileSync(report, 'utf8'))
  expect(builtIn.filter((name) => /^NativeModule http[s2]?$/.test(name))).toEqual(['NativeModule http'])
  // In the bundle, the code of each module follows a comment with its path.
  const has = (name: string): boolean =>
    files.some((file) => `${file}${readFileSync(file, 'latin1')}`.includes(`node_modules/${name}`))
  expect({ fastify: has('fastify/'), smtp: has('nodemailer/dist/esm/smtp-connection') }).toEqual({
    fastify: true,
    smtp: false,
  })
})

test('undici speaks HTTP/2 through the deferred module', async () => {
  const authority = createCertificate({ name: 'authority' })
  const tls = createCertificate({ name: 'receiver', for: ['127.0.0.1'], issuer: authority })
  const receiver = await recordingServer(undefined, { tls, http2: true })
  onTestFinished(() => receiver.close())
  await using scratch = await scratchDirectory()
  const ca = await scratch.write('ca.pem', authority.cert)
  const configFile = await scratch.write(
    'a.yml',
    `
route: { receiver: a, group_wait: 0s }
receivers: [{ name: a, webhook_configs: [{ url: '${receiver.url}', http_config: { tls_config: { ca_file: '${ca}' } } }] }]
`,
  )
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
  await router.post('/api/v2/alerts', [{ labels: { alertname: 'A' } }])
  await expect.poll(() => receiver.requests.map(({ httpVersion }) => httpVersion)).toEqual(['2.0'])
})

test('a request has Content-Length in the spelling of Go', async () => {
  let received = ''
  await using receiver = createServer((socket) =>
    socket.on('data', (data) => {
      received += data
      socket.end('HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n')
    }),
  )
  await once(receiver.listen(0, '127.0.0.1'), 'listening')
  await using scratch = await scratchDirectory()
  const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`
  const configFile = await scratch.write(
    'a.yml',
    `route: { receiver: a, group_wait: 0s }\nreceivers: [{ name: a, webhook_configs: [{ url: '${url}' }] }]\n`,
  )
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
  await router.post('/api/v2/alerts', [{ labels: { alertname: 'A' } }])
  await expect.poll(() => received).toMatch(/\r\nContent-Length: \d+\r\n/)
})

test('a response in GBK is decoded with the tables beside the bundle', async () => {
  const head = 'HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain; charset=GBK\r\nConnection: close\r\n\r\n'
  await using receiver = createServer((socket) => socket.once('data', () => socket.end(`${head}\xba\xc3`, 'latin1')))
  await once(receiver.listen(0, '127.0.0.1'), 'listening')
  await using scratch = await scratchDirectory()
  const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`
  const configFile = await scratch.write(
    'a.yml',
    `route: { receiver: a, group_wait: 0s }\nreceivers: [{ name: a, webhook_configs: [{ url: '${url}' }] }]\n`,
  )
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path })
  await router.post('/api/v2/alerts', [{ labels: { alertname: 'A' } }])
  await expect.poll(() => router.process.output()).toContain('好')
})
