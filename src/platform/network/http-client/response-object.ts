// Parses the response bodies of vendors. A body may contain anything, so callers check the type of every member before
// they use it.

import { isJsonObject, type JsonObject } from '../../../formats/go/json-object.ts'

/** Parses a body as a JSON object. Returns undefined if the body is anything else. */
export function parseResponseObject(body: string): JsonObject | undefined {
  try {
    const value: unknown = JSON.parse(body)
    return isJsonObject(value) ? value : undefined
  } catch {
    return undefined
  }
}
