import { expect, test } from 'vitest'
import { Secret } from '../../schema/secret.ts'
import { createRedactor, redact } from './redact.ts'

test.each([
  ['a secret', 'the token is hunter2!', ['hunter2'], 'the token is <redacted>!'],
  ['every occurrence', 'abcd abcd', ['abcd'], '<redacted> <redacted>'],
  ['the longer one first', 'http://u:hunter2@h/', ['hunter2', 'http://u:hunter2@h/'], '<redacted>'],
  ['nothing shorter than four characters', 'a cat', ['a', 'cat', ''], 'a cat'],
  ['patterns literally', 'x $& y', ['$&  '], 'x $& y'],
])('removes %s', (_, text, secrets, expected) => {
  expect(redact(text, secrets)).toBe(expected)
})

test.each([
  ['key', '<redacted>'],
  ['auth.key.1', '<redacted>'],
  ['Room Key', '<redacted>'],
  ['keyword', 'disk'],
  ['monkey', 'disk'],
])('with `key: disk`, the same value in the field %s is shown as %s', (path, expected) => {
  expect(createRedactor([{ fieldName: 'key', secret: new Secret('disk') }])('disk', path)).toBe(expected)
})

const secret = 'p&s"w<\'ö /+\\d%$'

test.each<[encoding: string, encoded: string]>([
  ['no encoding', secret],
  ['encodeURIComponent', encodeURIComponent(secret)],
  ['encodeURIComponent twice', encodeURIComponent(encodeURIComponent(secret))],
  ['a form', new URLSearchParams({ '': secret }).toString().slice(1)],
  ['a form in lower case', new URLSearchParams({ '': secret }).toString().slice(1).toLowerCase()],
  ['JSON', JSON.stringify(secret).slice(1, -1)],
  ['JSON in JSON', JSON.stringify(JSON.stringify(secret)).slice(3, -3)],
  ['JSON of Go', 'p\\u0026s\\"w\\u003c\'ö /+\\\\d%$'],
  ['JSON in ASCII, of PHP', 'p&s\\"w<\'\\u00f6 \\/+\\\\d%$'],
  ['HTML', 'p&amp;s&quot;w&lt;&apos;ö /+\\d%$'],
  ['HTML of Go', 'p&amp;s&#34;w&lt;&#39;ö /&#43;\\d%$'],
  ['HTML with hexadecimal references', 'p&#x26;s&#x22;w&#x3C;&#x27;&#xf6; &#x2F;+&#x5c;d%$'],
])('removes a secret in %s', (_, encoded) => {
  expect(redact(`<${encoded}>`, [secret])).toBe('<<redacted>>')
})

test.each(['', 'u', 'u:', 'user:', 'user:x'])('removes a secret in Base64, after "%s"', (before) => {
  for (const after of ['', '!', '!?', '!?!']) {
    for (const encoding of ['base64', 'base64url'] as const) {
      const encoded = Buffer.from(`${before}${secret}${after}`).toString(encoding)
      const rest = redact(encoded, [secret]).replace('<redacted>', '')
      expect(encoded.length - rest.length).toBeGreaterThanOrEqual(Math.floor((Buffer.from(secret).length * 8) / 6))
    }
  }
})

test('a secret of many backslashes, and a text of many more, take no time', () => {
  expect(redact(`${'\\'.repeat(5000)}x`, [`${'\\'.repeat(50)}y`, '"\\"\\"\\"\\"\\"\\"\\"\\"'])).toHaveLength(5001)
})
