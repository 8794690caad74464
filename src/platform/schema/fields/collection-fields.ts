// Fields for lists and maps.

import type { DecodeContext } from '../decode-context.ts'
import type { Field } from '../field.ts'
import { type ContentNode, isMergeKey, type MappingEntry, type MappingNode } from '../yaml/yaml-node.ts'
import { yamlList, yamlText } from '../yaml/yaml-value.ts'

/** A list. Undefined when absent or null, because for some keys, an empty list means something else. */
export function list<T>(item: Field<T>): Field<readonly T[] | undefined> {
  return {
    shape: { type: 'list', item },
    zero: undefined,
    decode(node, context) {
      if (node.kind === 'sequence') return node.items.map((child) => context.decode(item, child))
      context.diagnostics.reportKind(node, 'a list', { holdsNames: item.shape.type === 'text' && !item.shape.secret })
      return undefined
    },
    encode: (value) => yamlList((value ?? []).map((element) => item.encode(element))),
    isZero: (value) => value === undefined || value.length === 0,
  }
}

/** A list that is empty when absent or null. */
export function listOrEmpty<T>(item: Field<T>): Field<readonly T[]> {
  const field = list(item)
  return {
    ...field,
    zero: [],
    decode: (node, context) => field.decode(node, context) ?? [],
  }
}

interface MapOptions {
  /** Validates a key. Returns the problem and a hint, or undefined for a valid key. */
  readonly key?: (key: string, context: DecodeContext) => { message: string; hint: string } | undefined
}

/** A map with string keys, in the order of the file. Empty when absent or null. */
export function mapOf<T>(value: Field<T>, options: MapOptions = {}): Field<ReadonlyMap<string, T>> {
  return {
    shape: { type: 'map', value },
    zero: new Map(),
    decode(node, context) {
      const entries = new Map<string, T>()
      readEntries(node, context, (key, child, keyNode) => {
        const problem = options.key?.(key, context)
        if (problem !== undefined) context.diagnostics.report(keyNode, problem.message, problem.hint)
        entries.set(key, context.decode(value, child))
      })
      return entries
    },
    encode: (entries) => ({
      kind: 'map',
      entries: [...entries].map(([key, element]) => ({ key: yamlText(key), value: value.encode(element) })),
    }),
    isZero: (entries) => entries.size === 0,
    combine(earlier, later, repeated) {
      for (const key of later.keys()) if (earlier.has(key)) repeated(key)
      return new Map([...earlier, ...later])
    },
  }
}

/**
 * Calls `use` for each entry of a mapping and of the mappings merged into it. Reports a key that occurs twice, even if
 * one of the two is in a merged mapping. yaml.v2 does the same (setMapIndex).
 */
function readEntries(
  node: ContentNode,
  context: DecodeContext,
  use: (key: string, value: MappingEntry['value'], keyNode: MappingEntry['key']) => void,
): void {
  if (node.kind !== 'mapping') {
    context.diagnostics.reportKind(node, 'a mapping')
    return
  }
  const seen = new Set<string>()
  const read = (mapping: MappingNode): void => {
    for (const entry of mapping.entries) {
      if (isMergeKey(entry.key)) {
        context.merge(entry.value, read)
        continue
      }
      const key = context.keyText(entry.key)
      if (key === undefined) continue
      if (seen.has(key)) {
        context.diagnostics.mask(entry.value)
        context.diagnostics.report(entry.key, `"${key}" is set twice`, 'Remove one of the two.')
        continue
      }
      seen.add(key)
      use(key, entry.value, entry.key)
    }
  }
  read(node)
}
