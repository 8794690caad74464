import { expect, test } from 'vitest'
import { Secret } from '../../schema/secret.ts'
import { secretsIn, secretsOfUrl } from './find-secrets.ts'

test.each([
  ['https://hooks.example/', ['/']],
  ['https://h.example/a/b?c=d#e', ['/a/b?c=d', '/a/b']],
  ['http://h/x/0123456789abcdef', ['/x/0123456789abcdef', '0123456789abcdef']],
  ['http://h/services/T01234567', ['/services/T01234567', 'T01234567']],
  ['http://h?k=to%20ken&x=1', ['?k=to%20ken&x=1', '', 'to%20ken', 'to ken']],
  ['http://user:p%40ss@h', ['', 'user:p%40ss', 'p%40ss', 'user:p@ss', 'p@ss']],
  ['http://h/%zz-0123456789abcdef', ['/%zz-0123456789abcdef', '%zz-0123456789abcdef']],
])('the secrets of %s', (url, expected) => {
  expect(secretsOfUrl(url)).toEqual([url, ...expected])
})

test('the secrets of a configuration are found at any depth', () => {
  const shared = { secret: new Secret('b') }
  const cyclic: Record<string, unknown> = { shared }
  cyclic.self = cyclic
  const config = { a: new Secret('a'), map: new Map([['x', [shared]]]), cyclic, other: 'c', none: null }
  expect([...secretsIn(config)]).toEqual(['a', 'b'])
})

test('each long line of a private key is a secret', () => {
  const key = '-----BEGIN PRIVATE KEY-----\nMIIEvQIBADANBgkqhkiG\nshort\n'
  expect([...secretsIn(new Secret(key))]).toEqual([key, '-----BEGIN PRIVATE KEY-----', 'MIIEvQIBADANBgkqhkiG'])
})
