import { expect, test } from 'vitest'
import { tlsOptionsFor } from './open-socket.ts'
import { portNumber } from './port-number.ts'

test.each([
  ['25', 25],
  ['65535', 65_535],
  ['smtp', 25],
  ['submission', 587],
  ['submissions', 465],
])('the port %s', (port, expected) => {
  expect(portNumber(port)).toBe(expected)
})

test.each(['', '0', '65536', '1e3', '-1', 'mail', 'constructor'])('%j is not a port', (port) => {
  expect(() => portNumber(port)).toThrow(
    new Error(`invalid port ${JSON.stringify(port)}; end smarthost with a number such as 587`),
  )
})

test.each([
  ['mail', {}, { host: 'mail', servername: 'mail' }],
  ['mail.', {}, { host: 'mail.', servername: 'mail' }],
  ['127.0.0.1', {}, { host: '127.0.0.1' }],
  ['::1', {}, { host: '::1' }],
  ['mail', { servername: 'other' }, { host: 'mail', servername: 'other' }],
])('TLS options for %s and %j', (host, options, expected) => {
  expect(tlsOptionsFor(host, options)).toEqual(expected)
})
