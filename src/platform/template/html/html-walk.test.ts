import { expect, test } from 'vitest'
import { Budget } from '../budget.ts'
import { TemplateSet } from '../template-set.ts'
import { findHtmlMistakes } from './html-walk.ts'

function mistakesIn(text: string): readonly string[] {
  return findHtmlMistakes(new TemplateSet().parseText(text), Budget.forMainThread()).map(({ reason }) => reason)
}

test.each([
  ['<a href="a>', [/^the HTML ends inside an attribute/]],
  ['{{ if .A }}{{ else if .B }}<b{{ end }}<i class="a">', [/^a branch or loop ends inside this tag/]],
  ['{{ range .A }}<!-- row ->{{ end }}<!-- end -->', [/inside this comment/]],
  ['{{ range .A }}a{{ else }}<a href=a">{{ end }}', [/must be in quotes/]],
  ['<td {{ if .A }}class="a{{ end }} id="b">', [/inside an attribute/]],
  ['<td id="{{ if .A }}a"{{ end }}">', [/inside an attribute/]],
  ['{{ if .A }}<a "{{ else }}<b "{{ end }}', [/unexpected "/, /unexpected "/]],
  ['</p {{ if .A }}<b>{{ else }}<i>{{ end }}<p>', [/unexpected </]],
  ['{{ range .A }}</p {{ if .B }}<b>{{ end }}{{ end }}', [/unexpected </]],
  ['{{ with .A }}<b{{ end }}{{ with .B }}<title>{{ end }}', [/this tag/, /this element/]],
  ['{{ if .A }}{{ .B | html | toUpper }}{{ end }}', [/html must come last/]],
  ['{{ if .A }}<script>/[{{ .B }}]/</script>{{ end }}', [/a value cannot be inside/]],
  ['{{ define "a" }}<a href="{{ end }}{{ if .A }}{{ template "a" }}{{ end }}', [/inside an attribute/]],
  ['{{ if .A }}{{ template "a" }}{{ else }}{{ template "b" }}{{ end }}', [/"a" not defined/, /"b" not defined/]],
  ['{{ range .A }}{{ if .B }}{{ continue }}{{ end }}<b{{ end }}', [/this tag/]],
])('%s', (text, reasons) => {
  expect(mistakesIn(text)).toEqual(reasons.map((reason) => expect.stringMatching(reason)))
})

test.each([
  '<td {{ if .A }}nowrap{{ else }}id="a"{{ end }} bgcolor={{ if .B }}red{{ end }}>',
  '{{ if .A }}<td class="a{{ else }}<td class="b{{ end }}">',
  '<a href="/{{ if .A }}?q={{ end }}{{ .B }}">',
  '{{ define "a" }}<a href="{{ end }}{{ template "a" }}{{ .A }}">',
  '{{ range .A }}<a href="{{ if .B }}{{ break }}{{ end }}">{{ end }}',
  '{{ range .A }}<a href="{{ break }}">{{ end }}',
  '{{ define "a" }}<ul>{{ range . }}{{ template "a" . }}{{ end }}</ul>{{ end }}{{ template "a" . }}',
  '{{ define "unused" }}<b{{ end }}a < b',
])('no mistake in %s', (text) => {
  expect(mistakesIn(text)).toEqual([])
})

test('templates that each include the next twice end at the budget', () => {
  const levels = Array.from(
    { length: 60 },
    (_, n) => `{{ define "${n}" }}${`{{ template "${n + 1}" }}`.repeat(2)}{{ end }}`,
  )
  const text = `${levels.join('')}{{ define "60" }}a{{ end }}{{ if .A }}<b{{ end }}{{ template "0" }}`
  expect(mistakesIn(text)).toEqual([expect.stringContaining('this tag')])
})
