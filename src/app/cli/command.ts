// The interface of a command such as `tocsin silence query`, and of its input and output.

import {
  CommandLineError,
  type CommandSyntax,
  type FlagTable,
  type FlagValues,
  readValues,
  type Scanned,
} from '../../platform/command-line/command-line.ts'
import { ConfigError } from '../../platform/schema/config-error.ts'
import { nameFileFlags } from '../name-file-flags.ts'
import type { Options } from '../options.ts'
import { Screen } from './output/screen.ts'
import { isTerminal, type Streams } from './output/terminal.ts'
import { type SharedFlags, sharedFlags } from './shared-flags.ts'

/** The standard streams, the environment, and the function that runs the server. Tests pass their own. */
export interface CliIo extends Streams {
  /** Set for a command if a person reads its output, and has asked for no particular format. */
  readonly screen?: Screen | undefined
  /**
   * Waits until standard output has taken all text so far. Resolves with false if its reader is gone, as with `| head`.
   * Rejects with a CommandLineError if the text could not be written. Absent if writes neither wait nor fail.
   */
  readonly flushStdout?: () => Promise<boolean>
  /** Reads all of standard input, as a Go string. Resolves with undefined if standard input is a terminal. */
  readStdin(): Promise<string | undefined>
  /** Runs the server until it is stopped. Resolves with the exit code. */
  serve(options: Options): Promise<number>
}

/** The parsed command line of a command. */
export interface Invocation<F extends FlagTable = Record<never, never>> {
  readonly flags: FlagValues<Omit<SharedFlags, keyof F> & F>
  /** The flags that were set, on the command line or in a file of defaults, with their texts. */
  readonly given: Scanned['given']
  readonly operands: readonly string[]
  /**
   * Whether to print JSON where amtool ignores --output. Scripts written for amtool rely on its output, so this is true
   * only if the program was called as `tocsin`, with --output=json on the command line and not in a file of defaults.
   */
  readonly asksForJson: boolean
  /** Whether the program was called as `amtool`. */
  readonly isAmtool: boolean
  readonly io: CliIo
}

/**
 * A command, or a group of commands such as `silence`. The parser, --help, completion and the reference documentation
 * use it.
 */
export interface Command extends CommandSyntax<Command> {
  /** A description of one line. */
  readonly summary: string
  /** Examples and explanations, which --help shows below the summary. */
  readonly details?: string
  /** The name of the operands in --help, such as `matchers`. */
  readonly operandName?: string
  /**
   * Runs the command. Resolves with the exit code. Throws a CommandLineError if a flag has an invalid value, or if the
   * command fails.
   */
  run(input: CommandInput): Promise<number>
}

/** The command line of a command, whose flags are still text. */
export interface CommandInput extends Pick<Scanned, 'given' | 'operands'> {
  /** Whether the program was called as `tocsin`, with --output on the command line. */
  readonly isOutputExplicit: boolean
  readonly isAmtool?: boolean
  readonly io: CliIo
}

interface CommandDefinition<F extends FlagTable> extends Omit<Command, 'run' | 'commands' | 'flags'> {
  /** The flags that other commands do not have. They may replace shared flags. */
  readonly flags: F
  readonly run: (invocation: Invocation<F>) => Promise<number>
}

/** Defines a command whose flags are `definition.flags` and those that all commands share. */
export function defineCommand<F extends FlagTable>(definition: CommandDefinition<F>): Command {
  const flags: Omit<SharedFlags, keyof F> & F = { ...sharedFlags, ...definition.flags }
  return {
    ...definition,
    run({ given, operands, io: streams, isOutputExplicit, isAmtool = false }) {
      const asksForJson = isOutputExplicit && given.get('output')?.[0] === 'json'
      const values = readValues({ given }, flags)
      const { output, quiet, csv }: Readonly<Record<string, unknown>> = values
      const isForPerson = !isAmtool && !isOutputExplicit && output === 'simple' && !quiet && !csv
      // The terminal of `docker exec -t … | grep` has no size.
      const width = isForPerson && isTerminal(streams, 'stdout') && streams.terminals?.columns
      const io = { ...streams, screen: width ? new Screen(width, given.has('date.format')) : undefined }
      return definition.run({ flags: values, given, operands, io, asksForJson, isAmtool }).catch((error: unknown) => {
        throw error instanceof ConfigError ? new ConfigError(nameFileFlags(error.problems, values)) : error
      })
    },
  }
}

interface GroupDefinition extends Pick<Command, 'name' | 'summary' | 'isDefault'> {
  readonly flags?: FlagTable
  readonly commands: readonly Command[]
}

/**
 * Defines a group of commands. Its flags may precede the name of a command in the group, which has to define them too.
 */
export function defineGroup({ flags = {}, ...definition }: GroupDefinition): Command {
  return {
    ...definition,
    flags,
    run: async () => {
      const names = definition.commands.map(({ name }) => name).join(', ')
      throw new CommandLineError(`must select a subcommand of '${definition.name}' (${names})`)
    },
  }
}
