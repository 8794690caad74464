// Writes protobuf messages (https://protobuf.dev/programming-guides/encoding/), the format in which Alertmanager stores
// and gossips its state. This module knows the wire format. Its callers know the numbers of the fields.
//
// The few messages are written by hand, which needs no generated code, and no runtime at the start.

/** Encodes a field with a number that is not negative. */
export function numberField(field: number, value: number | bigint): Buffer {
  return Buffer.concat([varint(field * 8), varint(value)])
}

/** Encodes a field with a floating point number. */
export function doubleField(field: number, value: number): Buffer {
  const encoded = Buffer.alloc(8)
  encoded.writeDoubleLE(value)
  return Buffer.concat([varint(field * 8 + 1), encoded])
}

/** Encodes a field with a text, with bytes, or with an embedded message. An empty text is left out, as in Go. */
export function bytesField(field: number, value: string | Uint8Array): Buffer {
  const bytes = typeof value === 'string' ? Buffer.from(value) : value
  return bytes.length === 0 ? Buffer.alloc(0) : messageField(field, [bytes])
}

/** Encodes a field with an embedded message that consists of `fields`, which may be none. */
export function messageField(field: number, fields: readonly Uint8Array[]): Buffer {
  return Buffer.concat(messageChunks(field, fields))
}

/** Like `messageField`, but does not copy the fields, which may be large. */
export function messageChunks(field: number, fields: readonly Uint8Array[]): Uint8Array[] {
  return [varint(field * 8 + 2), varint(fields.reduce((sum, { length }) => sum + length, 0)), ...fields]
}

/** Encodes a repeated field of unsigned 64-bit numbers in packed encoding. */
export function packedField(field: number, values: readonly bigint[]): Buffer {
  return values.length === 0 ? Buffer.alloc(0) : messageField(field, values.map(varint))
}

/** Puts the length before a message. Messages in this form can be written one after the other. */
export function delimited(message: Uint8Array): Buffer {
  return Buffer.concat([varint(message.length), message])
}

function varint(value: number | bigint): Buffer {
  // Most tags and lengths have one byte, and need no bigint.
  if (typeof value === 'number' && value <= 0x7f) return Buffer.from([value])
  const bytes: number[] = []
  let rest = BigInt(value)
  while (rest > 0x7fn) {
    bytes.push(Number(rest & 0x7fn) | 0x80)
    rest >>= 7n
  }
  return Buffer.from([...bytes, Number(rest)])
}
