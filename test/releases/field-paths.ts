// Flattens JSON values and JSON schemas to one line for each field, such as `.groups[].id: string`.

/** Returns the path and the type of everything in a value. */
export function pathsInValue(value: unknown, path = ''): readonly string[] {
  if (Array.isArray(value)) return [`${path}: array`, ...value.flatMap((item) => pathsInValue(item, `${path}[]`))]
  if (value === null) return []
  if (typeof value !== 'object') return [`${path}: ${typeof value}`]
  return [`${path}: object`, ...Object.entries(value).flatMap(([key, item]) => pathsInValue(item, `${path}.${key}`))]
}

/** The keywords of JSON Schema that say which fields and values there are. */
export interface Schema {
  readonly $ref?: string
  readonly type?: string | readonly string[]
  readonly const?: unknown
  readonly enum?: readonly unknown[]
  readonly anyOf?: readonly Schema[]
  readonly oneOf?: readonly Schema[]
  readonly allOf?: readonly Schema[]
  readonly items?: Schema
  readonly required?: readonly string[]
  readonly properties?: Readonly<Record<string, Schema>>
  readonly patternProperties?: Readonly<Record<string, Schema>>
  readonly additionalProperties?: boolean | Schema
}

/**
 * What programs rely on. Those that read a `response` rely on its required fields, and those that write a `request` on
 * being allowed to omit the others. Of a YAML `file`, only keys and choices count, because YAML turns every scalar into
 * text.
 */
export type Use = 'response' | 'request' | 'file'

/**
 * Returns the paths of a schema with their types and choices.
 * @param document what `$ref` refers to
 */
export function pathsInSchema(root: Schema, { document, use }: { document: object; use: Use }): readonly string[] {
  const lines: string[] = []
  const visit = (schema: Schema, path: string, references: readonly string[]): void => {
    const { $ref, type = [], anyOf = [], oneOf = [], allOf = [], items, required = [], properties = {} } = schema
    if ($ref !== undefined && !references.includes($ref)) visit(resolve($ref, document), path, [...references, $ref])
    for (const part of [...anyOf, ...oneOf, ...allOf]) visit(part, path, references)
    const choices = schema.enum ?? ('const' in schema ? [schema.const] : [])
    for (const choice of choices) lines.push(`${path} = ${JSON.stringify(choice)}`)
    const types = [...[type].flat(), ...choices.map((choice) => typeof choice)]
    if (use !== 'file') for (const name of types) lines.push(`${path}: ${name === 'integer' ? 'number' : name}`)
    if (items !== undefined) visit(items, `${path}[]`, references)
    for (const [key, property] of Object.entries(properties)) {
      if (use === 'file') lines.push(`${path}.${key}`)
      else if (use === 'response' && required.includes(key)) lines.push(`${path}.${key} is always present`)
      else if (use === 'request' && !required.includes(key)) lines.push(`${path}.${key} may be omitted`)
      visit(property, `${path}.${key}`, references)
    }
    for (const entry of [schema.additionalProperties, ...Object.values(schema.patternProperties ?? {})]) {
      if (typeof entry === 'object') visit(entry, `${path}.*`, references)
    }
  }
  visit(root, '', [])
  return lines
}

function resolve(reference: string, document: object): Schema {
  let found = document
  for (const key of reference.split('/').slice(1)) found = Reflect.get(found, decodeURIComponent(key))
  return found
}
