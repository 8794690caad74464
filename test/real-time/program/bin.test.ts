// bin/tocsin is a shell script and a JavaScript file at once, because people run it in both ways.

import { cpSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import manifest from '../../../package.json' with { type: 'json' }
import { nodeExecutable, startRouter } from '../../support/processes/alert-router.ts'
import { run } from '../../support/processes/child-process.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

const bin = join(import.meta.dirname, '../../../bin/tocsin')

describe.each([
  ['directly', []],
  ['by Node.js', [nodeExecutable]],
])('run %s', (_, interpreter) => {
  test('it serves, reloads on SIGHUP, and stops on SIGTERM', async () => {
    await using scratch = await scratchDirectory()
    const configFile = await scratch.write('alertmanager.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]\n')
    const router = await startRouter('tocsin', { configFile, directory: scratch.path, program: [...interpreter, bin] })
    router.process.signal('SIGHUP')
    await router.process.printed(/Configuration loaded.*Configuration loaded/s)
    expect(await router.process.stop()).toEqual({ code: 0, signal: null })
  })

  test('a link with the name amtool is amtool, with its exit code', async () => {
    await using scratch = await scratchDirectory()
    const link = join(scratch.path, 'amtool')
    symlinkSync(bin, link)
    expect(await run([...interpreter, link, 'nonsense'])).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/^amtool: error: /),
    })
  })
})

test('an old build keeps its version when the sources are updated', async () => {
  await using scratch = await scratchDirectory()
  cpSync(join(bin, '../../dist'), join(scratch.path, 'dist'), { recursive: true })
  await scratch.write('package.json', JSON.stringify({ ...manifest, version: '99.0.0' }))
  const { stdout } = await run([nodeExecutable, join(scratch.path, 'dist/main.js'), '--version'])
  expect(stdout).toContain(`version ${manifest.version} `)
})
