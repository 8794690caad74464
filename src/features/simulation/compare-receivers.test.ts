import { describe, expect, test } from 'vitest'
import { parse, stringify } from 'yaml'
import { parseConfig } from '../../../test/support/parse-config.ts'
import { compareReceivers } from './compare-receivers.ts'
import { decodeUpload } from './uploaded-config.ts'

const file = `global:
  smtp_smarthost: relay:25
  smtp_from: tocsin@example.org
  smtp_auth_password: hunter2
route: { receiver: mail }
receivers:
  - name: none
  - name: mail
    email_configs: [{ to: db@example.org, headers: { subject: Hello } }]
  - name: chat
    fallback: mail
    message_style: alertmanager
    slack_configs:
      - api_url: https://chat.example/key
        channel: '#db'
        text: |
          # Title
          - name: one
  - name: hook
    webhook_configs: [{ url_file: urls/hook.txt, body: { text: Hello } }]
  - name: duty
    rota: { location: UTC, rotations: [{ receivers: [mail, chat], from: '2026-01-05 09:00', every: 1w }] }
`
const options = { file: '/etc/tocsin/a.yml', mode: 'fallback' } as const
const running = parseConfig(file, options)
const copy = running.textWithoutSecrets()

function compareUpload(text: string, inForce = running, variables?: Record<string, string>) {
  const upload = { ...options, expandsEnvironment: true, loaded: { ...options, templates: [], sources: [] } }
  const own = decodeUpload({ ...upload, text: inForce.textWithoutSecrets(), ...(variables && { variables }) })
  return compareReceivers(decodeUpload({ ...upload, text }).config, inForce.original(), own.config)
}

const compareFile = (text: string) =>
  compareReceivers(parseConfig(text, { ...options, file: 'drafts/new.yml' }), running.original())

describe.each([
  ['an edit of the copy', copy, compareUpload],
  ['an uploaded file', file, compareUpload],
  ['a file in another folder', file, compareFile],
])('%s', (_, text, compare) => {
  test.each<[from: string | RegExp, to: string, changed: readonly string[]]>([
    ['receiver: mail', 'receiver: chat', []],
    ['to: db@', 'to: web@', ['mail']],
    ["'#db'", "'#web'", ['chat']],
    ["'#db'", '"#db"\n        send_resolved: false', []],
    ['# Title', '# Other', ['chat']],
    ['fallback: mail', 'fallback: hook', ['chat']],
    ['urls/hook', 'urls/other', ['hook']],
    ['[mail, chat]', '[chat, mail]', ['duty']],
    ['tocsin@', 'other@', ['mail']],
    [/smtp_smarthost.*/, 'smtp_smarthost: other:25', ['mail']],
    [/smtp_smarthost.*/, 'smtp_smarthost: relay:25', []],
    ['global:', 'global:\n  message_style: readable', ['mail', 'hook']],
    ['global:', 'global:\n  http_config: { follow_redirects: false }', ['chat', 'hook']],
  ])('%s becomes %j', (from, to, changed) => {
    expect(text).toMatch(from)
    expect(compare(text.replace(from, to)).changed).toEqual(changed)
  })

  test('is the same in another format and order', () => {
    const value = parse(text)
    value.receivers.reverse()
    expect(compare(stringify(value, { sortMapEntries: true, collectionStyle: 'flow' })).changed).toEqual([])
  })
})

test('a secret is named as not compared, whether or not it is the one in force', () => {
  expect(compareUpload(copy)).toEqual({ changed: [], withSecrets: [] })
  for (const guess of ['https://chat.example/key', 'https://chat.example/other'])
    expect(compareUpload(copy.replace('api_url: <secret>', `api_url: ${guess}`))).toEqual({
      changed: [],
      withSecrets: ['chat'],
    })
})

test('the value of an environment variable cannot be guessed', () => {
  const environment = { TEAM: 'payments' }
  const inForce = parseConfig(file.replace('db@example.org', `'\${TEAM}@example.org'`), { ...options, environment })
  const guess = (to: string) => compareUpload(copy.replace('db@example.org', to), inForce, environment)
  expect(guess('billing@example.org')).toEqual({ changed: [], withSecrets: ['mail'] })
  expect(guess('payments@example.org')).toEqual(guess('billing@example.org'))
  expect(guess('payments@example.com')).toEqual(guess('billing@example.com'))
})
