// The commands on a real pseudo-terminal, with Kubernetes labels, and their completion in real shells.

import { chmod, mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { teamConfiguration, writeNoisyHistory } from '../support/noisy-week.ts'
import { type AlertRouter, dataDirectory, nodeExecutable, startRouter } from '../support/processes/alert-router.ts'
import { run } from '../support/processes/child-process.ts'
import { onTerminal } from '../support/processes/pseudo-terminal.ts'
import { type ScratchDirectory, scratchDirectory } from '../support/scratch-directory.ts'
import { recordingServer } from '../support/servers/recording-server.ts'

const opened = new AsyncDisposableStack()
let scratch: ScratchDirectory
let router: AlertRouter
let env: Record<string, string>
const ids = { silence: '', schedule: '' }

const hostile = 'a\x1b]0;title\x07\x1b[35m\u009b2J\nforged'
const runbook = 'https://runbooks.example.org/kubernetes/kubepodcrashlooping?cluster=prod-eu&lang=en'
const crashing = (pod: string, severity = 'warning') => ({
  labels: {
    alertname: 'KubePodCrashLooping',
    pod: `ledger-worker-7d9f8b6c5d-${pod}`,
    container: 'app',
    namespace: 'payments',
    cluster: 'prod-eu',
    job: 'kube-state-metrics',
    prometheus: 'monitoring/k8s',
    team: 'shop',
    severity,
  },
  annotations: { summary: `Pod is crash looping. See ${runbook} for what to do.` },
})
const alerts = [
  ...['d67d5', 't4blg', 'grwtw'].map((pod) => crashing(pod)),
  crashing('d67d5', 'critical'),
  {
    labels: {
      alertname: 'NodeFilesystemAlmostOutOfSpace',
      instance: 'ip-10-0-3-77.eu-west-1.compute.internal',
      mountpoint: '/var/lib/containerd',
      device: '/dev/nvme1n1',
      pod: 'node-exporter-x7k2p',
      job: 'node-exporter',
      cluster: 'prod-eu',
      team: 'shop',
      severity: 'critical',
    },
    annotations: {
      summary:
        '文件系统的可用空间不足百分之三，请尽快清理旧的镜像和日志，否则节点上的容器将会被驱逐，详情请查看运维手册。',
    },
  },
  { labels: { alertname: 'Odd', instance: "it's a $HOME `id`", team: 'shop' }, annotations: { summary: hostile } },
  { labels: { alertname: `Hostile${hostile}`, instance: hostile, team: 'shop' } },
  ...[1, 2, 3, 4, 5, 6].map((n) => ({
    labels: {
      alertname: 'KubeJobFailed',
      job_name: `export-${n}`,
      namespace: 'reporting',
      team: 'jobs',
      severity: 'info',
    },
    annotations: { summary: `Job ${n} failed.` },
  })),
]

const tocsin = async (line: string, columns: number, more = {}) =>
  onTerminal(`tocsin ${line}`, { columns, env: { ...env, ...more } })
const read = async (line: string, columns = 80) => stripVTControlCharacters(await tocsin(line, columns))

beforeAll(async () => {
  scratch = opened.use(await scratchDirectory())
  const service = await recordingServer(({ url }, response) =>
    url === '/tickets'
      ? response.writeHead(401).end('{"errorMessages":["The API token has expired."]}')
      : response.end(),
  )
  opened.defer(() => service.close())
  const configFile = await scratch.write('alertmanager.yml', teamConfiguration(service.url))
  await writeNoisyHistory({ configFile, directory: dataDirectory('tocsin', scratch.path), end: Date.now() })
  const routes = `  routes:
    - { matchers: [team=shop], receiver: primary, group_wait: 0s, escalate: [{ after: 1s, receiver: secondary }] }
    - { matchers: [team=jobs], receiver: tickets, group_wait: 0s }\n`
  await scratch.write(
    'alertmanager.yml',
    `${teamConfiguration(service.url).replace('  routes:\n', routes)}
  - { name: primary, rota: { rotations: [{ from: '2026-01-05 09:00', every: 7d, receivers: [on-call, team-lead] }] } }
  - { name: secondary, rota: { next_in: primary } }
  - { name: tickets, webhook_configs: [{ url: '${service.url}/tickets' }] }`,
  )
  const flags = ['--dispatch.start-delay=1ms']
  router = opened.use(await startRouter('tocsin', { configFile, directory: scratch.path, flags }))
  await mkdir(join(scratch.path, '.config/amtool'), { recursive: true })
  await scratch.write('.config/amtool/config.yml', `alertmanager.url: ${router.url}`)
  const program = await scratch.write(
    'tocsin',
    `#!/bin/sh\nexec ${nodeExecutable} ${join(import.meta.dirname, '../../dist/main.js')} "$@"\n`,
  )
  await chmod(program, 0o755)
  env = { PATH: `${scratch.path}:${process.env.PATH}`, HOME: scratch.path, TZ: 'Asia/Tokyo' }

  const endsAt = new Date(Date.now() + 3_600_000).toISOString()
  await router.post(
    '/api/v2/alerts',
    alerts.map((alert) => ({ ...alert, startsAt: new Date(), endsAt })),
  )
  const history = async () => JSON.stringify(await router.get('/api/tocsin/v1/history?filter=team="shop"'))
  await vi.waitFor(
    async () => expect((await history()).match(/by escalation from/g)?.length).toBeGreaterThan(3),
    60_000,
  )
  const comment = `--comment=Rolling back version 2.41 of the ledger, as agreed in the morning's call ${hostile}`
  const add = async (...words: string[]) => {
    const { stdout, stderr } = await run([program, ...words, comment], { env })
    expect(stderr).toBe('')
    return stdout.trim()
  }
  ids.silence = await add('silence', 'add', 'KubeJobFailed', 'job_name=export-1')
  await add('silence', 'add', 'instance=~db-.*', '--start=+5h')
  ids.schedule = await add('schedule', 'add', 'team=db', '--cron=0 22 * * SAT', '--duration=4h')
  await add('ack', 'team=shop', '--author=on-call')
  await add('override', 'add', 'on-call', '--by=team-lead', '--start=+1h', '--duration=14d')
})
afterAll(() => opened.disposeAsync())

const lists = [
  'alert -a -s',
  'explain KubePodCrashLooping',
  'explain team=shop',
  'ack query',
  'history --limit=200',
  'dead-letter',
  'silence',
  'schedule',
  'override',
  'rota',
  'report',
]

describe.each([60, 80, 120])('at %i columns', (columns) => {
  const changes = [
    'silence update SILENCE --duration=2h',
    'schedule update SCHEDULE --duration=5h',
    'ack Odd --comment="Looking at it, and then at the others, which will take the rest of the night"',
    'override add on-call --by=team-lead --start=+30d --duration=1h',
    'silence add KubePodCrashLoopin --start=+1h --comment=Deployment',
  ]

  test.each([...lists, ...changes])('%s has no wider line, unless that is one word or configuration', async (line) => {
    const output = await read(line.replace('SILENCE', ids.silence).replace('SCHEDULE', ids.schedule), columns)
    expect(output).not.toMatch(/tocsin: error/)
    const widthOf = (text: string) => [...text].length + (text.match(/[\u3000-\u9fff\uff00-\uffef]/g)?.length ?? 0)
    const isWord = (text: string) => /^ *(?:[!-~]+|'[^']*')$/.test(text)
    const lines = output.split(/\n|\r/)
    expect(lines.length).toBeGreaterThan(2)
    expect(lines.filter((text) => widthOf(text) > columns && !isWord(text) && !text.includes('matchers: ['))).toEqual(
      [],
    )
  })
})

test('alert begins with the most urgent, tells all alerts apart, and ends with a summary', async () => {
  const output = await read('alert -a -s')
  expect(output.match(/^\S+ {2}(?:\d+ )?(?:critical|warning|info)/gm)?.map((title) => title.split(' ').at(-1))).toEqual(
    ['critical', 'critical', 'warning', 'info'],
  )
  expect(output).toMatch(/^KubePodCrashLooping {2}3 warning {2}namespace=payments cluster=prod-eu\n/m)
  expect(output.match(/^ +\d+[sm] {2}pod=ledger-worker-7d9f8b6c5d-\w+/gm)).toHaveLength(4)
  expect(output).toContain('mountpoint=/var/lib/containerd')
  expect(output).toContain(runbook)
  expect(output).toMatch(/job_name=export-1 {2}Job 1 failed\. {2}\(silenced\)/)
  expect(output).toMatch(/pod=ledger-worker-7d9f8b6c5d-t4blg {2}\(acknowledged by on-call\)/)
  expect(output.replace(/\s/g, '')).toContain(alerts[4]?.annotations?.summary)
  expect(output).toMatch(/\n\n13 alerts: 2 critical, 3 warning, 2 without severity, 6 info\. Most urgent:/)
  expect(await tocsin('alert', 80)).toContain('\x1b[31mcritical\x1b[0m')
  expect(await tocsin('alert', 80, { NO_COLOR: '1' })).not.toContain('\x1b')
})

test('a label can be pasted into a shell', async () => {
  const [label] = /'instance=.*"'/.exec(await read('alert Odd')) ?? []
  expect(JSON.parse(await read(`alert ${label} -o json`))).toMatchObject([{ labels: { alertname: 'Odd' } }])
})

test('a table that fits stays a table, and the report names the columns that it lacks', async () => {
  expect(await read('silence', 300)).toMatch(/^ID +Matchers +Ends At +Created By +Comment\n/)
  expect(await read('explain Odd', 200)).toMatch(/^Receiver +State +When +Next$/m)
  expect(await read('report', 200)).toMatch(/^Alert +Caused .* Would have meant$/m)
  expect(await read('report', 60)).toMatch(
    /Also with --output=extended: Weekend.*\n {2}Advice: for: \+5m\. Would have meant: 114 fewer/s,
  )
})

test('a narrow rota says who is on call now, and who covers a shift', async () => {
  const output = await read('rota primary')
  expect(output).toMatch(/^primary {2}\S+ {2}\(now\)\n {2}from .* JST until .* JST\n/)
  expect(output).toContain('primary  team-lead  (instead of on-call)')
  expect(await read('rota primary', 120)).toMatch(/^Rota +On Call +From +Until +Note\n/)
})

test('history names an alert once for consecutive entries, and without the pod of its exporter', async () => {
  const output = await read('history NodeFilesystemAlmostOutOfSpace')
  expect(output.match(/NodeFilesystemAlmostOutOfSpace/g)).toHaveLength(1)
  expect(output.match(/ JST /g)?.length).toBeGreaterThan(2)
  expect(output).not.toContain('node-exporter-x7k2p')
  expect(await read('history NodeFilesystemAlmostOutOfSpace -o extended')).toContain('node-exporter-x7k2p')
})

test('silence has local times, unless a format is set', async () => {
  expect(await read(`silence update ${ids.silence} --end=21:00`)).toContain(' 21:00:00 JST')
  expect(await read(`silence --id=${ids.silence} --date.format=15:04_MST`)).toContain('12:00_UTC')
  expect(await read('alert Odd --date.format=2006_MST')).toMatch(/^ {2}\d{4}_UTC /m)
})

test.each([
  'alert -a -s',
  'explain Odd --at=+1h',
  'ack query',
  'history --limit=5',
  'dead-letter',
  'silence',
  'schedule',
  'override',
  'rota',
])('%s gives a program the same format, whatever its terminal', async (line) => {
  // The time of an explanation, and what follows from it, differs between two calls.
  const plain = (text: string) => text.replace(/\d\d:\d\d:\d\d/g, 'TIME')
  const expected = plain(await tocsin(line, 0, { NO_COLOR: '1' }))
  expect(plain(await tocsin(line, 60, { NO_COLOR: '1' }))).not.toBe(expected)
  for (const other of [`${line} -o simple`, `amtool ${line}`])
    expect(plain(await tocsin(other, 60, { NO_COLOR: '1' }))).toBe(expected)
  expect(expected).toContain(plain(await tocsin(line, 60, { TERM: 'dumb' })))
})

test.each(
  lists
    .flatMap((line) => [line, `${line} -o extended`, `${line} -o json`])
    .concat('report --csv', 'amtool silence', 'ack Hostil'),
)('%s sends the terminal no control character of a label, an annotation or a comment', async (line) => {
  for (const TERM of ['xterm', 'dumb']) {
    const output = await tocsin(line, 80, { TERM, NO_COLOR: '1' })
    expect(output.replaceAll('\r\x1b[K', '')).not.toMatch(/[^\P{Cc}\n\r]/u)
    if (!line.includes('--csv')) expect(output).not.toMatch(/^forged/m)
  }
})

describe('completion', () => {
  test.each([
    ['bash', 'bash --norc -i'],
    ['zsh', 'zsh -f -i'],
  ])('in %s', async (shell, command) => {
    const keys = [
      [/[$#%] /, `eval "$(tocsin --completion-script-${shell})"; echo loaded$((1 + 1))\n`],
      [/loaded2\s.*[$#%] /s, 'tocsin sil\tupd\t--he\t; exit\n'],
    ] as const
    const output = await onTerminal(command, { columns: 200, env, keys })
    expect(output).toContain('Change the times or comments of silences.')
    expect(output).not.toContain('unrecognized')
  })

  test('in fish', async () => {
    const script = 'tocsin --completion-script-fish | source; complete --do-complete "tocsin silence upd"'
    expect((await run(['fish', '--no-config', '-c', script], { env })).stdout).toBe('update\n')
  })
})
