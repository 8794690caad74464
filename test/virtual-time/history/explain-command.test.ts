// `tocsin explain` and `tocsin history` against a server in virtual time.

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { readPastTime } from '../../../src/app/cli/read-arguments.ts'
import { runCli } from '../../../src/app/cli/run-cli.ts'
import { runCommand } from '../../support/run-command.ts'
import { playTimeline, type Testbed } from '../../support/timeline/timeline-player.ts'
import { openVirtualTestbed } from '../../support/timeline/timeline-virtual.ts'
import { alert, at, config, defaultTimings, post, silence } from '../../support/timeline/timeline-words.ts'

const lasting = { startsAt: 'now', endsAt: '+60d' }
const routes = [
  { receiver: 'db', matchers: ['team="db"'] },
  { receiver: 'web', matchers: ['team="web"'] },
]

let stack: AsyncDisposableStack
let testbed: Testbed
let url: string

beforeAll(async () => {
  stack = new AsyncDisposableStack()
  vi.stubEnv('TZ', 'Europe/Berlin')
  stack.defer(() => void vi.unstubAllEnvs())
  const inhibit_rules = [{ source_matchers: ['alertname="Down"'], target_matchers: ['alertname="Slow"'] }]
  const yaml = config({ inhibit_rules, route: { ...defaultTimings, routes } })
  testbed = stack.use(await openVirtualTestbed({ config: yaml, hasHistory: true }))
  const [down, slow] = ['Down', 'Slow'].map((name) => alert(name, { labels: { team: 'db' }, ...lasting }))
  const brief = alert('Brief', { labels: { team: 'web' }, startsAt: 'now', endsAt: '+2m' })
  const hostile = [silence('clear\x1b[2J', 'alertname="Quiet"', { until: '+2h' }), post(alert('Quiet', lasting))]
  await playTimeline({ steps: [at(0, post(down ?? '', slow ?? '', brief), ...hostile)], until: 3600 }, testbed)
  const server = createServer(async (request, response) => {
    const { status, body } = await testbed.call({ method: 'GET', path: request.url ?? '' })
    response.writeHead(status).end(body)
  })
  stack.defer(() => void server.close())
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
})

afterAll(() => stack.disposeAsync())

/** Runs the command, and returns its output without the random path of the configuration. */
async function run(
  command: string,
  ...args: readonly string[]
): Promise<{ readonly code: number; readonly output: string }> {
  let output = ''
  const write = (text: string): void => {
    output += text
  }
  const io = { stdout: write, stderr: write, readStdin: async () => undefined, serve: async () => 0, environment: {} }
  const code = await runCli([command, `--alertmanager.url=${url}`, ...args], io)
  return { code, output: output.replaceAll(/\/\S+\/(?=alertmanager.yml)/g, '').replaceAll(url, 'URL') }
}

const explain = (...args: readonly string[]) => run('explain', ...args)

const inhibited = `{alertname="Slow", team="db"} at 2026-01-05 14:00:00 CET
fingerprint 24a8acb949379a52

Receiver      State      When  Next
db (webhook)  inhibited
  by {alertname="Down", team="db"} via the rule at alertmanager.yml:2

Routes (alertmanager.yml, loaded at 2026-01-05 13:00:00 CET):
  line 7: {} to a: passed on
    line 12: {team="db"} to db: assigned, group {}
    line 15: {team="web"} to web: not reached

History, newest first:
  2026-01-05 13:00:30 CET  db was not notified: inhibited by the alert {alertname="Down", team="db"}. (12 times until 2026-01-05 13:55:30 CET)
  2026-01-05 13:00:00 CET  The alert started firing.
`

test('an alert that a rule inhibits', async () => {
  expect(await explain('Slow')).toEqual({ code: 0, output: inhibited })
})

test.each<[string, readonly string[], RegExp]>([
  ['a fingerprint', ['0000000000000000'], /there is no alert with the fingerprint 0000000000000000/],
  ['matchers', ['team=db'], /^{alertname="Slow", team="db"} at [\s\S]*\n\n{alertname="Down", team="db"} at /],
  [
    'an alert that does not exist',
    ['Other', 'team=web'],
    /There is no such alert.\nIf it fired:\n\nReceiver.*\nweb \(webhook\) +waiting/,
  ],
  [
    'an alert that has ended',
    ['Brief'],
    /^(?![\s\S]*no such alert)[\s\S]*The alert ended at \S+ 13:02:00 CET.[\s\S]*web \(webhook\) +notified as resolved +\S+ 13:05:30 CET/,
  ],
  ['control characters in a comment', ['Quiet'], /timeline: clear \[2J, until/],
  ['no alert matches', ['team=~x.*'], /no alert matches {team=~"x.*"}/],
  ['an earlier time', ['Down', '--at=2026-01-05T12:01:00Z'], /db \(webhook\) +notified +2026-01-05 13:00:30 CET\n/],
  ['a local time', ['Down', '--at=2026-01-05 13:00:10', '--date.format=15:04:05'], /at 13:00:10\n[\s\S]*db +waiting/],
  ['the next notification', ['Down', '--date.format=15:04'], /db \(webhook\) +notified +13:00 +reminder at 17:05\n/],
  ['an invalid time', ['Down', '--at=yesterday'], /"yesterday" is not a time such as 11:42/],
  ['JSON', ['Down', '-ojson'], /^\[\n {2}\{\n {4}"at": "2026-01-05T13:00:00.000Z"/],
  [
    'a misspelled name',
    ['dwon'],
    /^No alert matches .*\nThe nearest alerts are:\n {2}{alertname="Down", team="db"}\n\n/,
  ],
  ['the misspelled name of a resolved alert', ['Breif'], /are:\n {2}{alertname="Brief", team="web"}\n\n/],
  ['a wrong label', ['Slow', 'taem=db'], /are:\n {2}{alertname="Slow", team="db"}\n\n/],
  ['a name that is like no other', ['Unrelated'], /^{alertname="Unrelated"} at /],
  ['no operands', [], /expected a fingerprint or matchers/],
])('the output of explain for %s', async (_name, args, expected) => {
  expect((await explain(...args)).output).toMatch(expected)
})

test.each([
  ['22:30', "--at=22:30 means yesterday. For today, write:\n  --at='2026-01-06 22:30'\n"],
  ['12:30', ''],
])('at 13:00, --at=%s has this remark on standard error: %j', async (time, expected) => {
  vi.useFakeTimers({ now: Date.parse('2026-01-06T12:00:00Z'), toFake: ['Date'] })
  onTestFinished(() => void vi.useRealTimers())
  const { code, stdout, stderr } = await runCommand([
    'explain',
    `--alertmanager.url=${url}`,
    'Down',
    `--at=${time}`,
    '-ojson',
  ])
  expect([code, stderr, JSON.parse(stdout).length]).toEqual([0, expected, 1])
})

test.each([
  ['11:42', '2026-01-05T10:42:00.000Z'],
  ['2026-01-05 11:42:00 UTC', '2026-01-05T11:42:00.000Z'],
  ['2026-10-25 02:30:00 CEST', '2026-10-25T00:30:00.000Z'],
  ['2026-10-25 02:30:00 CET', '2026-10-25T01:30:00.000Z'],
  ['9:05:30', '2026-01-05T08:05:30.000Z'],
  ['23:50', '2026-01-04T22:50:00.000Z'],
  ['2026-07-01 11:42', '2026-07-01T09:42:00.000Z'],
])('at 13:00, %s is %s', (text, time) => {
  expect(readPastTime('at', text, Date.parse('2026-01-05T12:00:00Z'))).toBe(time)
})

test.each<[readonly string[], string | RegExp]>([
  [
    ['Brief'],
    `13:00  The alert started firing.  {alertname="Brief", team="web"}
13:00  web (webhook) was notified: first notification.  {alertname="Brief", team="web"}
13:02  The alert timed out, because no client resent it.  {alertname="Brief", team="web"}
13:05  web (webhook) was notified: all alerts resolved.  {alertname="Brief", team="web"}
`,
  ],
  [['--receiver=web', '-n1'], /^13:05 {2}web \(webhook\) was notified: all alerts resolved.*\nThere are older.*\n$/],
  [['Down', '--all'], /was not notified again.*\(11 times until 13:55\)/],
  [
    ['--kind=silence created'],
    /^13:00 {2}timeline created a silence: clear \[2J {2}\{alertname="Quiet"\} until 15:00\n$/,
  ],
  [['Brief', '--to=2026-01-05 13:00:10', '-ojson'], /^\{"id":.*"kind":"alert firing".*\}\n$/],
  [['Quiet'], /silenced by timeline \(clear \[2J\)/],
  [['Slow', '-ojson'], /"by":\["66247f4947a84301"\].*"byNames":\["{alertname=/],
  [['--kind=sent'], /kind must be one of: alert firing/],
  [['--follow', '--to=-1h'], /--follow has no end/],
])('history %j', async (args, expected) => {
  expect((await run('history', '--date.format=15:04', ...args)).output).toMatch(expected)
})

test('the history names an inhibiting alert and a silence that the server has deleted', async () => {
  const inhibit_rules = [{ source_matchers: ['alertname="Down"'], target_matchers: ['alertname="Slow"'] }]
  await using old = await openVirtualTestbed({
    config: config({ inhibit_rules, route: defaultTimings }),
    hasHistory: true,
  })
  const alerts = ['Down', 'Slow', 'Quiet'].map((name) => alert(name, { startsAt: 'now', endsAt: '+10m' }))
  const steps = [at(0, silence('new disks', 'alertname="Quiet"', { until: '+1h' }), post(...alerts))]
  await playTimeline({ steps, until: 7 * 86_400 }, old)
  const get = async (path: string): Promise<string> => (await old.call({ method: 'GET', path })).body
  expect(JSON.parse(await get('/api/v2/silences'))).toEqual([])
  const history = await get('/api/tocsin/v1/history')
  expect(history).toContain('silenced by timeline (new disks)')
  expect(history).toContain('inhibited by the alert {alertname=\\"Down\\"}')
})
