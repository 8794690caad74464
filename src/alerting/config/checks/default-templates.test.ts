import { expect, test } from 'vitest'
import { ManualClock } from '../../../../test/support/manual-clock.ts'
import { scratchDirectory } from '../../../../test/support/scratch-directory.ts'
import { summarizeProblem } from '../../../platform/schema/config-error.ts'
import { loadConfig } from '../load-config.ts'

const head = `global: {smtp_from: f@x, smtp_smarthost: 'x:25', slack_api_url: 'http://h', jira_api_url: 'http://h'}
templates: [own.tmpl]
route: {receiver: a}
receivers:
- name: a
`

/** The integrations begin in line 6. Returns the findings as `severity line:column: message. Hint.` */
async function findingsOf(integrations: readonly string[], templates: string): Promise<readonly string[]> {
  await using scratch = await scratchDirectory()
  await scratch.write('own.tmpl', templates)
  const file = await scratch.write('am.yml', head + integrations.map((each) => `  ${each}\n`).join(''))
  const { warnings } = await loadConfig(file, { mode: 'fallback', clock: new ManualClock() })
  return warnings.map((each) => `${each.severity} ${summarizeProblem(each).replace(`${file}:`, '')}`)
}

const define = (name: string, text = '{{ .Annotations.summary }}') => `{{ define "${name}" }}${text}{{ end }}\n`
const sns = (more = '') => `sns_configs: [{topic_arn: 'arn:aws:sns:eu-west-1:123456789012:alerts'${more}}]`
const email = (more = '') => `email_configs: [{to: t@x${more}}]`
const jira = (more = '') => `jira_configs: [{project: P, issue_type: T${more}}]`
const firstFiring = '{{ (index .Alerts.Firing 0).Status }}'

test('names the option, the place in the file, and the correction', async () => {
  expect(await findingsOf([sns()], define('sns.default.subject'))).toEqual([
    `hint 6:17: the default of subject fails: template: own.tmpl:1:49: executing "sns.default.subject" at <.Annotations.summary>: can't evaluate field Annotations in type template.Data. Write .CommonAnnotations, or {{ range .Alerts }}{{ .Annotations }}{{ end }}.`,
  ])
})

test.each<[string, string[], string, string[]]>([
  ["a mail's subject", [email()], define('email.default.subject'), ['hint']],
  ["a mail's HTML", [email()], define('email.default.html'), ['hint']],
  ["Jira's summary", [jira(', summary: {enable_update: false}')], define('jira.default.summary'), ['hint']],
  ['one that many defaults call', [sns(), email(), 'slack_configs: [{}, {}]'], define('__subject'), ['hint']],
  ['two mistakes', [sns()], define('sns.default.subject') + define('sns.default.message'), ['hint', 'hint']],
  ['a correct one', [sns()], define('sns.default.subject', '{{ .Status }}'), []],
  ['one that an option replaces', [sns(', subject: s')], define('sns.default.subject'), []],
  ['one that a header replaces', [email(", html: '', headers: {subject: s}")], define('email.default.subject'), []],
  ['one of an integration that is not used', [email()], define('sns.default.subject'), []],
  ['one that fails for resolutions', [sns()], define('sns.default.subject', firstFiring), ['hint']],
  ['the same without send_resolved', [sns(', send_resolved: false')], define('sns.default.subject', firstFiring), []],
  [
    'one that an option calls too',
    [sns(`, message: 'a {{ template "__subject" . }}'`)],
    define('__subject'),
    ['warning'],
  ],
  ['one that the check of HTML reports', [email()], define('email.default.html', '{{ template "x" . }}'), ['warning']],
])('a redefined default: %s', async (_, integrations, templates, severities) => {
  expect((await findingsOf(integrations, templates)).map((each) => each.split(' ')[0])).toEqual(severities)
})
