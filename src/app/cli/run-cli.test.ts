import { expect, test } from 'vitest'
import { runCommand as run } from '../../../test/support/run-command.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { readBuildInfo } from '../../platform/version.ts'

test.each([[[]], [['serve']], [['--config.file=alertmanager.yml']], [['serve', '--config.file', 'alertmanager.yml']]])(
  '%j runs the server and exits as it does',
  async (argv) => {
    const { code, served, stderr } = await run(argv)
    expect([code, stderr]).toEqual([7, ''])
    expect(served[0]?.configFile).toBe('alertmanager.yml')
  },
)

const version = readBuildInfo().version

test.each<[argv: string[], code: number, stdout: RegExp, stderr: string]>([
  [['--version'], 0, new RegExp(`^tocsin, version ${version} .*Alertmanager 0\\.35\\.1`), ''],
  [['alertmanager', '--version'], 0, new RegExp(`^alertmanager, version 0\\.35\\.1 .*\\n.*Tocsin ${version}`), ''],
  [['amtool', '--version'], 0, new RegExp(`^amtool, version 0\\.35\\.1 .*\\n.*Tocsin ${version}`), ''],
  [['version'], 0, new RegExp(`^tocsin, version ${version} `), ''],
  [['--help'], 0, /^usage: tocsin \[serve\] \[<flags>\]\n(.|\n)*--config\.file="alertmanager\.yml"\n/, ''],
  [['--help'], 0, /^usage: (.*\n){5}Commands:\n {2}alert (.*\n){1,40}Server flags:/, ''],
  [['-h'], 0, /^usage: (?:(?:(?!No effect).)*No effect: ){12}/s, ''],
  [
    ['help'],
    0,
    /^usage: tocsin \[serve\] \[<flags>\]\n {7}tocsin <command> (.|\n)*\nCommands:\n {2}alert query (.|\n)*check-config/,
    '',
  ],
  [
    ['help', 'check-config'],
    0,
    /^usage: tocsin check-config \[<flags>\] \[<files>\.\.\.\]\n(.|\n)*--enable-feature/,
    '',
  ],
  [['check-config', '-h'], 0, /^usage: tocsin check-config /, ''],
  [
    ['help', 'nosuch'],
    1,
    /^$/,
    'expected command but got "nosuch" (the commands are alert, silence, schedule, explain, history, ack, escalate, rota, override, dead-letter, receiver, check-config, test, simulate, report, config, cluster, template)',
  ],
  [['chek-config', 'x'], 1, /^$/, 'expected command but got "chek-config" (did you mean "check-config"?)'],
  [['serve', 'foo'], 1, /^$/, 'unexpected foo, try --help'],
  [['help', 'template'], 0, /^usage: tocsin template <command> (.|\n)* template render /, ''],
  [['template', 'render', '--template.text={{ toUpper .Receiver }}'], 0, /^TEAM-DB$/, ''],
  [
    [
      'template',
      'render',
      '--template.type=html',
      '--template.text={{ range .Alerts.Firing }}{{ .Labels.instance }}{{ end }}',
    ],
    0,
    /^db-1:9100$/,
    '',
  ],
  [['template'], 1, /^$/, "must select a subcommand of 'template' (render)"],
  [['template', 'render', '--template.text='], 0, /^$/, ''],
  [['template', 'render'], 1, /^$/, "required flag(s) '--template.text' not provided"],
  [
    ['template', 'render', '--template.text={{ .Statsu }}'],
    1,
    /^$/,
    'template: :1:3: executing "" at <.Statsu>: can\'t evaluate field Statsu in type template.Data\nDid you mean .Status?',
  ],
  [
    ['template', 'render', '--template.text={{ .CommonLabels.Remove "job" }}'],
    1,
    /^$/,
    'template: :1:24: executing "" at <"job">: can\'t handle "job" for arg of type []string\nThis needs one list of texts, as in .Remove (stringSlice "job").',
  ],
  [
    ['template', 'render', '--template.text=x', '--template.data=nowhere.json'],
    1,
    /^$/,
    "--template.data: ENOENT: no such file or directory, open 'nowhere.json'",
  ],
  [
    ['template', 'render', '--template.text=x', '--template.glob=['],
    1,
    /^$/,
    '--template.glob=[: syntax error in pattern: an unclosed [ or an empty set',
  ],
  [['-ojson', '--alertmanager.url=localhost'], 0, /^usage: tocsin \[serve\]/, ''],
  [['amtool'], 0, /^usage: amtool <command> \[<flags>\]\n/, ''],
  [['amtool', 'silence', '--help'], 0, /^usage: amtool silence <command> \[<flags>\]\n(.|\n)*\n {2}silence query /, ''],
  [['silence', '-q', '--help'], 0, /^usage: tocsin silence <command> /, ''],
  [
    ['help', 'silence', 'add'],
    0,
    /^usage: tocsin silence add \[<flags>\] \[<matchers>\.\.\.\]\n(.|\n)*--duration="1h"/,
    '',
  ],
  [['--completion-bash', 'silence', ''], 0, /^query\nadd\nupdate\nexpire\nimport$/, ''],
  [['--completion-bash', 'silence', 'add', '--'], 0, /^--help\n(.|\n)*--duration\n/, ''],
  [['--completion-bash', '--'], 0, /^--help\n--config\.file\n/, ''],
  [['--completion-script-zsh'], 0, /\ncomplete -F _tocsin_complete -o default tocsin\n$/, ''],
  [['explain', '-h'], 0, /^usage: tocsin explain .*<fingerprint (.|\n)*--alertmanager\.url=/, ''],
  [
    ['explain', 'Down', '--alertmanager.url=localhost'],
    1,
    /^$/,
    '--alertmanager.url must be a URL such as http://localhost:9093',
  ],
  [
    ['silence', 'add', 'A', '--end=+x'],
    1,
    /^$/,
    '--end: "+x" is not a time such as 11:42, \'2026-01-31 11:42\', 2026-01-31T03:00:00Z, +2h or -30m',
  ],
  [
    ['alert', 'add', 'A', '--start=+99999999w'],
    1,
    /^$/,
    '--start: "+99999999w" is not a time such as 11:42, \'2026-01-31 11:42\', 2026-01-31T03:00:00Z, +2h or -30m',
  ],
  [['silence', 'add', 'A', '-d90'], 1, /^$/, '--duration: "90" is not a duration above zero, such as 30m, 1h30m or 2d'],
  [['ack', 'A', '-d2'], 1, /^$/, '--duration: missing unit in duration "2" (write 30s, 5m, 2h or 1d)'],
  [['--nosuch'], 1, /^$/, "unknown long flag '--nosuch', try --help"],
  [['check-config', '--enable-feature=x'], 1, /^$/, "unknown option 'x'"],
  [['check-config', 'nowhere.yml'], 1, /^$/, "path 'nowhere.yml' does not exist"],
])('%j', async (argv, code, stdout, stderr) => {
  const outcome = await run(argv)
  expect(outcome.stdout).toMatch(stdout)
  expect(outcome).toMatchObject({ code, stderr: stderr === '' ? '' : `tocsin: error: ${stderr}\n`, served: [] })
})

test('check-config prints all problems with their positions', async () => {
  await using directory = await scratchDirectory()
  const file = await directory.write(
    'bad.yml',
    'route:\n  receiver: none\n  group_wait: 5\n  foo: 1\nreceivers: [{ name: none }]\n',
  )
  const { code, stdout, stderr } = await run(['check-config', file])
  expect([code, stderr]).toEqual([1, 'tocsin: error: failed to validate 1 file(s)\n'])
  expect(stdout).toMatch(new RegExp(`^Checking '${file}' {2}FAILED:\n`))
  expect(stdout).toContain(`${file}:3:15: `)
  expect(stdout).toContain(`${file}:4:3: `)
  expect(stdout).toContain('  3 |   group_wait: 5\n    |               ^')
})

test('check-config parses matchers in the mode of --enable-feature', async () => {
  await using directory = await scratchDirectory()
  const config = 'route:\n  receiver: none\n  routes: [{ matchers: ["a-b=c"] }]\nreceivers: [{ name: none }]\n'
  const file = await directory.write('utf8.yml', config)
  expect((await run(['check-config', file])).code).toBe(0)
  expect((await run(['check-config', '--enable-feature=classic-mode', file])).code).toBe(1)
})

const valid = 'route:\n  receiver: a\nreceivers: [{ name: a }]\n'
const withWarning = 'route:\n  receiver: a\nreceivers: [{ name: a }, { name: b }]\n'

test('check-config checks all YAML files of a folder, and ends with a summary', async () => {
  await using directory = await scratchDirectory()
  await directory.write('a.yml', valid)
  await directory.write('b.yaml', withWarning)
  await directory.write('c.yml', 'route: {}\n')
  await directory.write('notes.txt', 'not checked')
  const { code, stdout } = await run(['check-config', directory.path])
  expect(code).toBe(1)
  expect(stdout.match(/Checking/g)).toHaveLength(3)
  expect(stdout).toMatch(/\n3 files: 2 valid, 1 with errors, 1 warning\n$/)
})

test('check-config rejects a folder without YAML files', async () => {
  await using directory = await scratchDirectory()
  const { code, stderr } = await run(['check-config', directory.path])
  expect([code, stderr]).toEqual([1, `tocsin: error: there is no .yml or .yaml file in '${directory.path}'\n`])
})

test('check-config accepts warnings, unless --strict is given', async () => {
  const warning =
    '/dev/stdin:3:34: warning: no route uses the receiver "b"\n' +
    '  3 | receivers: [{ name: a }, { name: b }]\n    |                                  ^\n' +
    '    = It is never notified. Add a route with this receiver, or remove the receiver.\n'
  const lenient = await run(['check-config'], withWarning)
  expect([lenient.code, lenient.stderr]).toEqual([0, warning])
  const strict = await run(['check-config', '--strict'], withWarning)
  expect(strict.code).toBe(1)
  expect(strict.stderr).toContain('tocsin: error: found 1 warning, which --strict does not allow\n')
  expect((await run(['check-config', '--strict'], valid)).code).toBe(0)
})

test.each([
  ['warnings', withWarning, 0, { severity: 'warning', line: 3, column: 34, length: 1 }],
  ['errors', 'route:\n  receiver: absent\n', 1, { severity: 'error', line: 2, column: 13, length: 6 }],
])('check-config --output=json prints %s for editors', async (_, text, code, expected) => {
  const outcome = await run(['check-config', '--output=json'], text)
  expect([outcome.code, outcome.stderr]).toEqual([code, ''])
  expect(JSON.parse(outcome.stdout)).toEqual([
    { ...expected, file: '/dev/stdin', message: expect.any(String), hint: expect.any(String) },
  ])
})

test.each([
  ['views: [{ name: Databases, matchers: [team="db"] }]', 0, /SUCCESS\nFound:\n - 1 view\n/],
  ['{"views": [{"name": "Exported"}]}', 0, /SUCCESS/],
  ['banner: This is staging', 0, /0 views/],
  ['views:\n  - { name: a, order: newst }', 1, /views.yml:2:.*newest/s],
])('check-config checks the views file %s', async (text, code, output) => {
  await using scratch = await scratchDirectory()
  const outcome = await run(['check-config', '--strict', await scratch.write('views.yml', text)])
  expect([outcome.code, outcome.stdout + outcome.stderr]).toEqual([code, expect.stringMatching(output)])
})

test('a flag with a YAML file before the command is no mistake', async () => {
  const { stderr } = await run(['--http.config.file=client.yml', 'alert', 'query', '--help'])
  expect(stderr).toBe('')
})

test.each([
  ['admin', 0, /SUCCESS/],
  ['amdin', 1, /web.yml:3:.*amdin/s],
])('check-config checks a web configuration with the role %s', async (role, code, output) => {
  await using scratch = await scratchDirectory()
  const tokens = `tokens: [{ name: a, sha256: ${'a'.repeat(64)} }]`
  const file = await scratch.write('web.yml', `tocsin:\n  ${tokens}\n  role_bindings: [{ role: ${role}, tokens: [a] }]`)
  const outcome = await run(['check-config', file])
  expect([outcome.code, outcome.stdout + outcome.stderr]).toEqual([code, expect.stringMatching(output)])
})

test('check-config warns of a name that no token has, also in an overlay, and does not print a token', async () => {
  await using scratch = await scratchDirectory()
  const token = 'hunter2'.repeat(5)
  const section = `tocsin: { role_bindings: [{ role: admin, tokens: [${token}] }] }`
  const main = await scratch.write('main.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]')
  const overlay = await scratch.write('overlay.yml', `web: { ${section} }`)
  for (const files of [[await scratch.write('web.yml', section)], [main, `--config.overlay=${overlay}`]]) {
    const { code, stdout, stderr } = await run(['check-config', ...files])
    expect([code, stderr]).toEqual([0, expect.stringMatching(/\.yml:1:\d+: warning: tokens has an unknown name/)])
    expect(stdout + stderr).not.toContain('hunter2')
    expect((await run(['check-config', '--strict', ...files])).code).toBe(1)
  }
})

test('ack alone suggests the query', async () => {
  const { code, stderr } = await run(['ack'])
  expect(code).toBe(1)
  expect(stderr).toMatch(/^Did you mean `tocsin ack query`\?\n.*expected a fingerprint/)
})
