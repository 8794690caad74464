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

/**
 * Returns the reason of an error in a template that is a secret, such as a URL. Undefined if the reason may quote the
 * template's text. A field's name is shown if it has the form of one, as `Labels` has.
 */
export function harmlessReason({ message }: TemplateError): string | undefined {
  return /can't evaluate field [A-Za-z_]+ in type [\w.*[\]]+$|index out of range/.exec(message)?.[0]
}
