// The entries in config/examples, with canaries as secrets, decoded by the integration's definition alone.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import type { IntegrationDefinition } from '../../../src/integrations/contract.ts'
import type { EntryConfig } from '../../../src/integrations/entry-members.ts'
import type { IntegrationConfig } from '../../../src/integrations/integration.ts'
import { DecodeContext } from '../../../src/platform/schema/decode-context.ts'
import type { Field, Members, Shape } from '../../../src/platform/schema/field.ts'
import { initialValues } from '../../../src/platform/schema/fields/object.ts'
import { httpClient } from '../../../src/platform/schema/http-client/http-client.ts'
import { SourceText } from '../../../src/platform/schema/source-text.ts'
import { readYaml } from '../../../src/platform/schema/yaml/yaml-reader.ts'

/** An entry of a receiver, as JSON. */
export type ExampleEntry = Readonly<Record<string, unknown>>

export interface DecodedExample {
  readonly entry: IntegrationConfig
  readonly problems: readonly { readonly line: number; readonly message: string }[]
}

/** All secrets of an example begin with this text. */
export const canary = 'canary'

export function exampleText(name: string): string {
  return readFileSync(join(import.meta.dirname, '../../../config/examples', `${name}.yml`), 'utf8')
}

/** The entry in an example. Canaries replace all secrets, and all files with secrets. */
export function exampleEntry(definition: IntegrationDefinition, text: string): ExampleEntry {
  const { receivers } = parse(text) as { readonly receivers: readonly Readonly<Record<string, ExampleEntry[]>>[] }
  const [entry] = receivers.flatMap((receiver) => receiver[definition.key] ?? [])
  if (entry === undefined) throw new Error(`the example of ${definition.name} has no ${definition.key}`)
  return withCanaries(entry, definition.config)
}

/** Decodes an entry, and completes it from an empty `global` section. */
export function decodeExample(definition: IntegrationDefinition, entry: ExampleEntry): DecodedExample {
  const text = JSON.stringify(entry, undefined, 1)
  const { root } = readYaml(text)
  if (root === undefined) throw new Error('an entry is never empty')
  const context = new DecodeContext({ source: new SourceText('example.yml', text), mode: 'fallback', directory: '/' })
  const decoded = context.decode(definition.config, root) as EntryConfig
  const httpConfig = initialValues(httpClient.members)
  const complete = 'httpConfig' in decoded ? { ...decoded, httpConfig: decoded.httpConfig ?? httpConfig } : decoded
  const globals = { ...initialValues(definition.globals), httpConfig }
  const report = (key: string | undefined, message: string) => context.reportAt(decoded, key, message, '')
  const config = definition.inherit?.(complete, globals, report, true) ?? complete
  const { sendResolved } = config
  return { entry: { name: definition.name, index: 0, sendResolved, config }, problems: context.diagnostics.problems }
}

/** The members of an object field, also if it is optional or lazy; none for other fields. */
export function membersOf(field: Field<unknown>): Members {
  const shape = unwrapShape(field)
  return shape.type === 'object' ? shape.members : {}
}

function withCanaries(entry: ExampleEntry, field: Field<unknown>): ExampleEntry {
  const members = membersOf(field)
  const changed: Record<string, unknown> = {}
  for (const [key, value] of Object.entries(entry)) {
    const name = key.replace(/_file$/, '')
    const shape = members[name] && unwrapShape(members[name].field)
    if (shape?.type === 'text' && shape.secret === true)
      changed[name] = shape.format === 'url' ? `https://vendor.example/${canary}-${name}` : `${canary}-${name}`
    else if (members[key] !== undefined && typeof value === 'object' && value !== null && !Array.isArray(value))
      changed[key] = withCanaries(value as ExampleEntry, members[key].field)
    else changed[key] = value
  }
  return changed
}

function unwrapShape({ shape }: Field<unknown>): Shape {
  if (shape.type === 'optional') return unwrapShape(shape.field)
  return shape.type === 'lazy' ? unwrapShape(shape.field()) : shape
}
