import { describe, expect, test } from 'vitest'
import { parseConfig } from '../../../test/support/parse-config.ts'
import { ConfigError } from '../../platform/schema/config-error.ts'
import type { Secret } from '../../platform/schema/secret.ts'
import type { Config } from './config.ts'

const environment = { CHAT: '-100', NAME: 'pagers', EMPTY: '', TOKEN: 'hunter2', TEXT: 'a: b # c' }

function parse(telegram: string): Config {
  const text = `route: {receiver: a}\nreceivers:\n- name: a\n  telegram_configs:\n  - bot_token: x\n    chat_id: 1\n    ${telegram}\n`
  return parseConfig(text, { file: 'am.yml', mode: 'fallback', environment })
}

function messageOf(text: string): string {
  try {
    parse(text)
    return ''
  } catch (error) {
    if (error instanceof ConfigError) return error.withLines()
    throw error
  }
}

describe('values', () => {
  test.each([
    ['${NAME}', 'pagers'],
    ['"to ${NAME}, ${NAME}"', 'to pagers, pagers'],
    ['${NONE:-others}', 'others'],
    ['"${NONE:-}"', ''],
    ['${EMPTY:-others}', 'others'],
    ['${TEXT}', 'a: b # c'],
    ['$${NAME} for $$5', '${NAME} for $5'],
    ['$NAME', '$NAME'],
    [`'{{ reReplaceAll "a" "\${NAME}$$" "b" }} \${NAME}'`, '{{ reReplaceAll "a" "${NAME}$$" "b" }} pagers'],
  ])('%s', (written, message) => {
    expect(parse(`message: ${written}`).receivers[0]?.integrations[0]?.config).toMatchObject({ message })
  })

  test('can be numbers and secrets', () => {
    const text =
      'route: {receiver: a}\nreceivers:\n- name: a\n  telegram_configs:\n  - bot_token: ${TOKEN}\n    chat_id: ${CHAT}\n'
    const { receivers } = parseConfig(text, { file: 'am.yml', mode: 'fallback', environment })
    const config = receivers[0]?.integrations[0]?.config as unknown as { botToken: Secret; chatId: string }
    expect([config.botToken.reveal(), config.chatId]).toEqual(['hunter2', '-100'])
  })
})

test('a variable that is not set is an error in its line, and the only one', () => {
  expect(messageOf('api_url: ${NONE}/x')).toBe(
    [
      'am.yml:7:14: the environment variable NONE is not set',
      '  7 |     api_url: *********',
      '    |              ^^^^^^^^^',
      '    = Set it, or provide a default: ${NONE:-default}.',
    ].join('\n'),
  )
})

test('a value is shown neither in errors nor in the printed configuration', () => {
  expect(messageOf('parse_mode: ${TOKEN}')).toContain('<secret>')
  expect(messageOf('parse_mode: ${TOKEN}')).not.toContain('hunter2')
  const printed = parse('message: the token is ${TOKEN}').original()
  expect(printed).toContain('message: the token is <secret>')
  expect(printed).not.toContain('hunter2')
})
