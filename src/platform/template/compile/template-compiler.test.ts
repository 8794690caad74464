// What compiling could get wrong, because it decides things before the data is known.

import { expect, test } from 'vitest'
import { takeReportedBugs } from '../../../../test/support/reported-bugs.ts'
import { Budget } from '../budget.ts'
import { TemplateSet } from '../template-set.ts'

const render = (text: string, budget?: Budget) => new TemplateSet().renderText(text, undefined, 0, budget)

// The real amtool prints the same.
test.each([
  ['{{ $x := 1 }}{{ if 0 }}{{ $x := 2 }}{{ else }}{{ $x }}{{ end }}', '1'],
  ['{{ $x := 1 }}{{ range 2 }}{{ $x }}{{ $x := 2 }}{{ end }}{{ $x }}', '111'],
  ['{{ $x := 7 }}{{ range 2 }}{{ $_ := or . ($x := 8) }}{{ $x }}{{ end }}', '87'],
  ['{{ $x := 7 }}{{ range $x = 3 }}{{ end }}{{ $x }}', '2'],
  ['{{ range $x := list }}{{ else }}{{ $x }}{{ end }}', '[]'],
  ['{{ block "t" "abc" }}{{ with $x := . }}{{ template "t" slice . 1 }}{{ $x }} {{ end }}{{ end }}', 'c bc abc '],
  ['{{ range list (dict "IsZero" 1) now (dict) }}{{ .IsZero }} {{ end }}', '1 false <no value> '],
  ['{{ if 0 }}{{ len }}{{ 1 2 }}{{ toUpper 1 }}{{ template "missing" }}{{ end }}a', 'a'],
  ['{{ range 3 }}a{{ range 0 }}{{ else }}{{ break }}{{ end }}b{{ end }}', 'ababab'],
  ['{{ range 3 }}a{{ range 0 }}{{ else }}{{ continue }}{{ end }}b{{ end }}', 'aaa'],
])('%s', (text, expected) => {
  expect(render(text)).toBe(expected)
})

test.each([
  ['{{ range 9 }}{{ end }}', '1:13: executing "" at <>'],
  ['{{ range 9 }}{{ if 1 }}{{ end }}{{ end }}', '1:19: executing "" at <1>'],
])('%s exceeds its budget at what it has reached last', (text, place) => {
  expect(() => render(text, Budget.ofWork(5))).toThrow(`${place}: exceeded maximum number of steps`)
})

test('including a template without data counts towards the budget', () => {
  const text = `{{ define "empty" }}{{ end }}${'{{ template "empty" }}'.repeat(6)}`
  expect(() => render(text, Budget.ofWork(5))).toThrow('exceeded maximum number of steps')
})

test('a bug in a function is reported, without its message', () => {
  const set = new TemplateSet([], new Map([['broken', { parameters: [], call: () => JSON.parse('secret') }]]))
  expect(() => set.renderText('{{ broken }}', undefined, 0)).toThrow(/calling broken: a bug in Tocsin \(SyntaxError\)/)
  expect(takeReportedBugs()).toHaveLength(1)
})
