// Parses the contents of an action: pipelines of commands, their operands, and the variables that they declare.
// This file follows Go's text/template/parse (parse.go), and has the same error messages.

import { goQuote } from '../../../formats/go/text/quote.ts'
import { goUnquote, goUnquoteRune } from '../../../formats/go/text/unquote.ts'
import type { Token, TokenKind } from './lexer.ts'
import {
  type CommandNode,
  describeNode,
  type NumberNode,
  type OperandNode,
  type PipeNode,
  type VariableNode,
} from './nodes.ts'
import { characterConstant, parseComplex, parseNumber } from './number-constant.ts'
import type { TokenReader } from './token-reader.ts'

/** The maximum depth of nested parentheses, as in Go. Without a limit, a text could exhaust the stack. */
const maxParenDepth = 1000

const operandKinds: readonly TokenKind[] = [
  'bool',
  'character constant',
  'complex',
  '.',
  'field',
  'identifier',
  'number',
  'nil',
  'raw string',
  'string',
  'variable',
  'left paren',
]

export class PipelineParser {
  readonly #reader: TokenReader
  readonly #isFunction: (name: string) => boolean
  #variables: string[] = ['$']
  #parenDepth = 0

  /** @param isFunction tests whether a function exists */
  constructor(reader: TokenReader, isFunction: (name: string) => boolean) {
    this.#reader = reader
    this.#isFunction = isFunction
  }

  /** Runs `parse` for the body of a template, where `$` is the only variable at the start. */
  inNewTemplate<T>(parse: () => T): T {
    const outer = this.#variables
    this.#variables = ['$']
    const parsed = parse()
    this.#variables = outer
    return parsed
  }

  /** Runs `parse` for a block. The variables that the block declares are undefined after its end. */
  inBlock<T>(parse: () => T): T {
    const declared = this.#variables.length
    const parsed = parse()
    this.#variables.length = declared
    return parsed
  }

  /** Parses commands up to and including the token `end`. */
  pipeline(context: string, end: TokenKind): PipeNode {
    const { position, line } = this.#reader.peekNonSpace()
    const { isAssign, declarations } = this.#declarations(context)
    const commands: CommandNode[] = []
    for (;;) {
      const token = this.#reader.nextNonSpace()
      if (token.kind === end) {
        this.#checkPipeline(commands, context)
        return { kind: 'pipe', position, line, isAssign, declarations, commands }
      }
      if (!operandKinds.includes(token.kind)) this.#reader.unexpected(token, context)
      this.#reader.putBack(token)
      commands.push(this.#command())
    }
  }

  /** Parses the variables at the start of a pipeline: `$x :=`, `$x =`, or in a range `$i, $x :=`. */
  #declarations(context: string): { isAssign: boolean; declarations: readonly VariableNode[] } {
    const declarations: VariableNode[] = []
    for (;;) {
      const variable = this.#reader.peekNonSpace()
      if (variable.kind !== 'variable') return { isAssign: false, declarations }
      this.#reader.nextNonSpace()
      const after = this.#reader.peek()
      const next = this.#reader.peekNonSpace()
      if (next.kind === 'assign' || next.kind === 'declare') {
        this.#reader.nextNonSpace()
        declarations.push(this.#declare(variable))
        return { isAssign: next.kind === 'assign', declarations }
      }
      if (next.kind === 'char' && next.value === ',') {
        this.#reader.nextNonSpace()
        declarations.push(this.#declare(variable))
        if (context !== 'range' || declarations.length >= 2) this.#reader.fail(`too many declarations in ${context}`)
        if (!['variable', 'right delimiter', 'right paren'].includes(this.#reader.peekNonSpace().kind)) {
          this.#reader.fail('range can only initialize variables')
        }
        continue
      }
      // The variable is an operand, and not a declaration. The space after it is put back too, since `$x .Field`
      // differs from `$x.Field`.
      if (after.kind === 'space') this.#reader.putBack(after)
      this.#reader.putBack(variable)
      return { isAssign: false, declarations }
    }
  }

  #declare(variable: Token): VariableNode {
    this.#variables.push(variable.value)
    return { kind: 'variable', position: variable.position, identifiers: [variable.value] }
  }

  #checkPipeline(commands: readonly CommandNode[], context: string): void {
    if (commands.length === 0) this.#reader.fail(`missing value for ${context}`)
    for (const [index, command] of commands.entries()) {
      if (index === 0) continue
      const kind = command.operands[0]?.kind
      if (kind === 'bool' || kind === 'dot' || kind === 'nil' || kind === 'number' || kind === 'string') {
        this.#reader.fail(`non executable command in pipeline stage ${index + 1}`)
      }
    }
  }

  /** Parses operands up to and including a pipe symbol, or up to the end of the pipeline. */
  #command(): CommandNode {
    const { position } = this.#reader.peekNonSpace()
    const operands: OperandNode[] = []
    for (;;) {
      this.#reader.peekNonSpace()
      const operand = this.#operand()
      if (operand !== undefined) operands.push(operand)
      const token = this.#reader.next()
      if (token.kind === 'space') continue
      if (token.kind === 'right delimiter' || token.kind === 'right paren') this.#reader.putBack(token)
      else if (token.kind !== 'pipe') this.#reader.unexpected(token, 'operand')
      break
    }
    if (operands.length === 0) this.#reader.fail('empty command')
    return { kind: 'command', position, operands }
  }

  /** Parses a term and the fields after it. */
  #operand(): OperandNode | undefined {
    const node = this.#term()
    if (node === undefined || this.#reader.peek().kind !== 'field') return node
    const { position } = this.#reader.peek()
    const fields: string[] = []
    while (this.#reader.peek().kind === 'field') fields.push(this.#reader.next().value.slice(1))
    switch (node.kind) {
      case 'field':
        return { kind: 'field', position, identifiers: [...node.identifiers, ...fields] }
      case 'variable':
        return { kind: 'variable', position, identifiers: [...node.identifiers, ...fields] }
      case 'bool':
      case 'string':
      case 'number':
      case 'nil':
      case 'dot':
        return this.#reader.fail(`unexpected . after term ${goQuote(describeNode(node))}`)
    }
    return { kind: 'chain', position, node, fields }
  }

  #term(): OperandNode | undefined {
    const token = this.#reader.nextNonSpace()
    const { position } = token
    switch (token.kind) {
      case 'identifier':
        if (!this.#isFunction(token.value)) this.#reader.fail(`function ${goQuote(token.value)} not defined`)
        return { kind: 'identifier', position, name: token.value }
      case '.':
        return { kind: 'dot', position }
      case 'nil':
        return { kind: 'nil', position }
      case 'variable':
        if (!this.#variables.includes(token.value)) this.#reader.fail(`undefined variable ${goQuote(token.value)}`)
        return { kind: 'variable', position, identifiers: [token.value] }
      case 'field':
        return { kind: 'field', position, identifiers: [token.value.slice(1)] }
      case 'bool':
        return { kind: 'bool', position, value: token.value === 'true' }
      case 'character constant':
      case 'complex':
      case 'number':
        return this.#number(token)
      case 'left paren':
        if (++this.#parenDepth > maxParenDepth) this.#reader.fail('max expression depth exceeded')
        try {
          return this.pipeline('parenthesized pipeline', 'right paren')
        } finally {
          this.#parenDepth--
        }
      case 'string':
      case 'raw string':
        return {
          kind: 'string',
          position,
          quoted: token.value,
          value: goUnquote(token.value) ?? this.#reader.fail('invalid syntax'),
        }
    }
    this.#reader.putBack(token)
    return undefined
  }

  #number(token: Token): NumberNode {
    const at = { kind: 'number', position: token.position, text: token.value } as const
    if (token.kind === 'character constant') {
      const code = goUnquoteRune(token.value)
      if (code === 'malformed') this.#reader.fail(`malformed character constant: ${token.value}`)
      return code === 'invalid syntax' ? this.#reader.fail(code) : { ...at, ...characterConstant(code) }
    }
    if (token.kind === 'complex') {
      const complex = parseComplex(token.value)
      return complex === undefined ? this.#reader.fail('syntax error scanning complex number') : { ...at, ...complex }
    }
    const number = parseNumber(token.value)
    if (number === 'overflow') this.#reader.fail(`integer overflow: ${goQuote(token.value)}`)
    return number === undefined
      ? this.#reader.fail(`illegal number syntax: ${goQuote(token.value)}`)
      : { ...at, ...number }
  }
}
