// Detects HTTP/2 connections whose server has disappeared. Such a server sends nothing, not even an error. TCP alone
// needs many minutes to notice this, and all requests during these minutes would use the dead connection and fail.

import type { Socket } from 'node:net'
import type { Duration } from '../../../model/time/instant.ts'
import type { Clock } from '../../event-loop/clock.ts'

/**
 * The interval at which undici pings each HTTP/2 connection. Pings do not keep an idle connection open: it still closes
 * after a minute.
 */
export const pingInterval: Duration = 5000

/**
 * The number of intervals without any data after which a connection counts as dead. One interval is not enough: after a
 * long event loop iteration, the check may run before the reply to a ping has been read.
 */
const maxSilentIntervals = 3

/** Destroys the connection if it receives nothing for three intervals. All requests on the connection then fail. */
export function watchPings(socket: Socket, clock: Clock): void {
  let received = socket.bytesRead
  let silentIntervals = 0
  const check = (): void => {
    silentIntervals = socket.bytesRead === received ? silentIntervals + 1 : 0
    received = socket.bytesRead
    if (silentIntervals >= maxSilentIntervals) socket.destroy(new Error('the HTTP/2 connection does not answer'))
    else timer = clock.at(clock.now() + pingInterval, check)
  }
  let timer = clock.at(clock.now() + pingInterval, check)
  socket.once('close', () => timer.cancel())
}
