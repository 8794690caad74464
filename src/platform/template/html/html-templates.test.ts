// biome-ignore-all lint/suspicious/noTemplateCurlyInString: they are JavaScript's, in the templates

import { expect, test } from 'vitest'
import { Budget } from '../budget.ts'
import { templateDataFromJson } from '../data-from-json.ts'
import { TemplateSet } from '../template-set.ts'
import { HtmlTemplates } from './html-templates.ts'

const data = templateDataFromJson(
  JSON.stringify({ status: '<firing>', routeLabels: { team: '{{ .Status }}', loop: '{{ routeLabels "loop" }}' } }),
)

function render(text: string, definitions = ''): string {
  const set = new TemplateSet()
  set.parse('own.tmpl', definitions)
  return new HtmlTemplates(set).render(text, data, 0)
}

test('a template is escaped for each context that includes it', () => {
  const definitions = '{{ define "x" }}{{ .Status }}{{ end }}'
  const text = '{{ template "x" . }} <a href="?{{ template "x" . }}">'
  expect(render(text, definitions)).toBe('&lt;firing&gt; <a href="?%3cfiring%3e">')
})

test('the text templates of the set do not change', () => {
  const set = new TemplateSet()
  set.parse('own.tmpl', '{{ define "x" }}{{ .Status }}{{ end }}')
  const html = new HtmlTemplates(set)
  expect(html.render('{{ template "x" . }}', data, 0)).toBe('&lt;firing&gt;')
  expect(set.renderText('{{ template "x" . }}', data, 0)).toBe('<firing>')
})

test('later definitions are used', () => {
  const set = new TemplateSet()
  const html = new HtmlTemplates(set)
  expect(html.render('{{ block "x" . }}a{{ end }}', data, 0)).toBe('a')
  set.parse('own.tmpl', '{{ define "y" }}<{{ end }}')
  expect(html.render('{{ template "y" }}', data, 0)).toBe('&lt;')
})

test('long HTML can be rendered in parts', () => {
  const parts: string[] = []
  const html = new HtmlTemplates(new TemplateSet())
  const text = `{{ range 3 }}${'😀'.repeat(20_000)}{{ end }}`
  html.renderInParts(text, data, { now: 0, budget: Budget.forData(0) }, (part) => parts.push(part))
  expect(parts.length).toBeGreaterThan(2)
  expect(parts.join('')).toBe(html.render(text, data, 0))
})

test('route labels are HTML templates too', () => {
  expect(render('{{ routeLabels "team" }}')).toBe('&amp;lt;firing&amp;gt;')
})

test('texts without actions are documents', () => {
  expect(render('a < b<!-- c -->')).toBe('a &lt; b')
  expect(() => render('<p')).toThrow('the HTML ends inside this tag')
})

test.each([
  ['<td bgcolor={{ if 0 }}red{{ end }} align="{{ "a b" }}">', '<td bgcolor="" align="a b">'],
  ['<td bgcolor={{ if 1 }}red{{ end }} align=center>', '<td bgcolor=red align=center>'],
  ['<td bgcolor={{ if 0 }}red{{ end }} {{ if 1 }}align=center{{ end }}>', '<td bgcolor= "" align=center>'],
  ['<td bgcolor={{ if 0 }}red{{ end }}>', '<td bgcolor=>'],
  ['<td id={{ safeHtml "<br>" }} title="{{ "a b" }}">', '<td id="" title="a b">'],
  ['<td id={{ if 0 }}a{{ end }} data-{{ "b" }}="c">', '<td id="" data-b="c">'],
  ['<td id={{ if 0 }}a{{ end }} {{ if 0 }}nowrap{{ end }} data-{{ "b" }}="c">', '<td id= "" data-b="c">'],
  ['<td id={{ if 1 }} row-{{ "b" }}{{ end }}>', '<td id= row-b>'],
  ['<td id= data-{{ "b" }}>', '<td id= data-b>'],
  ['<td bgcolor = red align=center>', '<td bgcolor = red align=center>'],
  ['<td {{ if 0 }}title{{ end }}="{{ "a b" }}">', '<td  ZgotmplZ="a b">'],
])('a branch may leave out the value or the name of an attribute: %s', (text, expected) => {
  expect(render(text)).toBe(expected)
})

test.each([
  ['<a href="{{ range 2 }}{{ "a&b" }}?{{ end }}">', '<a href="a&amp;b?a%26b?">'],
  ['<a href="{{ template "q" }}"><a href="{{ template "q" }}{{ "&" }}">', '<a href="?"><a href="?%26">'],
  ['<a {{ if 0 }}download{{ end }}href="{{ "javascript:x" }}">', '<a href="#ZgotmplZ">'],
  ['<p style="a: url(?{{ 1 }}) url({{ "/b" }})">', '<p style="a: url(?1) url(/b)">'],
  ['<script>a </b> {{ "c" }}</script>', '<script>a </b> "c"</script>'],
  ['<script>x = {a: 1}/{{ "b" }}/3</script>', '<script>x = {a: 1}/"b"/3</script>'],
  ['<style>url("\\9{{ "javascript:x" }}")</style>', '<style>url("\\9#ZgotmplZ")</style>'],
  ['<title</title>{{ "<" }}', '<title</title>&lt;'],
  ['<meta content={{ "a" | html }}>', '<meta content=a>'],
  ['<a href="?{{ routeLabels "team" }}">', '<a href="?%26lt%3bfiring%26gt%3b">'],
])('a value is escaped for the place that the output has reached: %s', (text, expected) => {
  expect(render(text, '{{ define "q" }}?{{ end }}')).toBe(expected)
})

test.each([
  '{{ if 1 }}<td id="a{{ else }}<th id="{{ 1 }}{{ end }}">',
  '{{ if 1 }}<td id="a"{{ else if 1 }}<th{{ else }}<td{{ end }}>',
  '{{ if 1 }}<td id="a"{{ else }}{{ block "cell" . }}<th{{ end }}{{ end }}>',
  '{{ if 1 }}<td id="a"{{ else }}{{ block "r" . }}{{ if . }}{{ template "r" }}{{ else }}<th{{ end }}{{ end }}{{ end }}>',
  '{{ if 1 }}<td id="a"{{ else }}{{ template "undefined" }}{{ end }}>',
  '{{ range 2 }}{{ if . }}<td id="a"{{ else }}{{ continue }}{{ end }}>{{ end }}',
  '{{ if 1 }}<!-- a{{ else }}<!-- b{{ end }}--><td id="a">',
])('a branch may leave open what the other one leaves open too: %s', (text) => {
  expect(render(text)).toBe('<td id="a">')
})

test.each([
  ['"@"', '"#ZgotmplZ"'],
  ['"Arial" "@"', '"Arial" "#ZgotmplZ"'],
  ['"a{{ 1 }}" "@"', '"a1" "db\\3aup"'],
  ['url(a{{ if 1 }}b{{ end }}) "@"', 'url(ab) "db\\3aup"'],
  ['"a{{ 1 }}" url(@) "@"', '"a1" url(#ZgotmplZ) "db\\3aup"'],
  ['"a{{ 1 }}"</style><style>"@"', '"a1"</style><style>"#ZgotmplZ"'],
])('a CSS string may have a colon if an action has interrupted an earlier one: %s', (css, expected) => {
  expect(render(`<style>${css.replaceAll('@', '{{ "db:up" }}')}</style>`)).toBe(`<style>${expected}</style>`)
})

test('a final html that replaces an escaper only evaluates the piped value', () => {
  expect(render('{{ "<" | html .Nope }}')).toBe('&lt;')
  expect(render('{{ ($x := "a") | html "b" }}{{ $x }}')).toBe('aa')
  expect(render('<script>{{ ($x := "a") | html "b" }},{{ $x }}</script>')).toBe('<script>"ba","a"</script>')
})

test('a failed rendering does not affect the next one', () => {
  const html = new HtmlTemplates(new TemplateSet())
  const text = '{{ "<" }}{{ if . }}<script>{{ end }}'
  expect(() => html.render(text, true, 0)).toThrow('ends inside this element')
  expect(html.render(text, false, 0)).toBe('&lt;')
})

test.each([
  ['<b>a</b> <p id=1', '1:9', '<<p id=1>: the HTML ends inside this tag; close it with >'],
  ['<a href="{{ 1 }}>b</a>', '1:0', '<<a href=">: the HTML ends inside an attribute of this tag; close it with "'],
  ['a\n<!-- b', '2:0', '<<!-- b>: the HTML ends inside this comment; close it with -->'],
  ['<style>p {}', '1:0', '<<style>p {}>: the HTML ends inside this element; close it with </style>'],
  ['<script>"</script>', '1:0', 'the HTML ends inside a string, regular expression or comment of this script'],
  ['<p\n  a"b>', '2:3', '<<p a"b>>: unexpected " in a tag; look for a missing >, = or quote before it'],
  ['<a href= https://h/?a=b>', '1:21', "an attribute's value with = must be in quotes"],
  ['{{ range 2 }}<!-- a ->{{ . }}{{ end }}<!-- b -->', '1:13', 'a branch or loop ends inside this comment'],
  ['{{ if 0 }}<b>a</b>{{ else }}<!-- a ->{{ end }}<!-- b -->', '1:28', 'a branch or loop ends inside this comment'],
  ['{{ range 2 }}<!-- a ->{{ else }}{{ block "n" . }}b{{ end }}{{ end }}-->', '1:13', 'ends inside this comment'],
  ['{{ range 2 }}<a href="{{ . }}>a{{ end }}', '1:13', 'a branch or loop ends inside an attribute of this tag'],
  ['<p =a>', '1:3', 'an attribute has no name before its ='],
  ['<a href=/?a=b>', '1:11', "an attribute's value with = must be in quotes"],
  [`<p onclick="'\\{{ 1 }}'">`, '1:13', 'a backslash would escape what follows this text'],
  ['<script>/[{{ 1 }}]/</script>', '1:13', 'a value cannot be inside the [ ]'],
  ['<script>{{ range 2000 }}`${ {{ end }}', '1:25', 'nests more than 1000 braces'],
  ['{{ 1 | html | print }}', '1:3', 'html must come last in a pipeline; to pass its result on, write (html .Value)'],
  ['<p id=a{{ 1 | html }}>', '1:10', 'html needs quotes'],
  ['{{ template "x" }}', '1:12', 'template "x" not defined'],
])('%j is rejected at %s', (text, position, reason) => {
  expect(() => render(text)).toThrow(`template: :${position}: `)
  expect(() => render(text)).toThrow(reason)
})

test('an unfinished tag is reported in the template that begins it', () => {
  expect(() => render('a\n{{ template "x" }} b', '\n{{ define "x" }}\n  <a href="{{ 1 }}{{ end }}')).toThrow(
    expect.objectContaining({ template: 'own.tmpl', line: 3, column: 2 }),
  )
})

test('escaping counts towards the budget', () => {
  const html = new HtmlTemplates(new TemplateSet())
  const value = 'x'.repeat(100)
  expect(html.render('{{ . }}', value, 0, Budget.ofWork(52))).toBe(value)
  expect(() => html.render('{{ . }}', value, 0, Budget.ofWork(51))).toThrow('exceeded maximum number of steps')
})
