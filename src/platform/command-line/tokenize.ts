// Splits the arguments of a program into flags and words. command-line.ts decides what they mean.

import { errorMessage } from '../../model/error-message.ts'

/** A flag without its dashes, any other word, or the message for an `@file` that cannot be read (`broken`). */
export interface Token {
  readonly kind: 'long' | 'short' | 'word' | 'broken'
  readonly text: string
  /** For a short flag: its argument from this letter on, which may have been meant as a long flag. */
  readonly rest?: string
}

interface TokenRules {
  /** Whether a short flag has a value. Asked after its token is consumed, because the flag may select a command. */
  readonly takesValue: (short: string) => boolean
  /** Reads the file of an `@file` argument. */
  readonly readFile: (path: string) => string
}

/**
 * A dash, any number of short flags, and optionally a second dash with a long flag. So `-qv`, `--output=json` and `--`
 * all have this form, and Alertmanager also accepts the mixture `-qv-output=json`.
 */
const flagArgument = /^-(?!$)([^-]*)(?:-([^=]*)(?:=(.*))?)?$/s

/** Returns the tokens of a command line. A flag's value is a word of its own, even in `--output=json` and `-ojson`. */
export function* tokenize(argv: readonly string[], { takesValue, readFile }: TokenRules): Generator<Token> {
  const stack = argv.toReversed()
  for (let argument = stack.pop(); argument !== undefined; argument = stack.pop()) {
    if (argument.startsWith('@')) {
      const included = argumentsInFile(argument.slice(1), readFile)
      if (!Array.isArray(included)) return yield included
      for (const line of included.toReversed()) stack.push(line)
      continue
    }
    const endsFlags = yield* splitArgument(argument, takesValue)
    if (endsFlags) break
  }
  for (const operand of stack.toReversed()) yield word(operand)
}

/** Yields the tokens of one argument. Returns true for `--`, after which every argument is a word. */
function* splitArgument(argument: string, takesValue: TokenRules['takesValue']): Generator<Token, boolean> {
  const [, letters, name, value] = flagArgument.exec(argument) ?? []
  if (letters === undefined) yield word(argument)
  let rest = argument.slice(1)
  for (const letter of letters ?? '') {
    yield { kind: 'short', text: letter, rest }
    rest = rest.slice(letter.length)
    if (rest !== '' && takesValue(letter)) {
      yield word(rest)
      return false
    }
  }
  if (name === '' && value === undefined) return true
  if (name !== undefined) yield { kind: 'long', text: name }
  if (value !== undefined) yield word(value)
  return false
}

/** Each line is one argument, spaces included, unless it is blank or a comment. */
function argumentsInFile(path: string, readFile: TokenRules['readFile']): string[] | Token {
  if (path === '') return { kind: 'broken', text: 'expected @ file to expand arguments from' }
  try {
    const lines = readFile(path).split(/[\r\n]/)
    return lines.filter((line) => line.trim() !== '' && !line.startsWith('#'))
  } catch (error) {
    return { kind: 'broken', text: `failed to open arguments file "${path}": ${errorMessage(error)}` }
  }
}

function word(text: string): Token {
  return { kind: 'word', text }
}
