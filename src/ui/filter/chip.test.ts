import { expect, test } from 'vitest'
import { addChip, addValue, formatFilters, matchersOf, parseChips, parseFilters, parseTyped } from './chip.ts'
import { LabelVocabulary } from './vocabulary.ts'

test.each([
  ['', []],
  ['  ', []],
  ['a=b', ['a="b"']],
  ['a = "b c"', ['a="b c"']],
  ['a!=b', ['a!="b"']],
  ['a=~"b|c"', ['a=~"b|c"']],
  ['a!~b.*', ['a!~"b.*"']],
  ['{a="b",c=~"d"}', ['a="b"', 'c=~"d"']],
  ['{ a = "b" , c =~ "d" , }', ['a="b"', 'c=~"d"']],
  ['a="b",c="d"', ['a="b"', 'c="d"']],
  ['"ä b"="c"', ['"ä b"="c"']],
])('%s', (text, expected) => {
  const chips = parseChips(text)
  expect(chips.map((chip) => chip.text)).toEqual(expected)
  expect(matchersOf(chips)).toHaveLength(expected.length)
})

test.each(['a', '{a="b', 'a=~"("', '{a="b"}}', '=b'])('%s is kept, with what is wrong', (text) => {
  const [chip, ...more] = parseChips(text)
  expect(more).toEqual([])
  expect(chip).toMatchObject({ text, error: expect.stringMatching(/./) })
  expect(chip?.matcher).toBeUndefined()
})

test('an address holds one set, and each mistake by itself', () => {
  const chips = parseFilters(['{b="2",a="1"}', 'oops'])
  expect(formatFilters(chips)).toEqual(['{b="2",a="1"}', 'oops'])
  expect(formatFilters([])).toEqual([])
})

test('a matcher is there once', () => {
  const chips = parseChips('a=b')
  expect(addChip(chips, parseChips('a="b"')[0]!)).toBe(chips)
  expect(addChip(chips, parseChips('a!=b')[0]!)).toHaveLength(2)
})

test.each([
  ['DiskFull', ['alertname="DiskFull"']],
  ['db-1', ['instance="db-1"']],
  ['instance', ['instance']],
  ['[FIRING:2] (db-1 unknown)', ['instance="db-1"']],
  ['instance=a instance=b.c', ['instance=~"a|b\\\\.c"']],
  ['instance=~a|b instance=c', ['instance=~"a|b|c"']],
  ['instance=~a|b instance=a', ['instance=~"a|b"', 'instance="a"']],
  ['instance=~a.* instance=b', ['instance=~"a.*"', 'instance="b"']],
])('typing %s', (text, expected) => {
  const typed = parseTyped(text, new LabelVocabulary(() => [{ instance: 'db-1' }]))
  expect(typed.reduce(addValue, []).map((chip) => chip.text)).toEqual(expected)
})

test.each([
  ['pg-orders-*', 'instance=~"pg-orders-.*"'],
  ['*.fra:9187', 'instance=~".*\\\\.fra:9187"'],
  ['Disk*', 'alertname=~"Disk.*"'],
  ['`team="db"`', 'team="db"'],
  ['`team=db` `job=node`', 'team="db",job="node"'],
  ['```\n{team="db"}\n```', 'team="db"'],
  ['`note="a `b`"`', 'note="a `b`"'],
])('a wildcard or code from a chat: %s', (text, expected) => {
  const vocabulary = new LabelVocabulary(() => [{ alertname: 'DiskFull', instance: 'pg-orders-1.fra:9187' }])
  expect(matchersOf(parseTyped(text, vocabulary)).join()).toBe(expected)
})
