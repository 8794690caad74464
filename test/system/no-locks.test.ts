// A file system without locks, such as NFS without its lock service. A filter of system calls makes each lock fail as it does there.
// @module-tag bulk

import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { dataDirectory, serverCommand, startRouterProcess } from '../support/processes/alert-router.ts'
import { freePort } from '../support/processes/free-port.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'

const withoutLocks = `
import errno, fcntl, os, seccomp, sys
rules = seccomp.SyscallFilter(seccomp.ALLOW)
rules.add_rule(seccomp.ERRNO(errno.ENOLCK), 'fcntl', seccomp.Arg(1, seccomp.EQ, fcntl.F_SETLK))
rules.load()
os.execvp(sys.argv[1], sys.argv[1:])`

test('the start names the file system as the cause, and no other process', async () => {
  await using scratch = await scratchDirectory()
  const data = dataDirectory('tocsin', scratch.path)
  await using server = startRouterProcess('tocsin', {
    configFile: await scratch.write('a.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]'),
    directory: scratch.path,
    port: await freePort(),
    program: ['/usr/bin/python3', '-c', withoutLocks, ...serverCommand],
  })
  expect(await server.exited).toMatchObject({ code: 1 })
  expect(server.output()).toContain(`the file system of ${data} cannot lock files`)
  expect(readdirSync(data).filter((name) => name.startsWith('.lock-test'))).toEqual([])
})
