// Fields that the ways to authenticate share: files with secrets, and the URLs of identity providers.

import { readTextFileSync } from '../../../platform/read-text-file.ts'
import { checked } from '../../../platform/schema/field.ts'
import { masked, parsedText, text } from '../../../platform/schema/fields/text-fields.ts'
import { Secret } from '../../../platform/schema/secret.ts'

/**
 * A file with a secret. It is read with the configuration, so a wrong path is reported at the start and not at the
 * first login.
 */
export const secretFile = masked(
  parsedText<{ readonly path: string; readonly content: Secret } | undefined>({
    format: 'file',
    zero: undefined,
    parse(given, context, node) {
      const path = context.resolvePath(given, node)
      try {
        return { path, content: new Secret(readTextFileSync(path).trim()) }
      } catch (error) {
        // The message leaves out the path, which may be the secret itself, written at the wrong key.
        throw new Error(`cannot read the file with the secret: ${(error as NodeJS.ErrnoException).code}`)
      }
    },
    print: (file) => file?.path ?? '',
    isZero: (file) => file === undefined,
    hint: 'Check the path, which is relative to this file, and its permissions.',
  }),
)

/** Whether no one on the network can read or forge the traffic with a URL. */
export function isSecureUrl(text: string): boolean {
  const url = URL.parse(text)
  if (url === null || url.username !== '' || url.password !== '') return false
  const isLoopback = /^(?:localhost|127(?:\.\d+){3}|\[::1\])$/.test(url.hostname)
  return url.protocol === 'https:' || (url.protocol === 'http:' && isLoopback)
}

/**
 * The URL of a service whose responses decide who a client is. It stays as written, because issuers are compared as
 * texts.
 */
export const providerUrl = checked(masked(text), (url) =>
  isSecureUrl(url)
    ? undefined
    : [
        'this is not an https URL without credentials',
        'Use the format https://host/path. Only localhost may use http.',
      ],
)
