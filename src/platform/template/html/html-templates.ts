// Renders templates as HTML, such as the body of a mail. Every value is escaped for its context.

import type { GoFunction, Value } from '../../../formats/go/value/value.ts'
import { Budget } from '../budget.ts'
import { type Execution, execute, executeInParts, type WriteText } from '../execute.ts'
import { lazyRouteLabels } from '../route-labels.ts'
import type { ParsedText, TemplateSet } from '../template-set.ts'
import { escapeTemplates } from './escape.ts'
import { escaperFunctions } from './escapers/escapers.ts'

/** Renders the templates of a set as HTML, including those that are added to the set later. */
export class HtmlTemplates {
  readonly #set: TemplateSet
  readonly #functions: ReadonlyMap<string, GoFunction>
  readonly #escaped = new WeakMap<ParsedText, ParsedText>()

  constructor(set: TemplateSet) {
    this.#set = set
    this.#functions = new Map([...set.functions, ...escaperFunctions])
  }

  /**
   * Parses a text and adds its escapers.
   * @throws a TemplateError, which is an EscapeError if values cannot be escaped safely
   */
  parse(text: string): ParsedText {
    const parsed = this.#set.parseText(text)
    const known = this.#escaped.get(parsed)
    if (known !== undefined) return known
    const escaped = escapeTemplates(parsed)
    this.#escaped.set(parsed, escaped)
    return escaped
  }

  /**
   * Renders a text as HTML. Throws a TemplateError if the text is invalid or cannot be rendered.
   * @param now the current time in epoch milliseconds, for the template functions `now` and `since`
   * @param budget limits the cost of the rendering. Several texts can share one budget.
   */
  render(text: string, data: Value, now: number, budget: Budget = Budget.forData(0)): string {
    return text === '' ? '' : execute(this.#execution(text, data, { now, budget }))
  }

  /** Like `render`, but passes the HTML on in parts, so that the memory never holds all of it. */
  renderInParts(text: string, data: Value, limits: Pick<Execution, 'now' | 'budget'>, write: WriteText): void {
    if (text !== '') executeInParts(this.#execution(text, data, limits), write)
  }

  #execution(text: string, data: Value, limits: Pick<Execution, 'now' | 'budget'>): Execution {
    const executionOf = (label: string, routeLabel: Execution['routeLabel']): Execution => {
      return { ...this.parse(label), functions: this.#functions, data, ...limits, routeLabel }
    }
    // As in Alertmanager, the route labels that an HTML template uses are rendered as HTML templates too.
    const routeLabel = lazyRouteLabels(data, (label, resolve) => execute(executionOf(label, resolve)))
    return executionOf(text, routeLabel)
  }
}
