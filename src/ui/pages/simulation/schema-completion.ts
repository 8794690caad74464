// Completes the keys and values of a configuration by its JSON schema.

import type { Completion } from '@codemirror/autocomplete'
import { yamlLanguage } from '@codemirror/lang-yaml'

/** The keywords that config/alertmanager.schema.json uses. */
export interface ConfigSchema {
  readonly $ref?: string
  readonly definitions?: Readonly<Record<string, ConfigSchema>>
  readonly description?: string
  readonly type?: string | readonly string[]
  readonly enum?: readonly unknown[]
  readonly properties?: Readonly<Record<string, ConfigSchema>>
  readonly additionalProperties?: ConfigSchema | boolean
  readonly items?: ConfigSchema
  readonly allOf?: readonly ConfigSchema[]
  readonly anyOf?: readonly ConfigSchema[]
}

/** Returns the keys or values that may follow a text. */
export function completionsAfter(text: string, root: ConfigSchema): readonly Completion[] {
  const line = text.slice(text.lastIndexOf('\n') + 1)
  const isValue = /\w: +$/.test(line)
  if (!isValue && !/^[ -]*$|[{,] *$/.test(line)) return []
  // The parser only finds the mapping that a key belongs to if the key is complete.
  const path = isValue ? keysAround(`${text}x`, text.length) : keysAround(`${text}x: x`, text.length)
  if (!isValue && path.pop() !== 'x') return []
  let schemas = alternatives(root, root)
  for (const key of path)
    schemas = schemas.flatMap(({ properties, additionalProperties }) =>
      alternatives(properties?.[key] ?? additionalProperties, root),
    )
  if (isValue) return valuesOf(schemas).map((label) => ({ label }))
  return schemas
    .flatMap(({ properties = {} }) => Object.entries(properties))
    .map(([label, { description }]) => ({ label, apply: `${label}: `, ...(description && { info: description }) }))
}

/** Returns the keys of the entries that contain a position, from the outermost to the innermost. */
function keysAround(text: string, position: number): string[] {
  const keys: string[] = []
  const cursor = yamlLanguage.parser.parse(text).cursorAt(position, 1)
  do {
    const key = cursor.name === 'Pair' ? cursor.node.getChild('Key') : null
    if (key !== null) keys.unshift(text.slice(key.from, key.to))
  } while (cursor.parent())
  return keys
}

/** Returns a schema and those that it refers to. A list stands for its items. */
function alternatives(schema: ConfigSchema | boolean | undefined, root: ConfigSchema): readonly ConfigSchema[] {
  if (typeof schema !== 'object') return []
  const { $ref = '', items, allOf = [], anyOf = [] } = schema
  const referred = root.definitions?.[$ref.replace('#/definitions/', '')]
  return [schema, ...[referred, items, ...allOf, ...anyOf].flatMap((each) => alternatives(each, root))]
}

function valuesOf(schemas: readonly ConfigSchema[]): readonly string[] {
  // A text may be written as a boolean, too.
  if (schemas.some(({ type }) => type?.includes('boolean') && !type.includes('string'))) return ['true', 'false']
  return schemas.flatMap((schema) => schema.enum ?? []).filter((value) => typeof value === 'string')
}
