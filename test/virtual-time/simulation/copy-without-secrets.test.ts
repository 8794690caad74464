// The copy of a configuration that previews, simulations and the report use has the values of the file, but neither its
// secrets nor its comments.
// @module-tag bulk

import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { loadConfig } from '../../../src/alerting/config/load-config.ts'
import { writeSnapshot } from '../../../src/alerting/config/parts/part-snapshots.ts'
import { decodeUpload } from '../../../src/features/simulation/uploaded-config.ts'
import { ConfigError } from '../../../src/platform/schema/config-error.ts'
import type { YamlNode } from '../../../src/platform/schema/yaml/yaml-node.ts'
import { readYaml } from '../../../src/platform/schema/yaml/yaml-reader.ts'
import { configCases } from '../../compatibility/config/cases/all.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { parseConfig } from '../../support/parse-config.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

const options = { file: 'a.yml', mode: 'fallback' } as const

const withHashes = `route: { receiver: chat } # hunter2
receivers:
  - name: chat
    slack_configs:
      - api_url: https://chat.example/hunter2
        text: | # hunter2
          # {{ .Status }}
          Ask in #incidents
        # hunter2
        title: "{{ .Receiver }}
          #1"# hunter2
`

/** The files, the recorded cases, and the texts in the sources of tests. Many are no valid configurations. */
function* candidates(): Generator<string> {
  yield withHashes
  for (const { text } of configCases) yield text
  for (const file of globSync('{config,test}/**/*.{yml,yaml}')) yield readFileSync(file, 'utf8')
  for (const file of globSync(['src/**/*.test.ts', 'test/**/*.ts']))
    for (const text of readFileSync(file, 'utf8').split('`'))
      if (/^receivers:/m.test(text)) yield text.replace(/\$\{[^}]*\}/g, 'http://service.example')
}

function copyOf(text: string): string | undefined {
  try {
    return parseConfig(text, options).textWithoutSecrets()
  } catch (error) {
    if (error instanceof ConfigError) return undefined
    throw error
  }
}

/** Returns the values of `node`, apart from those that are hidden in `copy`. */
function visibleValues(node: YamlNode | undefined, copy: YamlNode | undefined): unknown {
  if (copy?.kind === 'scalar' && copy.text === '<secret>') return undefined
  if (node?.kind === 'sequence')
    return node.items.map((item, i) => visibleValues(item, copy?.kind === 'sequence' ? copy.items[i] : undefined))
  if (node?.kind !== 'mapping') return node?.kind === 'alias' ? node.name : node?.text
  return node.entries.map(({ key, value }, i) => [
    visibleValues(key, undefined),
    visibleValues(value, copy?.kind === 'mapping' ? copy.entries[i]?.value : undefined),
  ])
}

test('the copy of each configuration in the tests is valid, and has the same templates and other values', () => {
  let count = 0
  for (const written of new Set(candidates())) {
    for (const text of [written, `\ufeff# hunter2\n${written}`.replaceAll('\n', '\r\n')]) {
      const copy = copyOf(text)
      if (copy === undefined) continue
      count++
      const { root } = readYaml(copy)
      expect.soft(visibleValues(root, root), text).toEqual(visibleValues(readYaml(text).root, root))
      expect.soft(copy).not.toContain('# hunter2')
      const loaded = { file: options.file, templates: [], sources: [] }
      expect.soft(() => decodeUpload({ ...options, text: copy, expandsEnvironment: false, loaded }), text).not.toThrow()
    }
  }
  expect(count).toBeGreaterThan(500)
})

test('included files and the overlay keep their templates, and lose their comments', async () => {
  await using scratch = await scratchDirectory()
  await scratch.write('team.yml', withHashes.replace(/^route.*/, '# hunter2').replace('name: chat', 'name: team'))
  const overlayFile = await scratch.write('overlay.yml', '\ufeff# hunter2\r\nreceivers: [{ name: chat }]# hunter2')
  const file = await scratch.write('main.yml', `${withHashes}include: [{ files: team.yml }]`)
  const config = await loadConfig(file, { ...options, overlayFile, clock: new ManualClock() })
  const snapshot = writeSnapshot(config)
  expect(snapshot.match(/Ask in #incidents/g)).toHaveLength(2)
  expect(snapshot + config.overlay?.textWithoutSecrets()).not.toContain('hunter2')
})
