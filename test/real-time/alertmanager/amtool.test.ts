// Runs amtool's commands with the real amtool and with Tocsin's command line, each against Tocsin and against the real
// Alertmanager. All four have to print the same, after ids and times are replaced by relative ones. Each command
// depends on those before it.
// @module-tag alertmanager

import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runCli } from '../../../src/app/cli/run-cli.ts'
import {
  type AlertRouter,
  type RouterKind,
  routerUnderTest,
  startRouter,
} from '../../support/processes/alert-router.ts'
import { run } from '../../support/processes/child-process.ts'
import { peer } from '../../support/processes/peers.ts'
import { type ScratchDirectory, scratchDirectory } from '../../support/scratch-directory.ts'

const configuration = `
global:
  resolve_timeout: 30m
  http_config: { basic_auth: { username: u, password: p } }
route:
  receiver: hook
  group_by: [alertname, cluster]
  group_wait: 50ms
  repeat_interval: 3h
  routes:
    - receiver: team-db
      matchers: [team="db", 'instance=~"a|b"']
      continue: true
      routes: [{ receiver: pager, match: { severity: critical }, group_by: ['...'] }]
    - { receiver: team-web, match_re: { team: 'w.*' }, mute_time_intervals: [weekend] }
inhibit_rules:
  - { source_matchers: [severity="critical"], target_matchers: [severity="warning"], equal: [cluster] }
time_intervals:
  - { name: weekend, time_intervals: [{ weekdays: [saturday, sunday], times: [{ start_time: '09:00', end_time: '17:00' }] }] }
receivers: [{ name: hook, webhook_configs: [{ url: 'http://127.0.0.1:9/' }] }, { name: team-db }, { name: team-web }, { name: pager }]
`

interface Outcome {
  readonly code: number | null
  readonly stdout: string
  readonly stderr: string
}

/** A server with the program that sends it commands. */
interface Side {
  readonly router: AlertRouter
  /** The ids of the server's silences in the order of their creation. */
  readonly ids: string[]
  readonly run: (args: readonly string[]) => Promise<Outcome>
}

const testsBegan = Math.ceil(Date.now() / 1000) * 1000
let scratch: ScratchDirectory
const sides: Side[] = []

beforeAll(async () => {
  scratch = await scratchDirectory()
  const configFile = await scratch.write('alertmanager.yml', configuration)
  for (const [name, text] of Object.entries(files)) await scratch.write(name, text)
  const open = async (kind: RouterKind, run: Side['run']): Promise<Side> => ({
    router: await startRouter(kind, { configFile, directory: join(scratch.path, run.name) }),
    ids: [],
    run,
  })
  sides.push(
    ...(await Promise.all([
      open('alertmanager', realAmtool),
      open(routerUnderTest, realAmtool),
      open('alertmanager', ownAmtool),
      open(routerUnderTest, ownAmtool),
    ])),
  )
})
afterAll(async () => {
  for (const { router } of sides) await router[Symbol.asyncDispose]()
  await scratch?.[Symbol.asyncDispose]()
})

async function realAmtool(args: readonly string[]): Promise<Outcome> {
  return run([...peer('amtool'), ...args], { cwd: scratch.path, env: { HOME: scratch.path, TZ: 'UTC' } })
}

/** Runs Tocsin's command line in this process, which is faster than to start one. */
async function ownAmtool(args: readonly string[]): Promise<Outcome> {
  const output = { stdout: '', stderr: '' }
  const code = await runCli(['amtool', ...args], {
    stdout: (text) => {
      output.stdout += text
    },
    stderr: (text) => {
      output.stderr += text
    },
    readStdin: async () => undefined,
    environment: { HOME: scratch.path },
    serve: () => Promise.reject(new Error('amtool has no server')),
  })
  return { code, ...output }
}

/**
 * Command lines, with single quotes as in a shell. A command after `!` has to fail. A command after `*` runs with each
 * output format. After `?`, the real amtool prints addresses in memory instead of texts, so only its exit code counts.
 * `#1` is the id of the first silence, and `+90m` is a time relative to the start of the tests.
 */
const commands: readonly string[] = [
  `alert add DiskFull instance=a team=db severity=critical cluster=c1 --start=-10m --end=+60m
     --annotation='summary=disk is full' --generator-url=http://p.example/g?x=1`,
  'alert add alertname=CpuHigh instance=b team=web severity=warning cluster=c1 --start=-5m',
  `alert add Odd 'note=a \\"quoted\\" ü ⌘ <&>' cluster=c2 --start=-3m`,
  'alert add Over --start=-9m --end=-1m',
  'alert add severity=info --start=-2m',
  '! alert add',
  '! alert add Backwards --start=+5m --end=-5m',
  '* alert query',
  '* alert query team=db',
  '* alert query --inhibited',
  '* alert query --silenced',
  '* alert query --active',
  'alert query --unprocessed',
  'alert query DiskFull',
  `alert query 'team=~"d.*|w.*"' severity!=warning`,
  'alert query --receiver=team-.*',
  '! alert query --receiver=(',

  `silence add alertname=DiskFull --author=ops --comment='disks are coming' --end=+60m`,
  `silence add 'instance=~"b|c"' team!=db 'cluster!~"x.*"' --author=ops --comment=second --end=+120m`,
  `silence add Odd --author='dev "x"' --comment='later, <b>ü</b>' --start=+30m --end=+180m`,
  `silence add foo=bar --author=dev --comment='by duration' --duration=4h`,
  '! silence add foo=bar --author=dev',
  '! silence add --author=dev --comment=x',
  `! silence add foo= --author=dev --comment='matches everything'`,
  '! silence add foo=bar --author=dev --comment=past --start=-20m --end=-10m',
  '* silence query',
  '* silence',
  '* alert query --silenced',
  'alert query',
  'silence query -q',
  'silence query alertname=DiskFull',
  `silence query 'instance=~"b|c"'`,
  'silence query --created-by=dev',
  'silence query --within=90m',
  'silence query --id=#2',

  `silence update #1 --comment='disks came' -o extended`,
  'silence update #1 --end=+70m -o json',
  'silence update #2 --duration=5h -o extended',
  'silence update #3 --start=+40m -o extended',
  '! silence update #1 --end=-30m',
  '! silence update 00000000-0000-4000-8000-000000000000 --comment=x',
  '! silence update no-id --comment=x',
  '! silence update',
  '* silence query',
  'silence expire #4',
  'silence expire #4',
  'silence expire #3 #4',
  '! silence expire 00000000-0000-4000-8000-000000000000',
  '! silence expire no-id',
  '! silence expire',
  '* silence query --expired',
  '* silence query',
  '? silence update #1 --duration=6h -q',
  'silence import --worker=1 two.json',
  '! silence import --worker=1 past.json',
  '! silence import no.json',
  '* silence query',

  'config',
  'config show -o simple',
  '? config show -o extended',
  'config -o json',
  'config routes',
  'config routes show',
  'config routes test team=db instance=a severity=critical',
  'config routes test --tree team=db instance=a',
  'config routes test --verify.receivers=team-web team=web',
  '! config routes test --verify.receivers=pager team=web',
  'config routes --config.file=alertmanager.yml',
  'config routes test --config.file=alertmanager.yml --tree',
  '! config routes test team',
  '! config routes test team!=db',
  '! config routes --config.file=missing.yml',
  '! config nosuch',
  '* cluster show',
  'cluster',
  '! cluster show x',
  'check-config alertmanager.yml',
  '! check-config missing.yml',
  `template render --template.glob=my.tmpl --template.text='{{ template "my" . }}'`,
  `template render --template.glob=my.tmpl --template.text=''`,
  `! template render --template.glob=my.tmpl --template.text='{{ .Nosuch }}'`,
  '! template',
  '! nosuch',
  '! help nosuch',

  'alert',
  'alert -s',
  'alert query -sia',
  'alert query -ojson team=db',
  'alert query --output json -- DiskFull',
  'alert query DiskFull --output=extended instance=a',
  'alert --receiver team-db',
  'alert query --no-silenced',
  'alert query --silenced=true',
  '! alert query --active --active',
  '! alert query --nosuch',
  '! alert query -x',
  '! alert query -o=json',
  '! alert query --output=yaml',
  '! alert query --timeout=soon',
  'alert query --date.format=2006 -o extended',
  'alert query --enable-feature=utf8-strict-mode DiskFull',
  '! alert query --enable-feature=nosuch',
  '! alert add a=b --start=yesterday',
  '! alert add a=~b',
  '! alert add a=b --annotation=c',
  'silence DiskFull',
  'silence -q --within 1000h',
  'silence query --expired --within=1h30m',
  '! silence query --within=soon',
  '! silence add a=b --comment=x --duration=0s',
  '! silence add a=b --comment=x --duration=90',
  '! silence add a=b --comment=x --start=+20m --end=+10m',
  '! silence import missing.json',
  '! silence import two.json two.json',
]

/** The files that the commands read. */
const files: Readonly<Record<string, string>> = {
  'two.json': JSON.stringify([
    imported({ id: '00000000-0000-4000-8000-000000000001', comment: 'id of another server', hours: 7 }),
    imported({ comment: 'without id', hours: 8 }),
  ]),
  'past.json': JSON.stringify([imported({ comment: 'too late', hours: -1 })]),
  'no.json': 'not json',
  'my.tmpl': '{{ define "my" }}{{ len .Alerts }} alerts{{ end }}',
}

interface Call {
  readonly line: string
  readonly printsAddresses: boolean
  readonly words: readonly string[]
  readonly code: number
}

const calls: readonly Call[] = commands.flatMap((command) => {
  const [, mark, line] = /^(?:([!*?]) )?(.*)$/s.exec(command) as unknown as [string, string | undefined, string] // matches any text
  const lines = mark === '*' ? ['simple', 'extended', 'json'].map((format) => `${line} -o ${format}`) : [line]
  return lines.map((each) => ({
    line: each,
    printsAddresses: mark === '?',
    words: (each.match(/(?:'[^']*'|\S)+/g) ?? []).map((word) => word.replaceAll("'", '')),
    code: mark === '!' ? 1 : 0,
  }))
})

test.each(calls.map((call, index) => ({ ...call, index })))('$index: amtool $line', async (call) => {
  const outcomes = await Promise.all(sides.map((side) => amtool(side, call.words)))
  const [expected, ofTocsin, ...own] = outcomes as [Outcome, ...Outcome[]] // There are four sides.
  expect(ofTocsin).toEqual(expected)
  expect(expected.code).toBe(call.code)
  for (const { code, stdout, stderr } of own) {
    expect(code, stderr).toBe(expected.code)
    if (!call.printsAddresses) expect(stdout, stderr).toBe(expected.stdout)
    // Tocsin's error messages are its own.
    if (code === 1) expect(stderr === '').toBe(expected.stderr === '')
  }
})

async function amtool(side: Side, words: readonly string[]): Promise<Outcome> {
  const given = words.map((word) =>
    word
      .replace(/(?<=^|=)#(\d+)$/, (_, ordinal) => side.ids[Number(ordinal) - 1] ?? 'unknown')
      .replace(/(?<==)([+-]\d+)m$/, (_, minutes) => new Date(testsBegan + Number(minutes) * 60_000).toISOString())
      .replace(/(?<=^|=)(?=[\w-]+\.(?:json|yml|tmpl)$)/, `${scratch.path}/`),
  )
  const { code, stdout, stderr } = await side.run([
    `--alertmanager.url=${side.router.url}`,
    '--no-version-check',
    ...given,
  ])
  for (const [id] of stdout.matchAll(uuid)) if (!side.ids.includes(id)) side.ids.push(id)
  return { code, stdout: neutral(stdout, side), stderr: neutral(stderr, side) }
}

const uuid = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g
const time = /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?(?:Z| UTC)/g

/**
 * Removes ids, addresses and build information, which differ between servers. Times become minutes since the start of
 * the tests.
 */
function neutral(text: string, side: Side): string {
  return (
    text
      .replaceAll(side.router.url, '(url)')
      // Messages about how matchers are parsed. Tocsin does not print them.
      .replace(/^time=\S+ level=(?:INFO|WARN) .*\n/gm, '')
      .replace(uuid, (id) => (side.ids.includes(id) ? `#${side.ids.indexOf(id) + 1}` : id))
      .replace(time, (found) => {
        // All times are multiples of 5 minutes after the command that made them, and the tests take less than that.
        const minutes = Math.floor((Date.parse(found) - testsBegan + 1000) / 300_000) * 5
        return Math.abs(minutes) > 100_000 ? found : `(${minutes} min)`
      })
      .replace(/^(buildUser|goVersion|revision|version|branch|buildDate|uptime) .*$/gm, '$1')
      // Debian's amtool prints the address of some texts instead of the text.
      .replace(/\b0x[0-9a-f]{9,}\b/g, '(address)')
      .replace(/"(buildUser|goVersion|revision|version|branch|buildDate)":"[^"]*"/g, '"$1":""')
      // Tocsin's own version, which the real amtool leaves out.
      .replace(/,"tocsin":"[^"]*"/, '')
  )
}

function imported({ id, comment, hours }: { id?: string; comment: string; hours: number }): object {
  return {
    ...(id === undefined ? {} : { id }),
    matchers: [{ name: 'imported', value: comment, isRegex: false, isEqual: true }],
    startsAt: new Date(testsBegan - 2 * 3_600_000).toISOString(),
    endsAt: new Date(testsBegan + hours * 3_600_000).toISOString(),
    createdBy: 'import',
    comment,
  }
}
