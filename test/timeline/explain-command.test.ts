// `tocsin explain` against a server in virtual time.

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runCli } from '../../src/app/cli/run-cli.ts'
import { playTimeline, type Testbed } from '../support/timeline/timeline-player.ts'
import { openVirtualTestbed } from '../support/timeline/timeline-virtual.ts'
import { alert, at, config, defaultTimings, post, silence } from '../support/timeline/timeline-words.ts'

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
async function explain(...args: readonly string[]): Promise<{ readonly code: number; readonly output: string }> {
  let output = ''
  const write = (text: string): void => {
    output += text
  }
  const io = { stdout: write, stderr: write, readStdin: async () => undefined, serve: async () => 0, environment: {} }
  const code = await runCli(['explain', `--alertmanager.url=${url}`, ...args], io)
  return { code, output: output.replaceAll(/\/\S+\/(?=alertmanager.yml)/g, '').replaceAll(url, 'URL') }
}

const inhibited = `{alertname="Slow", team="db"} at 2026-01-05T13:00:00.000Z
fingerprint 24a8acb949379a52

db is not notified: inhibited by the alert 66247f4947a84301 ({alertname="Down", team="db"}) through the rule at alertmanager.yml:2.

Routes (alertmanager.yml, loaded at 2026-01-05T12:00:00.000Z):
  line 7: {} to a: passed on
    line 12: {team="db"} to db: assigned
        group {}, next flush at 2026-01-05T13:00:30.000Z
        inhibited by 66247f4947a84301, rule in line 2
        webhook[0]: last notified at 2026-01-05T12:00:30.000Z, next repetition at 2026-01-05T16:05:30.000Z
    line 15: {team="web"} to web: not reached

History, newest first:
  2026-01-05T12:00:30.000Z  db was not notified: inhibited by the alert 66247f4947a84301. (12 times until 2026-01-05T12:55:30.000Z)
  2026-01-05T12:00:00.000Z  The alert started firing.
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
    /There is no such alert. If there was one: webhook\[0\] of web will/,
  ],
  [
    'an alert that has ended',
    ['Brief'],
    /The alert ended at \S+12:02:00.000Z. Before that: \S+: webhook\[0\] of web was notified[\s\S]*If there was one/,
  ],
  ['control characters in a comment', ['Quiet'], /timeline: clear \[2J, until/],
  ['no alert matches', ['team=~x.*'], /no alert matches {team=~"x.*"}/],
  ['an earlier time', ['Down', '--at=2026-01-05T12:01:00Z'], /webhook\[0\] of db was notified: first notification/],
  ['an invalid time', ['Down', '--at=yesterday'], /"yesterday" is not a time such as 2026-/],
  ['JSON', ['Down', '-ojson'], /^\[\n {2}\{\n {4}"at": "2026-01-05T13:00:00.000Z"/],
  ['no operands', [], /expected a fingerprint or matchers/],
])('%s', async (_name, args, expected) => {
  expect((await explain(...args)).output).toMatch(expected)
})
