// Decodes stored records with schemas, and has those of the fields that many records share.

import * as v from 'valibot'
import { type Instant, isInstant } from '../../model/time/instant.ts'

export const storedInstant = v.custom<Instant>(isInstant)

/** An instant that may be missing. Any other value counts as missing, so that the rest of the record is kept. */
export const storedInstantOrNone = v.fallback(v.undefinedable(storedInstant), () => undefined)

/** Returns a `decode` function, which returns undefined for a value of another form. */
export function decoderOf<T>(schema: v.GenericSchema<unknown, T>): (json: unknown) => T | undefined {
  return (json) => {
    const result = v.safeParse(schema, json)
    return result.success ? result.output : undefined
  }
}
