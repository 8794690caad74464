// Generates docs/reference/configuration.gen.md from the schemas of the main file, of included files and of the
// overlay.

import { overlayFile } from '../../src/alerting/config/overlay/overlay-schema.ts'
import { partFile } from '../../src/alerting/config/parts/part-schema.ts'
import { configFile } from '../../src/alerting/config/schema/config-schema.ts'
import { integrations } from '../../src/integrations/registry.ts'
import type { Members } from '../../src/platform/schema/field.ts'
import { httpClient } from '../../src/platform/schema/http-client/http-client.ts'
import { anchorOf } from '../../test/support/markdown.ts'
import { keyTable, linksTo, objectsIn } from './key-tables.ts'

const introduction = `<!-- Written by \`npm run generate\` from the fields in src/alerting. -->
# The configuration

All keys in [the main file](#the-main-file), [an included file](#an-included-file) and [the overlay](#the-overlay). The keys for each integration,
such as \`slack_configs\`, are in [Receivers](receivers.md). \`tocsin check-config FILE\` checks a file.

- **Tocsin only** marks a key that Alertmanager rejects, including all keys below it. If Alertmanager must read the same file, put the key in [the overlay](../guides/overlay.md).
- **Inherited** means that a route without this key uses its parent's value.

| Type | How to write it |
| --- | --- |
| duration (\`1h30m\`) | whole numbers with the units \`y\`, \`w\`, \`d\`, \`h\`, \`m\`, \`s\` and \`ms\`, largest unit first |
| duration (\`1m30s\`) | the same, but the largest unit is \`h\`, and fractions such as \`1.5s\` are allowed |
| matchers | a condition on a label, such as \`team="db"\`. \`!=\` means not equal; \`=~\` and \`!~\` take a regexp |
| regexp | a regular expression in RE2 syntax. It must match the whole value |
| range | one value, or the first and last values separated by a colon, such as \`monday:friday\` |
| location | a time zone name, such as \`Europe/Berlin\` |
| file | a path. Unless its row says otherwise, a secret's file is read for each notification. [Prefer absolute paths](configuration-files.md#editors-and-secrets) |
| secret | text that Tocsin hides when it shows the configuration |
| template | text that can contain [data and functions](templates.gen.md) |
| list, map | a YAML list such as \`[a, b]\`; names with values, such as \`{ team: db }\` |
`

/** The page, in Markdown. */
export function configReference(): string {
  const links = linksToReceivers()
  const sections = new Map<string, Members>()
  const add = (heading: string, members: Members, prefix: string): void => {
    links.set(members, `#${anchorOf(heading.replace(/^#+ /, ''))}`)
    sections.set(heading, members)
    for (const [key, { field, deprecated }] of Object.entries(members)) {
      if (deprecated !== undefined) continue
      // The search stops at known objects, so that `escalate` is not found by way of `routes`.
      for (const inner of objectsIn(field.shape, new Map(links)).keys())
        if (!links.has(inner)) add(`### ${prefix}${key}`, inner, `${prefix}${key}.`)
    }
  }
  add('## The main file', configFile.members, '')
  add('## An included file', partFile.members, 'included file: ')
  add('## The overlay', overlayFile.members, 'overlay: ')
  const printed = linksToReceivers()
  const lines = [introduction]
  for (const [heading, members] of sections) {
    lines.push(heading, '', ...keyTable(members, links, printed), '')
    printed.set(members, links.get(members) ?? '')
  }
  return lines.join('\n')
}

function linksToReceivers(): Map<Members, string> {
  const shared = linksTo('http_config', httpClient)
  const links = [...integrations.flatMap(({ key, config }) => [...linksTo(key, config, shared)]), ...shared]
  return new Map(links.map(([members, link]) => [members, `receivers.md${link}`]))
}
