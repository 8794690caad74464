// Completes command lines in shells. The flags for this are those of kingpin, the library with which amtool parses its
// command line. So a .bashrc that was written for amtool still works.

import { type FlagTable, scanCommandLine } from '../../platform/command-line/command-line.ts'
import { serverFlags } from '../options/flag-table.ts'
import type { Command } from './command.ts'
import { sharedFlags } from './shared-flags.ts'

/** What a command line is completed with. */
interface Completion {
  readonly program: 'tocsin' | 'amtool'
  readonly commands: readonly Command[]
}

/**
 * Returns the output for a command line that asks for completion, or undefined if it does not.
 * `--completion-script-bash`, `-zsh` and `-fish` print a script for the shell. The script calls the program with
 * `--completion-bash`, followed by the words up to the cursor.
 */
export function completionOutput([flag, ...words]: readonly string[], completion: Completion): string | undefined {
  if (flag === '--completion-bash') return complete(words, completion).join('\n')
  const shell = /^--completion-script-(.*)$/.exec(flag ?? '')?.[1] ?? ''
  return Object.hasOwn(scripts, shell) ? scripts[shell]?.(completion.program) : undefined
}

/** Returns everything that can stand in the place of the last word. The shell selects what begins like the word. */
function complete(words: readonly string[], { program, commands }: Completion): readonly string[] {
  const noFiles = (): string => ''
  const scanned = scanCommandLine(words.slice(0, -1), { flags: sharedFlags, commands, readFile: noFiles })
  const named = scanned.commands[scanned.namedCommands - 1]
  if (!words.at(-1)?.startsWith('-'))
    return (named === undefined ? commands : (named.commands ?? [])).map(({ name }) => name)
  const isServer = program === 'tocsin' && named === undefined
  return [...(isServer ? [serverFlags] : []), sharedFlags, ...scanned.commands.map(({ flags }) => flags)].flatMap(
    flagNames,
  )
}

function flagNames(flags: FlagTable): readonly string[] {
  return Object.keys(flags)
    .filter((name) => flags[name]?.hidden !== true)
    .map((name) => `--${name}`)
}

const scripts: Readonly<Record<string, (program: string) => string>> = {
  bash: (program) => `_${program}_complete() {
  local words=$("\${COMP_WORDS[0]}" --completion-bash "\${COMP_WORDS[@]:1:$COMP_CWORD}")
  COMPREPLY=($(compgen -W "$words" -- "\${COMP_WORDS[COMP_CWORD]}"))
}
complete -F _${program}_complete -o default ${program}
`,
  zsh: (program) => `autoload -U compinit bashcompinit && compinit && bashcompinit\n${scripts.bash?.(program)}`,
  fish: (program) =>
    `complete -c ${program} -a '(${program} --completion-bash (commandline -opc)[2..-1] "$(commandline -ct)")'\n`,
}
