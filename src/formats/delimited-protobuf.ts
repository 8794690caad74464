// Reads length-delimited protobuf messages, the format of Alertmanager's snapshots
// (google.golang.org/protobuf/encoding/protodelim). This module knows the wire format. Its callers know the meaning of
// the fields.
//
// A generated decoder stops at the first damaged byte. This one finds the next intact message.

/** The value of a field: a bigint for a varint, a number for a double, and bytes for all other types. */
export type ProtobufValue = number | bigint | Uint8Array

const utf8 = new TextDecoder()

/** A parsed message. Its methods take the number of a field. A field can have several values. */
export class ProtobufMessage {
  readonly #bytes: Uint8Array
  readonly #fields: ReadonlyMap<number, readonly ProtobufValue[]>

  /** @throws RangeError when the bytes are not a message */
  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
    this.#fields = fieldsIn(new ByteReader(bytes))
  }

  /** Returns the last value of a text field, or '' when the field has no value. */
  text(field: number): string {
    const value = this.#last(field)
    return value instanceof Uint8Array ? utf8.decode(value) : ''
  }

  /** Returns the last value of a number field, or 0 when the field has no value. */
  number(field: number): number {
    const value = this.#last(field)
    return value instanceof Uint8Array || value === undefined ? 0 : Number(value)
  }

  /** Whether the message contains the field. This distinguishes a missing number from 0. */
  has(field: number): boolean {
    return this.#fields.has(field)
  }

  /** Returns the last embedded message of a field, or undefined when the field has no value. */
  message(field: number): ProtobufMessage | undefined {
    return this.messages(field).at(-1)
  }

  /** Returns all embedded messages of a repeated field. */
  messages(field: number): readonly ProtobufMessage[] {
    const values = this.#fields.get(field) ?? []
    return values.filter((value) => value instanceof Uint8Array).map((value) => new ProtobufMessage(value))
  }

  /** Returns the bytes of a field. Returns no bytes if the field is absent, and the last value if there are several. */
  bytes(field: number): Uint8Array {
    const value = this.#last(field)
    return value instanceof Uint8Array ? value : new Uint8Array()
  }

  /** Returns all numbers of a repeated field of unsigned 64-bit varints, in packed or unpacked encoding. */
  unsigned64(field: number): readonly bigint[] {
    return (this.#fields.get(field) ?? []).flatMap((value) => {
      if (!(value instanceof Uint8Array)) return [BigInt(value)]
      const packed: bigint[] = []
      for (const reader = new ByteReader(value); !reader.isAtEnd;) packed.push(reader.varint())
      return packed
    })
  }

  /** Returns the fields with greater numbers than `field`, as they are encoded. */
  encodedAfter(field: number): Uint8Array {
    if (![...this.#fields.keys()].some((number) => number > field)) return new Uint8Array()
    const encoded: Uint8Array[] = []
    for (const reader = new ByteReader(this.#bytes); !reader.isAtEnd;) {
      const start = reader.position
      const tag = reader.number()
      fieldValue(tag & 7, reader)
      if (tag >>> 3 > field) encoded.push(this.#bytes.subarray(start, reader.position))
    }
    return Buffer.concat(encoded)
  }

  #last(field: number): ProtobufValue | undefined {
    return this.#fields.get(field)?.at(-1)
  }
}

/** The first byte of every message in a snapshot. It is the tag of field 1, which contains an embedded message. */
const firstTag = 0x0a

/**
 * Reads all messages of a file. Skips damaged bytes up to the next valid message.
 * @param read converts a message. Returns undefined or throws a RangeError when the message is invalid.
 * @returns `found`: the converted messages; `gaps`: the number of damaged places
 */
export function readDelimited<T>(
  bytes: Uint8Array,
  read: (message: ProtobufMessage) => T | undefined,
): { readonly found: readonly T[]; readonly gaps: number } {
  const found: T[] = []
  let gaps = 0
  let inGap = false
  for (let at = 0; at < bytes.length;) {
    const message = readMessage(bytes.subarray(at), read)
    if (message === undefined) {
      if (!inGap) gaps++
      at++
    } else {
      found.push(message.value)
      at += message.length
    }
    inGap = message === undefined
  }
  return { found, gaps }
}

/**
 * Yields the messages in gossip. Throws a RangeError at the first damaged one. Nothing has to be salvaged: the sender
 * has the originals.
 */
export function* eachDelimited(bytes: Uint8Array): Generator<ProtobufMessage> {
  for (const reader = new ByteReader(bytes); !reader.isAtEnd;) yield new ProtobufMessage(reader.bytes(reader.number()))
}

function readMessage<T>(
  bytes: Uint8Array,
  read: (message: ProtobufMessage) => T | undefined,
): { readonly value: T; readonly length: number } | undefined {
  const reader = new ByteReader(bytes)
  try {
    const length = reader.number()
    // This cheap check comes first, because a damaged file may contain megabytes of bytes to skip.
    if (bytes[reader.position] !== firstTag) return undefined
    const value = read(new ProtobufMessage(reader.bytes(length)))
    return value === undefined ? undefined : { value, length: reader.position }
  } catch (error) {
    if (error instanceof RangeError) return undefined
    throw error
  }
}

function fieldsIn(reader: ByteReader): ReadonlyMap<number, readonly ProtobufValue[]> {
  const fields = new Map<number, ProtobufValue[]>()
  while (!reader.isAtEnd) {
    const tag = reader.number()
    const values = fields.get(tag >>> 3) ?? []
    values.push(fieldValue(tag & 7, reader))
    fields.set(tag >>> 3, values)
  }
  return fields
}

function fieldValue(wireType: number, reader: ByteReader): ProtobufValue {
  if (wireType === 0) return reader.varint()
  if (wireType === 1) return reader.double()
  if (wireType === 2) return reader.bytes(reader.number())
  if (wireType === 5) return reader.bytes(4)
  throw new RangeError(`unknown wire type ${wireType}`)
}

class ByteReader {
  readonly #bytes: Uint8Array
  #at = 0

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
  }

  get isAtEnd(): boolean {
    return this.#at >= this.#bytes.length
  }

  get position(): number {
    return this.#at
  }

  /** Reads a tag or a length. Most have one byte, and need no bigint. */
  number(): number {
    const byte = this.#bytes[this.#at]
    if (byte === undefined || byte >= 0x80) return Number(this.varint())
    this.#at++
    return byte
  }

  varint(): bigint {
    let value = 0n
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = this.#bytes[this.#at++]
      if (byte === undefined) throw new RangeError('truncated number')
      value |= BigInt(byte & 0x7f) << shift
      if (byte < 0x80) return BigInt.asUintN(64, value)
    }
    throw new RangeError('number too long')
  }

  bytes(length: number): Uint8Array {
    const end = this.#at + length
    if (end > this.#bytes.length) throw new RangeError('truncated message')
    const slice = this.#bytes.subarray(this.#at, end)
    this.#at = end
    return slice
  }

  double(): number {
    const eight = this.bytes(8)
    return new DataView(eight.buffer, eight.byteOffset, 8).getFloat64(0, true)
  }
}
