import { describe, expect, test } from 'vitest'
import { bulk } from '../../../../test/support/bulk.ts'
import type { YamlNode } from './yaml-node.ts'
import { readYaml, readYamlChunked } from './yaml-reader.ts'

/** The nodes as plain values: scalars as strings, aliases as `*name`. */
function plain(node: YamlNode): unknown {
  if (node.kind === 'scalar') return node.text
  if (node.kind === 'alias') return `*${node.name}`
  if (node.kind === 'sequence') return node.items.map(plain)
  return Object.fromEntries(node.entries.map(({ key, value }) => [plain(key), plain(value)]))
}

function root(text: string): YamlNode {
  const { root: node, problems } = readYaml(text)
  if (node === undefined) throw new Error(JSON.stringify(problems))
  return node
}

test.each([
  ['a: 007\nb: yes\n', { a: '007', b: 'yes' }],
  ['a: &x {b: c}\nd: *x\n', { a: { b: 'c' }, d: '*x' }],
  ['a: [b, c: d]\n', { a: ['b', { c: 'd' }] }],
  ['a:\n- b\n-\n', { a: ['b', ''] }],
  ['a: {b, c}\n', { a: { b: '', c: '' } }],
  ['a: [\nb,\n"c\nd"\n]\ne: f\n', { a: ['b', 'c d'], e: 'f' }],
  ['a:\n  b: "c\n\\"d\\" \\\\\n\\"e\\""\n  f: g\n', { a: { b: 'c "d" \\ "e"', f: 'g' } }],
  ["a:\n  b: 'c\n''d''\n''e'''\n  f: g\n", { a: { b: "c 'd' 'e'", f: 'g' } }],
  ['a:\n  b: "\\"c\\"\nd \\"e\\"\nf: g"\n  h: i\n', { a: { b: '"c" d "e" f: g', h: 'i' } }],
  ["a:\n  b: '''c''\nd: e'\n", { a: { b: "'c' d: e" } }],
  ['a: {b: \n\nc}\nd: e\n', { a: { b: 'c' }, d: 'e' }],
  ['a: b\n---\n{{{\n', { a: 'b' }],
  ['a: |\n  b\n  c', { a: 'b\nc' }],
  ['a: |\n  b\n  c\n', { a: 'b\nc\n' }],
  ['a: >+\n  b\n\n', { a: 'b\n\n' }],
  ['a: |\n  b\n ', { a: 'b\n' }],
  ['a: |\n  b\n  \tc\n', { a: 'b\n\tc\n' }],
  ['a: [b,\n\tc]\n', { a: ['b', 'c'] }],
])('%j', (text, expected) => {
  expect(plain(root(text))).toEqual(expected)
})

test('parsing a long text in chunks gives the same result', () => {
  const text = `a:\n${'- { b: c, d: [e] }\n'.repeat(500)}`
  const steps = readYamlChunked(text)
  const counts = { short: 0, long: 0 }
  let step = steps.next()
  for (; !step.done; step = steps.next()) counts[step.value]++
  expect([counts.short > 5000, counts.long]).toEqual([true, 2])
  expect(step.value).toEqual(readYaml(text))
})

test.each([
  ['a: [b', 5, /YAML/],
  ['a: b: c', 3, /YAML/],
  ['a: "b\\"\nc: "d"\n', 7, /Missing closing "quote/],
  ['a: *x', 3, /^unknown anchor$/],
  ['a: |x', 4, /^YAML: Block scalar header includes extra characters$/],
  ['a: "\\x"', 4, /^YAML: Invalid escape sequence$/],
  ['a: \u0007', 3, /U\+0007/],
  ['a: [b]\n\t\nc: d', 7, /Tabs/],
  ['a: [b]\n  \t# c\n', 9, /Tabs/],
  ['\ufeffa: \ufeff', 4, /U\+FEFF/],
  ['%YAML 1.2\n---\na: b', 0, /only YAML 1.1/],
])('%j is refused at offset %i', (text, start, message) => {
  const { root: node, problems } = readYaml(text)
  expect(node).toBeUndefined()
  expect(problems[0]?.range.start).toBe(start)
  expect(problems[0]?.message).toMatch(message)
})

describe('the fence of a Markdown code block', () => {
  test.each([
    ['around the text', '```yaml\na: b\n```\n', 0],
    ['at the end only', 'a: b\n```', 5],
    ['after a block of text', 'a: |\n  b\n```\n', 9],
    ['after a sentence', 'Try this.\n\n```yaml\na: b\n```\n', 11],
    ['in a file from Windows', '\ufeff```yaml\r\na: b\r\n```\r\n', 1],
  ])('is the only problem if it is %s', (_, text, start) => {
    expect(readYaml(text).problems).toMatchObject([{ range: { start }, message: expect.stringContaining('Markdown') }])
  })

  test('is not blamed for another mistake if it is indented', () => {
    const { problems } = readYaml('a: |\n  ```\n  b\n  ```\nc: d: e\n')
    expect(problems).toMatchObject([{ message: expect.stringContaining('needs quotes') }])
  })

  test('may be inside quotes', () => {
    expect(plain(root('a: "b\n```c```"\n'))).toEqual({ a: 'b ```c```' })
  })
})

describe('positions', () => {
  test.each([
    ['after lines that were indented', 'a: [\nb,\nc\n]\nd: {x: here}\n'],
    ['in a line that was indented', 'a: [\nb, here,\nc\n]\n'],
    ['after a quoted string with a line break', 'a:\n  b: "x\ny"\n  c: here\n'],
    ['after a byte order mark', '\ufeffa: here\n'],
    ['after an emoji', '# 🙂\na: here\n'],
    ['after Windows line breaks', 'a: b\r\nc: here\r\n'],
  ])('refer to the original text: %s', (_, text) => {
    const found: string[] = []
    const visit = (node: YamlNode): void => {
      if (node.kind === 'scalar' && node.text === 'here') found.push(text.slice(node.range.start, node.range.end))
      if (node.kind === 'sequence') node.items.forEach(visit)
      if (node.kind === 'mapping') for (const { value } of node.entries) visit(value)
    }
    visit(root(text))
    expect(found).toEqual(['here'])
  })
})

test('an anchor can contain an alias of itself', () => {
  const node = root('a: &x [*x]')
  const list = node.kind === 'mapping' ? node.entries[0]?.value : undefined
  const alias = list?.kind === 'sequence' ? list.items[0] : undefined
  expect(alias?.kind === 'alias' && alias.target === list).toBe(true)
})

test('a file with errors on many lines is refused', bulk, () => {
  const text = `a:\n  b: [\n${'c,\n'.repeat(20_000)}`
  expect(readYaml(text).problems.length).toBeGreaterThan(0)
})

test('the hint for a key that is indented too little names the indentation', () => {
  const { problems } = readYaml('receivers:\n  - name: a\n   webhook_configs: []\n')
  expect(JSON.stringify(problems[0])).toContain('or correct the indentation')
})
