// Collects a mail in the form in which SMTP transfers it.

/** In bytes. */
const blockSize = 65_536

/** A mail that grows by parts. It consists of blocks, because one buffer for a mail of unknown size would have to be copied when it grows. */
export class MailData {
  readonly #blocks: Uint8Array[] = []
  /** How many bytes of the last block are in use. */
  #used = blockSize

  /** Adds lines of text. Ends each line with CRLF, and doubles dots at the start of lines (RFC 5321, 4.5.2). */
  addLines(text: string): void {
    const bytes = Buffer.from(text.replace(/\r?\n/g, '\r\n').replace(/^\./gm, '..'))
    for (let start = 0; start < bytes.length; ) {
      if (this.#used === blockSize) {
        this.#blocks.push(new Uint8Array(blockSize))
        this.#used = 0
      }
      const part = bytes.subarray(start, start + blockSize - this.#used)
      this.#blocks.at(-1)?.set(part, this.#used)
      this.#used += part.length
      start += part.length
    }
  }

  /** Returns the whole mail. */
  end(): readonly Uint8Array[] {
    const last = this.#blocks.pop()
    return last === undefined ? [] : [...this.#blocks, last.slice(0, this.#used)]
  }
}
