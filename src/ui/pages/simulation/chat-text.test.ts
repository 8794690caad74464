import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { ChatText } from './chat-text.tsx'

test.each([
  ['*Firing* on `__consumer_offsets`', '<b>Firing</b> on <code>__consumer_offsets</code>'],
  ['`C:\\*.log` or \\`that\\`', '<code>C:\\*.log</code> or `that`'],
  ['``` run `ls` &amp; wait ```', '<code>run `ls` &amp; wait</code>'],
  ['<code>&lt;b&gt;</code>', '<code>&lt;b&gt;</code>'],
])('%s', (text, html) => {
  expect(renderToStaticMarkup(createElement(ChatText, { text }))).toBe(html)
})
