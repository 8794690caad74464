// A server under test: the built Tocsin, or the real Alertmanager. Both have the same flags and the same API, so tests
// expect the same of both unless they say otherwise.

import { join } from 'node:path'
import { type ChildProcess, startProcess } from './child-process.ts'
import { freePort } from './free-port.ts'
import { peer } from './peers.ts'

/** The program of a server. */
export type RouterKind = 'tocsin' | 'alertmanager'

/** A running server. Disposing of it kills it. */
export interface AlertRouter extends AsyncDisposable {
  readonly kind: RouterKind
  readonly url: string
  readonly process: ChildProcess
  /** Sends a POST to a path below the server's URL, with an optional JSON body. */
  post(path: string, body?: unknown): Promise<Response>
  /** Gets JSON. Rejects unless the status is 200. */
  get(path: string): Promise<unknown>
  /** The value of a sample on /metrics, by its name with labels. */
  metric(sample: string): Promise<number | undefined>
}

export interface RouterOptions {
  readonly configFile: string
  /** The folder for the data directory. Servers that are started with the same folder share their state. */
  readonly directory: string
  /** By default, a free one. */
  readonly port?: number
  readonly flags?: readonly string[]
  /** The value of --web.route-prefix. `url` does not include it. */
  readonly prefix?: string
  /** The command to start, instead of the default for `kind`. */
  readonly program?: readonly string[]
}

/**
 * The server for the end-to-end tests. TOCSIN_E2E_SERVER=alertmanager selects the real Alertmanager, to check the tests
 * themselves.
 */
export const routerUnderTest: RouterKind = process.env.TOCSIN_E2E_SERVER === 'alertmanager' ? 'alertmanager' : 'tocsin'

const project = join(import.meta.dirname, '../../..')

/** The Node.js that runs the server. */
export const nodeExecutable = process.execPath

/** Starts the built server; flags follow. */
export const serverCommand = tocsinCommand(join(project, 'dist/main.js'))

/** Starts a server on loopback, and waits until it is ready. */
export async function startRouter(kind: RouterKind, options: RouterOptions): Promise<AlertRouter> {
  const port = options.port ?? (await freePort())
  const url = `http://127.0.0.1:${port}`
  const child = startRouterProcess(kind, { ...options, port })
  await ready(url + (options.prefix ?? ''), child)

  return {
    kind,
    url,
    process: child,
    post: (path, body) =>
      fetch(url + path, {
        method: 'POST',
        ...(body === undefined ? {} : { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
      }),
    async get(path) {
      const response = await fetch(url + path)
      if (response.status !== 200) throw new Error(`GET ${path}: ${response.status} ${await response.text()}`)
      return response.json()
    },
    async metric(sample) {
      const text = await (await fetch(`${url}/metrics`)).text()
      const line = text.split('\n').find((each) => each.startsWith(`${sample} `))
      return line === undefined ? undefined : Number(line.slice(sample.length + 1))
    },
    [Symbol.asyncDispose]: () => child[Symbol.asyncDispose](),
  }
}

/** Starts a server without waiting. The start may fail. */
export function startRouterProcess(
  kind: RouterKind,
  {
    configFile,
    directory,
    port,
    flags = [],
    prefix = '/',
    program = programOf(kind),
  }: RouterOptions & { readonly port: number },
): ChildProcess {
  return startProcess([
    ...program,
    `--config.file=${configFile}`,
    `--storage.path=${dataDirectory(kind, directory)}`,
    `--web.listen-address=127.0.0.1:${port}`,
    ...(flags.some((flag) => flag.startsWith('--web.external-url='))
      ? []
      : ['--web.external-url=http://router.example']),
    `--web.route-prefix=${prefix}`,
    ...(flags.some((flag) => flag.startsWith('--cluster.listen-address=')) ? [] : ['--cluster.listen-address=']),
    ...flags,
  ])
}

/** The data directory of a server, in the folder that it was started with. */
export function dataDirectory(kind: RouterKind, directory: string): string {
  return join(directory, `data-${kind}`)
}

function programOf(kind: RouterKind): readonly string[] {
  if (kind === 'alertmanager') return peer('prometheus-alertmanager')
  return serverCommand
}

/**
 * As scripts/start and the image start it.
 * @param main dist/main.js of any build
 */
export function tocsinCommand(main: string): readonly string[] {
  const allocator = ['MALLOC_ARENA_MAX=2', 'MALLOC_MMAP_THRESHOLD_=262144', 'MALLOC_TRIM_THRESHOLD_=1048576']
  return ['env', ...allocator, nodeExecutable, '--max-semi-space-size=8', main]
}

/** Polls /-/ready until the status is 200. */
async function ready(url: string, child: ChildProcess): Promise<void> {
  const deadline = Date.now() + 60_000
  while (child.running && Date.now() < deadline) {
    const response = await fetch(`${url}/-/ready`).catch(() => undefined)
    if (response?.status === 200) return
    await new Promise((resolve) => setTimeout(resolve, 50))
  }
  const output = child.output()
  await child[Symbol.asyncDispose]()
  throw new Error(`the server did not get ready:\n${output}`)
}
