// Remembers what this tab has written. Lists and toasts lag behind the user's own changes, so the next click often
// names a version that the user has just replaced. That is no conflict with a colleague.

import type { WireSilence } from '../../api/v2/schema.ts'

export class OwnWrites {
  /** What each version of a silence has become. */
  readonly #next = new Map<string, WireSilence>()
  /** The last pending task for each id. */
  readonly #pending = new Map<string, Promise<unknown>>()

  /** Notes that a write of this tab has turned one version into another. */
  record(before: WireSilence, after: WireSilence): void {
    if (keyOf(before) !== keyOf(after)) this.#next.set(keyOf(before), after)
  }

  /**
   * Runs `task` when the earlier tasks for the silence have ended. It gets the version that the user has seen, or what
   * this tab has made of it since.
   */
  inTurn<Result>(seen: WireSilence, task: (current: WireSilence) => Promise<Result>): Promise<Result> {
    const run = (): Promise<Result> => task(this.#latest(seen))
    const result = (this.#pending.get(seen.id) ?? Promise.resolve()).then(run, run)
    this.#pending.set(seen.id, result)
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
