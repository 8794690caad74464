// Decodes and parses the response bodies of vendors. A body may contain anything, so callers check the type of every
// member before they use it.

import { isUtf8 } from 'node:buffer'
import { legacyHookDecode, normalizeEncoding } from '@exodus/bytes/encoding.js'
import { isJsonObject, type JsonObject } from '../../../formats/go/json-object.ts'

/**
 * Returns the text of a body. A byte order mark decides first. The declared charset counts only if the body is not
 * UTF-8, because many servers name a default whatever they send. A password that such a server quotes would otherwise
 * be garbled, and so escape redaction.
 */
export function decodeBody(bytes: Buffer, contentType = ''): string {
  // ASCII letters in UTF-16 are valid UTF-8 too, but have zero bytes.
  const charset = isUtf8(bytes) && !bytes.includes(0) ? '' : /charset="?([\w-]+)/i.exec(contentType)?.[1]
  return legacyHookDecode(bytes, normalizeEncoding(charset ?? '') ?? 'utf-8')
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
