// Schemas of the fields that many stored records have.

import * as v from 'valibot'
import { type Instant, isInstant } from '../../model/time/instant.ts'

export const storedInstant = v.custom<Instant>(isInstant)

/** An instant that may be missing. Any other value counts as missing, so that the rest of the record is kept. */
export const storedInstantOrNone = v.fallback(v.undefinedable(storedInstant), () => undefined)
