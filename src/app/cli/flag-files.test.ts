import { mkdir, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { silenceAdd } from './commands/silence-add.ts'
import { readFlagFiles } from './flag-files.ts'
import { sharedFlags } from './shared-flags.ts'

const flags = { ...sharedFlags, ...silenceAdd.flags }

test.each<[files: Record<string, string>, values: Record<string, string> | RegExp]>([
  [{}, {}],
  [{ 'amtool/config.yml': 'output: extended\nauthor: ops\nunknown: x\n' }, { output: 'extended', author: 'ops' }],
  [{ 'prometheus/amtool.yml': 'timeout: 5s\n' }, { timeout: '5s' }],
  [
    { 'amtool/config.yml': 'output: json\n', 'prometheus/amtool.yml': 'output: simple\nauthor: b\n' },
    { output: 'json', author: 'b' },
  ],
  [{ 'amtool/config.yml': 'comment_required: false\n' }, { 'require-comment': 'false' }],
  [{ 'amtool/config.yml': 'comment_required: false\nrequire-comment: true\n' }, { 'require-comment': 'true' }],
  [{ 'amtool/config.yml': '' }, {}],
  [{ 'amtool/config.yml': '---\noutput: json\n---\n' }, { output: 'json' }],
  [{ 'amtool/config.yml': 'output: json\n---\nauthor: b\n' }, /config\.yml:2:1: a second YAML document/],
  [{ 'amtool/config.yml': 'output: yaml\n' }, /amtool\/config\.yml: output: unrecognized output format yaml/],
  [{ 'amtool/config.yml': 'require-comment: maybe\n' }, /require-comment: "maybe" is neither true nor false/],
  [{ 'amtool/config.yml': '- output\n' }, /expected lines such as "output: extended"/],
  [{ 'amtool/config.yml': 'output: [json\n' }, /could not load config file: .*amtool\/config\.yml/],
])('%j', async (files, expected) => {
  await using home = await scratchDirectory()
  for (const folder of ['amtool', 'prometheus']) await mkdir(join(home.path, '.config', folder), { recursive: true })
  for (const [name, text] of Object.entries(files)) await home.write(`.config/${name}`, text)
  const reading = readFlagFiles(flags, { HOME: home.path })
  if (expected instanceof RegExp) await expect(reading).rejects.toThrow(expected)
  else expect(Object.fromEntries([...(await reading)].map(([name, [value]]) => [name, value]))).toEqual(expected)
})

test.each([
  [{ XDG_CONFIG_HOME: 'own', XDG_CONFIG_DIRS: 'system' }, 'own'],
  [{ XDG_CONFIG_HOME: 'empty', XDG_CONFIG_DIRS: 'system' }, 'system'],
  [{ XDG_CONFIG_DIRS: 'system' }, '.config'],
  [{ XDG_CONFIG_HOME: 'empty', XDG_CONFIG_DIRS: 'empty:system' }, '.config'],
])('with %j, the file in %s comes first', async (variables, author) => {
  await using home = await scratchDirectory()
  for (const folder of ['own', 'system', '.config']) {
    await mkdir(join(home.path, folder, 'amtool'), { recursive: true })
    await home.write(`${folder}/amtool/config.yml`, `author: ${folder}\n${folder === '.config' ? 'output: json' : ''}`)
  }
  const paths = Object.entries(variables).map(([name, value]) => [name, value.replace(/\w+/g, `${home.path}/$&`)])
  const values = await readFlagFiles(flags, { HOME: home.path, ...Object.fromEntries(paths) })
  expect(Object.fromEntries(values)).toEqual({ author: [author], output: ['json'] })
})

test('a home that cannot be entered has no files', async () => {
  await using scratch = await scratchDirectory()
  // Unlike missing permissions, a link to itself also keeps root out.
  const home = join(scratch.path, 'home')
  await symlink(home, home)
  expect(await readFlagFiles(flags, { HOME: home })).toEqual(new Map())
})

test('an author in Windows-1252 is refused, as by amtool', async () => {
  await using home = await scratchDirectory()
  await mkdir(join(home.path, '.config/amtool'), { recursive: true })
  await writeFile(join(home.path, '.config/amtool/config.yml'), 'author: Büro', 'latin1')
  await expect(readFlagFiles(flags, { HOME: home.path })).rejects.toThrow('config.yml:1:10: this file is not UTF-8')
})
