// Finds the receiver or the integration in which each template is written.

import type { DecodeContext } from '../../../platform/schema/decode-context.ts'
import type { ScalarNode } from '../../../platform/schema/yaml/yaml-node.ts'

/**
 * Returns for each template the first of `owners` whose part of the file contains it. With aliases, there may be
 * several, or none.
 */
export function templateOwners<T extends object>(
  owners: readonly T[],
  context: DecodeContext,
): ReadonlyMap<ScalarNode, T> {
  const nodes = [...new Set(context.templates)].sort((a, b) => a.range.start - b.range.start)
  const found = new Map<ScalarNode, T>()
  for (const owner of owners) {
    const { start = 0, end = 0 } = context.rangeOf(owner) ?? {}
    for (let index = countBefore(nodes, start); ; index++) {
      const node = nodes[index]
      if (node === undefined || node.range.start >= end) break
      if (node.range.end <= end && !found.has(node)) found.set(node, owner)
    }
  }
  return found
}

/** Counts the sorted nodes that begin before a position, by a binary search. */
function countBefore(nodes: readonly ScalarNode[], position: number): number {
  let low = 0
  let high = nodes.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((nodes[middle] as ScalarNode).range.start < position) low = middle + 1
    else high = middle
  }
  return low
}
