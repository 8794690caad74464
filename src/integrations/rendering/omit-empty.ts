// Implements Go's `omitempty` for JSON objects.

import type { JsonValue } from '../../formats/go/json.ts'

/**
 * Returns `members` without those that are undefined, '', or an empty list or object.
 * @param always names of members that are kept even if they are empty.
 */
export function omitEmpty(
  members: Readonly<Record<string, JsonValue | undefined>>,
  always: readonly string[] = [],
): Record<string, JsonValue> {
  const remaining: Record<string, JsonValue> = {}
  for (const [name, value] of Object.entries(members)) {
    if (value !== undefined && (always.includes(name) || !isEmpty(value))) remaining[name] = value
  }
  return remaining
}

function isEmpty(value: JsonValue): boolean {
  if (value === '') return true
  return typeof value === 'object' && value !== null && Object.keys(value).length === 0
}
