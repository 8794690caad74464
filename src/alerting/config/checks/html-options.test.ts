import { expect, test } from 'vitest'
import { ManualClock } from '../../../../test/support/manual-clock.ts'
import { scratchDirectory } from '../../../../test/support/scratch-directory.ts'
import { summarizeProblem } from '../../../platform/schema/config-error.ts'
import { loadConfig } from '../load-config.ts'

const head = `global: {smtp_from: f@x, smtp_smarthost: 'x:25'}
route: {receiver: a}
receivers:
- name: a
`

/** The integrations begin in line 5. Returns the warnings as `line:column: message. Hint.` */
async function warningsOf(integrations: string, templates?: string): Promise<readonly string[]> {
  await using scratch = await scratchDirectory()
  if (templates !== undefined) await scratch.write('mail.tmpl', templates)
  const file = await scratch.write('am.yml', `${head}  ${integrations}\n${templates ? 'templates: [mail.tmpl]' : ''}`)
  const { warnings } = await loadConfig(file, { mode: 'fallback', clock: new ManualClock() })
  return warnings.map((warning) => summarizeProblem(warning).replace(`${file}:`, ''))
}

const inRareBranch = (html: string): string => `{{ if eq .Status "rare" }}${html}{{ end }}`
const typo = inRareBranch('<font color="orange>soon</font>')
const cause = 'a branch or loop ends inside an attribute of this tag. Close it with ".'

test.each([
  ['a block', `|\n      <p>\n      ${typo}`, '9:33'],
  ['single quotes', `'It''s ${typo}'`, '7:44'],
  ['double quotes', JSON.stringify(`<a href="a">\n${typo}`), '7:56'],
])('points to a mistake in %s', async (_, value, position) => {
  expect(await warningsOf(`email_configs:\n  - to: t@x\n    html: ${value}`)).toEqual([
    `${position}: this HTML cannot be rendered: ${cause}`,
  ])
})

test.each([
  ['email_configs', 'to: t@x, html', 1],
  ['email_configs', 'to: t@x, text', 0],
  ['telegram_configs', 'bot_token: t, chat_id: 1, message', 1],
  ['telegram_configs', 'bot_token: t, chat_id: 1, parse_mode: Markdown, message', 0],
  ['pushover_configs', 'token: t, user_key: u, html: true, message', 1],
  ['pushover_configs', 'token: t, user_key: u, html: true, title', 0],
  ['pushover_configs', 'token: t, user_key: u, message', 0],
  ['webhook_configs', "url: 'http://h', content_type: text/html, body", 1],
  ['webhook_configs', "url: 'http://h', body", 0],
])('%s with %s: %i warnings', async (section, options, count) => {
  expect(await warningsOf(`${section}: [{${options}: '${typo}'}]`)).toHaveLength(count)
})

test('names the file and the line of a redefined default, once for all its users', async () => {
  const entries = `email_configs: [{to: a@x}, {to: b@x}, {to: c@x, html: '<p>{{ template "email.default.html" . }}'}]`
  expect(await warningsOf(entries, `{{ define "email.default.html" }}\n${typo}\n{{ end }}`)).toEqual([
    `5:19: this HTML cannot be rendered: mail.tmpl:2, at \`<font color="orange>soon</font>\`: ${cause}`,
  ])
})

test('reports the value of an anchor once', async () => {
  expect(await warningsOf(`email_configs: [{to: a@x, html: &a '${typo}'}, {to: b@x, html: *a}]`)).toHaveLength(1)
})

test.each([
  ['a branch that the samples reach', '{{ template "rwo" . }}'],
  ['any other branch', inRareBranch('{{ template "rwo" . }}')],
])('reports an undefined template once in %s', async (_, html) => {
  expect(await warningsOf(`email_configs: [{to: a@x, html: '${html}'}]`, '{{ define "row" }}a{{ end }}')).toEqual([
    expect.stringContaining('template "rwo" not defined. Did you mean "row"?'),
  ])
})

test('the default templates have no mistake', async () => {
  const entries =
    'email_configs: [{to: a@x}]\n  telegram_configs: [{bot_token: t, chat_id: 1}]\n  pushover_configs: [{token: t, user_key: u, html: true}]'
  expect(await warningsOf(entries, '{{ define "row" }}a{{ end }}')).toEqual([])
})
