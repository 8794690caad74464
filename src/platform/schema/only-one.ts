// Checks keys that exclude each other, such as a secret and the file that contains it.

import { camelCase } from './fields/object.ts'

/** Counts the values that the configuration has set. */
export function countSet(...values: readonly unknown[]): number {
  return values.filter((value) => value !== undefined && value !== '' && value !== false).length
}

/** Reports the second of `keys` if more than one of them is set in the decoded object `value`. */
export function checkOnlyOne<Key extends string>(
  value: object,
  keys: readonly [Key, Key, ...Key[]],
  report: (key: NoInfer<Key>, message: string, hint: string) => void,
  hint = keys.length === 2 ? 'Remove one of the two.' : 'Remove the others.',
): void {
  if (countSet(...keys.map((key) => Reflect.get(value, camelCase(key)))) > 1)
    report(keys[1], `only one of ${keys.slice(0, -1).join(', ')} and ${keys.at(-1)} can be set`, hint)
}
