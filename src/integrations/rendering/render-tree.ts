// Renders every template in a tree of configured values, like template.DeepCopyWithTemplate in Alertmanager 0.34.

import type { JsonValue } from '../../formats/go/json.ts'
import { parseRenderedValue } from './rendered-value.ts'

/**
 * Renders all strings in `value`, including keys. Each rendered value is then parsed as YAML: "42" becomes a number, and
 * "[a]" becomes a list. Strings inside such a list are neither rendered nor parsed again.
 */
export function renderTree(value: JsonValue, render: (text: string) => string): JsonValue {
  if (typeof value === 'string') return parseUnlessText(render(value))
  if (value === null || typeof value !== 'object') return value
  if (isList(value)) return value.map((item) => renderTree(item, render))
  const object: Record<string, JsonValue> = Object.create(null)
  for (const [key, item] of Object.entries(value)) object[render(key)] = renderTree(item, render)
  return object
}

function parseUnlessText(text: string): JsonValue {
  const parsed = parseRenderedValue(text)
  return parsed === undefined || typeof parsed.value === 'string' ? text : parsed.value
}

// When Array.isArray returns false, TypeScript does not exclude readonly arrays from the type of `value`. This function does.
function isList(value: object): value is readonly JsonValue[] {
  return Array.isArray(value)
}
