// test/compatibility/templates has the ordinary cases, as recordings.

import { expect, test } from 'vitest'
import { TemplateSet } from '../template-set.ts'

const render = (text: string) => new TemplateSet().renderText(text, undefined, 0)

test.each([
  ['{{ 1\n\n', '3: unclosed action'],
  ['{{ (1\n-}}', '1: unclosed left paren'],
  ['{{ nosuch\n"a', '1: function "nosuch" not defined'],
  ['{{ 1 |\n2\n}}', '3: non executable command in pipeline stage 2'],
  ['{{ \udc80 }}', '1: unrecognized character in action: U+DC80'],
  ['{{ end élévations }}', '1: unexpected "élévations" in end'],
  ['{{ end elevenchars }}', '1: unexpected "elevenchar"... in end'],
  ['{{ 0xe+1i }}', '1: syntax error scanning complex number'],
])('%j is rejected', (text, message) => {
  expect(() => render(text)).toThrow(expect.objectContaining({ message: `template: :${message}` }))
})

test.each([
  ['expression', (depth: number) => `{{ ${'(print '.repeat(depth)}1${')'.repeat(depth)} }}`],
  ['block', (depth: number) => `${'{{ range 1 }}'.repeat(depth)}1${'{{ end }}'.repeat(depth)}`],
  ['block', (depth: number) => `{{ if 0 }}${'{{ else if 0 }}'.repeat(depth - 1)}{{ else }}1{{ end }}`],
])('the %s depth is limited to 1000', (kind, nested) => {
  expect(render(nested(1000))).toBe('1')
  expect(() => render(nested(1001))).toThrow(`max ${kind} depth exceeded`)
})
