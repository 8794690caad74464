// The recorded HTML templates for which Tocsin differs from amtool on purpose. See docs/differences.md.

// biome-ignore-all lint/suspicious/noTemplateCurlyInString: they are JavaScript's, in the templates

import { expect } from 'vitest'

/** Go rejects these because of a branch that does not run, or because it cannot know which one will. */
const renderedOnlyByTocsin: Readonly<Record<string, string>> = {
  '<script>{{ if true }}a{{ end }} /{{ .Status }}/</script>': '<script>a /"firing"/</script>',
  '<script>{{ if true }}var a = 1{{ end }}\n/-{{ 1 }}/i.test(x)</script>':
    '<script>var a = 1\n/- 1 /i.test(x)</script>',
  "<script>var x = [{{ range .Alerts }}'{{ .Status }},{{ end }}]</script>": `<script>var x = ['firing,'"resolved",]</script>`,
  '<script>{{ range .Alerts }}`${ {{ end }}</script>': '<script>`${ `${ </script>',
  '<script>{{ if true }}`a${ { {{ else }}`a${ {{ end }}</script>': '<script>`a${ { </script>',
  '<p title={{ if true }}"{{ "a b" }}"{{ else }}c{{ end }}>': '<p title="a b">',
  '<a href="{{ if true }}/x{{ end }}{{ "y z" }}">': '<a href="/xy%20z">',
  '<a href="{{ if true }}/x{{ else }}/x?q={{ end }}{{ "y z" }}">': '<a href="/xy%20z">',
  '<a href="{{ if true }}/a?x={{ else }}/b{{ end }}{{ "c d" }}">': '<a href="/a?x=c%20d">',
  '<a href="{{ with .Status }}?q={{ . }}{{ end }}&r={{ "z" }}">': '<a href="?q=firing&r=z">',
  'line\n<p>\n  {{ "ä" }}{{ if true }}<a href="\n{{ if true }}?{{ end }}ü{{ .Status }}">{{ end }}':
    'line\n<p>\n  ä<a href="\n?üfiring">',
  '{{ if true }}<a href="{{ else }}<b title="{{ end }}x">': '<a href="x">',
  '{{ with .Status }}<a href="{{ else }}<a title="{{ end }}">': '<a href="">',
  '{{ if true }}a{{ else if false }}<b{{ else }}c{{ end }}': 'a',
  '<p>\n{{ if false }}{{ template "nope" . }}{{ end }}': '<p>\n',
}

/** Returns what Tocsin must make of a recorded HTML template. */
export function expectedHtml({
  text,
  output = '',
  error,
}: {
  text: string
  output?: string | undefined
  error?: string | undefined
}): object {
  if (Object.hasOwn(renderedOnlyByTocsin, text)) return { output: renderedOnlyByTocsin[text] }
  // Tocsin explains mistakes in the HTML in its own words.
  if (error?.startsWith('html/template:')) return { error: expect.any(String) }
  // Go copies a template for each context, and its messages have the name of the copy.
  if (error !== undefined) return { error: error.replace(/\$htmltemplate_[^"]*/, '') }
  // Go mistakes two slashes: after `<` one begins a regular expression, and after a template literal one divides.
  return { output: output.replace('e = a < / 8 /', 'e = a < /8/').replace('`a` / 1 / 2', '`a` /  1  / 2') }
}
