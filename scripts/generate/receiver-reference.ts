// Generates docs/reference/receivers.md from the schemas of the integrations.

import type { IntegrationDefinition } from '../../src/integrations/contract.ts'
import { integrations } from '../../src/integrations/registry.ts'
import type { Members } from '../../src/platform/schema/field.ts'
import { httpClient } from '../../src/platform/schema/http-client/http-client.ts'
import { linksTo, tablesOf } from './key-tables.ts'

export function receiverReference(definitions: readonly IntegrationDefinition[] = integrations): string {
  const sorted = [...definitions].sort((a, b) => (a.key < b.key ? -1 : 1))
  const shared = linksTo('http_config', httpClient)
  return [
    '<!-- Written by `npm run generate` from the fields in src/integrations. -->',
    '# Receivers',
    '',
    'This page lists all integration options and the `global` keys they inherit from. Values of type *template* are Go',
    '[templates](templates.gen.md). A key and its `_file` variant are mutually exclusive; the file is read for each notification.',
    '[The configuration](configuration.gen.md) explains the types and lists all other keys.',
    '',
    `${sorted.map(({ name, key }) => `[${name}](#${key})`).join(', ')}, and [\`http_config\`](#http_config).`,
    '',
    ...sorted.flatMap((definition) => sectionOf(definition, shared)),
    '## http_config',
    '',
    'HTTP client options. A receiver’s own `http_config` replaces `global.http_config` entirely: the two are not merged.',
    '',
    ...tablesOf('http_config', httpClient, new Map()),
  ].join('\n')
}

function sectionOf(
  { name, key, config, globals }: IntegrationDefinition,
  shared: ReadonlyMap<Members, string>,
): string[] {
  const globalKeys = Object.keys(globals).map((key) => `\`${key}\``)
  return [
    `## ${key}`,
    '',
    `Example: [${name}.yml](../../config/examples/${name}.yml).`,
    '',
    ...tablesOf(key, config, shared),
    ...(globalKeys.length === 0 ? [] : [`In [\`global\`](configuration.gen.md#global): ${globalKeys.join(', ')}.`, '']),
  ]
}
