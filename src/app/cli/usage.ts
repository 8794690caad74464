// Formats the output of --help for commands.

import type { FlagTable } from '../../platform/command-line/command-line.ts'
import { describeFlags, twoColumns } from '../../platform/command-line/usage.ts'
import { serverFlags } from '../options/flag-table.ts'
import type { Command } from './command.ts'
import { sharedFlags } from './shared-flags.ts'

/** A command that can be run, with its full name, such as `silence query`. */
export interface NamedCommand {
  readonly path: string
  readonly command: Command
}

/** Lists the commands of a tree without their groups. */
export function listCommands(commands: readonly Command[], parent = ''): readonly NamedCommand[] {
  return commands.flatMap((command) => {
    const path = parent === '' ? command.name : `${parent} ${command.name}`
    return command.commands === undefined ? [{ path, command }] : listCommands(command.commands, path)
  })
}

/** Returns what can follow the name of a command, such as `[<flags>] [<matchers>...]`. */
export function describeOperands({ operandName, maxOperands = 0, commands }: Command): string {
  if (commands !== undefined) return '<command> [<flags>]'
  if (operandName === undefined) return '[<flags>]'
  return `[<flags>] [<${operandName}>${maxOperands > 1 ? '...' : ''}]`
}

/** Returns the help of a command or of a group. */
export function commandUsage({ path, command }: NamedCommand, program: string): string {
  const { summary, details, commands, flags } = command
  return [
    `usage: ${program} ${path} ${describeOperands(command)}`,
    summary,
    ...(details === undefined ? [] : [details.replace(/^( {2})tocsin /gm, `$1${program} `)]),
    ...(commands === undefined ? [] : [`Commands:\n${commandRows(commands, path)}`]),
    ...flagSections(flags),
  ].join('\n\n')
}

/** Returns the help of the program: all commands, and the flags that they share. */
export function programUsage(commands: readonly Command[], program: 'tocsin' | 'amtool'): string {
  return [
    program === 'amtool'
      ? 'usage: amtool <command> [<flags>]'
      : `${serverOrCommand} \`tocsin --help\` lists the server flags.`,
    `Commands:\n${commandRows(commands)}`,
    `\`${program} help <command>\` lists a command's flags. The words query and show can be omitted.`,
    ...flagSections({}),
  ].join('\n\n')
}

const serverOrCommand = `usage: tocsin [serve] [<flags>]
       tocsin <command> [<flags>]

Without a command, runs the server.`

/** Returns the text of `tocsin --help`: the top-level commands, and then the flags of the server. */
export function overviewUsage(commands: readonly Command[]): string {
  return [
    serverOrCommand,
    `Commands:\n${twoColumns(commands.map(({ name, summary }) => [name, summary]))}`,
    '`tocsin help <command>` describes a command in detail.',
    `Server flags:\n${describeFlags(serverFlags)}`,
  ].join('\n\n')
}

function commandRows(commands: readonly Command[], parent?: string): string {
  return twoColumns(listCommands(commands, parent).map(({ path, command }) => [path, command.summary]))
}

function flagSections(flags: FlagTable): readonly string[] {
  const others = Object.entries(sharedFlags).filter(([name]) => !Object.hasOwn(flags, name))
  const shared = `Global flags:\n${describeFlags(Object.fromEntries(others))}`
  return Object.keys(flags).length === 0 ? [shared] : [`Flags:\n${describeFlags(flags)}`, shared]
}
