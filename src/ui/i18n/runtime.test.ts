import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { i18n, Trans } from './runtime.tsx'

test.each(['by\\x2duuid', '\\u202e', '\\\\x5c', '<0/>', '<0>click</0>', '<b>bold</b>', '{value}', '$&'])(
  'a message shows the value %s as it is',
  (value) => {
    expect(i18n._({ id: 'test', message: 'a {value}', values: { value } })).toBe(`a ${value}`)
    const props = { id: 'test', message: '<0>{value}</0>', values: { value }, components: { 0: createElement('i') } }
    expect(renderToStaticMarkup(createElement(Trans, props))).toBe(renderToStaticMarkup(createElement('i', {}, value)))
  },
)

test.each([
  [0, '0: none'],
  [1, '1: 1 alert'],
  [12_345, '12,345: 12,345 alerts'],
])('a message formats the number %d, and selects its plural', (n, text) => {
  const message = '{n}: {n, plural, =0 {none} one {# alert} other {# alerts}}'
  expect(i18n._({ id: 'test', message, values: { n } })).toBe(text)
})
