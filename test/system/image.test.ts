// What can be tested of the container image without Docker: commands of the Dockerfile, in a scratch folder.
// @module-tag root

import { chmodSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { run } from '../support/processes/child-process.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { layoutChecks } from './demo-checks.ts'

const project = join(import.meta.dirname, '../..')
const dockerfile = readFileSync(join(project, 'Dockerfile'), 'utf8').replaceAll('\\\n', '')

test('both stages name the same image, without a variable, which old versions of buildah do not resolve', () => {
  const [first, ...others] = dockerfile.match(/(?<=^FROM )\S+/gm) ?? []
  expect([first, others]).toEqual([expect.stringMatching(/^node:\d/), [first]])
})

test.each(layoutChecks)('user $user can run: $command', async ({ user, command }) => {
  await using scratch = await scratchDirectory()
  chmodSync(scratch.path, 0o755)
  const moved = (script: string) => script.replaceAll(' /', ` ${scratch.path}/`)
  const prepare = `umask 022; mkdir -p /bin /usr/local/bin; ${/^RUN (install .*)/m.exec(dockerfile)?.[1]}`
  const check = `setpriv --reuid=${user} --regid=${user} --clear-groups ${command}`
  expect(await run(['sh', '-ec', moved(`${prepare}; ${check}`)])).toMatchObject({ code: 0, stderr: '' })
})

test.each([
  '',
  '--web.listen-address=:10080',
  '--web.listen-address 127.0.0.2:9193',
  '--web.listen-address=0.0.0.0:9193 --web.route-prefix=/alerts',
  '@flags',
])('the health check finds a server with the flags "%s", and fails after its end', async (flags) => {
  await using scratch = await scratchDirectory()
  await scratch.write('alertmanager.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]\n')
  await scratch.write('flags', '--web.listen-address=:9193\n')
  const [, ...check]: string[] = JSON.parse(/^HEALTHCHECK .* CMD (.*)/m.exec(dockerfile)?.[1] ?? '')
  const script = `ip link set lo up
    "$0" --cluster.listen-address= ${flags} 2>log &
    timeout 60 sh -c 'until grep -qs "Listening on" log; do sleep 0.1; done'
    "$@"; echo $?
    kill $!; wait
    "$@"; echo $?`
  const container = ['unshare', '--net', '--pid', '--fork', '--mount-proc', 'sh', '-c', script, `${project}/bin/tocsin`]
  const command = [process.execPath, ...check.map((word) => word.replace(/^\/app/, project))]
  expect((await run([...container, ...command], { cwd: scratch.path })).stdout).toBe('0\n1\n')
})

test.each([
  ['0.0.0.0:9093', '', '127.0.0.1 [::1]'],
  ['0.0.0.0:9093 --web.listen-address=[::1]:9093', '', '127.0.0.1 [::1]'],
  ['0.0.0.0:9093', 'echo 1 >/proc/sys/net/ipv6/conf/all/disable_ipv6', '127.0.0.1'],
])('with --web.listen-address=%s after "%s", the server responds at %s', async (address, prepare, hosts) => {
  await using scratch = await scratchDirectory()
  await scratch.write('alertmanager.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]\n')
  const script = `set -f; ip link set lo up
    ${prepare}
    "$0" --cluster.listen-address= --web.listen-address=${address} 2>log &
    timeout 60 sh -c 'until grep -qs "Listening on" log; do sleep 0.1; done'
    for host in 127.0.0.1 [::1]; do "$1" -e "await fetch('http://$host:9093/-/healthy')" && echo $host; done
    kill $!; wait`
  const container = ['unshare', '--net', 'sh', '-c', script, `${project}/bin/tocsin`, process.execPath]
  const { stdout } = await run(container, { cwd: scratch.path })
  expect(stdout.trim().split('\n').join(' ')).toBe(hosts)
})

test("the demo makes its own files readable, but not a user's", async () => {
  await using scratch = await scratchDirectory()
  const { command } = parse(readFileSync(join(project, 'docker-compose.yml'), 'utf8')).services.permissions
  const script = `umask 077; cp -R "$0/config/demo" demo; mkdir demo/own; touch demo/password demo/secrets.yml demo/own/rules.yml
    ${[command].flat().join(' ').replaceAll('/demo', 'demo')}
    find demo ! -perm -o=r | sort`
  const { stdout } = await run(['sh', '-ec', script, project], { cwd: scratch.path })
  expect(stdout).toBe('demo/own\ndemo/own/rules.yml\ndemo/password\ndemo/secrets.yml\n')
})
