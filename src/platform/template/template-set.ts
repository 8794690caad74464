// A set of named templates, and a cache of the parsed texts that use them, such as the title of a message. The named
// templates are added when the configuration is loaded. The other texts are parsed when they are first used.

import type { GoFunction, Value } from '../../formats/go/value/value.ts'
import { Budget } from './budget.ts'
import { type Environment, Rendering } from './compile/rendering.ts'
import { templateCompiler } from './compile/template-compiler.ts'
import { templateFunctions } from './functions/template-functions.ts'
import { lazyRouteLabels } from './route-labels.ts'
import { parseTemplate } from './syntax/parse-template.ts'
import { isBlank, type Tree } from './syntax/tree.ts'

/**
 * The maximum number of cached texts. A configuration has fewer texts, so the limit only matters if texts change all
 * the time.
 */
const maxCachedTexts = 1024

/** A parsed text, and the templates that it can include. */
export interface ParsedText {
  readonly tree: Tree
  readonly lookup: (name: string) => Tree | undefined
}

/** A text, and the name that error messages use for it. */
export interface NamedText {
  readonly name: string
  readonly text: string
}

export class TemplateSet {
  readonly #functions: ReadonlyMap<string, GoFunction>
  readonly #compile: Environment['compile']
  /** The initial templates. They are parsed or copied when the first template is needed. */
  #given: readonly NamedText[] | TemplateSet
  readonly #sources: NamedText[]
  readonly #parsed = new Map<string, Tree>()
  readonly #texts = new Map<string, ParsedText>()

  /** @param given the initial templates, which must be valid, since they are only parsed when needed */
  constructor(
    given: readonly NamedText[] | TemplateSet = [],
    functions: ReadonlyMap<string, GoFunction> = templateFunctions(),
  ) {
    this.#given = given
    this.#sources = [...(given instanceof TemplateSet ? given.sources : given)]
    this.#functions = functions
    this.#compile = given instanceof TemplateSet ? given.#compile : templateCompiler({ functions })
  }

  /** The functions that a template may call, by name. */
  get functions(): ReadonlyMap<string, GoFunction> {
    return this.#functions
  }

  /** The texts that define the templates. A set that is created from them has the same templates. */
  get sources(): readonly NamedText[] {
    return this.#sources
  }

  /** The names of all templates in the set. */
  get names(): readonly string[] {
    return [...this.#trees.keys()]
  }

  /** Whether the template of this name has only white space. */
  isBlank(name: string): boolean {
    const tree = this.lookup(name)
    return tree !== undefined && isBlank(tree)
  }

  /** Returns a template by its name. */
  lookup(name: string): Tree | undefined {
    return this.#trees.get(name)
  }

  /**
   * Adds the templates that a text defines, and the text itself under `name`. A new definition replaces an existing
   * one, unless the new definition has only white space. Go's Template.Parse has the same rules. Throws a TemplateError
   * if the text is invalid.
   */
  parse(name: string, text: string): void {
    this.#define(this.#trees, { name, text })
    this.#sources.push({ name, text })
  }

  /**
   * Returns a copy, to which templates can be added. Do not add templates to the original afterwards: the copy might
   * contain them too.
   */
  clone(): TemplateSet {
    return new TemplateSet(this, this.#functions)
  }

  /**
   * Parses a text without adding it to the set. Templates that it defines are only visible in the text itself. Throws a
   * TemplateError if the text is invalid.
   */
  parseText(text: string): ParsedText {
    const known = this.#texts.get(text)
    if (known !== undefined) return known
    const own = parseTemplate('', text, (called) => this.#functions.has(called))
    const parsed = { tree: own.get('') as Tree, lookup: (name: string) => this.#inTextOrSet(own, name) }
    if (this.#texts.size >= maxCachedTexts) this.#texts.delete(this.#texts.keys().next().value as string)
    this.#texts.set(text, parsed)
    return parsed
  }

  /**
   * Renders a text. Throws a TemplateError if the text is invalid or cannot be rendered.
   * @param now the current time in epoch milliseconds, for the template functions `now` and `since`
   * @param budget limits the cost of the rendering. Several texts can share one budget.
   */
  renderText(text: string, data: Value, now: number, budget: Budget = Budget.forData(0)): string {
    if (text === '') return ''
    return this.#render(text, data, { now, budget, routeLabel: this.routeLabels(data, now, budget) })
  }

  /**
   * Returns a function that returns the value of a route label by its name. Each label is rendered at most once, even
   * if other labels use it. The function throws a TemplateError if a label cannot be rendered, and an Error if labels
   * refer to each other in a cycle.
   */
  routeLabels(data: Value, now: number, budget: Budget = Budget.forData(0)): (name: string) => string {
    return lazyRouteLabels(data, (text, routeLabel) => this.#render(text, data, { now, budget, routeLabel }))
  }

  get #trees(): Map<string, Tree> {
    const given = this.#given
    this.#given = []
    if (given instanceof TemplateSet) for (const [name, tree] of given.#trees) this.#parsed.set(name, tree)
    else for (const source of given) this.#define(this.#parsed, source)
    return this.#parsed
  }

  #define(known: Map<string, Tree>, { name, text }: NamedText): void {
    for (const [defined, tree] of parseTemplate(name, text, (called) => this.#functions.has(called))) {
      if (known.has(defined) && isBlank(tree)) continue
      known.set(defined, tree)
    }
    this.#texts.clear()
  }

  #render(
    text: string,
    data: Value,
    { now, budget, routeLabel }: Pick<Environment, 'now' | 'budget' | 'routeLabel'>,
  ): string {
    // Most texts contain no actions, and need no parser.
    if (!text.includes('{{')) return text
    const { tree, lookup } = this.parseText(text)
    return new Rendering(tree, { now, budget, routeLabel, lookup, compile: this.#compile }).render(data)
  }

  #inTextOrSet(own: ReadonlyMap<string, Tree>, name: string): Tree | undefined {
    const tree = own.get(name)
    const shared = this.#trees.get(name)
    return tree === undefined || (shared !== undefined && isBlank(tree)) ? shared : tree
  }
}
