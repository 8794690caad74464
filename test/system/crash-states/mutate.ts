// Checks that the crash simulator can fail: breaks a copy of the server in one place, and expects that the simulator's
// tests notice it.
//
//   node test/system/crash-states/mutate.ts       needs strace, and `npm run build`

import { cp, readFile, symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { nodeExecutable } from '../../support/processes/alert-router.ts'
import { startProcess } from '../../support/processes/child-process.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

interface Mutation {
  readonly file: string
  readonly sound: string
  readonly broken: string
  /** A part of the name of the test in crash-states.test.ts that has to fail. */
  readonly test: string
  /** The failure that this test has to report. */
  readonly failure: RegExp
}

const mutations: Readonly<Record<string, Mutation>> = {
  'a silence is acknowledged without an fsync': {
    file: 'src/platform/storage/sqlite/sqlite-file.ts',
    sound: 'await writeToDisk(connection.log)',
    broken: '',
    test: 'a power loss damages nothing',
    failure: /power loss: .* silence \d+ is lost/,
  },
  'salvage takes deleted rows for live ones': {
    file: 'src/platform/storage/recovery/salvage-rows.ts',
    sound: 'const use = pageUse(page)',
    broken: "const use = 'used'",
    test: 'a start with a recovery',
    failure: /kill: .* silence \d+ is back/,
  },
  'a torn end of the log is taken for damage': {
    file: 'src/platform/storage/recovery/wal-file.ts',
    sound: '=> isSound && isCommit)',
    broken: '=> isCommit || !isSound)',
    test: 'a kill damages nothing',
    failure: /kill: .*Damaged data quarantined/,
  },
}

const project = join(import.meta.dirname, '../../..')

/** What the build and the tests read, apart from the packages. */
const copied = ['config', 'dist', 'docs/reference', 'scripts', 'src', 'test', 'package.json', 'tsconfig.json']
const configFiles = ['lingui.config.ts', 'vite.server.config.ts', 'vitest.config.ts']

/** Returns the first failure that the simulator reports for the broken server, or undefined if it reports none. */
async function failureWith({ file, sound, broken, test, failure }: Mutation): Promise<string | undefined> {
  await using copy = await scratchDirectory()
  for (const name of [...copied, ...configFiles]) {
    await cp(join(project, name), join(copy.path, name), { recursive: true })
  }
  await symlink(join(project, 'node_modules'), join(copy.path, 'node_modules'))
  const source = await readFile(join(project, file), 'utf8')
  if (!source.includes(sound)) throw new Error(`${file} no longer contains "${sound}": update the mutation`)
  await copy.write(file, source.replace(sound, broken))

  const run = async (tool: string, ...parameters: readonly string[]): Promise<string> => {
    const command = [nodeExecutable, join('node_modules/.bin', tool), ...parameters]
    await using child = startProcess(command, { cwd: copy.path, env: { NO_COLOR: '1' } })
    await child.exited
    return child.output()
  }
  // The mutated files run in the disk thread, which has a bundle of its own.
  process.stderr.write(
    await run('vite', 'build', '--config=vite.server.config.ts', '--logLevel=error', '--mode=disk-worker'),
  )
  return failure.exec(await run('vitest', 'run', 'test/system/crash-states/crash-states.test.ts', '-t', test))?.[0]
}

for (const [name, mutation] of Object.entries(mutations)) {
  const failure = await failureWith(mutation)
  process.stdout.write(`${name}: ${failure === undefined ? 'NOT NOTICED' : `noticed\n  ${failure}`}\n`)
  if (failure === undefined) process.exitCode = 1
}
