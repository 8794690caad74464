// Opens a TCP connection to whichever address of a host answers first (RFC 8305). Node's `autoSelectFamily` is not
// used, because it ends an attempt when it begins the next. A slow handshake with the only address that can be reached
// would then never complete.

import { type LookupAddress, lookup as systemLookup } from 'node:dns'
import { connect, isIP, type LookupFunction, type Socket } from 'node:net'
import type { Duration } from '../../model/time/instant.ts'
import type { Clock, Timer } from '../event-loop/clock.ts'
import { type ConnectionSettings, checkRoute } from './connection-failure.ts'
import { abortError, type Step, timeoutError } from './connection-step.ts'
import { connectTimeout } from './network.ts'

/** An address has this head start on the next one, as in Go's net.Dialer. */
const headStart: Duration = 300

export interface TcpTarget {
  readonly host: string
  readonly port: number
  readonly clock: Clock
  /** Resolves the host name. The default is Node's dns.lookup. */
  readonly lookup?: LookupFunction | undefined
  readonly settings: ConnectionSettings
  readonly signal?: AbortSignal
}

/** A connection that is being opened. */
export interface OpeningSocket {
  /** Rejects if the lookup or all addresses fail, `connectTimeout` after the lookup, or when the signal aborts. */
  readonly socket: Promise<Socket>
  /** Returns what the connection waits for. */
  readonly step: () => Step
}

/** Begins to connect. */
export function connectTcp({ host, port, clock, lookup = systemLookup, settings, signal }: TcpTarget): OpeningSocket {
  const { promise, resolve, reject } = Promise.withResolvers<Socket>()
  const attempts = new Set<Socket>()
  const errors: Error[] = []
  const abort = (): void => signal && finish(abortError(signal, step()))
  let untried: string[] | undefined
  let deadline: Timer | undefined
  let next: Timer | undefined
  let isFinished = false

  function step(): Step {
    if (untried !== undefined) return { awaited: `a connection to port ${port}`, mend: checkRoute(settings) }
    const mend = `check the host in ${settings.address}, and the name servers in /etc/resolv.conf`
    return { awaited: 'the address of the host', mend }
  }

  function finish(outcome: Socket | Error): void {
    isFinished = true
    deadline?.cancel()
    next?.cancel()
    signal?.removeEventListener('abort', abort)
    for (const socket of attempts) if (socket !== outcome) socket.destroy()
    if (outcome instanceof Error) reject(outcome)
    else resolve(outcome)
  }

  function tryNext(): void {
    if (isFinished) return
    next?.cancel()
    const address = untried?.shift()
    if (address === undefined) {
      if (errors.length === attempts.size) finish(joinErrors(errors))
      return
    }
    const socket = connect({ host: address, port, noDelay: true }, () => finish(socket))
    attempts.add(socket)
    // The listener stays, because an error without one would be an uncaught exception.
    socket.on('error', (error) => {
      errors.push(error)
      tryNext()
    })
    if (untried?.length) next = clock.at(clock.now() + headStart, tryNext)
  }

  function begin(error: Error | null, found: string | readonly LookupAddress[]): void {
    if (error !== null) finish(error)
    else if (!isFinished) {
      // The lookup has its own time limits. Counting it here would fail every attempt while DNS takes 11 s.
      deadline = clock.at(clock.now() + connectTimeout, () => finish(timeoutError(step())))
      untried = typeof found === 'string' ? [found] : alternateFamilies(found)
      tryNext()
    }
  }

  signal?.addEventListener('abort', abort)
  if (signal?.aborted) abort()
  else if (isIP(host) === 0) lookup(host, { all: true }, begin)
  else begin(null, host)
  return { socket: promise, step }
}

/** Keeps the first address first. If its family cannot be reached, the second address can. */
function alternateFamilies(addresses: readonly LookupAddress[]): string[] {
  const [first = [], other = []] = Map.groupBy(addresses, ({ family }) => family).values()
  const pairs = Array.from({ length: addresses.length }, (_, index) => [first[index], other[index]])
  return pairs.flat().flatMap((each) => each?.address ?? [])
}

/** Returns an error like that of Node.js when all addresses have failed. */
function joinErrors(errors: readonly NodeJS.ErrnoException[]): Error {
  const [first, ...others] = errors
  return first && others.length === 0 ? first : Object.assign(new AggregateError(errors), { code: first?.code })
}
