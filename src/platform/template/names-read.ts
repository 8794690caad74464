// Finds the labels and annotations that a template reads, without rendering it. The function is pure.

import { kvType } from './data-types.ts'
import { defaultTemplates } from './defaults/default-templates.ts'
import type { Site, Tree } from './syntax/tree.ts'
import { TemplateError } from './template-error.ts'
import type { TemplateSet } from './template-set.ts'

/** A field of the data with labels or annotations, and a name in it: `.CommonLabels.team`. */
export interface NameRead {
  readonly field: string
  readonly name: string
}

const maps = /^(?:(?:Common|Group)?Labels|(?:Common)?Annotations)$/

/**
 * Also follows the calls of named templates. What the default templates read is optional, and left out. An invalid text
 * reads nothing.
 */
export function namesRead(text: string, templates: TemplateSet): readonly NameRead[] {
  const found = new Map<string, NameRead>()
  const visited = new Set<Tree | undefined>()
  try {
    const { tree, lookup } = templates.parseText(text)
    // The loop also visits the trees that it adds.
    for (const each of visited.add(tree)) {
      const isDefault = defaultTemplates.some(({ text }) => text === each?.source)
      for (const node of nodesIn(each?.body)) {
        if (node.kind === 'include') visited.add(lookup(node.name))
        const [field = '', name = ''] = pathOf(node).slice(-2)
        if (!isDefault && maps.test(field) && name !== '' && !kvType.methods?.has(name))
          found.set(`${field}.${name}`, { field, name })
      }
    }
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error
  }
  return [...found.values()]
}

/** Yields the nodes in the order of the text. Recursion could exhaust the stack for a deeply nested template. */
function* nodesIn(body: unknown): Generator<Site> {
  for (const pending = [body]; pending.length > 0;) {
    const value = pending.pop()
    if (typeof value !== 'object' || value === null) continue
    if ('kind' in value) yield value as Site // The caller ignores anything else that has a kind.
    for (const inner of Object.values(value).reverse()) pending.push(inner)
  }
}

/** Returns `['Labels', 'job']` for `.Labels.job` and for `index .Labels "job"`. */
function pathOf(node: Site | undefined): readonly string[] {
  if (node?.kind === 'path') return node.names
  if (node?.kind !== 'stage' || node.head.kind !== 'function' || node.head.name !== 'index') return []
  const [map, key] = node.args
  return key?.kind === 'constant' && typeof key.value === 'string' ? [...pathOf(map), key.value] : []
}
