import { describe, expect, test } from 'vitest'
import { SourceText } from '../source-text.ts'
import { readYaml } from './yaml-reader.ts'

function withoutComments(text: string): string {
  const source = new SourceText('a.yml', text)
  source.setComments(readYaml(text).comments)
  return source.withoutSecrets()
}

describe.each<[string, (text: string) => string]>([
  ['line feeds', (text) => text],
  ['CRLF', (text) => text.replaceAll('\n', '\r\n')],
  ['a byte order mark', (text) => `\ufeff${text}`],
])('with %s', (_, convert) => {
  test.each<[text: string, copy: string]>([
    ['a: b # one\n# two\nc: d', 'a: b \n\nc: d'],
    ['#', ''],
    ['a: b#c', 'a: b#c'],
    ["a: 'x # y' # one", "a: 'x # y' "],
    ['a: "x \\" # y" # one', 'a: "x \\" # y" '],
    ["a: it's # one", "a: it's "],
    ['a: say "it # one', 'a: say "it '],
    ['a: "x"# one', 'a: "x"'],
    ["a: ['#a', '# b']# one", "a: ['#a', '# b']"],
    ['a: {b: c, # one\n  # two\n  d: [e,# three\n  f]}', 'a: {b: c, \n  \n  d: [e,\n  f]}'],
    ['a: "x\n  #incidents" # one', 'a: "x\n  #incidents" '],
    ['a:\n  b: "x\n# y" # one\n  c: [d, # two\ne] # three', 'a:\n  b: "x\n# y" \n  c: [d, \ne] '],
    ['a: | # one\n  # Title\n  color: #fff\n# two\nb: c', 'a: | \n  # Title\n  color: #fff\n\nb: c'],
    ['a: >-\n  x\n # one\n    # two\n     \nb: c # three', 'a: >-\n  x\n\n\n\nb: c '],
    ['a: |+ # one\n  x\n\n# two\nb: c\n# three', 'a: |+ \n  x\n\n#\nb: c\n'],
    ['%YAML 1.1 # one\n--- # two\na: b\n... # three', '%YAML 1.1 \n--- \na: b\n... '],
  ])('%j loses only its comments', (text, copy) => {
    expect(withoutComments(convert(text))).toBe(convert(copy))
  })
})

test('the comments of documents that are not read are removed too', () => {
  const text = 'a: b\n--- # one\n--- # two\n# three\n---\n# four'
  expect(withoutComments(text)).toBe('a: b\n--- \n--- \n\n---\n')
})
