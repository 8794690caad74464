// Validates values by the subset of JSON Schema that config/alertmanager.schema.json uses.

interface Schema {
  readonly $ref?: string
  readonly type?: readonly string[]
  readonly enum?: readonly unknown[]
  readonly anyOf?: readonly Schema[]
  readonly allOf?: readonly Schema[]
  readonly items?: Schema
  readonly properties?: Readonly<Record<string, Schema>>
  readonly additionalProperties?: boolean | Schema
  readonly minimum?: number
}

export class JsonSchemaValidator {
  readonly #root: Schema & { readonly definitions: Readonly<Record<string, Schema>> }

  constructor(text: string) {
    this.#root = JSON.parse(text)
  }

  /** Returns the errors of a value, each with its path. */
  validate(value: unknown): readonly string[] {
    return this.#validate(value, this.#root, '$')
  }

  #validate(value: unknown, schema: Schema, path: string): readonly string[] {
    if (schema.$ref !== undefined) return this.#validate(value, this.#definition(schema.$ref), path)
    if (schema.anyOf?.every((each) => this.#validate(value, each, path).length > 0))
      return [`${path}: matches none of anyOf`]
    if (schema.enum?.includes(value) === false) return [`${path}: ${String(value)} is not in the enum`]
    if (schema.type?.includes(typeOf(value)) === false) return [`${path}: is a ${typeOf(value)}`]
    const inside = (schema.allOf ?? []).flatMap((each) => this.#validate(value, each, path))
    if (typeof value === 'number' && value < (schema.minimum ?? value)) return [...inside, `${path}: is too small`]
    if (typeof value !== 'object' || value === null) return inside
    if (Array.isArray(value))
      return [...inside, ...value.flatMap((item, i) => this.#validate(item, schema.items ?? {}, `${path}[${i}]`))]
    const members = Object.entries(value).flatMap(([key, item]) => {
      const more = schema.properties?.[key] ?? schema.additionalProperties ?? {}
      if (more === false) return [`${path}: ${key} is unknown`]
      return more === true ? [] : this.#validate(item, more, `${path}.${key}`)
    })
    return [...inside, ...members]
  }

  #definition(ref: string): Schema {
    const found = this.#root.definitions[ref.replace('#/definitions/', '')]
    if (found === undefined) throw new Error(`there is no definition for ${ref}`)
    return found
  }
}

function typeOf(value: unknown): string {
  if (value === null) return 'null'
  if (Array.isArray(value)) return 'array'
  return typeof value === 'bigint' ? 'number' : typeof value
}
