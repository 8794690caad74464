// Follows the HTML of a template without data, and so can reach the branches that a rendering does not take.

import { goQuote } from '../../../formats/go/text/quote.ts'
import { reportIfBug } from '../../bug-reports.ts'
import { type Budget, BudgetError } from '../budget.ts'
import type { Block, Include, Print, Statement, Text, Tree } from '../syntax/tree.ts'
import type { ParsedText } from '../template-set.ts'
import { DocumentPosition } from './document-position.ts'
import { checkExplicitEscaping } from './escapers/explicit-escaping.ts'
import { type Mistake, mistakeInText, type Opening, unfinished } from './mistake.ts'

/** Where a way through a template has led. */
interface Progress {
  readonly position: DocumentPosition
  readonly opening?: Opening | undefined
}

interface WalkOptions extends Pick<ParsedText, 'lookup'> {
  readonly budget: Pick<Budget, 'spend'>
  /** If true, checks all branches and actions. Otherwise, only follows the text of each block's first branch. */
  readonly checksAll: boolean
  /** If it returns, the walk continues with the next branch. */
  readonly onMistake: (mistake: Mistake) => void
}

/** Scanning this many characters takes about as long as a step of a rendering. */
const charactersPerStep = 10

/**
 * Returns the mistakes in all branches of an HTML template, and of those that it includes. If the budget is exceeded,
 * returns those that it has found so far.
 * @param start the start of a document. Walks that share it scan each text only once
 */
export function findHtmlMistakes(
  { tree, lookup }: ParsedText,
  budget: Budget,
  start = new DocumentPosition(),
): readonly Mistake[] {
  const mistakes: Mistake[] = []
  const walk = new HtmlWalk({ lookup, budget, checksAll: true, onMistake: (mistake) => mistakes.push(mistake) })
  try {
    const end = walk.follow(tree.body, tree, { position: start })
    if (end?.opening !== undefined) mistakes.push(unfinished('the HTML', end.opening, end.position.state))
  } catch (error) {
    // V8 throws a RangeError if the stack is full.
    if (!(error instanceof BudgetError || error instanceof RangeError)) throw error
  }
  return mistakes
}

export class HtmlWalk {
  readonly #options: WalkOptions
  /** The templates whose inclusion has led to the current statements. */
  readonly #callers = new Set<Tree>()
  #mistakeCount = 0

  constructor(options: WalkOptions) {
    this.#options = options
  }

  /** Returns where statements of `tree` lead. Undefined after a mistake, a `break`, a `continue` or a recursion. */
  follow(statements: readonly Statement[], tree: Tree, start: Progress): Progress | undefined {
    this.#options.budget.spend(statements.length)
    let progress: Progress | undefined = start
    for (const statement of statements) {
      if (statement.kind === 'text') progress = this.#text(statement, tree, progress)
      else if (statement.kind === 'print') progress = this.#print(statement, tree, progress)
      else if (statement.kind === 'include') progress = this.#include(statement, tree, progress)
      else progress = 'body' in statement ? this.#block(statement, tree, progress) : undefined
      if (progress === undefined) break
    }
    return progress
  }

  #text(text: Text, tree: Tree, { position, opening }: Progress): Progress | undefined {
    this.#options.budget.spend(text.text.length / (position.isCached ? charactersPerStep : 1))
    try {
      const { next, lastOpening: index } = position.afterText(text)
      if (next.isInText) return { position: next }
      return { position: next, opening: index === undefined ? opening : { tree, text, index } }
    } catch (error) {
      return this.#report(mistakeInText(error, tree, text))
    }
  }

  #print(site: Print, tree: Tree, progress: Progress): Progress | undefined {
    if (site.pipeline.targets.length > 0) return progress
    try {
      const { next } = progress.position.afterValue()
      if (this.#options.checksAll) checkExplicitEscaping(site.pipeline, next.state)
      return { ...progress, position: next }
    } catch (error) {
      return this.#report({ tree, site, reason: reportIfBug(error, 'template') })
    }
  }

  #include(site: Include, tree: Tree, start: Progress): Progress | undefined {
    const included = this.#options.lookup(site.name)
    if (included === undefined && this.#options.checksAll)
      return this.#report({ tree, site, reason: `template ${goQuote(site.name)} not defined` })
    if (included === undefined || this.#callers.has(included)) return undefined
    this.#callers.add(included)
    const end = this.follow(included.body, included, start)
    this.#callers.delete(included)
    return end
  }

  #block({ body, otherwise }: Block, tree: Tree, start: Progress): Progress | undefined {
    if (!this.#options.checksAll) return this.follow(body, tree, start)
    const earlier = this.#mistakeCount
    const ends: Progress[] = []
    for (const branch of [body, otherwise]) {
      const end = this.follow(branch, tree, start)
      // In `</p {{ if … }}<b>{{ else }}<i>{{ end }}`, the other branch would report the same missing > again.
      if (this.#mistakeCount > earlier && !start.position.isInText) return undefined
      if (end !== undefined) ends.push(end)
    }
    const [first, second] = ends
    if (first === undefined || second === undefined || depthOf(first) === depthOf(second)) return first
    const [outer, { opening, position }] = depthOf(first) < depthOf(second) ? [first, second] : [second, first]
    if (opening !== undefined) this.#report(unfinished('a branch or loop', opening, position.state))
    // Inside a tag, either branch may have the typo. After the wrong one, all that follows would look wrong too.
    return outer.position.isInText ? outer : undefined
  }

  #report(mistake: Mistake): undefined {
    this.#mistakeCount++
    this.#options.onMistake(mistake)
    return undefined
  }
}

/**
 * 0 between tags, 2 in a quoted attribute, and otherwise 1. Branches may end in other ways that differ, as in
 * `<td {{ if … }}nowrap{{ end }}>`.
 */
function depthOf({ position }: Progress): number {
  if (position.isInText) return 0
  return position.state.quote ? 2 : 1
}
