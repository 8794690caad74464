import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type ScratchDirectory, scratchDirectory } from '../../test/support/scratch-directory.ts'
import { openClusterEngine } from './cluster-engine.ts'

let scratch: ScratchDirectory

beforeAll(async () => {
  scratch = await scratchDirectory()
})
afterAll(() => scratch[Symbol.asyncDispose]())

test.each([
  ['', '{tocsin}'],
  ['blue', '{tocsin:blue}'],
])('with the label "%s", keys begin with %s', (label, prefix) => {
  expect(openClusterEngine({ url: 'redis://cache', configFile: '', label }).prefix).toBe(prefix)
})

test.each([
  ['redis://a', 'url: redis://b', 'both --cluster.engine and --cluster.engine-config have a URL: remove one of them'],
  ['', '{}', 'url in the file of --cluster.engine-config: the URL must look like redis://HOST:PORT'],
  ['redis://a', 'pasword: secret', 'unknown key "pasword"'],
  ['redis://a', '{ password: secret, password_file: b }', 'only one of password and password_file can be set'],
  ['redis://a', 'prefix: "{a}"', 'the prefix and the label of the cluster must not contain braces'],
  ['redis://a', 'tls_config: { ca_file: missing.pem }', 'missing.pem'],
])('%s with %s: %s', async (url, text, message) => {
  const configFile = await scratch.write('engine.yml', text)
  const open = () => openClusterEngine({ url, configFile, label: '' })
  expect(open).toThrow(message)
  expect(open).not.toThrow('secret')
})

test('a password file in Windows-1252 is refused with the cause', async () => {
  await writeFile(join(scratch.path, 'password'), 'grün', 'latin1')
  const configFile = await scratch.write('engine.yml', 'password_file: password')
  const engine = openClusterEngine({ url: 'redis://127.0.0.1:1', configFile, label: '' })
  await expect(engine.connect()).rejects.toThrow(/password_file .*: it is not UTF-8/)
})
