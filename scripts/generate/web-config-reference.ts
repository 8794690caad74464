// Generates docs/reference/web-config.gen.md from the schema of the section `tocsin`.

import { identityConfig } from '../../src/api/identity/schema/identity-schema.ts'
import { httpClient } from '../../src/platform/schema/http-client/http-client.ts'
import { linksTo, tablesOf } from './key-tables.ts'

export function webConfigReference(): string {
  const shared = [...linksTo('http_config', httpClient)].map(
    ([members, link]) => [members, `receivers.md${link}`] as const,
  )
  return [
    '<!-- Written by `npm run generate` from the fields in src/api/identity/schema. -->',
    '# The web configuration',
    '',
    'The keys that Tocsin adds to the file given by `--web.config.file`. [The guide](../guides/security.md) has examples. `http_config` works like',
    '[that of receivers](receivers.md#http_config), except that redirects are never followed.',
    '',
    '## tocsin',
    '',
    ...tablesOf('tocsin', identityConfig, new Map(shared)),
  ].join('\n')
}
