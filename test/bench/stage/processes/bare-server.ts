// A plain HTTP server of Node.js, as a lower bound for Tocsin. It reads each request, does one step of Tocsin's work, and responds.

import { fdatasync, openSync, writeSync } from 'node:fs'
import { createServer } from 'node:http'
import { promisify } from 'node:util'
import { Pool } from 'undici'
import { parse as parseYaml } from 'yaml'
import { fingerprintOf } from '../../../../src/model/labels/fingerprint.ts'
import { shareNextRun } from '../../../../src/platform/event-loop/share-next-run.ts'

/** Handles the body of a request. If the result is a Buffer, it becomes the body of the response. */
type Step = (body: Buffer) => unknown

/** As many as Tocsin has for one integration. */
const connections = 64

const modes = {
  read: (): Step => () => {},
  parse: (): Step => (body) => JSON.parse(body.toString()),
  'parse YAML': (): Step => (body) => parseYaml(body.toString()),

  /**
   * Keeps alerts by their fingerprints, and appends requests with new alerts to a file. A request without a body lists the alerts, which are
   * serialized only once.
   */
  keep(path: string): Step {
    const file = openSync(path, 'a')
    const alerts = new Map<string, unknown>()
    let list: Buffer | undefined
    return (body) => {
      if (body.length === 0) {
        list ??= Buffer.from(JSON.stringify([...alerts.values()]))
        return list
      }
      const known = alerts.size
      for (const alert of JSON.parse(body.toString()) as readonly { labels: Record<string, string> }[]) {
        const fingerprint = fingerprintOf(Object.keys(alert.labels), Object.values(alert.labels))
        if (!alerts.has(fingerprint)) alerts.set(fingerprint, alert)
      }
      return alerts.size > known && writeSync(file, body)
    }
  },

  /** Appends the request to a file, and waits for the disk together with other requests. */
  persist(path: string): Step {
    const file = openSync(path, 'a')
    const sync = shareNextRun(() => promisify(fdatasync)(file))
    return (body) => {
      writeSync(file, JSON.stringify(JSON.parse(body.toString())))
      return sync()
    }
  },

  answer(size: string): Step {
    const page = Buffer.alloc(Number(size), 'a')
    return () => page
  },

  forward: postTo,

  /** Forwards the request a second later, as if it were ten groups with this group_wait. */
  'forward later'(url: string): Step {
    const post = postTo(url)
    return (body) => {
      for (let group = 0; group < 10; group++) setTimeout(() => post(body), 1000)
    }
  },

  /** Forwards the request again and again over all connections, until the process ends. */
  repeat(url: string): Step {
    const post = postTo(url)
    return (body) => {
      const again = (): void => void post(body).then(again)
      for (let connection = 0; connection < connections; connection++) again()
    }
  },
}

/** What the server does with a request, apart from reading it. */
export type BareMode = keyof typeof modes

if (import.meta.main) {
  const [port, mode, detail] = process.argv.slice(2) as [string, BareMode, string]
  serve(Number(port), modes[mode](detail))
}

function serve(port: number, step: Step): void {
  const server = createServer((request, response) => {
    const chunks: Buffer[] = []
    request.on('data', (chunk: Buffer) => chunks.push(chunk))
    request.on('end', async () => {
      const result = await step(Buffer.concat(chunks))
      response.end(Buffer.isBuffer(result) ? result : undefined)
    })
  })
  server.listen(port, '127.0.0.1', () => process.stdout.write('listening\n'))
}

function postTo(url: string): (body: Buffer) => Promise<unknown> {
  const { origin, pathname: path } = new URL(url)
  const pool = new Pool(origin)
  return (body) =>
    new Promise((resolve, reject) => {
      pool.dispatch(
        { method: 'POST', path, body },
        {
          onRequestStart() {},
          onResponseStart() {},
          onResponseData() {},
          onResponseEnd: resolve,
          onResponseError: (_, error) => reject(error),
        },
      )
    })
}
