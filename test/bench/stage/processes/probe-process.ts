// A client that checks the server's health and posts an alert, twenty times a second each. It has a process of its own,
// so that the load does not delay it.
//
//   arguments: port, value of the header Authorization

import { Connection } from '../../load/connection.ts'
import { monotonic, sleepUntil } from '../monotonic.ts'

/** The longest response times in milliseconds, each counted from the time at which the request was due. */
export interface WorstTimes {
  readonly health: number
  readonly post: number
}

/** Messages to the parent process. */
export type FromProbes =
  { readonly type: 'probing' } | { readonly type: 'stopped'; readonly worst: WorstTimes; readonly refused: number }

const interval = 50

if (import.meta.main) await probe()

async function probe(): Promise<void> {
  const [port, authorization = ''] = process.argv.slice(2)
  const alert = JSON.stringify([{ labels: { alertname: 'Probe' } }])
  let refused = 0
  const stopped = new Promise<void>((resolve) => process.once('message', () => resolve()))
  process.on('disconnect', () => process.exit())
  const health = await pace('GET /-/healthy', '')
  const post = await pace('POST /api/v2/alerts', alert)
  send({ type: 'probing' })
  await stopped
  send({ type: 'stopped', worst: { health: health(), post: post() }, refused }, () => process.exit())

  /**
   * Sends the request until the process ends. Returns a function that returns the longest time so far, including that
   * of a pending request.
   */
  async function pace(line: string, body: string): Promise<() => number> {
    const head = `${line} HTTP/1.1\r\nHost: router.example\r\nAuthorization: ${authorization}\r\nContent-Type: application/json\r\nContent-Length: ${body.length}\r\n\r\n`
    const request = Buffer.from(head + body)
    let connection = await Connection.open(Number(port))
    await connection.request(request)
    let worst = 0
    let due = monotonic()
    void (async () => {
      for (;;) {
        await sleepUntil(due)
        try {
          const { status } = await connection.request(request)
          if (status !== 200) refused++
        } catch {
          refused++
          connection = await Connection.open(Number(port)).catch(() => connection)
        }
        const now = monotonic()
        worst = Math.max(worst, now - due)
        due = Math.max(due + interval, now)
      }
    })()
    return () => Math.max(worst, monotonic() - due)
  }
}

function send(message: FromProbes, then?: () => void): void {
  process.send?.(message, undefined, undefined, then)
}
