// Remembers what this tab has written. Lists and toasts lag behind the user's own changes, so the next click often
// names a version that the user has just replaced. That is no conflict with a colleague.

import type { WireSilence } from '../../api/v2/schema.ts'
import { type Duration, second } from '../../model/time/instant.ts'
import type { PageClock } from '../page-clock.ts'

/** A request that hangs must not keep the user from expiring its silence. */
const maxWait: Duration = 10 * second

export class OwnWrites {
  /** What each version of a silence has become. */
  readonly #next = new Map<string, WireSilence>()
  /** The last pending task for each id. */
  readonly #pending = new Map<string, Promise<unknown>>()
  readonly #clock: Pick<PageClock, 'after'>

  constructor(clock: Pick<PageClock, 'after'>) {
    this.#clock = clock
  }

  /** Notes that a write of this tab has turned one version into another. */
  record(before: WireSilence, after: WireSilence): void {
    if (keyOf(before) !== keyOf(after)) this.#next.set(keyOf(before), after)
  }

  /**
   * Runs `task` when the earlier tasks for the silence have ended. It gets the version that the user has seen, or what
   * this tab has made of it since.
   */
  inTurn<Result>(seen: WireSilence, task: (current: WireSilence) => Promise<Result>): Promise<Result> {
    const { promise, resolve: release } = Promise.withResolvers<void>()
    const result = (this.#pending.get(seen.id) ?? Promise.resolve()).then(() => {
      const cancel = this.#clock.after(maxWait, release)
      return task(this.#latest(seen)).finally(() => {
        cancel()
        release()
      })
    })
    this.#pending.set(seen.id, promise)
    return result
  }

  #latest(seen: WireSilence): WireSilence {
    // A set also visits what is added during the loop, and visits nothing twice.
    const versions = new Set([seen])
    for (const version of versions) versions.add(this.#next.get(keyOf(version)) ?? version)
    return [...versions].at(-1) ?? seen
  }
}

function keyOf({ id, updatedAt }: WireSilence): string {
  return `${id} ${updatedAt}`
}
