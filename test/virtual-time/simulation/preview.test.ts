// `tocsin receiver preview` with a file, and the hints of `check-config`.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { runCommand } from '../../support/run-command.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

const configWith = (integrations: object, groupBy = ['alertname']) =>
  JSON.stringify({ route: { receiver: 'team', group_by: groupBy }, receivers: [{ name: 'team', ...integrations }] })
const slack = (text: string) => ({ slack_configs: [{ api_url: 'https://slack.example/key', text }] })

async function preview(integrations: object, name = 'team') {
  await using scratch = await scratchDirectory()
  const file = await scratch.write('a.yml', configWith(integrations))
  const page = await scratch.write('a.html', '')
  const outcome = await runCommand(['receiver', 'preview', name, `--config.file=${file}`, `--html=${page}`])
  return { ...outcome, page: readFileSync(page, 'utf8') }
}

test('a preview begins with the case that breaks a template', async () => {
  const { stdout, code } = await preview(slack('{{ .CommonAnnotations.summary }}'))
  expect([code, ...(stdout.match(/^==.*|\.text: .*|sends no.*/gm) ?? [])]).toEqual([
    0,
    '== Several alerts that differ',
    '.text: (empty)',
    '== One alert',
    '.text: The disk of db-1:9100 is 97 % full',
    '== Partly resolved',
    '.text: (empty)',
    '== Resolved',
    'sends no text in this case',
  ])
})

test('a long text is shown shortened and whole, without secrets and control characters', async () => {
  const message = `\x1b[2J<script>{{ .Status }} ${'word '.repeat(300)}end`
  const { stdout, page } = await preview({
    pushover_configs: [{ token: 'secret-token', user_key: 'secret-user', message }],
  })
  expect(stdout).toMatch(/message, shortened to the limit: .*…\n {2}message, whole: .* end\n/)
  expect(stdout + page).not.toContain('secret-')
  expect([stdout.includes('\x1b'), page.includes('<script>')]).toEqual([false, false])
})

test('a failing template and an unknown receiver are named', async () => {
  expect(await preview(slack('{{ .Nothing }}'))).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/\nslack failed: .*Nothing/),
  })
  expect(await preview(slack(''), 'taem')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('choose one of team'),
  })
})

test.each([
  [true, 'range .Alerts.Firing', true],
  [false, 'range .Alerts.Firing', false],
  [true, 'range .Alerts', false],
])(
  'check-config --strict passes send_resolved: %s with {{ %s }}, and hints: %s',
  async (sendsResolved, range, hints) => {
    const entry = `{ api_url: 'http://slack.example', send_resolved: ${sendsResolved}, text: '{{ ${range} }}x{{ end }}' }`
    const text = `route: { receiver: team }\nreceivers: [{ name: team, slack_configs: [${entry}] }]`
    const { code, stderr } = await runCommand(['check-config', '--strict'], text)
    expect([code, stderr.includes('hint: this text is empty when all alerts are resolved')]).toEqual([0, hints])
  },
)

test.each([
  ['{{ .CommonAnnotations.summary }}', 'alertname', 'is empty'],
  [
    '*{{ .CommonLabels.alertname }}*: {{ index .CommonAnnotations "description" | toUpper }}',
    'alertname',
    'loses its only sentence',
  ],
  ['{{ define "x" }}{{ $.CommonLabels.instance }}{{ end }}{{ template "x" . }}', 'alertname', 'is empty'],
  ['{{ .CommonLabels.instance }}', 'instance', undefined],
  ['{{ .CommonAnnotations.summary }}', '...', undefined],
  ['{{ .CommonAnnotations.runbook_url }}{{ .CommonLabels.severity }}', 'alertname', undefined],
  [
    '{{ .CommonAnnotations.summary }}{{ range .Alerts }}{{ .Annotations.description }}{{ end }}',
    'alertname',
    undefined,
  ],
  ['{{ or .CommonAnnotations.summary (index .Alerts 0).Annotations.summary }}', 'alertname', undefined],
])('check-config --strict passes %s grouped by %s, and says: %s', async (text, groupBy, expected) => {
  const { code, stderr } = await runCommand(['check-config', '--strict'], configWith(slack(text), [groupBy]))
  expect([code, /hint: this text (.*) when two/.exec(stderr)?.[1]]).toEqual([0, expected])
})
