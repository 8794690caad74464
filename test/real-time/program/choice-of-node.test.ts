// Which Node.js runs Tocsin, and what a user is told if there is no suitable one.

import { chmodSync, cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { run } from '../../support/processes/child-process.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

const project = join(import.meta.dirname, '../../..')

/** Returns a script that runs the real Node.js, which claims to have this version. */
function claiming(version: string): string {
  const claim = `Object.defineProperty(process.versions, "node", { value: "${version}" })`
  return `[ "$1" = --version ] && echo v${version} || exec '${process.execPath}' --import 'data:text/javascript,${claim}' "$@"`
}

const lacksLibatomic = 'echo "error while loading shared libraries: libatomic.so.1" >&2; exit 127'

/** Runs `command` in an installation whose program prints the version of its Node.js. */
async function runWith(nodes: { system?: string; own?: string }, ...command: string[]) {
  await using scratch = await scratchDirectory()
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(scratch.path, path)), { recursive: true })
    writeFileSync(join(scratch.path, path), text)
    chmodSync(join(scratch.path, path), 0o755)
  }
  write('dist/main.js', 'console.log(process.versions.node)')
  write('scripts/packages-installed.mjs', '')
  for (const path of ['bin/tocsin', 'scripts/setup']) cpSync(join(project, path), join(scratch.path, path))
  mkdirSync(join(scratch.path, 'system'))
  for (const tool of ['dirname', 'readlink']) {
    const { stdout } = await run(['sh', '-c', `command -v ${tool}`])
    symlinkSync(stdout.trim(), join(scratch.path, 'system', tool))
  }
  if (nodes.system) write('system/node', `#!/bin/sh\n${nodes.system}\n`)
  if (nodes.own) write('bin/node', `#!/bin/sh\n${nodes.own}\n`)
  return await run(['env', '-u', 'npm_node_execpath', `PATH=${scratch.path}/system`, '/bin/sh', ...command], {
    cwd: scratch.path,
  })
}

test("an archive's own Node.js comes before the system's", async () => {
  const result = await runWith({ own: claiming('26.1.0'), system: claiming('30.1.0') }, 'bin/tocsin')
  expect(result).toMatchObject({ code: 0, stdout: '26.1.0\n', stderr: '' })
})

test("a clone runs on the system's Node.js", async () => {
  const result = await runWith({ system: claiming('30.1.0') }, 'bin/tocsin')
  expect(result).toMatchObject({ code: 0, stdout: '30.1.0\n', stderr: '' })
})

test("if an archive's Node.js lacks a library, the system's runs, and a warning names the package", async () => {
  const result = await runWith({ own: lacksLibatomic, system: claiming('30.1.0') }, 'bin/tocsin')
  expect(result).toMatchObject({ code: 0, stdout: '30.1.0\n', stderr: expect.stringContaining('libatomic1') })
})

test.each([['bin/tocsin'], ['scripts/setup']])('without Node.js, %s says what to install', async (command) => {
  const stderr = expect.stringMatching(/install Node.js 26.1 or newer.*The PATH has none/)
  expect(await runWith({}, command)).toMatchObject({ code: 1, stderr })
})

test.each([
  ['24.21.0', false],
  ['25.9.0', false],
  ['26.0.0', false],
  ['26.1.0', true],
  ['26.10.0', true],
  ['27.0.0', true],
  ['30.1.0', true],
])('the set-up accepts Node.js %s: %s', async (version, isAccepted) => {
  const refusal = { code: 1, stderr: expect.stringMatching(`26.1 or newer.*v${version}`) }
  const result = await runWith({ system: claiming(version) }, 'scripts/setup', 'packages')
  expect(result).toMatchObject(isAccepted ? { code: 0, stderr: '' } : refusal)
})

test('the set-up checks the Node.js that runs npm, not one that npm has put on the PATH', async () => {
  const nodes = { system: claiming('26.1.0'), own: claiming('22.19.0') }
  const result = await runWith(nodes, '-c', 'npm_node_execpath=$PWD/bin/node /bin/sh scripts/setup packages')
  expect(result).toMatchObject({ code: 1, stderr: expect.stringContaining('v22.19.0') })
})
