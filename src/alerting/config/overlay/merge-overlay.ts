// Adds the keys of an overlay to the YAML of the main file before that is decoded, so that every check sees them as if
// they were written there. Each node keeps its position. The entries of `routes` are applied later, because they select
// by decoded matchers: see apply-route-entries.ts.

import type { Diagnostics } from '../../../platform/schema/diagnostics.ts'
import type { Field, Members } from '../../../platform/schema/field.ts'
import {
  type ContentNode,
  isMergeKey,
  type MappingEntry,
  type MappingNode,
  type YamlNode,
} from '../../../platform/schema/yaml/yaml-node.ts'
import { isNull } from '../../../platform/schema/yaml/yaml-scalar.ts'
import { reportSetTwice, reportUnused, unknownReceiver } from './overlay-problems.ts'
import { extensions, intervalKeys } from './overlay-schema.ts'

interface Merging {
  readonly diagnostics: Diagnostics
  /** The name of the receiver that the nodes are in, or ''. */
  readonly receiver: string
}

/**
 * Returns the root of the main file with the keys of the overlay. Changes no node, because aliases may share it.
 * Reports entries that select nothing, and keys that are set twice. Nodes of the wrong kind are left to the decoding of
 * their file.
 */
export function mergeOverlay(main: YamlNode, overlay: YamlNode, diagnostics: Diagnostics): YamlNode {
  if (main.kind !== 'mapping') return main
  const merged = mergeMapping(main, overlay, extensions.file, { diagnostics, receiver: '' })
  const receivers = entryAt(merged, 'receivers')
  const list = receivers && contentOf(receivers.value)
  if (receivers === undefined || list?.kind !== 'sequence') return merged
  const items = [...list.items]
  const names = items.map((item) => nameOf(item)?.text ?? '')
  for (const entry of itemsOf(entryAt(overlay, 'receivers')?.value)) {
    const name = nameOf(entry)
    if (name === undefined || name.text === '') continue
    const index = names.indexOf(name.text)
    const receiver = items[index] && contentOf(items[index])
    if (receiver?.kind === 'mapping')
      items[index] = mergeMapping(receiver, entry, extensions.receiver, { diagnostics, receiver: name.text })
    // A main file cannot define a rota, so it need not have the name of one either.
    else if (entryAt(entry, 'rota') !== undefined) items.push(entry)
    else reportUnused({ ...unknownReceiver(name.text, names), range: name.range }, name.text, diagnostics)
  }
  return withEntry(merged, { key: receivers.key, value: { ...list, items } })
}

function mergeMapping(base: MappingNode, added: YamlNode, members: Members, merging: Merging): MappingNode {
  let result = base
  for (const [key, { field, isExtension }] of Object.entries(members)) {
    const entry = entryAt(added, key)
    if (entry === undefined) continue
    const other = entryAt(base, key)
    if (!isExtension) {
      const value = mergeValue(other?.value, entry, field, merging)
      if (value !== undefined) result = withEntry(result, { key: (other ?? entry).key, value })
    } else if (other === undefined) result = withEntry(result, entry)
    else if (intervalKeys.includes(key))
      result = withEntry(result, { ...other, value: joinLists(other.value, entry.value) })
    else reportSetTwice(key, { at: entry.key, other: other.key }, merging.diagnostics)
  }
  return result
}

/** Merges an object, or a list of objects by position. Returns undefined if there is nothing to change. */
function mergeValue(
  base: YamlNode | undefined,
  added: MappingEntry,
  { shape }: Field<unknown>,
  merging: Merging,
): YamlNode | undefined {
  const content = base && contentOf(base)
  if (shape.type === 'object') {
    const isAbsent = content === undefined || isNull(content)
    const mapping = isAbsent ? ({ kind: 'mapping', range: added.value.range, entries: [] } as const) : content
    if (mapping.kind !== 'mapping') return undefined
    const merged = mergeMapping(mapping, added.value, shape.members, merging)
    return merged === mapping ? undefined : merged
  }
  if (shape.type !== 'list') return undefined
  const own = itemsOf(base)
  const entries = itemsOf(added.value)
  const surplus = entries[own.length]
  if (surplus !== undefined) {
    const message = `the main file has no entry ${own.length + 1} in this list`
    const hint =
      'Entries are matched by position, and the overlay cannot add any. Define the entry in the main file, or remove it here.'
    reportUnused({ range: surplus.range, message, hint }, merging.receiver, merging.diagnostics)
  }
  if (content?.kind !== 'sequence') return undefined
  const items = own.map((item, i) => {
    const value = entries[i]
    return (value && mergeValue(item, { ...added, value }, shape.item, merging)) ?? item
  })
  return { ...content, items }
}

function joinLists(base: YamlNode, added: YamlNode): YamlNode {
  const list = contentOf(base)
  if (isNull(list)) return added
  return list.kind === 'sequence' ? { ...list, items: [...list.items, ...itemsOf(added)] } : base
}

/** Puts an entry last, where it overrides those of merged mappings. */
function withEntry(mapping: MappingNode, entry: MappingEntry): MappingNode {
  return { ...mapping, entries: [...mapping.entries.filter(({ key }) => key !== entry.key), entry] }
}

/** Finds the entry that counts for a key, also in mappings that are merged with `<<`. */
function entryAt(node: YamlNode, name: string, seen = new Set<YamlNode>()): MappingEntry | undefined {
  const mapping = contentOf(node)
  if (mapping.kind !== 'mapping' || seen.has(mapping)) return undefined
  seen.add(mapping)
  for (const entry of mapping.entries.toReversed()) {
    const key = contentOf(entry.key)
    if (key.kind === 'scalar' && key.text === name) return entry
    if (!isMergeKey(key)) continue
    for (const merged of [entry.value, ...itemsOf(entry.value)]) {
      const found = entryAt(merged, name, seen)
      if (found !== undefined) return found
    }
  }
  return undefined
}

function nameOf(receiver: YamlNode) {
  const entry = entryAt(receiver, 'name')
  const name = entry && contentOf(entry.value)
  return name?.kind === 'scalar' && !isNull(name) ? name : undefined
}

function itemsOf(node: YamlNode | undefined): readonly YamlNode[] {
  const content = node && contentOf(node)
  return content?.kind === 'sequence' ? content.items : []
}

function contentOf(node: YamlNode): ContentNode {
  return node.kind === 'alias' ? contentOf(node.target) : node
}
