// Prepares a value for printing: sorts the keys of maps, and decides which collections are in flow style (`[a, b]`).

import { compareMapKeys } from './key-order.ts'
import type { StructEntry, YamlValue } from './yaml-value.ts'

/** A value whose parts can be printed independently. All that is inside a flow collection is in flow style too. */
export type Layout =
  | Extract<YamlValue, { kind: 'text' | 'literal' }>
  | { readonly kind: 'list'; readonly flow: boolean; readonly items: readonly Layout[] }
  | { readonly kind: 'mapping'; readonly flow: boolean; readonly pairs: readonly Pair[] }

/** An entry of a struct or a map. */
export interface Pair {
  readonly key: Layout
  readonly value: Layout
  /** True for a key that only Tocsin has. */
  readonly isExtension?: boolean
}

/**
 * Returns the layout of a document. As in Alertmanager, a struct entry's `flow` applies to the next collection, unless
 * another struct entry comes first. So a time interval that ends in `location: UTC` puts the next interval in braces.
 */
export function layoutOf(root: YamlValue): Layout {
  let isFlowRequested = false

  function visit(value: YamlValue): Layout {
    if (value.kind === 'text' || value.kind === 'literal') return value
    const flow = isFlowRequested
    isFlowRequested = false
    if (value.kind === 'list') {
      return { kind: 'list', flow: flow || value.items.length === 0, items: value.items.map(visit) }
    }
    const pairs: readonly Pair[] =
      value.kind === 'struct'
        ? value.entries.map(visitStructEntry)
        : value.entries
            .toSorted((a, b) => compareMapKeys(a.key, b.key))
            .map((entry) => ({ key: visit(entry.key), value: visit(entry.value) }))
    // Extensions become comments, which need lines of their own.
    const hasComments = pairs.some(({ isExtension }) => isExtension)
    return { kind: 'mapping', flow: (flow && !hasComments) || pairs.length === 0, pairs }
  }

  function visitStructEntry({ key, value, flow, isExtension }: StructEntry): Pair {
    if (isExtension) return { key: { kind: 'text', text: key }, value: layoutOf(value), isExtension }
    isFlowRequested = flow
    return { key: { kind: 'text', text: key }, value: visit(value) }
  }

  return visit(root)
}
