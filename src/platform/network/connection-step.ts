// The steps of a connection, so that a timeout can name the one that hung.

import { abortMessage, isTimeout } from './abort-reason.ts'
import { type ConnectionSettings, ExplainedError } from './connection-failure.ts'

/** What a client waits for, and what to do if it does not come. */
export interface Step {
  /** Continues "while waiting for". */
  readonly awaited: string
  readonly mend: string
}

/** The step of a connection that is open, and not yet encrypted. */
export function handshakeStep(port: string, { turnTlsOff }: ConnectionSettings): Step {
  return { awaited: `the TLS handshake on port ${port}`, mend: `if the port does not speak TLS, ${turnTlsOff}` }
}

/** Returns the error of a step whose own time limit has passed. */
export function timeoutError({ awaited, mend }: Step, cause = 'timed out'): ExplainedError {
  return new ExplainedError(`${cause} while waiting for ${awaited}; ${mend}`)
}

/** Returns the error of a step that `signal` has aborted. A shutdown needs no advice. */
export function abortError(signal: AbortSignal, step: Step): ExplainedError {
  return isTimeout(signal) ? timeoutError(step, abortMessage(signal)) : new ExplainedError(abortMessage(signal))
}
