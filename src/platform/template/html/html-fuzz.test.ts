// Renders HTML templates with hostile values, and parses the result as a browser does. It must have the same elements
// and attributes as with a harmless value. FUZZ_SECONDS is the duration (1 by default), FUZZ_SEED selects the texts.

import { type DefaultTreeAdapterTypes, parseFragment } from 'parse5'
import { expect, test } from 'vitest'
import { randomNumbers } from '../../../../test/support/random.ts'
import { TemplateError } from '../template-error.ts'
import { TemplateSet } from '../template-set.ts'
import { HtmlTemplates } from './html-templates.ts'

const seconds = Number(process.env.FUZZ_SECONDS ?? 1)
const seed = Number(process.env.FUZZ_SEED ?? 1)

const pieces = [
  '<p ',
  '<a href=',
  '<script',
  '<script>',
  '</script>',
  '<style>',
  '</style>',
  '<title>',
  '</title>',
  '<textarea>',
  '<meta content="',
  '<!--',
  '-->',
  '<',
  '</',
  '>',
  ' ',
  '=',
  '"',
  "'",
  '`',
  '/',
  '\\',
  '\n',
  ';',
  '?',
  '#',
  ':',
  'title=',
  'onclick="',
  "style='",
  'srcset="',
  'type="text/plain"',
  ' data-url=',
  '&quot;',
  '&sol;',
  '&#39;',
  '/*',
  '*/',
  '//',
  '${',
  '{ ',
  '}',
  '[',
  ']',
  '(',
  ')',
  'url(',
  'return ',
  '+',
  '-',
  'x',
  '1',
  'é',
  '\u2028',
  '{{ if true }}',
  '{{ if false }}x{{ end }}',
  '{{ else }}',
  '{{ end }}',
  '{{ range 2 }}',
  '{{ break }}',
  '{{ continue }}',
  '{{ define "t" }}',
  '{{ template "t" $ }}',
  '{{ "a" | html }}',
  '{{ "a b" | urlquery }}',
  '{{ safeHtml "<b>c</b>" }}',
  ...Array.from({ length: 12 }, () => '{{ $ }}'),
]

/** Each would end some surrounding syntax, and then add an element or an attribute. */
const hostileValues = [
  `</script></style></title></textarea>-->*/'"\`\n)}]/;><evil x=\\`,
  '</script></style></title></textarea><evil>',
  'a" evil="',
  "a' evil='",
  'a evil',
]

/** A rejected value becomes this word, so both give the same name where a template prints an attribute's name. */
const harmlessValue = 'ZgotmplZ'

/** Every escaper is needed in one of these places. */
const places = [
  '<p>@</p>',
  '<title>@</title>',
  '<!-- @ -->',
  '<p @>',
  '<p title="@">',
  "<p title='@'>",
  '<p title=@>',
  '<p id={{ if false }}x{{ end }} title="@">',
  '<p {{ if false }}title{{ end }}="@">',
  '<p a/="@" @/ ="@">',
  '<a href="@" onclick="@" style="@">',
  '<style>@</style>',
  '<style>"@"</style>',
  '<style>url(@)</style>',
  '<style>url(?@)</style>',
  '<script>@</script>',
  '<script>"@"</script>',
  '<script>`@`</script>',
  '<script>/@/</script>',
]

const html = new HtmlTemplates(new TemplateSet())

test.each(places)('no value changes the structure of %s', (place) => {
  expectSameStructure(place.replaceAll('@', '{{ $ }}'))
})

test('random templates', { timeout: 0 }, () => {
  const random = randomNumbers(seed)
  const filling = () => Array.from({ length: 1 + random(10) }, () => pieces[random(pieces.length)]).join('')
  const end = performance.now() + seconds * 1000
  let rendered = 0
  for (let runs = 0; runs < 1000 || performance.now() < end; runs++) {
    const text = (places[random(places.length)] as string).replaceAll('@', filling)
    if (!isValid(text)) continue
    rendered++
    expectSameStructure(text)
  }
  expect(rendered).toBeGreaterThan(100)
})

function expectSameStructure(text: string): void {
  const structureWith = (value: string) => structureOf(parseFragment(html.render(text, value, 0)))
  const expected = structureWith(harmlessValue)
  for (const value of hostileValues) expect(structureWith(value), JSON.stringify({ text, value })).toEqual(expected)
}

/** Lists the elements, each with the names of its attributes. */
function structureOf({ childNodes }: DefaultTreeAdapterTypes.ParentNode): string[] {
  return childNodes.flatMap((node) =>
    'tagName' in node ? [[node.tagName, ...node.attrs.map(({ name }) => name)].join(' '), ...structureOf(node)] : [],
  )
}

function isValid(text: string): boolean {
  try {
    html.render(text, harmlessValue, 0)
    return true
  } catch (error) {
    if (error instanceof TemplateError) return false
    throw new Error(`fails on ${JSON.stringify(text)}`, { cause: error })
  }
}
