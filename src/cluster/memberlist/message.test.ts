import { expect, test } from 'vitest'
import { decodeIp, encodeIp, MessageFields } from './message.ts'

test.each([
  ['10.1.2.3', '0a010203'],
  ['2001:db8::1', '20010db8000000000000000000000001'],
  ['::', '00000000000000000000000000000000'],
  ['fe80::1', 'fe800000000000000000000000000001'],
  ['1:2:3:4:5:6:7:8', '00010002000300040005000600070008'],
])('the address %s', (ip, hex) => {
  expect(encodeIp(ip).toString('hex')).toBe(hex)
  expect(decodeIp(Buffer.from(hex, 'hex'))).toBe(ip)
})

test('an IPv4 address in the form of an IPv6 address', () => {
  expect(encodeIp('::ffff:10.1.2.3').toString('hex')).toBe('00000000000000000000ffff0a010203')
  expect(decodeIp(encodeIp('::ffff:10.1.2.3'))).toBe('10.1.2.3')
  expect(encodeIp('fe80::1%eth0')).toEqual(encodeIp('fe80::1'))
})

test('absent fields have the zero values of their types', () => {
  const fields = new MessageFields(new Map([['nil', null]]))
  for (const name of ['absent', 'nil']) {
    expect([fields.number(name), fields.text(name), fields.boolean(name)]).toEqual([0, '', false])
  }
  expect(fields.address('ip', 'port')).toBeUndefined()
})

test.each<[what: string, read: (fields: MessageFields) => unknown, error: string]>([
  ['a text instead of a number', (fields) => fields.number('text'), 'text is not a whole number'],
  ['a negative number', (fields) => fields.number('negative'), 'negative is not a whole number'],
  ['a number of more than 32 bits', (fields) => fields.number('huge'), 'huge is too large'],
  ['a port of more than 16 bits', (fields) => fields.address('ip', 'large'), '70000 is not a port'],
  ['a number instead of a text', (fields) => fields.text('negative'), 'negative is not a text'],
  ['an address of three bytes', (fields) => fields.address('text', 'port'), 'an IP address of 3 bytes'],
])('%s is refused', (_, read, error) => {
  const fields = new MessageFields(
    new Map<string, Buffer | number>([
      ['text', Buffer.from('abc')],
      ['negative', -1],
      ['port', 1],
      ['ip', Buffer.of(10, 0, 0, 1)],
      ['large', 70_000],
      ['huge', 2 ** 32],
    ]),
  )
  expect(() => read(fields)).toThrow(error)
})
