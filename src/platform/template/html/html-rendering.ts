// Renders a template as HTML. It follows the template's own text, also through included templates, and escapes each
// value for the place that this text has reached. Values are never scanned, so their markup has no effect on it.

import type { Value } from '../../../formats/go/value/value.ts'
import { sizePerStep } from '../compile/calls.ts'
import { type Environment, type Evaluate, type Perform, Rendering } from '../compile/rendering.ts'
import type { Pipeline, Print, Statement, Text, Tree } from '../syntax/tree.ts'
import type { DocumentPosition, TextStep } from './document-position.ts'
import type { Escaper } from './escapers/escaper.ts'
import { compileUnescaped, escapingFunction, withExplicitEscaping } from './escapers/explicit-escaping.ts'
import { HtmlWalk } from './html-walk.ts'
import { type Mistake, mistakeInText, type Opening, unfinished } from './mistake.ts'

/** The steps that it takes to leave a position that is not cached, besides one for each scanned character. */
const uncachedWork = 20

export class HtmlRendering extends Rendering {
  #position: DocumentPosition
  /** Where the latest tag or comment began. */
  #opening: Opening | undefined

  constructor(tree: Tree, environment: Environment, start: DocumentPosition) {
    super(tree, environment)
    this.#position = start
  }

  /** Compiles the pipeline of an action, so that `writeValue` can escape its result. */
  static compileValue(pipeline: Pipeline, compile: (pipeline: Pipeline) => Evaluate): Evaluate {
    return compileUnescaped(pipeline, compile, (run) => (run as HtmlRendering).#position.afterValue().escapers)
  }

  /**
   * Makes a branch fail if it leaves a tag or a comment open, and the block's other branch would not. Otherwise, a typo
   * such as `<!-- row ->` in a loop would silently hide the alerts, up to the end of the next comment.
   */
  static checkBranch(branch: Perform, alternative: readonly Statement[]): Perform {
    return (rendering, dot) => {
      const run = rendering as HtmlRendering // No other rendering runs the templates that are compiled with this.
      const start = run.#position
      const jump = branch(run, dot)
      const hasOpened = start.isInText && !run.#position.isInText
      if (hasOpened && run.#wouldEndInText(alternative, start)) run.#failAtOpening('a branch or loop')
      return jump
    }
  }

  override writeText(text: Text): void {
    const { output, next, lastOpening } = this.#scan(text)
    if (lastOpening !== undefined && !next.isInText) this.#opening = { tree: this.tree, text, index: lastOpening }
    this.#position = next
    this.write(output)
  }

  override writeValue(value: Value, { pipeline }: Print): void {
    if (!this.#position.isCached) this.spend(uncachedWork)
    const { escapers, next } = this.#position.afterValue()
    const text = pipeline.stages.some(escapingFunction)
      ? this.#escaped(...withExplicitEscaping(pipeline, value, next.state))
      : this.#escaped(value, escapers)
    // After `id={{ safeHtml "<br>" }}`, the attribute still lacks its value.
    if (text !== '') this.#position = next
    this.write(text)
  }

  protected override checkEnd(): void {
    if (!this.#position.isInText) this.#failAtOpening('the HTML')
  }

  #failAtOpening(subject: string): never {
    // Only a text can leave the space between tags, and `writeText` then sets the opening.
    return this.#fail(unfinished(subject, this.#opening as Opening, this.#position.state))
  }

  #fail({ tree, site, reason }: Mistake): never {
    this.tree = tree
    this.site = site
    throw new Error(reason)
  }

  #scan(text: Text): TextStep {
    if (!this.#position.isCached) this.spend(uncachedWork + text.text.length)
    try {
      return this.#position.afterText(text)
    } catch (error) {
      return this.#fail(mistakeInText(error, this.tree, text))
    }
  }

  /** Whether statements would end between tags, by the first branch of each block. */
  #wouldEndInText(statements: readonly Statement[], position: DocumentPosition): boolean {
    const onMistake = (mistake: Mistake): never => this.#fail(mistake)
    const walk = new HtmlWalk({ lookup: this.lookup, budget: this, checksAll: false, onMistake })
    return walk.follow(statements, this.tree, { position })?.position.isInText === true
  }

  /** An escaper costs as much as the call of a function. */
  #escaped(value: Value, escapers: readonly Escaper[]): string {
    let input = value
    let text = ''
    for (let i = 0; i < escapers.length; i++) {
      this.spend(1 + (typeof input === 'string' ? input.length / sizePerStep : 0))
      text = (escapers[i] as Escaper)(input, this)
      this.spend(text.length / sizePerStep)
      input = text
    }
    return text
  }
}
