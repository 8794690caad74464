// Generated files are what their generators write now, and the references lack nothing.

import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { cliReference } from '../scripts/generate/cli-reference.ts'
import {
  configJsonSchema,
  overlayJsonSchema,
  partJsonSchema,
  testFileJsonSchema,
  viewsJsonSchema,
} from '../scripts/generate/config-json-schema.ts'
import { configReference } from '../scripts/generate/config-reference.ts'
import { flagReference } from '../scripts/generate/flag-reference.ts'
import { keyTable } from '../scripts/generate/key-tables.ts'
import { metricReference, metricRow } from '../scripts/generate/metric-reference.ts'
import { monitoringRules, problemReference } from '../scripts/generate/monitoring-rules.ts'
import { openApiDocument } from '../scripts/generate/openapi.ts'
import { receiverReference } from '../scripts/generate/receiver-reference.ts'
import { templateReference } from '../scripts/generate/template-reference.ts'
import { webConfigReference } from '../scripts/generate/web-config-reference.ts'
import { member } from '../src/platform/schema/field.ts'
import { text } from '../src/platform/schema/fields/text-fields.ts'
import { gauge } from '../src/platform/telemetry/instruments.ts'
import { templateFunctions } from '../src/platform/template/functions/template-functions.ts'

const project = join(import.meta.dirname, '..')
const read = (path: string): string => readFileSync(join(project, path), 'utf8')

test.each([
  ['docs/reference/flags.gen.md', flagReference],
  ['docs/reference/cli.md', cliReference],
  ['docs/reference/openapi.gen.json', openApiDocument],
  ['docs/reference/receivers.md', () => receiverReference()],
  ['docs/reference/web-config.gen.md', webConfigReference],
  ['docs/reference/configuration.gen.md', configReference],
  ['docs/reference/templates.gen.md', templateReference],
  ['docs/reference/metrics.gen.md', metricReference],
  ['config/alertmanager.schema.json', () => configJsonSchema()],
  ['docs/reference/problems.gen.md', problemReference],
  ['config/monitoring/tocsin-alerts.yml', monitoringRules],
  ['config/part.schema.json', partJsonSchema],
  ['config/overlay.schema.json', overlayJsonSchema],
  ['config/views.schema.json', viewsJsonSchema],
  ['config/test-file.schema.json', testFileJsonSchema],
])('%s', async (name, generate) => {
  expect(read(name), 'run `npm run generate`').toBe(await generate())
})

test.each(['alertmanager', 'part', 'overlay'])(
  'each object of the %s schema has a section with all its keys',
  (name) => {
    const tables = (read('docs/reference/configuration.gen.md') + read('docs/reference/receivers.md'))
      .split(/^#+ /m)
      .map((table) =>
        Array.from(table.matchAll(/(?<=^\| [^|\n]*|^As in .*)`(\w+)`/gm), ([, key]) => key)
          .sort()
          .join(),
      )
    const objects = Object.values<{ properties: object }>(JSON.parse(read(`config/${name}.schema.json`)).definitions)
    expect(
      objects.map(({ properties }) => Object.keys(properties).sort().join()).filter((keys) => !tables.includes(keys)),
    ).toEqual([])
  },
)

test.each(['follow_redirects', 'min_version', 'token_url', 'smtp_hello'])('the references describe %s once', (key) => {
  const pages = globSync('docs/reference/*.md', { cwd: project }).map(read).join('')
  expect(pages.split(`\n| \`${key}\` |`)).toHaveLength(2)
})

test('the reference has each metric of the sources, also if only a flag turns it on', () => {
  const sources = globSync('src/**/*.ts', { cwd: project, exclude: ['**/*.test.ts'] })
    .map(read)
    .join('')
  const names = Array.from(sources.matchAll(/name: '(\w+)',\s+help:/g), ([, name]) => name)
  const page = read('docs/reference/metrics.gen.md')
  expect(names).toContain('tocsin_engine_up')
  expect(names.filter((name) => !page.includes(`| \`${name}\` |`))).toEqual([])
})

test.each<[string, () => Promise<unknown>]>([
  ['key', async () => keyTable({ planted: member(text, '') })],
  ['function', () => templateReference([...templateFunctions().keys(), 'planted'])],
  ['metric', () => metricRow(gauge({ name: 'planted', help: '', read: () => 0 }))],
])('a %s without a meaning is refused', async (_, generate) => {
  await expect(generate()).rejects.toThrow(/planted`? has no meaning/)
})
