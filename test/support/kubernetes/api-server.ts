// A real API server of Kubernetes with etcd and RBAC, but without nodes and controllers. The set-up installs the
// programs.

import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Agent, request } from 'undici'
import { vi } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { startProcess } from '../processes/child-process.ts'
import { freePort } from '../processes/free-port.ts'
import { scratchDirectory } from '../scratch-directory.ts'
import { createCertificate } from '../servers/certificates.ts'

const programs = join(import.meta.dirname, '../../../.peers/kubernetes/bin')

export const hasApiServer = existsSync(join(programs, 'kube-apiserver'))

export interface Manifest {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly labels?: object }
  readonly [field: string]: unknown
}

/** All requests are made as an administrator. */
export interface ApiServer extends AsyncDisposable {
  readonly url: string
  readonly caFile: string
  call<T>(method: string, path: string, body?: object): Promise<T>
  apply(manifest: Manifest): Promise<unknown>
  applyFile(file: string): Promise<void>
  /** Returns a token of a service account in the namespace monitoring. */
  token(account: string, audiences?: readonly string[]): Promise<string>
  /** Kills the server, and starts it again after `meanwhile`. */
  interrupt(meanwhile: () => Promise<void>): Promise<void>
}

/** Returns the path of an object in the API. */
export function pathOf({ apiVersion, kind, metadata: { namespace, name } }: Manifest): string {
  const scope = namespace === undefined ? '' : `/namespaces/${namespace}`
  return `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}${scope}/${kind.toLowerCase()}s/${name}`
}

/** Resolves when the server is ready. */
export async function startApiServer(): Promise<ApiServer> {
  await using opened = new AsyncDisposableStack()
  const scratch = opened.use(await scratchDirectory())
  const etcd = `http://127.0.0.1:${await freePort()}`
  opened.use(
    startProcess([
      join(programs, 'etcd'),
      `--data-dir=${scratch.path}/etcd`,
      `--listen-client-urls=${etcd}`,
      `--advertise-client-urls=${etcd}`,
      `--listen-peer-urls=http://127.0.0.1:${await freePort()}`,
      '--unsafe-no-fsync',
    ]),
  )
  const port = await freePort()
  const url = `https://127.0.0.1:${port}`
  const authority = createCertificate({ name: 'authority' })
  const { key, cert } = createCertificate({ name: 'api', for: ['127.0.0.1'], issuer: authority, rsaBits: 2048 })
  const keyFile = await scratch.write('key.pem', key)
  const command = [
    join(programs, 'kube-apiserver'),
    `--etcd-servers=${etcd}`,
    '--bind-address=127.0.0.1',
    '--advertise-address=192.0.2.1',
    `--secure-port=${port}`,
    `--tls-cert-file=${await scratch.write('cert.pem', cert)}`,
    `--tls-private-key-file=${keyFile}`,
    `--token-auth-file=${await scratch.write('tokens.csv', 'admin,admin,1,system:masters\n')}`,
    '--authorization-mode=RBAC',
    `--service-account-issuer=${url}`,
    `--service-account-jwks-uri=${url}/openid/v1/jwks`,
    `--service-account-key-file=${keyFile}`,
    `--service-account-signing-key-file=${keyFile}`,
    '--service-cluster-ip-range=10.0.0.0/24',
  ]
  const dispatcher = opened.adopt(new Agent({ connect: { ca: authority.cert } }), (agent) => agent.destroy())
  const send = async (method: string, path: string, body?: object): Promise<string> => {
    const headers = {
      authorization: 'Bearer admin',
      'content-type': method === 'PATCH' ? 'application/apply-patch+yaml' : 'application/json',
    }
    const response = await request(url + path, {
      method,
      headers,
      dispatcher,
      body: body ? JSON.stringify(body) : null,
    })
    const text = await response.body.text()
    if (response.statusCode >= 300) throw new Error(`${method} ${path}: ${text}`)
    return text
  }
  const launch = async () => {
    const started = startProcess(command)
    await vi
      .waitFor(() => send('GET', '/readyz'), { timeout: 90_000, interval: 200 })
      .catch(async (cause) => {
        await started[Symbol.asyncDispose]()
        throw new Error(`the API server did not get ready:\n${started.output().slice(-3000)}`, { cause })
      })
    return started
  }
  let server = await launch()
  opened.defer(() => server[Symbol.asyncDispose]())
  const call: ApiServer['call'] = async (...parameters) => JSON.parse(await send(...parameters))
  const apply: ApiServer['apply'] = (manifest) => send('PATCH', `${pathOf(manifest)}?fieldManager=test`, manifest)
  const caFile = await scratch.write('ca.pem', authority.cert)
  const resources = opened.move()
  return {
    url,
    caFile,
    call,
    apply,
    async applyFile(file) {
      for (const document of parseAllDocuments(await readFile(file, 'utf8'))) await apply(document.toJS())
    },
    async token(account, audiences = []) {
      const path = `/api/v1/namespaces/monitoring/serviceaccounts/${account}/token`
      return (await call<{ status: { token: string } }>('POST', path, { spec: { audiences } })).status.token
    },
    async interrupt(meanwhile) {
      await server[Symbol.asyncDispose]()
      try {
        await meanwhile()
      } finally {
        server = await launch()
      }
    },
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  }
}
