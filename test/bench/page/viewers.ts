// Clients that make the requests of an open Alerts page. A hundred browsers would leave the server no CPU to be measured with.

import { setTimeout as sleep } from 'node:timers/promises'
import { Pool } from 'undici'

const groups = 'groups?window=500&silenced=false&inhibited=false&muted=false&order=severity'

/** `stormPause` in live-updates.ts. */
const pause = 3000

/**
 * Each client listens to the live stream, fetches the alerts as often as `LiveUpdates` does in a storm, and the
 * other data once a minute. Returns a function that closes the clients, and resolves with the number of times that they got the alerts.
 */
export async function openViewers(url: string, count: number): Promise<() => Promise<number>> {
  const pool = new Pool(url)
  let isOpen = true
  let updates = 0
  const get = async (path: string) => {
    const headers = { 'accept-encoding': 'gzip' }
    const { statusCode, body } = await pool.request({ method: 'GET', path: `/api/tocsin/v1/${path}`, headers })
    if (statusCode !== 200) throw new Error(`GET ${path}: ${statusCode}`)
    return body
  }
  const streams = await Promise.all(Array.from({ length: count }, () => get('live')))
  const viewers = Promise.allSettled(
    streams.map(async (stream, index) => {
      // Closing the pool aborts the stream.
      stream.on('error', () => {}).resume()
      await sleep((index * pause) / count)
      // The single client of a warm-up must not fetch the chart, or the measured ones would share its response.
      for (let round = index + 1; isOpen; round++) {
        const paths = round % (60_000 / pause) === 0 ? [groups, 'views', 'identity', 'history/summary?'] : [groups]
        await Promise.all(paths.map(async (path) => (await get(path)).bytes()))
        updates++
        await sleep(pause)
      }
    }),
  )
  return async () => {
    isOpen = false
    const failure = (await viewers).find((result) => result.status === 'rejected')
    await pool.destroy()
    if (failure !== undefined) throw failure.reason
    return updates
  }
}
