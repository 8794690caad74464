// Compresses as Go's compress/lzw does with 8-bit literals and the least significant bit first. Only members of other
// kinds compress their messages, so the tests need a writer of their own.

const clearCode = 256
const endCode = 257
const maxCode = 4095

export function compressLzw(input: Uint8Array): Buffer {
  const codes = new CodeWriter()
  /** The code of each text, by the code of the text without its last byte, and that byte. */
  const table = new Map<number, number>()
  let last = endCode
  let width = 9
  const write = (code: number): void => {
    codes.write(code, width)
    last++
    if (last === 1 << width && width < 12) width++
  }
  codes.write(clearCode, width)
  let current: number | undefined
  for (const byte of input) {
    const known = current === undefined ? byte : table.get(current * 256 + byte)
    if (known !== undefined) {
      current = known
      continue
    }
    write(current as number)
    table.set((current as number) * 256 + byte, last)
    if (last === maxCode) {
      codes.write(clearCode, width)
      table.clear()
      last = endCode
      width = 9
    }
    current = byte
  }
  if (current !== undefined) write(current)
  codes.write(endCode, width)
  return codes.finish()
}

/** Packs codes into bytes. */
export class CodeWriter {
  readonly #bytes: number[] = []
  #bits = 0
  #count = 0

  write(code: number, width: number): void {
    this.#bits |= code << this.#count
    this.#count += width
    for (; this.#count >= 8; this.#count -= 8) {
      this.#bytes.push(this.#bits & 0xff)
      this.#bits >>>= 8
    }
  }

  finish(): Buffer {
    if (this.#count > 0) this.#bytes.push(this.#bits & 0xff)
    return Buffer.from(this.#bytes)
  }
}
