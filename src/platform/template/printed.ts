// Converts the result of a template action, `{{ … }}`, to text.

import { sprint } from '../../formats/go/format/printf.ts'
import { dereference } from '../../formats/go/value/inspect-value.ts'
import { Pointer, type Value } from '../../formats/go/value/value.ts'

/** Returns the output of `{{ . }}` for a value. */
export function printed(value: Value): string {
  if (typeof value === 'string') return value
  const found = value instanceof Pointer ? dereference(value).value : value
  return found === undefined ? '<no value>' : sprint([found])
}
