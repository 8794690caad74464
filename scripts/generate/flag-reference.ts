// Formats docs/reference/flags.gen.md from the table of flags.

import { serverFlags } from '../../src/app/options/flag-table.ts'
import type { Flag, FlagTable } from '../../src/platform/command-line/command-line.ts'

/** The page, in Markdown. */
export function flagReference(): string {
  return [
    '<!-- Written by `npm run generate` from src/app/options/flag-table.ts. -->',
    '# Server flags',
    '',
    'Names and defaults are Alertmanager’s. Flags that Alertmanager does not have are marked *Tocsin only*.',
    '',
    flagTable(serverFlags),
    '',
  ].join('\n')
}

/** Formats flags as a Markdown table. */
export function flagTable(flags: FlagTable): string {
  const rows = Object.entries<Flag<unknown>>(flags)
    .filter(([, flag]) => flag.hidden !== true)
    .map(([name, flag]) => `| ${nameCell(name, flag)} | ${defaultCell(flag)} | ${helpCell(flag)} |`)
  return ['| Flag | Default | Description |', '| --- | --- | --- |', ...rows].join('\n')
}

function nameCell(name: string, { kind, short, repeatable }: Flag<unknown>): string {
  const long = kind === 'switch' ? `\`--[no-]${name}\`` : `\`--${name}\``
  return `${short === undefined ? '' : `\`-${short}\`, `}${long}${repeatable ? ', repeatable' : ''}`
}

function defaultCell(flag: Flag<unknown>): string {
  if (flag.kind === 'switch') return flag.default === 'true' ? 'on' : 'off'
  return flag.default === undefined || flag.default === '' ? '' : `\`${flag.default}\``
}

function helpCell({ help, noEffect }: Flag<unknown>): string {
  const text = help.replace(/ \(Tocsin only\)$/, ' *Tocsin only.*')
  // A bar ends a cell, in code too.
  return (noEffect === undefined ? text : `${text} *No effect: ${noEffect}.*`).replaceAll('|', '\\|')
}
