// Signals that arrive while the server starts, as after `systemctl restart tocsin; systemctl reload tocsin`.

import { readFileSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { nodeExecutable } from '../../support/processes/alert-router.ts'
import { run, startProcess } from '../../support/processes/child-process.ts'
import { type ScratchDirectory, scratchDirectory } from '../../support/scratch-directory.ts'

const project = join(import.meta.dirname, '../../..')
const bin = join(project, 'bin/tocsin')
const config = 'route: { receiver: a }\nreceivers: [{ name: a }]\n'
const cleanExit = { code: 0, signal: null }

function flags(scratch: ScratchDirectory, configFile: string): readonly string[] {
  return [
    `--config.file=${configFile}`,
    `--storage.path=${join(scratch.path, 'data')}`,
    '--web.listen-address=127.0.0.1:0',
    '--cluster.listen-address=',
  ]
}

/** Creates a named pipe. Its reader waits for a writer, which holds a start at a known point. */
async function pipe(scratch: ScratchDirectory): Promise<string> {
  await run(['mkfifo', join(scratch.path, 'pipe')])
  return join(scratch.path, 'pipe')
}

test.each(['SIGHUP', 'SIGUSR1', 'SIGUSR2'] as const)(
  '%s does not end the server while it reads its flags',
  async (signal) => {
    await using scratch = await scratchDirectory()
    const file = await pipe(scratch)
    await using server = startProcess([bin, `@${file}`])
    {
      await using writer = await open(file, 'w')
      server.signal(signal)
      await writer.write(flags(scratch, await scratch.write('alertmanager.yml', config)).join('\n'))
    }
    await server.printed(/Listening on/)
    expect(await server.stop()).toEqual(cleanExit)
    expect(server.output()).not.toContain('Debugger')
  },
)

test('SIGHUP does not end the launcher', async () => {
  await using scratch = await scratchDirectory()
  const readlink = await scratch.write('readlink', `#!/bin/sh\nkill -HUP $PPID\necho ${bin}\n`)
  await run(['chmod', '+x', readlink])
  const env = { PATH: `${scratch.path}:${process.env.PATH}` }
  expect(await run([bin, '--version'], { env })).toMatchObject({ code: 0, stdout: expect.stringContaining('version') })
})

test('a SIGHUP after the start has opened the configuration loads it again', async () => {
  await using scratch = await scratchDirectory()
  const file = await pipe(scratch)
  await using server = startProcess([nodeExecutable, bin, ...flags(scratch, file)])
  {
    await using writer = await open(file, 'w')
    await run(['mv', await scratch.write('new.yml', config.replace('[{', '[{ name: b }, {')), file])
    server.signal('SIGHUP')
    await writer.write(config)
  }
  await server.printed(/Configuration loaded.*no route uses the receiver \\"b/s)
  expect(await server.stop()).toEqual(cleanExit)
})

test('the reload of the unit works at once after the start, and the unit restarts after any end', async () => {
  await using scratch = await scratchDirectory()
  const unit = readFileSync(join(project, 'config/systemd/tocsin.service'), 'utf8')
  expect(unit).toMatch(/^Restart=always$/m)
  // systemd replaces the variable and `$$`.
  const [, script = ''] = /^ExecReload=\/bin\/sh -c '(.*)'$/m.exec(unit) ?? []
  await using server = startProcess([bin, ...flags(scratch, await scratch.write('alertmanager.yml', config))])
  const reload = script.replaceAll(/\$\{MAINPID\}/g, `${server.pid}`).replaceAll('$$', () => '$')
  expect(reload).toContain('kill')
  expect(await run(['sh', '-c', reload])).toMatchObject({ code: 0 })
  await server.printed(/Listening on/)
  expect(await server.stop()).toEqual(cleanExit)
})

test('SIGHUP ends a command, whose terminal has closed', async () => {
  const asked = Promise.withResolvers()
  await using silent = createServer(asked.resolve)
  await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve))
  const { port } = silent.address() as AddressInfo
  await using command = startProcess([bin, 'alert', 'query', `--alertmanager.url=http://127.0.0.1:${port}`])
  await asked.promise
  command.signal('SIGHUP')
  expect(await command.exited).toEqual({ code: null, signal: 'SIGHUP' })
})
