// The configuration, the documentation and the JSON schema derive from the registry, so they include a new integration.

import { afterAll, expect, test, vi } from 'vitest'
import { plantedExample } from './planted/planted.ts'

vi.mock(import('../../../src/integrations/registry.ts'), async (importOriginal) => {
  const original = await importOriginal()
  const { planted } = await import('./planted/planted.ts')
  // The registry erases the types of its integrations in the same way.
  return { ...original, integrations: [...original.integrations, planted as never] }
})

// Test files share their modules: what reads the registry is loaded again here, and once more for the files after this
// one.
vi.resetModules()
afterAll(() => vi.resetModules())
const { parseConfig } = await import('../../support/parse-config.ts')
const { configJsonSchema } = await import('../../../scripts/generate/config-json-schema.ts')
const { JsonSchemaValidator } = await import('../../support/json-schema-validator.ts')
const { configReference } = await import('../../../scripts/generate/config-reference.ts')
const { receiverReference } = await import('../../../scripts/generate/receiver-reference.ts')

const file = { file: 'alertmanager.yml', mode: 'fallback' } as const

test('the configuration accepts the section of a new integration, and its keys in global', () => {
  const { receivers, original } = parseConfig(
    `global: {planted_url: "http://global.example"}\n${plantedExample.replace('url: https://planted.example/, ', '')}`,
    file,
  )
  expect(receivers[0]?.integrations).toMatchObject([
    { name: 'planted', index: 0, sendResolved: false, config: { url: 'http://global.example' } },
  ])
  expect(original()).toContain('  # planted_url: http://global.example\n')
  expect(original()).toContain('  planted_configs:\n  - send_resolved: false\n')
  expect(original()).toContain('    key: <secret>\n    text: \'{{ template "__subject" . }}\'\n')
})

test("a new integration's default in global applies, but is not printed", () => {
  const { receivers, original } = parseConfig(plantedExample.replace('url: https://planted.example/, ', ''), file)
  expect(receivers[0]?.integrations).toMatchObject([{ config: { url: 'https://api.example/' } }])
  expect(original()).not.toContain('planted_url')
})

test('the configuration rejects an unknown key in the section of a new integration', () => {
  expect(() => parseConfig(plantedExample.replace('key:', 'kay:'), file)).toThrow(
    'alertmanager.yml:5:41: unknown key "kay" in a planted integration',
  )
})

test('the reference documents a new integration', () => {
  const page = receiverReference()
  expect(page).toContain('[planted](#planted_configs)')
  expect(page).toContain('| `text` | template | `{{ template "__subject" . }}` | The text. |\n')
  expect(configReference()).toContain(
    '| `planted_url` | URL | `https://api.example/` | The URL of the planted service. **Tocsin only.** |\n',
  )
})

test('the JSON schema contains a new integration', () => {
  const schema = new JsonSchemaValidator(configJsonSchema())
  const config = (key: string) => ({ receivers: [{ name: 'planted', planted_configs: [{ [key]: 'x' }] }] })
  expect(schema.validate(config('key'))).toEqual([])
  expect(schema.validate(config('kay'))).toEqual(['$.receivers[0].planted_configs[0]: kay is unknown'])
})
