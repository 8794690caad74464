import { expect, test } from 'vitest'
import { discoverAddress, isAnyAddress } from './advertised-address.ts'

test.each([
  ['the first private address', ['127.0.0.1', '8.8.8.8', '10.0.0.1', '192.168.0.1'], false, '10.0.0.1'],
  ['IPv4 before IPv6', ['fd00::1', '172.16.0.1'], false, '172.16.0.1'],
  ['a private IPv6 address', ['2001:db8::1', 'fd00::1'], false, 'fd00::1'],
  ['the addresses of carriers', ['100.64.0.1'], false, '100.64.0.1'],
  ['no public address', ['8.8.8.8', '172.32.0.1', '2001:db8::1'], false, undefined],
  ['a public address if that is allowed', ['8.8.8.8'], true, '8.8.8.8'],
  ['no address of a link', ['169.254.0.1', 'fe80::1'], true, undefined],
])('advertises %s', (_, addresses, allowPublic, expected) => {
  const found = addresses.map((address) => ({ address, isLoopback: address.startsWith('127.') }))
  expect(discoverAddress(allowPublic, found)).toBe(expected)
})

test.each([
  ['', true],
  ['0.0.0.0', true],
  ['::', true],
  ['127.0.0.1', false],
  ['::1', false],
])('"%s" stands for all addresses: %s', (address, expected) => {
  expect(isAnyAddress(address)).toBe(expected)
})
