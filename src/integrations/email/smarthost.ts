// The schema field for the address of a mail server.

import { type HostPort, joinHostPort, splitHostPort } from '../../formats/go/host-port.ts'
import type { Field } from '../../platform/schema/field.ts'
import { masked, parsedText } from '../../platform/schema/fields/text-fields.ts'

/**
 * The value is undefined if the key is absent or ''. IPv6 addresses need brackets, as in `[::1]:25`. Error messages do
 * not quote the value, because some people write `user:password@` before the host.
 */
export const smarthost: Field<HostPort | undefined> = masked(
  parsedText<HostPort | undefined>({
    format: 'host-port',
    zero: undefined,
    parse: (text) => (text === '' ? undefined : splitHostPort(text)),
    print: (value) => (value === undefined ? '' : joinHostPort(value)),
    isZero: (value) => value === undefined,
    hint: 'Write host:port, such as mail.example.org:587 or [::1]:25.',
  }),
)
