// File systems that refuse locks: NFS without its lock service refuses all, and SMB those for writing. A filter of
// system calls makes them fail.

import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { dataDirectory, serverCommand, startRouterProcess } from '../support/processes/alert-router.ts'
import { freePort } from '../support/processes/free-port.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'

/**
 * Runs a program whose locks of the types in its first argument fail. A filter cannot read a lock's type, so it asks
 * this process.
 */
const withoutLocks = `
import errno, fcntl, os, seccomp, select, signal, struct, sys
rules = seccomp.SyscallFilter(seccomp.ALLOW)
rules.add_rule(seccomp.NOTIFY, 'fcntl', seccomp.Arg(1, seccomp.EQ, fcntl.F_SETLK))
rules.load()
child = os.fork()
if child == 0:
    os.execvp(sys.argv[2], sys.argv[2:])
refused = [getattr(fcntl, name) for name in sys.argv[1].split()]
signal.signal(signal.SIGCHLD, lambda *_: os._exit(os.waitstatus_to_exitcode(os.wait()[1])))
while True:
    select.select([rules.get_notify_fd()], [], [])
    call = rules.receive_notify()
    with open(f'/proc/{call.pid}/mem', 'rb', 0) as memory:
        memory.seek(call.syscall_args[2])
        kind, = struct.unpack('h', memory.read(2))
    rules.respond_notify(seccomp.NotificationResponse(call, 0, -errno.EACCES if kind in refused else 0, 0))`

test.each([
  ['NFS', 'F_RDLCK F_WRLCK', 'rpc.statd'],
  ['SMB', 'F_WRLCK', 'nobrl'],
])('on %s, the start names the file system as the cause, and no other process', async (_, refused, advice) => {
  await using scratch = await scratchDirectory()
  const data = dataDirectory('tocsin', scratch.path)
  await using server = startRouterProcess('tocsin', {
    configFile: await scratch.write('a.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]'),
    directory: scratch.path,
    port: await freePort(),
    program: ['/usr/bin/python3', '-c', withoutLocks, refused, ...serverCommand],
  })
  expect(await server.exited).toMatchObject({ code: 1 })
  expect(server.output()).toContain(`the file system of ${data} cannot lock files`)
  expect(server.output()).toContain(advice)
  expect(readdirSync(data).filter((name) => name.startsWith('.lock-test'))).toEqual([])
})
