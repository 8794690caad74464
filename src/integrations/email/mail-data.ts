// Collects a mail in the form in which SMTP transfers it.

/** In characters. A block ends after the lines that reach this length. */
const blockLength = 65_536

const encoder = new TextEncoder()

/** A mail that grows by parts. It consists of blocks, because one buffer for a mail of unknown size would have to be copied when it grows. */
export class MailData {
  readonly #blocks: Uint8Array[] = []
  /** The lines of the next block. */
  #text = ''

  /** Adds lines of text. Ends each line with CRLF, and doubles dots at the start of lines (RFC 5321, 4.5.2). */
  addLines(text: string): void {
    this.#text += text.replace(/(?<!\r)\n/g, '\r\n').replace(/^\./gm, '..')
    if (this.#text.length >= blockLength) this.#endBlock()
  }

  /** Returns the whole mail. */
  end(): readonly Uint8Array[] {
    if (this.#text !== '') this.#endBlock()
    return this.#blocks
  }

  #endBlock(): void {
    this.#blocks.push(encoder.encode(this.#text))
    this.#text = ''
  }
}
