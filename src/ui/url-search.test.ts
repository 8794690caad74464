import { expect, test } from 'vitest'
import { formatUrlSearch, parseUrlSearch } from './url-search.ts'

test.each([
  ['', {}],
  ['?', {}],
  ['?a=1&b=2&a=3', { a: ['1', '3'], b: ['2'] }],
  ['?a', { a: [''] }],
  // A URL that a Go template has escaped with the function urlquery.
  ['?filter=%7Bsummary%3D%22a+b%2Bc%22%7D', { filter: ['{summary="a b+c"}'] }],
  ['?filter=%7Ba%3D~%22b+c%22%2C+d%3D%22e.+f%22%7D', { filter: ['{a=~"b c", d="e. f"}'] }],
  // URLs that a person has escaped.
  ['?filter=%7Ba%3D~%22web.+%22%2Cb%3D~%22.+x%5B0-9%5D+%22%7D', { filter: ['{a=~"web.+",b=~".+x[0-9]+"}'] }],
  ['?filter=%7Ba%3D~%22[0-9]+:80%22%7D', { filter: ['{a=~"[0-9]+:80"}'] }],
  // URLs with unescaped braces, as a person writes them.
  ['?filter={path=~"a.+b"}', { filter: ['{path=~"a.+b"}'] }],
  ['?filter={path=~%22a.+b%22}', { filter: ['{path=~"a.+b"}'] }],
  ['?filter={a="100%"}', { filter: ['{a="100%"}'] }],
  ['?receiver=team+a', { receiver: ['team a'] }],
  ['?__proto__=x&constructor=y', JSON.parse('{"__proto__":["x"],"constructor":["y"]}')],
])('reads %s', (text, expected) => {
  expect(Object.entries(parseUrlSearch(text))).toEqual(Object.entries(expected))
})

test.each([
  [{ filter: ['{a="b c",d=~"e|f.+"}'] }],
  [{ filter: ['{ü="100 % & more",q="\\"?#"}'], receiver: ['team\\.a'], open: ['a,b'] }],
  [{ filter: ['{a="\ud83d\ude00"}'] }],
  [{ group: [''] }],
])('a formatted query string is parsed back to the same parameters: %j', (params) => {
  expect(Object.entries(parseUrlSearch(formatUrlSearch(params)))).toEqual(Object.entries(params))
})

test('leaves readable what need not be escaped', () => {
  expect(formatUrlSearch({ filter: ['{a="b",c=~"d"}'] })).toBe('?filter={a=%22b%22,c=~%22d%22}')
})
