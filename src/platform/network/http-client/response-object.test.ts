import { expect, test } from 'vitest'
import { decodeBody, parseResponseObject } from './response-object.ts'

test.each(['', 'no', 'null', '[]', '5', '"x"', '{'])('%s is not an object', (body) => {
  expect(parseResponseObject(body)).toBeUndefined()
})

test('an object', () => {
  expect(parseResponseObject(' {"a":[1]} ')).toEqual({ a: [1] })
})

const json = '{"msg":"好"}'

test.each<[string, Buffer, string]>([
  ['UTF-8 with a mark', Buffer.from(`\ufeff${json}`), ''],
  ['UTF-8 with a wrong charset', Buffer.from(json), 'text/html; charset=ISO-8859-1'],
  ['UTF-8 without a charset', Buffer.from(json), 'application/json'],
  ['UTF-16 with a mark', Buffer.from(`\ufeff${json}`, 'utf16le').swap16(), 'application/json; charset=utf-8'],
  ['UTF-16', Buffer.from(json, 'utf16le'), 'application/json; charset="utf-16le"'],
  ['GBK', Buffer.from('{"msg":"\xba\xc3"}', 'latin1'), 'application/json;charset=GBK'],
])('%s is decoded', (_, bytes, contentType) => {
  expect(decodeBody(bytes, contentType)).toBe(json)
})

test('a body with an unknown charset is read as UTF-8', () => {
  expect(decodeBody(Buffer.from([0x61, 0xff]), 'text/plain; charset=none')).toBe('a\ufffd')
})
