// Formats docs/reference/cli.md from the definitions of the commands.

import { isDeepStrictEqual } from 'node:util'
import { commandTree } from '../../src/app/cli/command-tree.ts'
import { sharedFlags } from '../../src/app/cli/shared-flags.ts'
import { describeOperands, listCommands, type NamedCommand } from '../../src/app/cli/usage.ts'
import { flagTable } from './flag-reference.ts'

/** The page, in Markdown. */
export function cliReference(): string {
  const commands = listCommands(commandTree)
  return `<!-- Written by \`npm run generate\` from src/app/cli. The text is in scripts/generate/cli-reference.ts. -->
# Commands

\`tocsin\` has all of amtool's commands, with the same flags, output formats and exit codes. They work with Tocsin and with Alertmanager.
Tocsin's own commands are \`schedule\`, \`explain\`, \`history\`, \`ack\`, \`escalate\`, \`rota\`, \`override\`, \`report\`, \`dead-letter\`, \`receiver\`, \`test\` and \`simulate\`. A link to \`tocsin\` named \`amtool\` acts as amtool; the image includes one.

The exit code is 0, or 1 on error. Errors go to standard error. Switches are off by default. \`query\` and \`show\` can be omitted, except after \`ack\`: \`tocsin silence\` lists silences.

Common verbs work too: \`list\` for \`query\`, \`create\` for \`add\`, \`edit\` for \`update\`, \`retry\` for \`resend\`, and \`delete\` or \`rm\` for \`expire\`, \`remove\` and \`discard\`.
If an alert's name is one of these words, write \`alertname=list\`.

## On a terminal

On a terminal, \`alert\`, \`silence\`, \`schedule\`, \`explain\`, \`history\`, \`ack\`, \`rota\`, \`override\`, \`dead-letter\` and \`report\` lay out their lists for the window's width. A table that does not fit becomes a block of lines for each row, and \`report\` leaves out columns. Text is wrapped, but never cut. Ids, URLs, labels and configuration are not broken.

\`alert\` lists the most urgent alerts first, with their ages, and marks those that are acknowledged or not active:

\`\`\`text
NodeDown  critical  node-2 has not answered for five minutes
  26m  instance=node-2:9100 cluster=demo  (acknowledged by ops)
KubePodCrashLooping  2 warning  namespace=checkout cluster=demo
  The pod keeps crashing.
  54m  pod=checkout-7d9f8b6c5d-9wz4m
   1h  pod=checkout-7d9f8b6c5d-x2lkq  (silenced)
\`\`\`

If the server does not list its acknowledgements within three seconds, they are not marked.

You can paste these labels into \`silence add\`, \`ack\` or \`explain\`. The choice is a guess, and **a silence with the printed labels covers any alert that has them.** \`alert\` shows only the labels that name an alert or tell it from the others. \`ack\` and \`history\` leave out an exporter's own pod, and minor labels such as \`uid\`. \`-o extended\` shows all labels. In \`history\`, an indented entry is about the same alert as the one above it.

Times are local. With a \`date.format\`, from the flag or a file, \`alert\` and \`silence\` print times as amtool does, usually in UTC.

## In scripts

Scripts should read \`--output=json\` or \`--quiet\`. They never get the terminal's layout, and \`alert\` and \`silence\` give them amtool's tables and times. That applies to:

- a pipe or a file, so also to \`watch\`, \`less\` and \`grep\`;
- a terminal without a size, as in \`docker exec -t … | grep\`, or with \`TERM=dumb\`;
- \`--quiet\`, \`--csv\`, any \`--output\` on the command line, and \`output: extended\` or \`json\` in a file;
- the program when it is called as \`amtool\`.

A pipe behind \`ssh -t\` looks like a terminal, so add \`-o simple\` there.

## Flags of all commands

${flagTable(sharedFlags)}

You can set any flag's default in a YAML file, with lines such as \`alertmanager.url: http://alertmanager:9093\`. These files are read, and the first
one that sets a flag takes precedence: \`amtool/config.yml\` in \`$XDG_CONFIG_HOME\` (by default \`$HOME/.config\`) and in the first folder of \`$XDG_CONFIG_DIRS\`, and then
\`$HOME/.config/amtool/config.yml\`, \`$HOME/.config/prometheus/amtool.yml\`, \`/etc/amtool/config.yml\` and
\`/etc/prometheus/amtool.yml\`.

${commands.map(commandSection).join('\n')}
## Completion

\`\`\`sh
eval "$(tocsin --completion-script-bash)"                          # in ~/.bashrc
eval "$(tocsin --completion-script-zsh)"                           # in ~/.zshrc
tocsin --completion-script-fish > ~/.config/fish/completions/tocsin.fish
\`\`\`

## Differences from amtool

- Help and error messages are worded differently, and \`--version\` describes Tocsin.
- \`--alertmanager.url\` is \`http://localhost:9093\` by default, as in Debian's amtool. The original has no default.
- Tocsin reads the configuration files of both the original and Debian's amtool.
- Times can be relative, such as \`--end=+2h\`, or copied from a table, such as \`--end='2026-01-31 03:00:00 UTC'\`.
- \`tocsin silence list\` lists all silences. Called as \`amtool\`, the program reads \`list\` as an alert name, as the original does, and suggests \`query\` on standard error.
- \`--output=json\` also applies to \`check-config\`, which prints a list of errors and warnings. \`check-config\` checks all files in a folder.
- Called as \`tocsin\` with \`--output=json\` on the command line, the commands that ignore this flag in amtool print JSON, too.
- On a terminal, tables and errors have colours (unless \`NO_COLOR\` is set), control characters are replaced or escaped, and \`silence import\` shows
  its progress.
- \`--template.glob\` is optional. \`template render\` uses different sample data.
- \`config show --output=extended\` and \`silence update --quiet\` print text where amtool prints memory addresses.
- \`{a="b",c="d"}\` and \`DiskFull{a="b"}\` are two matchers each, not an alert name. \`tocsin\` rejects any other name containing \`=\`, \`~\` or \`{\`, and \`amtool\` warns about it. Other warnings about matchers are not printed.
- \`silence import\` checks the whole file before it creates the first silence.
- A flag without its value is always an error.
- Relative paths in the file given by \`--http.config.file\` are relative to that file's folder, not to the parent folder.
- \`--help-long\` and \`--help-man\` do not exist.
`
}

/** Flags that an earlier command has too are described only there. */
function commandSection({ path, command }: NamedCommand, index: number, all: readonly NamedCommand[]): string {
  const { summary, details } = command
  const firstWith = ([name, flag]: readonly [string, unknown]): string =>
    all.slice(0, index).find((other) => isDeepStrictEqual(other.command.flags[name], flag))?.path ?? path
  const byCommand = Map.groupBy(Object.entries(command.flags), firstWith)
  const flags = Object.fromEntries(byCommand.get(path) ?? [])
  const others = [...byCommand]
    .filter(([other]) => other !== path)
    .map(
      ([other, same]) =>
        `As for [${other}](#${other.replaceAll(' ', '-')}): ${same.map(([name]) => `\`--${name}\``).join(', ')}.`,
    )
  const example = details?.replace(/^ {2}(?=tocsin )/gm, '')
  // Without operands, the synopsis would only repeat the heading.
  const usage = [command.operandName && `tocsin ${path} ${describeOperands(command)}`, example].filter(Boolean)
  return [
    `## ${path}`,
    '',
    summary,
    ...(usage.length === 0 ? [] : ['', '```', ...usage, '```']),
    ...(Object.keys(flags).length === 0 ? [] : ['', flagTable(flags)]),
    ...(others.length === 0 ? [] : ['', others.join(' ')]),
    '',
  ].join('\n')
}
