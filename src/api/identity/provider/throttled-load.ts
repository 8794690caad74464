// Keeps clients without credentials from making Tocsin flood an identity provider.

import { type Instant, second } from '../../../model/time/instant.ts'
import type { Clock } from '../../../platform/event-loop/clock.ts'

const interval = 10 * second

/** Returns a function that calls `load` at most once in ten seconds. In between, it settles as the last call did. */
export function throttledLoad<T>(clock: Clock, load: () => Promise<T>): () => Promise<T> {
  let last: { readonly at: Instant; readonly result: Promise<T> } | undefined
  return () => {
    const now = clock.now()
    if (last === undefined || Math.abs(now - last.at) >= interval) last = { at: now, result: load() }
    return last.result
  }
}
