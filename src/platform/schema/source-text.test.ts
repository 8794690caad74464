import { describe, expect, test } from 'vitest'
import { SourceText } from './source-text.ts'
import { readYaml } from './yaml/yaml-reader.ts'

describe('positions', () => {
  const source = new SourceText('a.yml', 'one\ntwo 🙂x\r\n\nlast')
  test.each([
    [0, 1, 1],
    [3, 1, 4],
    [4, 2, 1],
    [8, 2, 5],
    [10, 2, 6],
    [13, 3, 1],
    [14, 4, 1],
    [18, 4, 5],
  ])('offset %i is on line %i, column %i', (offset, line, column) => {
    expect(source.position(offset)).toEqual({ line, column })
  })

  test('a line is quoted without its line break', () => {
    source.showValues()
    expect(source.lineAt(5)).toBe('two 🙂x')
    expect(source.lineAt(15)).toBe('last')
  })
})

describe('masking', () => {
  test('a masked part keeps its width', () => {
    const source = new SourceText('a.yml', 'hook: https://x/abc\nnext: 1\n')
    source.showValues()
    source.mask({ start: 6, end: 19 })
    expect(source.lineAt(0)).toBe('hook: *************')
    expect(source.lineAt(20)).toBe('next: 1')
  })

  test('a masked part may span several lines', () => {
    const source = new SourceText('a.yml', 'a: |\n  one\n  two\nb: 1')
    source.showValues()
    source.mask({ start: 3, end: 17 })
    expect([source.lineAt(0), source.lineAt(6), source.lineAt(12), source.lineAt(18)]).toEqual([
      'a: *',
      '*****',
      '*****',
      'b: 1',
    ])
  })

  test.each([
    ['  - url: http://a', '  - url: ********', '  - url: http://a'],
    ['{a: b, c: d}', '************', '{a: b, c: d}'],
    ['key:', 'key:', 'key:'],
    ['key:value', '*********', 'key:value'],
    ['a2: b', '*****', 'a2: b'],
    ['a: !b c', 'a: ****', 'a: ** c'],
    ['a: b != c', 'a: ******', 'a: b != c'],
    ['key: value # comment', 'key: ***************', 'key: value *********'],
  ])('only the first key is shown before values may be: %s', (line, before, after) => {
    const source = new SourceText('a.yml', line)
    expect(source.lineAt(0)).toBe(before)
    source.showValues()
    expect(source.lineAt(0)).toBe(after)
  })
})

test('the text without secrets has the same lines, and no comments', () => {
  const text = 'a: &x hunter2 # was: swordfish\nb: |\n  # no comment\n  of the file\nc: "# text"\n# end\n'
  const source = new SourceText('a.yml', text)
  source.setComments(readYaml(text).comments)
  source.mask({ start: 6, end: 13 })
  source.mask({ start: text.indexOf('|'), end: text.indexOf('c:') - 1 })
  expect(source.withoutSecrets()).toBe('a: &x <secret> \nb: <secret>\n\n\nc: "# text"\n\n')
})
