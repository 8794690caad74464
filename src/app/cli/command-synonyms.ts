// The words that people type in place of the name of a command. `tocsin` understands the common verbs. `amtool` only
// suggests the command, because the original reads such a word as the name of an alert.

import { nearestName } from '../../model/nearest-name.ts'
import type { Command } from './command.ts'

const synonyms: readonly (readonly string[])[] = [
  ['query', 'show', 'list', 'ls', 'get', 'status'],
  ['add', 'create'],
  ['update', 'edit'],
  ['expire', 'remove', 'delete', 'discard', 'rm', 'del', 'cancel'],
  ['resend', 'retry'],
]

/** The beginnings of command lines that mean a command in another place, or with a flag. */
const mistakes: readonly (readonly [typed: RegExp, meant: string])[] = [
  [/^(?:list|ls|get|show) (alert|silence|schedule|ack|dead-letter)s? .*/, '$1 query'],
  [/^(?:config )?(?:check|validate) .*/, 'check-config'],
  [/^check-config --config\.file[= ](\S+) .*/, 'check-config $1'],
  [/^(?:routes|receivers? (?:list|ls|query)) .*/, 'config routes'],
  [/^status .*/, 'cluster show'],
  [/^unack .*/, 'ack remove'],
  [/^unsilence .*/, 'silence expire'],
  [/^silence expired .*/, 'silence query --expired'],
  [/^silence extend .*/, 'silence update --end=+2h ID'],
  [/^silence (?:(?:query|show|get) )?([\da-f-]{36}) .*/, 'silence query --id=$1'],
  [/^(?!-)(\S+\.ya?ml) .*/, '--config.file=$1'],
]

/** Returns the commands with their other names: the synonyms of a verb, and the plural of a group. */
export function withSynonyms(commands: readonly Command[]): readonly Command[] {
  return commands.map((command) =>
    command.commands === undefined
      ? { ...command, aliases: namesOf(command) }
      : { ...command, aliases: [`${command.name}s`], commands: withSynonyms(command.commands) },
  )
}

/**
 * Returns the command that a mistaken command line probably means, such as `silence expire` for `silence expier ID`.
 * @param named the commands that the command line names, outermost first
 */
export function suggestCommand(argv: readonly string[], named: readonly Command[]): string | undefined {
  const line = `${argv.join(' ').replaceAll('\n', ' ')} `
  const mistake = mistakes.find(([typed]) => typed.test(line))
  if (mistake !== undefined) return line.replace(...mistake)
  const word = argv.filter((each) => !each.startsWith('-'))[named.length] ?? ''
  // With a capital letter, a word such as `Expired` is the name of an alert.
  if (!/^[a-z]+$/.test(word)) return undefined
  const { commands = [] } = named.at(-1) ?? {}
  const nearest = nearestName(word, commands.flatMap(namesOf)) ?? ''
  // Without a default, the error about the unknown command has the suggestion.
  const meant = commands.some(({ isDefault }) => isDefault) && commands.find((each) => namesOf(each).includes(nearest))
  return meant ? [...named, meant].map(({ name }) => name).join(' ') : undefined
}

function namesOf({ name }: Command): readonly string[] {
  return synonyms.find((names) => names.includes(name)) ?? [name]
}
