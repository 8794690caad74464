// Template errors, with Go's messages: `template: name:3: unexpected "}" in operand`.

/** The position of an error. */
export interface TemplatePlace {
  /** The name of the template file, or '' if the template is a field of the configuration. */
  readonly template: string
  /** The number of the line, counted from 1. */
  readonly line: number
  /** The position in the line, in bytes from 0 as in Go. Undefined if only the line is known. */
  readonly column?: number
}

/** A syntax error in a template, or an error during rendering. The message includes the position. */
export class TemplateError extends Error {
  override readonly name = 'TemplateError'
  readonly template: string
  readonly line: number
  readonly column: number | undefined

  constructor(message: string, place: TemplatePlace, options?: ErrorOptions) {
    super(message, options)
    this.template = place.template
    this.line = place.line
    this.column = place.column
  }
}
