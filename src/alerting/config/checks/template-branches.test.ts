import { expect, test } from 'vitest'
import { runCommand } from '../../../../test/support/run-command.ts'
import { scratchDirectory } from '../../../../test/support/scratch-directory.ts'

/** Returns the messages of `check-config --strict`, which has to pass. */
async function hintsOf(text: string | undefined, files: Record<string, string> = {}): Promise<readonly string[]> {
  await using scratch = await scratchDirectory()
  for (const [name, content] of Object.entries(files)) await scratch.write(name, content)
  const config = {
    templates: Object.keys(files),
    route: { receiver: 'a' },
    receivers: [{ name: 'a', slack_configs: [{ api_url: 'https://hooks.slack.com/services/x', text }] }],
  }
  const file = await scratch.write('am.yml', JSON.stringify(config, undefined, 1))
  const { code, stdout } = await runCommand(['check-config', '--strict', '--output=json', file])
  expect(code, stdout).toBe(0)
  return JSON.parse(stdout).map(
    ({ severity, message, hint }: Record<string, string>) => `${severity}: ${message}. ${hint}`,
  )
}

const inBranch = (text: string) => `text {{ if eq .CommonLabels.team "rare" }}${text}{{ end }}`
const define = (name: string, text: string) => `\n{{ define "${name}" }}${text}{{ end }}`

test.each([
  ['{{ template "slack.default.titel" . }}', 'not defined. Did you mean "slack.default.title"?'],
  ['{{ .Labels.job }}', 'field Labels in type template.Data. Write .CommonLabels'],
  ['{{ range .Alerts.Firing }}{{ .Anotations.summary }}{{ end }}', 'Did you mean .Annotations?'],
  ['{{ range $i, $a := .Alerts }}{{ $a.Receiver }}{{ end }}', 'field Receiver in type template.Alert'],
  ['{{ range .Alerts }}{{ else }}{{ .StartsAt }}{{ end }}', 'field StartsAt in type template.Data'],
  ['{{ with .CommonLabels.job }}{{ .Status }}{{ end }}', 'start from the top with $.Status'],
  ['{{ printf "%s" (index .Alerts 0).Lables }}', 'Did you mean .Labels?'],
])('a branch with %s gets a hint', async (text, expected) => {
  const hints = await hintsOf(inBranch(text))
  expect(hints).toEqual([expect.stringMatching(/^hint: a branch of this template would fail: /)])
  expect(hints[0]).toContain(expected)
})

test.each([
  '{{ range .Alerts }}{{ $.Receiver }} {{ .StartsAt.Format "15:04" }} {{ .Labels.Anything }}{{ end }}',
  '{{ range (.CommonLabels.Remove .GroupLabels.Names).SortedPairs }}{{ .Name }}{{ end }}',
  '{{ $x := . }}{{ range .Alerts }}{{ $x = . }}{{ end }}{{ $x.Labels.job }}',
  '{{ with dict "a" . }}{{ .a.Status }}{{ end }} {{ range $k, $v := .CommonLabels }}{{ $k }}{{ $v }}{{ end }}',
  '{{ template "__text_alert_list" .Alerts.Firing }} {{ template "tocsin.text" . }} {{ .AcknowledgeURL }}',
  '{{ template "own" index .Alerts 0 }}',
])('a branch with %s gets none', async (text) => {
  const own = define('own', '{{ if .Labels.again }}{{ template "own" . }}{{ end }}')
  expect(await hintsOf(inBranch(text) + own)).toEqual([])
})

test('a mistake in a file is found through a default, and names its line', async () => {
  const files = {
    'own.tmpl': define('slack.default.text', inBranch('{{ template "one" . }}')) + define('one', '{{ .Foo }}'),
  }
  expect(await hintsOf(undefined, files)).toEqual([expect.stringContaining("own.tmpl:3: can't evaluate field Foo")])
})

test('a name that two files define gets a hint, and one that replaces a default does not', async () => {
  const files = { 'a.tmpl': define('title', 'a') + define('__subject', 's'), 'b.tmpl': define('title', 'b') }
  expect(await hintsOf('{{ template "title" . }}', files)).toEqual([
    expect.stringContaining('both a.tmpl and b.tmpl define the template "title". Only the definition in b.tmpl'),
  ])
})
