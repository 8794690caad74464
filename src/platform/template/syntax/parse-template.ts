// The second step of parsing: nests the texts and actions of a template, with a stack of the sections that await their
// `{{ end }}`. The language is described at https://pkg.go.dev/text/template.

import { goQuote } from '../../../formats/go/text/quote.ts'
import { TemplateError } from '../template-error.ts'
import { stringValue } from './constant-value.ts'
import { placeOf } from './excerpt.ts'
import { type Names, readPipeline } from './read-pipeline.ts'
import { Scope } from './scope.ts'
import { type Action, splitTemplate, type Token } from './split-template.ts'
import { misplaced, SyntaxMistake } from './syntax-mistake.ts'
import { type Block, isBlank, type Pipeline, type Statement, type Text, type Tree } from './tree.ts'

/** Compiling and rendering are recursive, so the nesting of sections is limited. */
const maxDepth = 1000

/**
 * Parses a text. Returns the trees of the text itself and of all templates that it defines, by name.
 * @param file the name of the text itself
 * @param isFunction tests whether a function exists
 * @throws TemplateError
 */
export function parseTemplate(
  file: string,
  source: string,
  isFunction: Names['isFunction'],
): ReadonlyMap<string, Tree> {
  try {
    const builder = new TreeBuilder({ file, source }, isFunction)
    for (const piece of splitTemplate(source)) builder.add(piece)
    return builder.finish()
  } catch (error) {
    if (!(error instanceof SyntaxMistake)) throw error
    const { line } = placeOf({ file, source }, error.offset)
    throw new TemplateError(`template: ${file}:${line}: ${error.message}`, { template: file, line })
  }
}

type Section = (Definition | Branch) & {
  readonly statements: Statement[]
  readonly scope: Scope
  readonly isInLoop: boolean
}

/** The body of a template. */
interface Definition {
  readonly keyword: 'file' | 'define' | 'block'
  readonly name: string
}

/** The body of a block, or what follows its `{{ else }}`. */
interface Branch {
  readonly keyword: Block['kind'] | 'else'
  readonly otherwise: Statement[]
  /** The size of the scope before the block. */
  readonly outerVariables: number
  /** True for `{{ else if … }}`, whose `{{ end }}` also ends the enclosing block. */
  readonly sharesEnd: boolean
}

class TreeBuilder {
  readonly #origin: Pick<Tree, 'file' | 'source'>
  readonly #isFunction: Names['isFunction']
  readonly #trees = new Map<string, Tree>()
  readonly #enclosing: Section[] = []
  #section: Section

  constructor(origin: Pick<Tree, 'file' | 'source'>, isFunction: Names['isFunction']) {
    this.#origin = origin
    this.#isFunction = isFunction
    this.#section = definition('file', origin.file)
  }

  add(piece: Text | Action): void {
    if (piece.kind === 'text') this.#section.statements.push(piece)
    else this.#addAction(piece)
  }

  finish(): ReadonlyMap<string, Tree> {
    const end = { offset: this.#origin.source.length }
    if (this.#section.keyword !== 'file') throw new SyntaxMistake('unexpected EOF', end)
    this.#register(this.#section.name, end)
    return this.#trees
  }

  #addAction({ offset, tokens }: Action): void {
    const [{ text: word, offset: wordOffset }, ...rest] = tokens as [Token, ...Token[]]
    const { keyword, statements, isInLoop } = this.#section
    if (keyword === 'range' && (word === 'else' || word === 'end') && statements.length === 0) {
      // If `{{ range 1000000000 }}{{ end }}` exceeds the budget, the error points to this.
      statements.push({ kind: 'text', offset, text: '' })
    }
    if (word === 'if' || word === 'with' || word === 'range') this.#openBlock(word, rest, false)
    else if (word === 'else') this.#switchBranch(rest)
    else if (word === 'end') this.#close(closing(rest, 'end'))
    else if (word === 'template' || word === 'block') this.#include(word, rest)
    else if (word === 'define' && keyword === 'file') {
      this.#open(definition(word, nameIn(rest, 'define clause')), closing(rest.slice(1), 'define clause'))
    } else if (word === 'break' || word === 'continue') {
      const end = closing(rest, `{{${word}}}`)
      if (!isInLoop) throw new SyntaxMistake(`{{${word}}} outside {{range}}`, end)
      statements.push({ kind: word, offset: wordOffset })
    } else statements.push({ kind: 'print', offset: wordOffset, pipeline: this.#read(tokens, 'command') })
  }

  /** `{{ block "name" . }}` both includes a template and begins its definition. */
  #include(keyword: 'template' | 'block', tokens: readonly Token[]): void {
    const name = nameIn(tokens, `${keyword} clause`)
    const hasData = keyword === 'block' || tokens[1]?.text !== '}}'
    const pipeline = hasData ? this.#read(tokens.slice(1), `${keyword} clause`) : undefined
    this.#section.statements.push({ kind: 'include', offset: (tokens[0] as Token).offset, name, pipeline })
    if (keyword === 'block') this.#open(definition(keyword, name), tokens.at(-1) as Token)
  }

  #openBlock(keyword: Block['kind'], tokens: readonly Token[], sharesEnd: boolean): void {
    const { scope } = this.#section
    const outerVariables = scope.size
    const pipeline = this.#read(tokens, keyword)
    const statements: Statement[] = []
    const otherwise: Statement[] = []
    this.#section.statements.push({ kind: keyword, offset: pipeline.offset, pipeline, body: statements, otherwise })
    const isInLoop = this.#section.isInLoop || keyword === 'range'
    this.#open({ keyword, statements, otherwise, scope, outerVariables, isInLoop, sharesEnd }, tokens.at(-1) as Token)
  }

  #switchBranch(tokens: readonly Token[]): void {
    const section = this.#section
    const next = tokens[0] as Token
    if (!['if', 'with', '}}'].includes(next.text)) throw misplaced(next, 'else')
    if (section.keyword === 'file') throw new SyntaxMistake('unexpected {{else}}', next)
    if ('name' in section) throw new SyntaxMistake(`unexpected {{else}} in ${section.keyword} clause`, next)
    if (section.keyword === 'else') throw new SyntaxMistake('expected end; found {{else}}', next)
    const { isInLoop } = this.#enclosing.at(-1) as Section
    this.#section = { ...section, keyword: 'else', statements: section.otherwise, isInLoop }
    if (next.text === section.keyword) this.#openBlock(section.keyword, tokens.slice(1), true)
    else closing(tokens, 'input')
  }

  #open(section: Section, at: Token): void {
    if (this.#enclosing.push(this.#section) > maxDepth) throw new SyntaxMistake('max block depth exceeded', at)
    this.#section = section
  }

  #close(end: Token): void {
    const section = this.#section
    const outer = this.#enclosing.pop()
    if (outer === undefined) throw new SyntaxMistake('unexpected {{end}}', end)
    if ('name' in section) this.#register(section.name, end)
    else section.scope.shrinkTo(section.outerVariables)
    this.#section = outer
    if ('sharesEnd' in section && section.sharesEnd) this.#close(end)
  }

  /** Makes a template of the current section. Within a text, only one definition of a name may have content. */
  #register(name: string, end: { readonly offset: number }): void {
    const tree = { ...this.#origin, name, body: this.#section.statements }
    const earlier = this.#trees.get(name)
    if (earlier === undefined || isBlank(earlier)) this.#trees.set(name, tree)
    else if (!isBlank(tree)) throw new SyntaxMistake(`template: multiple definition of template ${goQuote(name)}`, end)
  }

  #read(tokens: readonly Token[], construct: string): Pipeline {
    return readPipeline(tokens, construct, { scope: this.#section.scope, isFunction: this.#isFunction })
  }
}

function definition(keyword: Definition['keyword'], name: string): Section {
  return { keyword, name, statements: [], scope: new Scope(), isInLoop: false }
}

/** Returns the template name with which the tokens must begin. */
function nameIn([first]: readonly Token[], construct: string): string {
  if (first?.kind !== 'string') throw misplaced(first as Token, construct)
  return stringValue(first)
}

/** Returns the `}}` that must be the only token left. */
function closing([first]: readonly Token[], construct: string): Token {
  if (first?.text !== '}}') throw misplaced(first as Token, construct)
  return first
}
