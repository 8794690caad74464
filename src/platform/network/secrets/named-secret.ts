// A secret that may also be an ordinary word or number, such as `disk` in `key: disk`. It is found only after the name
// of its field, so that "the disk is full" stays readable.

import { Secret } from '../../schema/secret.ts'
import { inAnyEncoding } from './secret-pattern.ts'

/** A plain object, so that it can be copied to another thread with the rest of a configuration. */
export interface NamedSecret {
  readonly fieldName: string
  readonly secret: Secret
}

/** Whether a part of a configuration is a NamedSecret. */
export function isNamedSecret(value: object): value is NamedSecret {
  return 'fieldName' in value && 'secret' in value && value.secret instanceof Secret
}

/**
 * Returns an expression for the secret in `key=disk`, `"key": "disk"`, `<key>disk`, `"key": ["cpu", "disk"]` and the
 * like, in all usual encodings. It matches only the secret. All repetitions are bounded, so that a hostile response
 * cannot make the search slow.
 */
export function namedSecretPattern({ fieldName, secret }: NamedSecret): RegExp {
  const signs = `(?:${Array.from('"\':=> \t\n', inAnyEncoding).join('|')}){0,40}`
  const earlierItems = `${inAnyEncoding('[')}(?:[^\\]]{0,300}${inAnyEncoding(',')})?`
  // An escape before the name, such as `%22` or `\n`, ends in a letter or a digit too.
  const startOfName = String.raw`(?<![\w-](?<!%\w\w|%25\w\w|\\[nrt]|\\u\w{4}))`
  const before = `${startOfName}${inAnyEncoding(fieldName)}(?![a-z0-9])${signs}(?:${earlierItems}${signs})?`
  const value = `${inAnyEncoding(secret.reveal())}(?![a-z0-9])`
  // Looking back is slower, so it happens only where the value is.
  return new RegExp(`(?=${value})(?<=${before})${value}`, 'giu')
}
