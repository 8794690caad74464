// Renders templates as HTML, such as the body of a mail. Every value is escaped for its context.

import type { Value } from '../../../formats/go/value/value.ts'
import { Budget } from '../budget.ts'
import type { Environment, WriteText } from '../compile/rendering.ts'
import { templateCompiler } from '../compile/template-compiler.ts'
import { lazyRouteLabels } from '../route-labels.ts'
import type { TemplateSet } from '../template-set.ts'
import { DocumentPosition } from './document-position.ts'
import { HtmlRendering } from './html-rendering.ts'

type Limits = Pick<Environment, 'now' | 'budget'>

/** Renders the templates of a set as HTML, including those that are added to the set later. */
export class HtmlTemplates {
  readonly #set: TemplateSet
  readonly #compile: Environment['compile']
  readonly #start = new DocumentPosition()

  constructor(set: TemplateSet) {
    this.#set = set
    this.#compile = templateCompiler({
      functions: set.functions,
      compileValue: HtmlRendering.compileValue,
      checkBranch: HtmlRendering.checkBranch,
    })
  }

  /**
   * Renders a text as HTML. Throws a TemplateError if the text is invalid or cannot be rendered.
   * @param now the current time in epoch milliseconds, for the template functions `now` and `since`
   * @param budget limits the cost of the rendering. Several texts can share one budget.
   */
  render(text: string, data: Value, now: number, budget: Budget = Budget.forData(0)): string {
    return text === '' ? '' : this.#render(text, data, { now, budget })
  }

  /** Like `render`, but passes the HTML on in parts, so that the memory never holds all of it. */
  renderInParts(text: string, data: Value, limits: Limits, write: WriteText): void {
    if (text !== '') write(this.#render(text, data, limits, write))
  }

  #render(text: string, data: Value, { now, budget }: Limits, write?: WriteText): string {
    const render = (source: string, routeLabel: Environment['routeLabel'], write?: WriteText): string => {
      const { tree, lookup } = this.#set.parseText(source)
      const environment = { now, budget, routeLabel, lookup, compile: this.#compile, write }
      return new HtmlRendering(tree, environment, this.#start).render(data)
    }
    // As in Alertmanager, the route labels that an HTML template uses are rendered as HTML templates too.
    return render(text, lazyRouteLabels(data, render), write)
  }
}
