// Parses a command line by the rules of kingpin, which Alertmanager and amtool use: `--flag=value`, `--flag value`,
// `--no-switch`, `-h`, `--` and `@file`. The server passes a table of its flags, and src/app/cli also passes its
// commands.

import { nearestName } from '../../model/nearest-name.ts'
import { type Token, tokenize } from './tokenize.ts'

/** What a flag does. For a flag that is accepted only for compatibility, why it has no effect. */
export type FlagPurpose =
  { readonly help: string; readonly noEffect?: never } | { readonly help?: never; readonly noEffect: string }

/** A flag of the command line: how its value is parsed, and what --help and the reference documentation show. */
export type Flag<T> = FlagPurpose & {
  readonly kind: 'switch' | 'text' | 'number' | 'duration' | 'bytes' | 'choice'
  /** The text that is parsed if the flag is absent. Without a default, `read` receives an empty list. */
  readonly default?: string
  /** The text that --help shows as the value of a flag without a default, such as `URL`. */
  readonly placeholder?: string
  readonly short?: string
  /** Other names of this flag. */
  readonly aliases?: readonly string[]
  readonly repeatable: boolean
  /** True for a flag with one value that may be given again. The last one counts. */
  readonly isOverridable?: boolean
  /** True if the flag is accepted, but not shown by --help. */
  readonly hidden?: boolean
  /** Parses the texts that were given for this flag. Throws a CommandLineError whose message does not name the flag. */
  read(texts: readonly string[]): T
}

// biome-ignore lint/suspicious/noExplicitAny: a table has flags of different types. FlagValues keeps their exact types.
export type FlagTable = Readonly<Record<string, Flag<any>>>

/** The values of a table's flags, by name. */
export type FlagValues<T extends FlagTable> = { readonly [K in keyof T]: T[K] extends Flag<infer V> ? V : never }

/** An error in the command line. The message is shown to the user. */
export class CommandLineError extends Error {
  override readonly name = 'CommandLineError'
}

/**
 * What can follow the name of a program or of a command: flags, and either operands or the names of further commands.
 */
export interface Syntax<C> {
  readonly flags: FlagTable
  /** How many words that are not flags are accepted. None by default. */
  readonly maxOperands?: number
  readonly commands?: readonly C[]
}

/** The syntax of a command. `C` is the caller's own type of commands. */
export interface CommandSyntax<C> extends Syntax<C> {
  readonly name: string
  /** True if the command is meant when a command line names none of its siblings. */
  readonly isDefault?: boolean
  /** Other names, which --help does not show. */
  readonly aliases?: readonly string[]
}

/**
 * The flags and operands of a command line, not parsed yet. `problem` is the first error. The other properties contain
 * everything before this error.
 */
export interface Scanned<C = never> {
  readonly given: ReadonlyMap<string, readonly string[]>
  readonly operands: readonly string[]
  /** The command and its parents, outermost first. */
  readonly commands: readonly C[]
  /** How many of `commands` the command line names. The others are defaults. */
  readonly namedCommands: number
  readonly problem: CommandLineError | undefined
}

/**
 * Finds the commands, flags and operands of a command line. The values of flags stay text until `readValues` parses
 * them.
 * @param readFile reads the file of an `@file` argument
 */
export function scanCommandLine<C extends CommandSyntax<C> = never>(
  argv: readonly string[],
  { readFile, ...syntax }: Syntax<C> & { readonly readFile: (path: string) => string },
): Scanned<C> {
  const scanner = new Scanner(syntax)
  try {
    scanner.scan(argv, readFile)
  } catch (error) {
    if (error instanceof CommandLineError) return { ...scanner.result(), problem: error }
    throw error
  }
  return { ...scanner.result(), problem: undefined }
}

class Scanner<C extends CommandSyntax<C>> {
  readonly #given = new Map<string, string[]>()
  readonly #operands: string[] = []
  readonly #commands: C[] = []
  #namedCommands = 0
  /** The flags of all commands so far, and what may follow the last one. */
  #syntax: Syntax<C>

  constructor(syntax: Syntax<C>) {
    this.#syntax = syntax
  }

  result(): Omit<Scanned<C>, 'problem'> {
    return {
      given: this.#given,
      operands: this.#operands,
      commands: this.#commands,
      namedCommands: this.#namedCommands,
    }
  }

  scan(argv: readonly string[], readFile: (path: string) => string): void {
    const takesValue = (short: string): boolean => {
      const kind = findShortFlag(short, this.#syntax.flags)?.flag.kind
      return kind !== undefined && kind !== 'switch'
    }
    const tokens = tokenize(argv, { takesValue, readFile })
    for (let next = tokens.next(); !next.done; next = tokens.next()) {
      const token = next.value
      if (token.kind === 'broken') throw new CommandLineError(token.text)
      if (token.kind === 'word') {
        this.#addWord(token.text)
        continue
      }
      const { name, flag, negated } = this.#findFlag(token)
      let value = negated ? 'false' : 'true'
      if (flag.kind !== 'switch') {
        const argument = tokens.next()
        if (argument.done || argument.value.kind !== 'word') {
          throw new CommandLineError(`expected argument for flag '${spell(token)}'`)
        }
        value = argument.value.text
      }
      this.#given.getOrInsert(name, []).push(value)
    }
    while (this.#enterDefault());
  }

  #addWord(word: string): void {
    const { commands = [], maxOperands = 0 } = this.#syntax
    if (commands.length === 0) {
      if (this.#operands.length >= maxOperands) throw new CommandLineError(`unexpected ${word}`)
      this.#operands.push(word)
      return
    }
    const named = commands.find(({ name }) => name === word) ?? commands.find(({ aliases }) => aliases?.includes(word))
    if (named !== undefined) {
      this.#enter(named)
      this.#namedCommands = this.#commands.length
    } else if (this.#enterDefault()) {
      this.#addWord(word)
    } else {
      throw unknownCommand(word, commands)
    }
  }

  /** Finds a flag of the current command or, like kingpin, of its default subcommand. */
  #findFlag(token: Token): FoundFlag {
    const found = findFlag(token, this.#syntax.flags)
    if (found !== undefined) return found
    if (this.#enterDefault()) return this.#findFlag(token)
    const { kind, text, rest = '' } = token
    const [asLong = ''] = rest.split('=', 1)
    // Alertmanager took long flags with one dash until version 0.13, and old tutorials still have them.
    const isLong = kind === 'long' || Object.hasOwn(this.#syntax.flags, asLong)
    const suggestion = isLong ? similarFlag(asLong || text, this.#syntax.flags) : ''
    throw new CommandLineError(`unknown ${token.kind} flag '${spell(token)}'${suggestion}`)
  }

  #enterDefault(): boolean {
    const command = this.#syntax.commands?.find(({ isDefault }) => isDefault)
    if (command !== undefined) this.#enter(command)
    return command !== undefined
  }

  #enter(command: C): void {
    this.#commands.push(command)
    this.#syntax = { ...command, flags: { ...this.#syntax.flags, ...command.flags } }
  }
}

function unknownCommand(word: string, commands: readonly CommandSyntax<unknown>[]): CommandLineError {
  const names = commands.map(({ name }) => name)
  const nearest = nearestName(word, names)
  const advice = nearest === undefined ? `the commands are ${names.join(', ')}` : `did you mean "${nearest}"?`
  return new CommandLineError(`expected command but got "${word}" (${advice})`)
}

/** Parses the values of all flags, including defaults. Throws a CommandLineError if a value is invalid. */
export function readValues<T extends FlagTable>(scanned: Pick<Scanned, 'given'>, flags: T): FlagValues<T> {
  const values: Record<string, unknown> = {}
  for (const [name, flag] of Object.entries(flags)) {
    const texts = scanned.given.get(name)
    if (texts !== undefined && texts.length > 1 && !flag.repeatable && !flag.isOverridable) {
      throw new CommandLineError(`flag '${name}' cannot be repeated`)
    }
    values[name] = readValue(name, flag, texts ?? (flag.default === undefined ? [] : [flag.default]))
  }
  // This cast is safe, because each value comes from the `read` of the flag with the same name.
  return values as FlagValues<T>
}

function readValue(name: string, flag: Flag<unknown>, texts: readonly string[]): unknown {
  try {
    return flag.read(texts)
  } catch (error) {
    if (error instanceof CommandLineError) throw new CommandLineError(`--${name}: ${error.message}`)
    throw error
  }
}

interface FoundFlag {
  readonly name: string
  readonly flag: Flag<unknown>
  readonly negated: boolean
}

function findFlag(token: Token, flags: FlagTable): FoundFlag | undefined {
  if (token.kind === 'short') return findShortFlag(token.text, flags)
  const direct = findLongFlag(token.text, flags)
  if (direct !== undefined) return direct
  const opposite = token.text.startsWith('no-') ? findLongFlag(token.text.slice(3), flags) : undefined
  return opposite?.flag.kind === 'switch' ? { ...opposite, negated: true } : undefined
}

function findShortFlag(short: string, flags: FlagTable): FoundFlag | undefined {
  const found = Object.entries(flags).find(([, flag]) => flag.short === short)
  return found && { name: found[0], flag: found[1], negated: false }
}

function findLongFlag(name: string, flags: FlagTable): FoundFlag | undefined {
  if (Object.hasOwn(flags, name)) return { name, flag: flags[name] as Flag<unknown>, negated: false }
  const aliased = Object.entries(flags).find(([, flag]) => flag.aliases?.includes(name))
  return aliased && { name: aliased[0], flag: aliased[1], negated: false }
}

/** What other programs call a flag, and what it may be called here. */
const flagSynonyms: ReadonlyMap<string, readonly string[]> = new Map([
  ['for', ['duration']],
  ['reason', ['comment']],
  ['message', ['comment']],
  ['since', ['from', 'last']],
  ['until', ['to', 'end']],
  ['json', ['output']],
  ['port', ['web.listen-address', 'alertmanager.url']],
])

function similarFlag(name: string, flags: FlagTable): string {
  const shown = Object.keys(flags).filter((flag) => flags[flag]?.hidden !== true)
  const nearest =
    flagSynonyms.get(name)?.find((flag) => shown.includes(flag)) ??
    nearestName(name, shown) ??
    shown.find((flag) => flag.startsWith(`${name}.`) || flag.split('.').at(-1) === name)
  return nearest === undefined ? '' : ` (did you mean '--${nearest}'?)`
}

function spell(token: Token): string {
  return (token.kind === 'long' ? '--' : '-') + token.text
}
