import { expect, test } from 'vitest'
import { parseViews as parseServerViews } from '../../api/page/views-file.ts'
import type { WireView } from '../../api/tocsin/views-schema.ts'
import { formatViews, parseViews } from './saved-views.ts'

const views: readonly WireView[] = [
  { name: 'Everything', matchers: [] },
  {
    name: '<img src=x onerror=alert(1)>',
    matchers: ['"a b"=~"c|\\"d"', 'team="db"'],
    receiver: 'team-.*',
    states: ['active', 'muted'],
    groupBy: [],
    order: 'newest',
    columns: ['instance'],
    hidden: ['pod'],
    density: 'compact',
  },
]

test('exported views can be imported, and are a valid file for the server', () => {
  expect(parseViews(formatViews(views))).toEqual(views)
  expect(parseServerViews(formatViews(views), 'views.json')).toEqual({ views })
})

test.each([
  ['', 'not valid JSON'],
  ['null', 'not contain a list of views'],
  ['{"views":1}', 'not contain a list of views'],
  ['{"views":[{"name":"a"},{}]}', 'View 2 in the file has no name'],
])('%s is refused', (text, message) => {
  expect(() => parseViews(text)).toThrow(message)
})

test('ignores what is no text', () => {
  const text = '{"views":[{"name":"a","matchers":[1,"b=\\"c\\""],"states":"active","group_by":null,"order":{}}]}'
  expect(parseViews(text)).toEqual([{ name: 'a', matchers: ['b="c"'] }])
})
