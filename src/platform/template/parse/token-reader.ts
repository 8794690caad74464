// Reads the tokens of a template with look-ahead, and reports the parser's errors.
// This file follows Go's text/template/parse (parse.go), and has the same error messages.

import { goQuote } from '../../../formats/go/text/quote.ts'
import { TemplateError } from '../template-error.ts'
import { keywords, Lexer, type Token, type TokenKind } from './lexer.ts'

export class TokenReader {
  readonly #parseName: string
  readonly #lexer: Lexer
  /** The tokens that were put back. The last token in the list is read next. */
  readonly #pending: Token[] = []
  #last: Token = { kind: 'EOF', value: '', position: 0, line: 1 }

  /** @param parseName the name of the text in errors */
  constructor(parseName: string, text: string) {
    this.#parseName = parseName
    this.#lexer = new Lexer(text)
  }

  next(): Token {
    this.#last = this.#pending.pop() ?? this.#lexer.next()
    return this.#last
  }

  putBack(token: Token): void {
    this.#pending.push(token)
  }

  peek(): Token {
    const token = this.next()
    this.putBack(token)
    return token
  }

  nextNonSpace(): Token {
    for (;;) {
      const token = this.next()
      if (token.kind !== 'space') return token
    }
  }

  peekNonSpace(): Token {
    const token = this.nextNonSpace()
    this.putBack(token)
    return token
  }

  /** Reads the next token that is not a space, and fails if it is of another kind. */
  expect(kind: TokenKind, context: string): Token {
    const token = this.nextNonSpace()
    return token.kind === kind ? token : this.unexpected(token, context)
  }

  /**
   * Throws a TemplateError about a token.
   * @param context the surrounding clause, for the message
   */
  unexpected(token: Token, context: string): never {
    if (token.kind === 'error') this.fail(token.value)
    return this.fail(`unexpected ${describeToken(token)} in ${context}`)
  }

  /** Throws a TemplateError with the line of the last token. */
  fail(message: string): never {
    const { line } = this.#last
    throw new TemplateError(`template: ${this.#parseName}:${line}: ${message}`, { template: this.#parseName, line })
  }
}

/** Formats a token for an error message, like Go (lex.go item.String). */
function describeToken({ kind, value }: Token): string {
  if (kind === 'EOF') return 'EOF'
  if ((keywords as readonly TokenKind[]).includes(kind)) return `<${value}>`
  const characters = [...value]
  return characters.length > 10 ? `${goQuote(characters.slice(0, 10).join(''))}...` : goQuote(value)
}
