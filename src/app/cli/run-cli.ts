// Runs the server or the command that the command line names, and prints an error if the command line is invalid.

import { CommandLineError, scanCommandLine } from '../../platform/command-line/command-line.ts'
import { readTextFileSync } from '../../platform/read-text-file.ts'
import { ConfigError } from '../../platform/schema/config-error.ts'
import { describeBuild, readBuildInfo } from '../../platform/version.ts'
import { serverFlags } from '../options/flag-table.ts'
import { parseOptions } from '../options.ts'
import type { CliIo, Command } from './command.ts'
import { suggestCommand, withSynonyms } from './command-synonyms.ts'
import { commandTree } from './command-tree.ts'
import { completionOutput } from './completion.ts'
import { readFlagFiles } from './flag-files.ts'
import { styled, withSafeTerminals } from './output/terminal.ts'
import { sharedFlags } from './shared-flags.ts'
import { commandUsage, overviewUsage, programUsage } from './usage.ts'

export type { CliIo } from './command.ts'

/** The name by which the program was called. As amtool, it has no server. */
export type Program = 'tocsin' | 'amtool'

/**
 * Runs the server or a command. Resolves with the exit code.
 * @param argv the arguments without the program's name. `amtool` as the first one makes the rest a command line of
 * amtool. `alertmanager --version` prints the version under that name.
 */
export async function runCli(argv: readonly string[], streams: CliIo): Promise<number> {
  const io = withSafeTerminals(streams)
  if (argv.join(' ') === 'alertmanager --version') return showVersion('alertmanager', io)
  const program = argv[0] === 'amtool' ? 'amtool' : 'tocsin'
  try {
    return await dispatch(program === 'amtool' ? argv.slice(1) : argv, program, io)
  } catch (error) {
    const prefix = `${program}: ${io.terminals?.stderr ? styled('red', 'error:') : 'error:'}`
    if (error instanceof CommandLineError) io.stderr(`${prefix} ${error.message}\n`)
    else if (error instanceof ConfigError) io.stderr(`${prefix} ${error.withLines()}\n`)
    else throw error
    return 1
  }
}

async function dispatch(argv: readonly string[], program: Program, io: CliIo): Promise<number> {
  const [word, ...rest] = argv
  if (word === 'help')
    return rest.length === 0 ? runCommand([], program, io) : dispatch([...rest, '--help'], program, io)
  if (word === 'version') return showVersion(program, io)
  const completion = completionOutput(argv, { program, commands: commandTree })
  if (completion !== undefined) {
    io.stdout(completion)
    return 0
  }
  if (program === 'tocsin' && ['--help', '-h'].includes(argv.join(' '))) {
    io.stdout(`${overviewUsage(commandTree)}\n`)
    return 0
  }
  if (program === 'tocsin' && isForServer(word)) return serve(word === 'serve' ? rest : argv, io)
  return runCommand(argv, program, io)
}

/**
 * Whether a command line with this first argument runs the server. Alertmanager has no commands, so an empty one does,
 * as does one that starts with a flag of the server or with an `@file`, which contains flags.
 */
export function isForServer(first: string | undefined): boolean {
  if (first === undefined || first === 'serve' || first.startsWith('@')) return true
  if (!first.startsWith('-')) return false
  const name = /^--(?:no-)?([^=]*)/.exec(first)?.[1]
  return !Object.entries(sharedFlags).some(
    ([flag, { short }]) =>
      !Object.hasOwn(serverFlags, flag) && (name === undefined ? short === first[1] : flag === name),
  )
}

async function serve(args: readonly string[], io: CliIo): Promise<number> {
  const parsed = parseOptions(args)
  if (parsed.ok) return io.serve(parsed.options)
  if (parsed.exitCode === 0) io.stdout(`${parsed.message}\n`)
  else io.stderr(`${parsed.message}\n`)
  return parsed.exitCode
}

/** Runs the command that the command line names, or prints help if it names none. */
async function runCommand(argv: readonly string[], program: Program, io: CliIo): Promise<number> {
  const tree = program === 'tocsin' ? withSynonyms(commandTree) : commandTree
  const scanned = scanCommandLine(argv, { flags: sharedFlags, commands: tree, readFile: readTextFileSync })
  const { commands, given, namedCommands, operands, problem } = scanned
  const named = commands.slice(0, namedCommands)
  const meant = suggestCommand(argv, named)
  if (meant !== undefined) io.stderr(`Did you mean \`${program} ${meant}\`?\n`)
  if (problem !== undefined) throw withDefaultNamed(problem, named.at(-1))
  if (given.has('version')) return showVersion(program, io)
  const command = commands.at(-1)
  if (given.has('help') || command === undefined) {
    io.stdout(`${usageOf(named, program)}\n`)
    return 0
  }
  const configured = await readFlagFiles({ ...sharedFlags, ...command.flags }, io.environment)
  const isOutputExplicit = program === 'tocsin' && given.has('output')
  return command.run({
    given: new Map([...configured, ...given]),
    operands,
    io,
    isOutputExplicit,
    isAmtool: program === 'amtool',
  })
}

/** A flag of `silence add` is unknown to `silence` alone, which puzzles someone who has only forgotten the verb. */
function withDefaultNamed(problem: CommandLineError, group: Command | undefined): CommandLineError {
  const { name, commands = [] } = group ?? {}
  if (!commands.some(({ isDefault }) => isDefault)) return problem
  const names = commands.map((each) => (each.isDefault ? `${each.name} (the default)` : each.name))
  return new CommandLineError(`${problem.message}\nThe commands of '${name}' are ${names.join(', ')}.`)
}

/** @param commands a command after its parents. If there are none, returns the help of the program. */
function usageOf(commands: readonly Command[], program: Program): string {
  const command = commands.at(-1)
  if (command === undefined) return programUsage(commandTree, program)
  return commandUsage({ path: commands.map(({ name }) => name).join(' '), command }, program)
}

function showVersion(program: string, io: CliIo): number {
  io.stdout(`${describeBuild(readBuildInfo(), program)}\n`)
  return 0
}
