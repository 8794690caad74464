// A release gets a build of Node.js only with the right checksum.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { scratchDirectory } from '../../test/support/scratch-directory.ts'
import { nodeMirror } from '../../test/support/servers/node-mirror.ts'
import { downloadNode, nodeFromNpm } from './node-build.ts'

test('a download with the published checksum is unpacked', async () => {
  await using scratch = await scratchDirectory()
  await using mirror = await nodeMirror(import.meta.filename)
  const { folder } = await downloadNode(scratch.path, mirror.url)
  expect(readFileSync(join(folder, 'bin/node'))).toEqual(readFileSync(import.meta.filename))
})

test.each([
  ['has another checksum', (line: string) => line.replace(/^\w+/, '0'.repeat(64))],
  ['has the checksum of another file', (line: string) => line.replace('.gz', '.xz')],
  ['is not listed', () => ''],
])('a download that %s is refused', async (_, edit) => {
  await using scratch = await scratchDirectory()
  await using mirror = await nodeMirror(import.meta.filename, edit)
  await expect(downloadNode(scratch.path, mirror.url)).rejects.toThrow('SHASUMS256.txt does not list')
  expect(readdirSync(scratch.path)).toEqual([])
})

test('another package than the known one from npm is refused', async () => {
  await using scratch = await scratchDirectory()
  // Called as `npm pack NAME@VERSION --pack-destination FOLDER`.
  writeFileSync(join(scratch.path, 'npm'), '#!/bin/sh\necho other >"$4/$(echo "$2" | tr @ -).tgz"', { mode: 0o755 })
  onTestFinished(() => void vi.unstubAllEnvs())
  vi.stubEnv('PATH', `${scratch.path}:${process.env.PATH}`)
  await expect(nodeFromNpm(scratch.path)).rejects.toThrow('does not have its known checksum')
})

test("the release workflow asks for the Node.js project's build", () => {
  const workflow = readFileSync(join(import.meta.dirname, '../../.github/workflows/release.yml'), 'utf8')
  expect(workflow.match(/npm run release.*/g)).toEqual(['npm run release -- --download-node'])
})
