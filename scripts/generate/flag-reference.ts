// Formats docs/reference/flags.gen.md from the table of flags.

import { serverFlags } from '../../src/app/options/flag-table.ts'
import type { Flag, FlagTable } from '../../src/platform/command-line/command-line.ts'
import { markdownTable } from './markdown-table.ts'

/** The page, in Markdown. */
export function flagReference(): string {
  return [
    '<!-- Written by `npm run generate` from src/app/options/flag-table.ts. -->',
    '# Server flags',
    '',
    'Names and defaults are Alertmanager’s. Flags that Alertmanager does not have are marked *Tocsin only*. Switches are off by default.',
    '',
    flagTable(serverFlags),
    '',
  ].join('\n')
}

/** Formats flags as a Markdown table. Flags that have no effect for the same reason share a row. */
export function flagTable(flags: FlagTable): string {
  const shown = Object.entries<Flag<unknown>>(flags).filter(([, flag]) => flag.hidden !== true)
  const groups = Map.groupBy(shown, ([, flag]) => flag.noEffect ?? flag)
  const rows = Array.from(groups, ([flagOrReason, entries]) => [
    entries.map(([name, flag]) => nameCell(name, flag)).join(', '),
    ...(typeof flagOrReason === 'string'
      ? ['', `*No effect: ${flagOrReason}.*`]
      : [defaultCell(flagOrReason), helpCell(flagOrReason)]),
  ])
  return markdownTable(['Flag', 'Default', 'Description'], rows).join('\n')
}

function nameCell(name: string, { kind, short, repeatable }: Flag<unknown>): string {
  const long = kind === 'switch' ? `\`--[no-]${name}\`` : `\`--${name}\``
  return `${short === undefined ? '' : `\`-${short}\`, `}${long}${repeatable ? ', repeatable' : ''}`
}

function defaultCell(flag: Flag<unknown>): string {
  if (flag.kind === 'switch') return flag.default === 'true' ? 'on' : ''
  return flag.default === undefined || flag.default === '' ? '' : `\`${flag.default}\``
}

function helpCell({ help = '' }: Flag<unknown>): string {
  return help.replace(/ \(Tocsin only\)$/, ' *Tocsin only.*').replace(/ (?:Repeatable|May be repeated)\./, '')
}
