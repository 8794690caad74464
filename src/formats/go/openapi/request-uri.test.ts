import { expect, test } from 'vitest'
import { isRequestUri } from './request-uri.ts'

test.each([
  ['http://prometheus:9090/graph?g0.expr=up > 5%', true],
  ['https://user:word@[fe80::1%25eth0]:9090/a%20b', true],
  ['http://büro/#top', true],
  ['urn:100%', true],
  ['//not a host', true],
  ['*', true],
  ['', false],
  ['prometheus/graph', false],
  ['http://prometheus#top', false],
  ['http://prometheus:web/', false],
  ['http://prometheus/100%', false],
  ['http://prometheus/?a\n', false],
  ['http://a user@prometheus/', false],
  ['http://%70rometheus/', false],
  ['http://[::1/', false],
])('%j: %s', (text, isValid) => {
  expect(isRequestUri(text)).toBe(isValid)
})
