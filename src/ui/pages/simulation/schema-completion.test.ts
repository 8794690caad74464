import { expect, test } from 'vitest'
import schema from '../../../../config/alertmanager.schema.json' with { type: 'json' }
import { completionsAfter } from './schema-completion.ts'

const labelsAfter = (text: string) => completionsAfter(text, schema).map(({ label }) => label)

test.each([
  ['', 'route'],
  ['route:\n  receiver: a\n', 'receivers'],
  ['route:\n  receiver: a\n  ', 'group_wait'],
  ['route:\n  routes:\n    - routes:\n        - ', 'matchers'],
  ['route:\n  routes:\n    - { receiver: a, ', 'continue'],
  ['route:\n  continue: ', 'true'],
  ['receivers:\n- name: a\n  slack_configs:\n  - channel: a\n    ', 'icon_emoji'],
  ['receivers:\n- name: a\n  slack_configs:\n  - channel: a\n  ', 'email_configs'],
  ['global:\n  http_config:\n    http_headers:\n      X-Team:\n        ', 'secrets'],
  ['global:\n  http_config:\n    tls_config:\n      min_version: ', 'TLS13'],
])('after %j comes %s', (text, label) => {
  expect(labelsAfter(text)).toContain(label)
})

test.each(['route:\n  receiver: ', 'unknown:\n  ', '# a comment, ', 'route:\n  receiver: |\n    '])(
  'nothing is suggested after %j',
  (text) => {
    expect(labelsAfter(text)).toEqual([])
  },
)
