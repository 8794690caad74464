// Fields that refuse a value that says nothing. In a test, an absent key means "any" or a default, so such a value
// would check less than its author thinks.

import { checked, type Field } from '../../../platform/schema/field.ts'

/** Refuses a null. */
export function stated<T>(field: Field<T>): Field<T> {
  const hint = "Write a value, or remove it. The text null needs quotes, as does any text with a # or a comma: 'null'."
  return { ...field, nullProblem: ['a value is missing here', hint] }
}

/**
 * Refuses a null, and the zero value of the field, such as '', [] or 0s.
 * @param hint what to write instead of the zero value
 */
export function nonEmpty<T>(field: Field<T>, hint = 'Write a value, or remove it.'): Field<T> {
  return stated(
    checked(field, (value) => (field.isZero(value) ? ['this is empty, and would be ignored', hint] : undefined)),
  )
}
