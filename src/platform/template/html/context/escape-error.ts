// Errors of HTML templates whose values cannot be escaped safely, with the messages of Go's html/template.

import { TemplateError, type TemplatePlace } from '../../template-error.ts'

/** The error codes of Go's html/template (error.go). */
export type EscapeErrorCode =
  | 'ErrAmbigContext'
  | 'ErrBadHTML'
  | 'ErrBranchEnd'
  | 'ErrEndContext'
  | 'ErrNoSuchTemplate'
  | 'ErrOutputContext'
  | 'ErrPartialCharset'
  | 'ErrPartialEscape'
  | 'ErrPredefinedEscaper'
  | 'ErrRangeLoopReentry'
  | 'ErrSlashAmbig'
  /** The template is nested so deeply that an analysis of all branches would take too long. Go lacks this code. */
  | 'TooComplex'

export class EscapeError extends TemplateError {
  readonly code: EscapeErrorCode

  constructor(code: EscapeErrorCode, message: string, place: TemplatePlace) {
    super(message, place)
    this.code = code
  }
}

/**
 * An error that the escaping pass keeps in the context up to the end of the template. Each surrounding loop is added to
 * the message. As in Go, the message may mention a loop twice, since loops are analysed twice.
 */
export class EscapeProblem {
  readonly code: EscapeErrorCode
  readonly #place: TemplatePlace | undefined
  #loopLine: number | undefined
  #description: string

  constructor(source: { code: EscapeErrorCode; description: string; place?: TemplatePlace }) {
    this.code = source.code
    this.#description = source.description
    this.#place = source.place
  }

  /** Adds the surrounding loop to the start of the message. */
  addLoop(text: string, line: number): void {
    if (this.code === 'TooComplex') return
    this.#loopLine = line
    this.#description = `${text}${this.#description}`
  }

  /** @param rendered the name of the rendered template */
  message(rendered: string): string {
    const name = rendered === '' ? '' : `${rendered}:`
    if (this.#place !== undefined) {
      const { template, line, column } = this.#place
      return `html/template:${template}:${line}:${column}: ${this.#description}`
    }
    if (this.#loopLine !== undefined) return `html/template:${rendered}:${this.#loopLine}: ${this.#description}`
    return `html/template:${name} ${this.#description}`
  }

  error(rendered: string): EscapeError {
    const place = this.#place ?? { template: rendered, line: this.#loopLine ?? 1 }
    return new EscapeError(this.code, this.message(rendered), place)
  }
}
