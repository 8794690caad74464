// A client_ca_file with an intermediate authority, but without its root. This relies on internals of Node.js (see
// docs/HAZARDS.md), so the built server runs on two versions.

import { join } from 'node:path'
import { connect } from 'node:tls'
import { expect, test } from 'vitest'
import { bytesField } from '../../src/formats/protobuf-writer.ts'
import { nodeExecutable, startRouterProcess } from '../support/processes/alert-router.ts'
import { freePort } from '../support/processes/free-port.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { createCertificate, type KeyAndCertificate } from '../support/servers/certificates.ts'

const project = join(import.meta.dirname, '../..')

const root = createCertificate({ name: 'root' })
const issuing = createCertificate({ name: 'issuing', issuer: root, isAuthority: true })
const sibling = createCertificate({ name: 'sibling', issuer: root, isAuthority: true })
const expired = createCertificate({ name: 'expired', issuer: root, isAuthority: true, lastYear: 2021 })
const server = createCertificate({ name: 'server', for: ['127.0.0.1'], issuer: root })

/** A client that sends its whole chain. */
function clientOf(issuer: typeof root, options = {}): KeyAndCertificate {
  const { key, cert } = createCertificate({ name: 'client', issuer, ...options })
  return { key, cert: cert + issuer.cert + root.cert }
}

const clients = {
  'with its chain': clientOf(issuing),
  'without its chain': createCertificate({ name: 'client', issuer: issuing }),
  'of the sibling': clientOf(sibling),
  'of the root': clientOf(root),
  'of the expired authority': clientOf(expired),
  expired: clientOf(issuing, { lastYear: 2021 }),
  'only for servers': clientOf(issuing, { isOnlyForServers: true }),
}

/** Returns the names of the clients that get a response to the request. */
async function acceptedAt(port: number, request: string | Buffer): Promise<string[]> {
  const accepted: string[] = []
  for (const [name, { key, cert }] of Object.entries(clients)) {
    const socket = connect({ host: '127.0.0.1', port, ca: root.cert, key, cert }).on('error', () => {})
    socket.write(request)
    socket.once('data', () => {
      accepted.push(name)
      socket.destroy()
    })
    await new Promise((resolve) => socket.once('close', resolve))
  }
  return accepted
}

const streamFrame = bytesField(1, 'v0.1.0')

/** The frame that begins a stream between replicas, and memberlist's ping with the MessagePack of `{SeqNo: 1}`. */
const gossipPing = Buffer.from([streamFrame.length, 0, 0, 0, ...streamFrame, 0, 0x81, 0xa5, ...Buffer.from('SeqNo'), 1])

test.each([
  { version: '26.1', node: join(project, '.peers/node-26.1/bin/node'), http2: true },
  { version: '26.1', node: join(project, '.peers/node-26.1/bin/node'), http2: false },
  { version: process.versions.node, node: nodeExecutable, http2: true },
  { version: process.versions.node, node: nodeExecutable, http2: false },
])('on Node.js $version, with http2: $http2, only its own valid clients are accepted', async ({ node, http2 }) => {
  await using scratch = await scratchDirectory()
  await scratch.write('cert.pem', server.cert)
  await scratch.write('key.pem', server.key)
  await scratch.write('ca.pem', issuing.cert + expired.cert)
  const tls = `tls_server_config:
  { cert_file: cert.pem, key_file: key.pem, client_ca_file: ca.pem, client_auth_type: RequireAndVerifyClientCert }`
  const port = await freePort()
  const gossipPort = await freePort()
  await using tocsin = startRouterProcess('tocsin', {
    configFile: await scratch.write('a.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]'),
    directory: scratch.path,
    port,
    program: [node, join(project, 'dist/main.js')],
    flags: [
      `--web.config.file=${await scratch.write('web.yml', `${tls}\nhttp_server_config: { http2: ${http2} }`)}`,
      `--cluster.tls-config=${await scratch.write('cluster.yml', tls)}`,
      `--cluster.listen-address=127.0.0.1:${gossipPort}`,
    ],
  })
  await tocsin.printed(/Listening on.*url=/)
  const expectAccepted = async (...names: (keyof typeof clients)[]) => {
    expect(await acceptedAt(port, 'GET /-/healthy HTTP/1.0\r\n\r\n')).toEqual(names)
    expect(await acceptedAt(gossipPort, gossipPing)).toEqual(names)
  }
  await expectAccepted('with its chain', 'without its chain')
  await scratch.write('ca.pem', sibling.cert)
  await expectAccepted('of the sibling')
  await scratch.write('ca.pem', root.cert)
  await expectAccepted('with its chain', 'of the sibling', 'of the root')
})
