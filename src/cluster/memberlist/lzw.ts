// Decompresses LZW as Go's compress/lzw writes it with the least significant bits first and literals of 8 bits.
// memberlist compresses packets and streams with it. Sending compressed messages is optional, so there is no
// compressor.

/** `clearCode` clears the dictionary, and `endCode` marks the end of the data. */
const clearCode = 256
const endCode = 257
const firstPhraseCode = 258

/** Codes have at most 12 bits. */
const maxCode = 4095

const bytesPerStep = 64 * 1024

/** The data is not valid LZW, or is too long. */
export class LzwError extends Error {
  override readonly name = 'LzwError'
}

/**
 * Decompresses `input`. Yields after each 64 KiB of output, so that the caller can divide the work. Throws an LzwError.
 */
export function* decompressLzw(input: Uint8Array, maxLength: number): Generator<void, Buffer> {
  const codes = new CodeReader(input)
  const output = new GrowingBuffer(maxLength)
  // Each phrase in the dictionary is the output of one code plus the byte that follows it. So it is enough to note
  // where the output of each code starts: phrase n reaches from `starts[n]` to `starts[n + 1]`, inclusive.
  let starts: number[] = []
  let yieldedAt = 0
  for (;;) {
    const highestCode = Math.min(endCode + starts.length, maxCode)
    const code = codes.read(32 - Math.clz32(highestCode))
    if (code > highestCode) throw new LzwError('invalid code')
    if (code === endCode) return output.content
    if (code === clearCode) {
      starts = []
      continue
    }
    // No code could refer to a later phrase, so a full dictionary stays as it is until it is cleared.
    if (endCode + starts.length <= maxCode) starts.push(output.length)
    const phrase = code - firstPhraseCode
    if (phrase < 0) output.append(code)
    else output.repeat(starts[phrase] as number, starts[phrase + 1] as number)
    if (output.length - yieldedAt >= bytesPerStep) {
      yieldedAt = output.length
      yield
    }
  }
}

/** Reads codes of up to 12 bits. */
class CodeReader {
  readonly #input: Uint8Array
  #at = 0
  #bits = 0
  #count = 0

  constructor(input: Uint8Array) {
    this.#input = input
  }

  read(width: number): number {
    while (this.#count < width) {
      const byte = this.#input[this.#at++]
      if (byte === undefined) throw new LzwError('the data is truncated')
      this.#bits |= byte << this.#count
      this.#count += 8
    }
    const code = this.#bits & ((1 << width) - 1)
    this.#bits >>>= width
    this.#count -= width
    return code
  }
}

/** The output, which grows as needed, so that a short message cannot claim much memory. */
class GrowingBuffer {
  readonly #maxLength: number
  #bytes = Buffer.alloc(4096)
  length = 0

  constructor(maxLength: number) {
    this.#maxLength = maxLength
  }

  get content(): Buffer {
    return this.#bytes.subarray(0, this.length)
  }

  append(byte: number): void {
    this.#grow(this.length + 1)
    this.#bytes[this.length - 1] = byte
  }

  /** Appends a copy of the bytes from `first` to `last`, inclusive. `last` may be the first byte of the copy itself. */
  repeat(first: number, last: number): void {
    const distance = this.length - first
    this.#grow(last + distance + 1)
    const bytes = this.#bytes
    for (let at = first; at <= last; at++) bytes[at + distance] = bytes[at] as number
  }

  #grow(length: number): void {
    if (length > this.#maxLength) throw new LzwError(`the decompressed data is larger than ${this.#maxLength} bytes`)
    if (length > this.#bytes.length) {
      const larger = Buffer.alloc(Math.min(this.#maxLength, Math.max(length, 2 * this.#bytes.length)))
      this.#bytes.copy(larger, 0, 0, this.length)
      this.#bytes = larger
    }
    this.length = length
  }
}
