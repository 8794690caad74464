// The limits of --silences.max-silences and --silences.max-silence-size-bytes, with Alertmanager's messages, and the
// limit of the memory.

import type { Silence } from '../../model/silence.ts'
import type { Duration } from '../../model/time/instant.ts'
import type { SilenceRefusal } from './silence-change.ts'
import { silenceSize } from './silence-size.ts'

/** Limits for silences. Zero or less means no limit. */
export interface SilenceLimits {
  /** The maximum number of silences, including expired ones. */
  readonly maxSilences: number
  /** The maximum size of a silence in bytes, as silence-size.ts calculates it. */
  readonly maxSilenceSizeBytes: number
}

/** Keeps count of the memory that silences take. */
export interface SilenceMeter {
  /** See `RowMeter.count`. */
  count(silence: Silence | undefined, previous: Silence | undefined): void
  /** Returns why there is no room for a silence, which may replace `previous`. Undefined if there is. */
  refuses(silence: Silence, previous: Silence | undefined, countOfAuthor: () => number): string | undefined
}

/** Refuses a new silence if there is no room for it beside `count` others. */
export function checkCount(count: number, { maxSilences }: SilenceLimits): SilenceRefusal | undefined {
  if (maxSilences <= 0 || count < maxSilences) return undefined
  return invalid(`exceeded maximum number of silences: ${count} (limit: ${maxSilences})`)
}

/** Refuses a silence that is too large. */
export function checkSize(
  silence: Silence,
  { limits, retention }: { readonly limits: SilenceLimits; readonly retention: Duration },
): SilenceRefusal | undefined {
  if (limits.maxSilenceSizeBytes <= 0) return undefined
  const size = silenceSize(silence, retention)
  if (size <= limits.maxSilenceSizeBytes) return undefined
  return invalid(`silence exceeded maximum size: ${size} bytes (limit: ${limits.maxSilenceSizeBytes} bytes)`)
}

/** Returns the refusal with this message. */
export function invalid(message: string): SilenceRefusal {
  return { ok: false, code: 'invalid', message }
}
