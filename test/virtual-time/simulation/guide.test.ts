// The guide about tests of configurations is true: its tests pass, and its failure looks as it says. The tests of the
// examples pass, too.
// @module-tag bulk

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { codeBlocks } from '../../support/markdown.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { runInFolder } from './run-in-folder.ts'

const project = join(import.meta.dirname, '../../..')
const guide = codeBlocks(readFileSync(join(project, 'docs/guides/testing-configurations.md'), 'utf8'))
const blocks = (wanted: string) => guide.filter(({ language }) => language === wanted).map(({ text }) => text)
const [config = '', tests = ''] = blocks('yaml')
const [failure, coverage] = blocks('text')

/** Runs the tests of the guide with a configuration. Returns the output. */
async function outputWith(configuration: string, ...flags: readonly string[]): Promise<string> {
  await using scratch = await scratchDirectory()
  await scratch.write('alertmanager.yml', configuration)
  const file = await scratch.write('alertmanager.test.yml', tests)
  return (await runInFolder(scratch.path, ['test', ...flags, file])).output
}

test('the tests of the guide pass, with the coverage that it shows', async () => {
  expect(await outputWith(config, '--coverage')).toBe(coverage)
})

test('the failure in the guide is real', async () => {
  expect(await outputWith(config.replace('team="db"', 'team="database"'))).toBe(failure)
})

test('a rota of routes keeps to its shifts for a year', async () => {
  const { output } = await runInFolder(project, ['test', join(project, 'test/support/rota-of-routes/tests.yml')])
  expect(output).toMatch(/passed\n$/)
})

test.each(readdirSync(join(project, 'config/examples')))('the example %s has a test that passes', async (name) => {
  const { output } = await runInFolder(project, ['test', join(project, 'config/example-tests', name)])
  expect(output).toMatch(/passed\n$/)
})
