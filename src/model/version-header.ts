// The header in which a write names the version that it is based on, so that the server can refuse to overwrite a
// change that the user has not seen. The version is the `updatedAt` of the JSON. It is no ETag, because proxies rewrite
// those, and no field of the body, because other clients post `updatedAt` back unasked.

import type { Instant } from './time/instant.ts'

export const versionHeader = 'x-tocsin-based-on'

/** The status with which the server refuses a write that is based on an outdated version. */
export const outdatedStatus = 412

/** Returns the version that a request names. Undefined if it names none, and NaN if the header is not a time. */
export function readVersionHeader(value: string | readonly string[] | undefined): Instant | undefined {
  return value === undefined ? undefined : Date.parse(String(value))
}
