// Postpones a computation until its result is needed, as for the rows of a long list of which only a few are visible.

/** Returns a function that computes the result for each key once. */
export function cached<Key, Result extends NonNullable<unknown>>(compute: (key: Key) => Result): (key: Key) => Result {
  const results = new Map<Key, Result>()
  return (key) => {
    const result = results.get(key) ?? compute(key)
    results.set(key, result)
    return result
  }
}
