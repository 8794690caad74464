// Decodes and parses the response bodies of vendors. A body may contain anything, so callers check the type of every
// member before they use it.

import { legacyHookDecode, normalizeEncoding } from '@exodus/bytes/encoding.js'
import { isJsonObject, type JsonObject } from '../../../formats/go/json-object.ts'

/** Returns the text of a body, as a browser does: by its byte order mark, by its declared charset, or as UTF-8. */
export function decodeBody(bytes: Buffer, contentType = ''): string {
  const charset = /charset="?([\w-]+)/i.exec(contentType)?.[1] ?? ''
  return legacyHookDecode(bytes, normalizeEncoding(charset) ?? 'utf-8')
}

/**
 * Parses a body as any JSON value, which may follow a byte order mark (RFC 8259, 8.1). Returns undefined if the body is
 * not JSON.
 */
export function parseResponseJson(body: string): unknown {
  try {
    return JSON.parse(body.replace(/^\ufeff/, ''))
  } catch {
    return undefined
  }
}

/** Parses a body as a JSON object. Returns undefined if the body is anything else. */
export function parseResponseObject(body: string): JsonObject | undefined {
  const value = parseResponseJson(body)
  return isJsonObject(value) ? value : undefined
}

/**
 * Like parseResponseObject, but `null` is an empty object, as it is for Alertmanager, which decodes it into a struct of
 * zero values.
 */
export function parseResponseStruct(body: string): JsonObject | undefined {
  const value = parseResponseJson(body)
  return value === null ? {} : isJsonObject(value) ? value : undefined
}
