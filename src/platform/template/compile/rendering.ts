// The state of one rendering. Compiled templates are shared, so all that changes while they run is here.

import { goQuote } from '../../../formats/go/text/quote.ts'
import type { CallContext, Value } from '../../../formats/go/value/value.ts'
import { reportIfBug } from '../../bug-reports.ts'
import { type Budget, maxTemplateDepth } from '../budget.ts'
import { printed } from '../printed.ts'
import { excerpt, placeOf } from '../syntax/excerpt.ts'
import type { Print, Site, Text, Tree } from '../syntax/tree.ts'
import { TemplateError } from '../template-error.ts'

/** A compiled expression. `dot` is the value of `.`. */
export type Evaluate = (run: Rendering, dot: Value) => Value

/** Compiled statements. They return the `{{ break }}` or `{{ continue }}` that has stopped them, if any. */
export type Perform = (run: Rendering, dot: Value) => 'break' | 'continue' | undefined

/** Receives a text in parts. */
export type WriteText = (part: string) => void

/** What a template needs besides its data. */
export interface Environment extends Pick<CallContext, 'now' | 'routeLabel'> {
  readonly budget: Budget
  /** Finds the templates that `{{ template }}` includes. */
  readonly lookup: (name: string) => Tree | undefined
  readonly compile: (tree: Tree) => Perform
  /** If given, receives the output in parts, so that the memory never holds all of it. */
  readonly write?: WriteText | undefined
}

/** The number of characters from which output is passed to `write`. */
const partLength = 32_768

/** Renders a template as plain text. */
export class Rendering implements CallContext {
  /** The template that is running. */
  tree: Tree
  /** What it has reached last. Whatever is thrown is reported at this site. */
  site: Site = { kind: 'text', offset: 0, text: '' }
  /** Its variables, by slot. Null if a declaration was skipped. */
  variables: (Value | null)[] = []
  readonly now: number
  readonly routeLabel: (name: string) => string
  protected readonly lookup: Environment['lookup']
  readonly #environment: Environment
  readonly #budget: Budget
  #depth = 0
  #output = ''

  constructor(tree: Tree, environment: Environment) {
    this.tree = tree
    this.now = environment.now
    this.routeLabel = environment.routeLabel
    this.lookup = environment.lookup
    this.#environment = environment
    this.#budget = environment.budget
  }

  /**
   * Runs the template, and returns the output that `write` has not received.
   * @throws a TemplateError, also if the template would never end
   */
  render(data: Value): string {
    const root = this.tree
    try {
      this.#enter(root, data)
      this.checkEnd()
      return this.#output.toWellFormed()
    } catch (error) {
      // V8 throws a RangeError if the stack is full, or a string is too long.
      if (error instanceof RangeError) throw failure(root, 0, ': exceeded maximum depth or size')
      throw failure(this.tree, this.site.offset, ` at <${excerpt(this.site)}>: ${reportIfBug(error, 'template')}`)
    }
  }

  /** Runs another template. Its data is only evaluated if it can run. */
  include(name: string, data: Evaluate | undefined, dot: Value): void {
    const included = this.lookup(name)
    if (included === undefined) throw new Error(`template ${goQuote(name)} not defined`)
    if (this.#depth > maxTemplateDepth) throw new Error(`exceeded maximum template depth (${maxTemplateDepth})`)
    this.#enter(included, data?.(this, dot))
  }

  writeText({ text }: Text): void {
    this.write(text)
  }

  writeValue(value: Value, _action: Print): void {
    this.write(printed(value))
  }

  spend(work: number): void {
    this.#budget.spend(work)
  }

  spendOnMatch(work: number): void {
    this.#budget.spendOnMatch(work)
  }

  /** Throws an Error if the output must not end here. Plain text can end anywhere. */
  protected checkEnd(): void {}

  protected write(text: string): void {
    this.#budget.write(text.length)
    this.#output += text
    if (this.#output.length < partLength || this.#environment.write === undefined) return
    this.#environment.write(this.#output.toWellFormed())
    this.#output = ''
  }

  #enter(template: Tree, data: Value): void {
    const { tree, site, variables } = this
    this.tree = template
    this.variables = [data]
    this.#depth++
    this.#environment.compile(template)(this, data)
    this.#depth--
    this.tree = tree
    this.site = site
    this.variables = variables
  }
}

function failure(tree: Tree, offset: number, detail: string): TemplateError {
  const place = placeOf(tree, offset)
  const position = `${place.template}:${place.line}:${place.column}`
  return new TemplateError(`template: ${position}: executing ${goQuote(tree.name)}${detail}`, place)
}
