// The ids of the history's entries, as clients see them. Each instance numbers its own entries, and behind a load
// balancer a client reaches any of them. So the leading digits of an id say which instance has the entry. They are 0
// for an instance that cannot be in a cluster.

/** The digits of an id that count the entries. With those of the instance, an id stays below 2^53. */
const entriesPerInstance = 1e11
const instances = 90_000

/**
 * Returns the number from which an instance counts its ids.
 * @param digest an integer that identifies the instance, and survives a restart
 */
export function idBaseFor(digest: number): number {
  return (1 + (digest % instances)) * entriesPerInstance
}

/** Returns the number from which the instance that has an entry counts its ids. */
export function idBaseOf(id: number): number {
  return id - numberOf(id)
}

/** Returns the number of an entry in the history of its instance. */
export function numberOf(id: number): number {
  return id % entriesPerInstance
}
