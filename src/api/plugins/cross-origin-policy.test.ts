import { expect, test } from 'vitest'
import { CrossOriginPolicy } from './cross-origin-policy.ts'

const preflight = { origin: 'https://a.example', 'access-control-request-method': 'POST' }

test.each([
  [undefined, 'https://a.example', undefined],
  ['.*', 'https://a.example', '*'],
  ['https?://a\\.example', 'https://a.example', 'https://a.example'],
  ['https?://a\\.example', 'https://a.example.evil', undefined],
  ['https?://a\\.example', 'x-https://a.example', undefined],
  ['.*', undefined, undefined],
  ['.*', '', undefined],
])('--web.cors.origin=%s and origin %s', (pattern, origin, expected) => {
  const policy = new CrossOriginPolicy(pattern)
  expect(policy.allowOrigin('GET', origin)).toBe(expected)
  const { origin: _, ...withoutOrigin } = preflight
  const headers = policy.preflightHeaders(origin === undefined ? withoutOrigin : { ...withoutOrigin, origin })
  expect(headers['access-control-allow-origin']).toBe(expected)
})

const policy = new CrossOriginPolicy('https://a\\.example')
const asking = (method: string, headers: string) => ({
  ...preflight,
  'access-control-request-method': method,
  'access-control-request-headers': headers,
})

test('an allowed origin may DELETE with a token, but not with the stored login', () => {
  expect(policy.allowOrigin('DELETE', 'https://a.example')).toBe('https://a.example')
  expect(policy.preflightHeaders(asking('DELETE', 'authorization'))).toEqual({
    vary: expect.anything(),
    'access-control-allow-origin': 'https://a.example',
    'access-control-allow-methods': 'DELETE',
    'access-control-allow-headers': 'authorization',
    'access-control-max-age': '600',
  })
})

test.each([
  asking('PUT', ''),
  asking('POST', 'x-other'),
  asking('DELETE', 'authorization,x-csrf-token'),
  asking('DELETE', 'x-tocsin-author'),
  { ...asking('DELETE', 'authorization'), origin: 'https://b.example' },
])('a preflight with %j is refused', (headers) => {
  expect(policy.preflightHeaders(headers)).toEqual({ vary: expect.anything() })
})
