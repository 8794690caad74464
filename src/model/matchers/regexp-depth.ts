// re2js refuses deeply nested groups, which Go accepts. A silence from an Alertmanager or an older Tocsin may have
// them.

/** The limit of re2js is 250, and a matcher puts one more group around its pattern. */
export const maxGroupDepth = 249

/** Whether a valid pattern has more than `maxGroupDepth` groups inside each other. Does not parse it, which is slow. */
export function nestsTooDeeply(source: string): boolean {
  if (source.length <= 2 * maxGroupDepth) return false
  let depth = 0
  let isInClass = false
  for (const [token] of source.matchAll(/\\Q.*?(?:\\E|$)|\\.|[[\]()]/gs)) {
    if (token === '[' || token === ']') isInClass = token === '['
    if (isInClass) continue
    if (token === ')') depth--
    if (token === '(' && ++depth > maxGroupDepth) return true
  }
  return false
}
