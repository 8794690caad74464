// A test that is wrong fails: whatever in it would be skipped, be ignored or never match is reported with its line.
// @module-tag bulk

import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { runInFolder } from './run-in-folder.ts'

/** Disk pages at 30s. Load goes to chat at once, and pages after 5m. */
const config = `route:
  receiver: email
  group_by: [team]
  routes:
    - { matchers: [team="db"], receiver: pager }
    - { matchers: [team="ops"], receiver: chat, group_wait: 0s, continue: true }
    - { matchers: [team="ops"], receiver: pager, group_wait: 5m }
    - { matchers: [team="none"], receiver: 'null' }
receivers:
  - { name: email, email_configs: [{ to: ops@example.org, from: alerts@example.org, smarthost: 'mail.example.org:587' }] }
  - { name: pager, pagerduty_configs: [{ routing_key: key }] }
  - { name: chat, webhook_configs: [{ url: 'http://chat.example' }] }
  - { name: 'null' }
`
const disk = '{ labels: { alertname: Disk, team: db } }'
const resolving = 'alerts: [{ labels: { alertname: Disk, team: db }, until: 10m }]'
const late = 'alerts: [{ labels: { alertname: Disk, team: db }, at: 5m }]'
const load = 'alerts: [{ labels: { alertname: Load, team: ops } }]'
const dropped = 'alerts: [{ labels: { alertname: Idle, team: none } }]'
const joining = `alerts: [${disk}, { at: 1m, labels: { alertname: Lag, team: db } }]`
const apart = `alerts: [${disk}, { labels: { alertname: Lag } }]`
const pages = 'expect: [{ receiver: pager }]'
const both = 'expect: [{ alerts: [Disk] }, { alerts: [Lag] }]'
const noMail = 'expect_none: [{ receiver: email }]'

/** A file whose test begins in line 3, with its keys from line 4. Without other alerts, it has Disk. */
function fileWith(...keys: readonly string[]): string {
  const all = keys.some((key) => key.startsWith('alerts:')) ? keys : [...keys, `alerts: [${disk}]`]
  return `config_file: alertmanager.yml\ntests:\n  - name: a test\n${all.map((key) => `    ${key}\n`).join('')}`
}

const correct = fileWith(pages)

/** Runs a folder with the configuration, a test that passes, and these files. */
async function runFolder(files: Readonly<Record<string, string | Buffer>>, ...more: readonly string[]) {
  await using scratch = await scratchDirectory()
  for (const [name, content] of Object.entries({ 'alertmanager.yml': config, 'correct.yml': correct, ...files })) {
    await mkdir(dirname(join(scratch.path, name)), { recursive: true })
    await writeFile(join(scratch.path, name), content)
  }
  const operands = more.map((each) => (each.startsWith('-') ? each : join(scratch.path, each)))
  return await runInFolder(scratch.path, ['test', scratch.path, ...operands])
}

// The mistake is in the first key.
test.each<[message: string, ...keys: string[]]>([
  ['a value is missing', 'expect: [{ receiver: null }]'],
  ['a value is missing', 'expect: [{ receiver: }]'],
  ['a value is missing', 'expect: [{ at: ~ }]'],
  ['a value is missing', 'expect: [{ status: null }]'],
  ['a value is missing', 'expect: [{ alerts: null }]'],
  ['a value is missing', 'expect: [null]'],
  ['a value is missing', 'expect_none: [{ text: { summary: null } }]'],
  ['a value is missing', 'expect_nothing_else:', pages],
  ['a value is missing', 'until:', pages],
  ['a value is missing', 'silences: [null]', pages],
  ['a value is missing', 'alerts: [{ labels: { alertname: Disk, team:db } }]', 'expect_none: [{ receiver: pager }]'],
  ['is empty', "expect: [{ receiver: '' }]"],
  ['is empty', "expect: [{ integration: '' }]"],
  ['is empty', 'expect: [{ alerts: [] }]'],
  ['is empty', 'expect: [{ text: {} }]'],
  ['is empty', 'expect: [{ contains: [] }]'],
  ['is empty', "expect: [{ contains: [''] }]"],
  ['is empty', 'silences: [{ matchers: [team="db"], for: 0 }]', 'expect_nothing_else: true'],
  ['is empty', 'outages: [{ for: 0s }]', 'expect_nothing_else: true'],
  ['needs labels', "alerts: [{ labels: { team: '' } }]", 'expect_none: [{ receiver: pager }]'],
  ['set twice', 'expect: [{ receiver: email, receiver: pager }]'],
  ['is flushed for pager', 'expect_none: [{ receiver: pager }]', 'until: 10s'],
  ['is flushed for pager', noMail, 'until: 0s'],
  ['is flushed for pager', 'expect_none: [{ receiver: pager }]', load, 'until: 1m'],
  ['is flushed for pager', 'expect_none: [{ alerts: [Lag] }]', joining, 'until: 2m'],
  ['before the resolved alert', 'expect_none: [{ status: resolved }]', resolving, 'until: 10m10s'],
  ['has resolved by then', 'expect_none: [{ status: resolved }]'],
  ['has resolved by then', 'expect_none: [{ status: resolved }]', resolving, 'until: 5m'],
  ['has fired by this time', 'expect_none: [{ before: 5m }]', late],
  ['has fired by this time', 'expect_none: [{ at: 30s }]', late],
  ['is not checked', 'expect_none: [{ before: 1h }]', 'until: 10s'],
  ['is not checked', 'expect_none: [{ after: 1h }]', 'until: 1h'],
  ['range is empty', 'expect_none: [{ after: 1m, before: 1m }]'],
  ['before its last event', 'until: 1m', 'silences: [{ at: 2m, matchers: [team="db"] }]', pages],
  ['begins when the test ends', 'outages: [{ at: 1m }]', 'until: 1m', pages],
  ['ends before the first alert', 'outages: [{ for: 2m }]', late, pages],
  ['no receiver "pagr"', 'expect_none: [{ receiver: pagr }]'],
  ['no integration "slack"', 'expect_none: [{ receiver: pager, integration: slack }]'],
  ['has no integrations', "expect_none: [{ receiver: 'null' }]", dropped],
  ['has no alert "Dsik"', 'expect_none: [{ alerts: [Dsik] }]'],
  ['sent, but not expected', 'expect_none: [{ receiver: pager, alerts: [Disk, Lag] }]', apart],
  ['excludes this', 'expect: [{ alerts: [Disk] }]', 'expect_none: [{ alerts: [Disk, Lag] }]', apart],
  ['but not expected', 'expect_none: [{ receiver: pager, alerts: [Disk, Lag] }]', both, apart],
  ['but not expected', 'expect_none: [{ before: 10m, alerts: [Disk, Lag] }]', both, apart],
  ['Did you mean "summary"', 'expect_none: [{ text: { sumary: /Disk/ } }]'],
  ['only part', "expect_none: [{ text: { summary: '[FIRING:1]' } }]"],
  ['because it has flags', 'expect_none: [{ text: { summary: /disk/i } }]'],
  ['including its slashes', 'expect_none: [{ contains: [/Disk/] }]'],
  ['has the label "taem"', 'silences: [{ matchers: [taem="db"] }]', pages],
  ['matches no alert', 'silences: [{ matchers: [team="web"] }]', noMail],
  ['no group is flushed at 1m', 'expect_none: [{ at: 1m, receiver: pager }]'],
  ['only part of it', 'expect_none: [{ text: { summary: FIRING } }]'],
  ['has the words of', "expect_none: [{ contains: ['Disk*'] }]"],
  ['has the words of', "expect_none: [{ contains: ['Dis*'] }]"],
  ['has the words of', 'expect_none: [{ contains: [disk] }]'],
  ['formats it differently', `expect_none: [{ contains: ['team="db"'] }]`],
  ['Give each string its own item', 'expect_none: [{ contains: [Disk, password] }]'],
  ['missing from a message sent via pagerduty', 'expect_none: [{ text: { subject: /Disk/ } }]'],
  ['this outage has no effect', 'outages: [{ for: 20s, receiver: pager }]', noMail],
  ['a value is missing', 'expect_none:', pages],
  [
    'no route has a matcher for the label "taem"',
    'alerts: [{ labels: { alertname: Disk, taem: db } }]',
    'expect_none: [{ receiver: pager }]',
  ],
  ['ends before its alerts', 'silences: [{ matchers: [team="db"], for: 1m }]', late, noMail],
  ['passes without its silences', 'silences: [{ at: 1m, matchers: [team="db"] }]', 'expect_none: [{ after: 1m }]'],
  ['5ms is only 5 milliseconds', 'expect_none: [{ receiver: pager, before: 5ms }]'],
  ['a notification to any receiver', 'expect: [{ receiver: pager }, { status: resolved }]', resolving],
  ['the value "nonne"', 'alerts: [{ labels: { alertname: Disk, team: nonne } }]', 'expect_none: [{ receiver: pager }]'],
  ['compared as plain text', "expect_none: [{ text: { summary: '.*Disk.*' } }]"],
  ['searched for as plain text', "expect_none: [{ contains: ['FIRING.*Disk'] }]"],
  ['any one of its characters', "expect: [{ text: { summary: '/[FIRING:2]/' } }]"],
  ['this outage has no effect', 'outages: [{ at: 5m, for: 2m, receiver: pager }]', pages],
  ['until is one of these labels', 'alerts: [{ labels: { alertname: Disk, team: db, until: 20m } }]', pages],
  [
    'the label "taem"',
    'alerts: [{ labels: { alertname: Disk, taem: db } }]',
    'expect: [{}]',
    'expect_none: [{ receiver: pager }]',
  ],
  ['matches any text', "expect: [{ text: { summary: '/Lag|Load|/' } }]"],
  ['is not a wildcard', `silences: [{ matchers: ['alertname=~"Di*"'] }]`, pages],
  ['combines the name and value of a message field', "expect_none: [{ contains: ['severity: error'] }]"],
  ['would refuse this silence', `silences: [{ matchers: ['team=~".*"'] }]`, 'expect_nothing_else: true'],
])('a wrong test is reported with "%s": %s', async (message, ...keys) => {
  const { code, output } = await runFolder({ 'wrong.yml': fileWith(...keys) })
  expect(output.split('\n').filter((line) => /wrong\.yml:4:/.test(line))).toContainEqual(
    expect.stringContaining(message),
  )
  expect(code).toBe(1)
})

const failing = fileWith('expect: [{ receiver: email }]')

test.each<[name: string, report: RegExp, content: string | Buffer]>([
  ['nothing.yml', /:3:5: this test expects nothing/, fileWith('expect_none: []', 'expect_nothing_else: false')],
  ['early.yml', /:3: the test ends at 10s/, fileWith('until: 10s', 'expect_nothing_else: true')],
  ['second.yml', /:3: the test ends at 1m/, fileWith(load, 'until: 1m', 'expect: [{}]', 'expect_nothing_else: true')],
  ['dash.yml', /:6:\d+: a value is missing/, `${correct}  -\n`],
  ['keys.yml', /:1:1: unknown key "config"/, correct.replace('config_file', 'config').replace('tests', 'test')],
  ['list.yml', /:1:\d+: expected a mapping/, correct.replace(/^.*\n.*\n/, '')],
  ['indented.yml', /:4: not sent/, failing.replaceAll(/^(?=.)/gm, '  ')],
  ['rules.yml', /:6:1: unknown key "rule_files"/, `${correct}rule_files: [rules.yml]\n`],
  ['documents.yml', /:6:1: .*document/, `${correct}---\n${failing}`],
  ['commented.test.yml', /:1:1: .*needs a configuration/, correct.replaceAll(/^/gm, '# ')],
  ['utf-16.yml', /:4: not sent/, Buffer.from(`\ufeff${failing}`, 'utf16le')],
  ['unmarked.yml', /:1:\d+: /, Buffer.from(correct, 'utf16le')],
  ['upper.YML', /:1:1: this looks like a test/, correct],
  ['db/test.yml.txt', /:1:1: this looks like a test/, `# For the database.\n---\n${correct}`],
  ['db/.hidden.yml', /:1:1: this looks like a test/, correct],
  ['test.json', /:1:1: this looks like a test/, '{ "config_file": "alertmanager.yml", "tests": [{ "alerts": [] }] }'],
])('in a folder, %s is reported', async (name, report, content) => {
  const { code, output } = await runFolder({ [name]: content })
  expect(output).toMatch(new RegExp(name + report.source))
  expect(code).toBe(1)
})

test.each<string[]>([
  ['expect_none: [{ before: 30s }]'],
  ['expect_none: [{ before: 20s }]', 'until: 20s'],
  ["expect_none: [{ receiver: 'pager' }]", dropped, 'silences:', 'expect: []'],
  [both, 'expect_none: [{ alerts: [Disk, Lag] }]', apart],
  [pages, noMail, joining, 'until: 2m', 'expect_nothing_else: true'],
  [pages, 'silences: [{ matchers: [cluster="eu"] }]'],
  ['silences: [{ at: 1m, matchers: [team="db"] }]', 'expect_none: [{ after: 1m }]', 'until: 5h'],
  [String.raw`expect: [{ text: { summary: '/^\[FIRING:[0-9]\] [a-zA-Z]+[[:space:]]/' } }]`],
  ['expect_none: [{ receiver: pager }]', 'alerts: [{ labels: { alertname: Disk, team: dba } }]'],
  ['expect: [{ before: 2h }]', 'until: 1m', resolving],
  ['expect_none: [{ text: { runbook: /./ } }, { contains: [/alerts/] }, { contains: [RESOLVED] }]'],
  [pages, 'expect_none: [{ at: 1m, receiver: pager }]'],
])('a correct test passes: %s, %s', async (...keys) => {
  expect(await runFolder({ 'other.yml': fileWith(...keys) })).toEqual({
    code: 0,
    output: 'correct.yml: 1 test, passed\nother.yml: 1 test, passed\n',
  })
})

test('an error quotes the line of a test as it is, but not that of a configuration', async () => {
  const { output } = await runFolder({ 'wrong.yml': fileWith('expect:', '  - text:', '      channel: #web') })
  expect(output).toContain('channel: #web')
  const named = await runFolder({ 'am.txt': 'global: { slack_api_url: hunter2 }' }, 'am.txt')
  expect(named.output).toMatch(/global: \*+\n/)
})

test('files that are not tests are skipped, and a test with another name runs if it is named', async () => {
  const files = {
    'README.md': `# Tests\n\n\`\`\`yaml\n${failing}\`\`\`\n`,
    'rules.test.yml': 'rule_files: [rules.yml]\ntests:\n  - alert_rule_test: [{ exp_alerts: [] }]\n',
    'alertmanager.test.yml': config,
    'correct.yml~': failing,
    '.git/old.yml': failing,
    'named.txt': correct,
  }
  expect(await runFolder(files, 'named.txt')).toEqual({
    code: 0,
    output: 'correct.yml: 1 test, passed\nnamed.txt: 1 test, passed\n',
  })
})

test('--record names the expectations that it removes', async () => {
  const wrong = fileWith('expect: [{ receiver: email }, { at: 30s }]', 'expect_none: [{ alerts: [Disk] }]')
  const { output } = await runFolder({ 'wrong.yml': Buffer.from(`\ufeff${wrong}`, 'utf16le') }, '--record')
  expect(output.split('\n').filter((line) => line.startsWith('wrong.yml'))).toEqual([
    'wrong.yml: 1 test, passed',
    'wrong.yml:4: removed from expect, because it is not met: to email',
    'wrong.yml:5: removed from expect_none, because it is not met: Disk',
  ])
})
