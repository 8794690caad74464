// The built server under the restrictions of config/systemd/tocsin.service: its filters of system calls and address
// families, a read-only system, and a /proc with nothing but processes.

import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { describe, expect, test } from 'vitest'
import { addressOf, commandOn, createNamespaces, hasNamespaces, type Machine } from '../support/cluster/namespaces.ts'
import { dataDirectory, nodeExecutable, startRouter } from '../support/processes/alert-router.ts'
import { run, startProcess } from '../support/processes/child-process.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { startDnsServer } from '../support/servers/dns-server.ts'
import { openWebhookSink } from '../support/servers/webhook-sink.ts'

const project = join(import.meta.dirname, '../..')
const tocsin = join(project, 'bin/tocsin')

/** The words to put before a command, which can then write only to `stateDirectory`. */
function sandbox(stateDirectory: string, resolvConf = '/etc/resolv.conf'): readonly string[] {
  mkdirSync(stateDirectory, { recursive: true })
  return [
    'unshare',
    '--mount',
    'sh',
    '-c',
    'mount --bind "$0" /etc/resolv.conf && exec "$@"',
    resolvConf,
    '/usr/bin/python3',
    join(project, 'test/support/processes/systemd-sandbox.py'),
    join(project, 'config/systemd/tocsin.service'),
    stateDirectory,
  ]
}

describe.runIf(hasNamespaces())('under the restrictions of the unit', () => {
  test('a process can neither list the network interfaces, nor see all of /proc, nor write to the system', async () => {
    await using scratch = await scratchDirectory()
    const attempts = `[() => os.networkInterfaces(), () => fs.statSync('/proc/sys'), () => fs.writeFileSync('/etc/tocsin-test', '')]
      .map((attempt) => { try { attempt() } catch (error) { return error.code } }).join()`
    expect(await run([...sandbox(scratch.path), nodeExecutable, '-p', attempts])).toMatchObject({
      stdout: 'ERR_SYSTEM_ERROR,ENOENT,EROFS\n',
    })
  })

  test('a receiver with a DNS name is notified, and threads, child processes and reloads work', async () => {
    const host = '127.0.0.78'
    const answer = (query: string) => (query.startsWith('A ') ? ['127.0.0.1'] : ['::1'])
    await using _dns = await startDnsServer(answer, { host, port: 53 })
    await using sink = await openWebhookSink()
    await using scratch = await scratchDirectory()
    const resolvConf = await scratch.write('resolv.conf', `nameserver ${host}\n`)
    const config = `
route: { receiver: hook, group_wait: 0s }
receivers: [{ name: hook, webhook_configs: [{ url: 'http://hook.tocsin.test:${sink.port}/' }] }]
`
    await using router = await startRouter('tocsin', {
      configFile: await scratch.write('alertmanager.yml', config),
      directory: scratch.path,
      flags: ['--receiver-test.allow=hook.tocsin.test'],
      program: [...sandbox(dataDirectory('tocsin', scratch.path), resolvConf), tocsin],
    })
    await router.post('/api/v2/alerts', [{ labels: { alertname: 'InTheSandbox' } }])
    await sink.waitFor(({ payload }) => payload.alerts[0]?.labels.alertname === 'InTheSandbox')

    const command = async (...words: string[]) => {
      const { code, stdout, stderr } = await run([tocsin, ...words, `--alertmanager.url=${router.url}`])
      expect(code, stdout + stderr).toBe(0)
      return stdout
    }
    await command('receiver', 'test', 'hook')
    await command('schedule', 'add', 'team=db', '--cron=0 2 * * 0', '--duration=1h', '--comment=backup')
    await expect.poll(() => command('explain', 'InTheSandbox')).toContain('was notified: first notification')
    const checked = await fetch(`${router.url}/api/tocsin/v1/simulation/check`, {
      method: 'POST',
      headers: { 'content-type': 'application/yaml' },
      body: config,
    })
    expect(checked.status, await checked.text()).toBe(200)
    expect(await router.metric('process_resident_memory_bytes')).toBeGreaterThan(0)
    expect((await router.post('/-/reload')).status).toBe(200)
    expect(await router.process.stop()).toEqual({ code: 0, signal: null })
    expect(router.process.output()).not.toMatch(/level=(?:error|warn)/i)
  })

  test('another --storage.path is refused with the setting that allows it', async () => {
    await using scratch = await scratchDirectory()
    const configFile = await scratch.write('alertmanager.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]\n')
    const flags = [`--config.file=${configFile}`, '--cluster.listen-address=', '--web.listen-address=127.0.0.1:0']
    const other = join(scratch.path, 'other')
    mkdirSync(other)
    // The folder of the tests may be on a file system of its own.
    const readOnly = ['unshare', '--mount', 'sh', '-c', 'mount --bind -o ro "$0" "$0" && exec "$@"', other]
    for (const path of [other, join(other, 'new')]) {
      await using server = startProcess([...readOnly, tocsin, ...flags, `--storage.path=${path}`])
      await server.printed(/ReadWritePaths/)
    }
  })

  test('the members of a cluster find the addresses to advertise', async () => {
    using _namespaces = createNamespaces()
    await using scratch = await scratchDirectory()
    const configFile = await scratch.write('alertmanager.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]\n')
    const start = (machine: Machine) => {
      const data = join(scratch.path, `${machine}`)
      const flags = [`--config.file=${configFile}`, `--storage.path=${data}`, `--cluster.peer=${addressOf(0)}:9094`]
      return startProcess(commandOn(machine, [...sandbox(data), tocsin, ...flags]))
    }
    await using first = start(0)
    await using second = start(1)
    await Promise.all([first.printed(/Listening on/), second.printed(/Listening on/)])
    const advertised = async () => {
      const { cluster } = await (await fetch(`http://${addressOf(1)}:9093/api/v2/status`)).json()
      return cluster.peers.map(({ address }: { address: string }) => address).sort()
    }
    await expect.poll(advertised).toEqual([`${addressOf(0)}:9094`, `${addressOf(1)}:9094`])
  })
})

test.runIf(hasNamespaces())('without /proc, as in a chroot, the server runs and has metrics', async () => {
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write('alertmanager.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]\n')
  const program = ['unshare', '--mount', 'sh', '-c', 'mount -t tmpfs none /proc && exec "$@"', 'sh', tocsin]
  await using router = await startRouter('tocsin', { configFile, directory: scratch.path, program })
  // The server looks at its memory every two seconds.
  await setTimeout(3000)
  expect(await router.metric('alertmanager_config_last_reload_successful')).toBe(1)
  expect(await router.process.stop()).toEqual({ code: 0, signal: null })
  expect(router.process.output()).not.toMatch(/level=(?:error|warn)/i)
})
