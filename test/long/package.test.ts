// The package of `npm pack`: it has only the files that users need, and works after an installation in an empty folder.

import { chmod, mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { nodeExecutable, startRouter } from '../support/processes/alert-router.ts'
import { run } from '../support/processes/child-process.ts'
import { type ScratchDirectory, scratchDirectory } from '../support/scratch-directory.ts'
import { openWebhookSink } from '../support/servers/webhook-sink.ts'

const project = join(import.meta.dirname, '../..')

/** The Node.js that runs npm, which may be too old for Tocsin. */
const systemNode = process.env.npm_node_execpath ?? nodeExecutable

let scratch: ScratchDirectory
let packed: { readonly filename: string; readonly files: readonly { readonly path: string }[] }

beforeAll(async () => {
  scratch = await scratchDirectory()
  const { code, stdout, stderr } = await npm(['pack', '--json', '--pack-destination', scratch.path], project)
  expect(code, stderr).toBe(0)
  packed = onlyResult(JSON.parse(stdout.slice(stdout.search(/^[[{]/m))))
}, 300_000)
afterAll(() => scratch?.[Symbol.asyncDispose]())

test('the tarball has the built program, its documentation and the examples, and nothing else', () => {
  const paths = packed.files.map(({ path }) => path)
  const wanted =
    /^(?:bin\/tocsin|dist\/.*\.js|dist\/package\.json|dist\/THIRD-PARTY-LICENSES\.md|dist\/ui\/.*|docs\/.*|config\/.*|README(?:\.zh-CN)?\.md|SECURITY\.md|CHANGELOG\.md|LICENSE|package\.json)$/
  expect(paths.filter((path) => !wanted.test(path))).toEqual([])
  expect(paths.filter((path) => /\.test\.|\.map$|\/\.built/.test(path))).toEqual([])
  expect(paths).toEqual(
    expect.arrayContaining([
      'dist/main.js',
      'dist/THIRD-PARTY-LICENSES.md',
      'README.md',
      'LICENSE',
      'CHANGELOG.md',
      'config/alertmanager.yml',
    ]),
  )
})

test('after an installation in an empty folder, npx runs it, and it notifies', { timeout: 300_000 }, async () => {
  await scratch.write('package.json', '{"private":true}')
  const installed = await npm(['install', '--prefer-offline', join(scratch.path, packed.filename)], scratch.path)
  expect(installed.code, installed.stderr).toBe(0)
  const version = await run(['npx', 'tocsin', '--version'], { cwd: scratch.path, env: ownFolder })
  expect(version.stdout).toContain('tocsin, version')
  // The package brings its own Node.js, so the system's may be too old.
  await mkdir(join(scratch.path, 'old'))
  await scratch.write('old/node', '#!/bin/sh\nexit 1\n')
  await chmod(join(scratch.path, 'old/node'), 0o755)
  const env = { PATH: `${join(scratch.path, 'old')}:/usr/bin:/bin` }
  const own = await run([join(scratch.path, 'node_modules/.bin/tocsin'), '--version'], { cwd: scratch.path, env })
  expect(own.stdout).toContain('tocsin, version')
  // The bin of the first release was a JavaScript file.
  for (const node of [nodeExecutable, systemNode]) {
    const asScript = await run([node, join(scratch.path, 'node_modules/.bin/tocsin'), '--version'])
    expect(asScript, node).toMatchObject({ code: 0, stdout: expect.stringContaining('tocsin, version') })
  }

  await using sink = await openWebhookSink()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `route: { receiver: hook, group_wait: 0s }\nreceivers: [{ name: hook, webhook_configs: [{ url: '${sink.url}' }] }]\n`,
  )
  await using router = await startRouter('tocsin', {
    configFile,
    directory: scratch.path,
    program: [join(scratch.path, 'node_modules/.bin/tocsin')],
  })
  await router.post('/api/v2/alerts', [{ labels: { alertname: 'FromThePackage' } }])
  await sink.waitFor(({ payload }) => payload.alerts[0]?.labels.alertname === 'FromThePackage', 10_000)
  const page = await fetch(router.url)
  expect(page.headers.get('content-type')).toContain('text/html')
})

/** Resets a variable that an outer `npm test` sets, and which would make npm use the project's folder. */
const ownFolder = { npm_config_local_prefix: '' }

function npm(args: readonly string[], cwd: string): ReturnType<typeof run> {
  return run(['npm', ...args, '--no-audit', '--no-fund', '--loglevel=error'], { cwd, env: ownFolder })
}

/** npm 11 prints a list, npm 12 an object by package name. */
function onlyResult(printed: object): typeof packed {
  return Object.values(printed)[0]
}
