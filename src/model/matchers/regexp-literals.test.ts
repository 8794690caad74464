import { RE2JS } from 're2js'
import { expect, test } from 'vitest'
import { randomNumbers } from '../../../test/support/random.ts'
import { LabelSet } from '../labels/label-set.ts'
import type { Matcher } from './matcher.ts'
import { MatcherIndex } from './matcher-index.ts'
import { tryMatcher } from './matcher-sets.ts'
import { literalsTest } from './regexp-literals.ts'

const pieces = [
  'a',
  'a',
  'b',
  'ab',
  'k',
  'S',
  '-',
  ':',
  ',',
  '1',
  '\\.',
  '\\-',
  '\\|',
  '\\]',
  ']',
  '}',
  '.',
  'é',
  '😀',
  '^',
  '$',
  '*',
  '+',
  '?',
  '*?',
  '{0}',
  '{1,2}',
  '{,2}',
  '{',
  '|',
  '|',
  '(',
  '(',
  ')',
  ')',
  '(?:',
  '(?P<n>',
  '(a|b)',
  '(ab)',
  '(?i)',
  '(?-i)',
  '(?i:',
  '(?s)',
  '[ab]',
  '[^a]',
  '[]a]',
  '[a|(]',
  '[[:alpha:]]',
  '[+-[:a:]',
  '[',
  '\\d',
  '\\x61',
  '\\x{62}',
  '\\141',
  '\\pL',
  '\\p{Ll}',
  '\\b',
  '\\Q',
  '\\E',
]
const letters = [...'aaabbAB1-:.,|]{}kK\u212Asſé😀']

test('no text that the engine matches is ruled out', () => {
  const random = randomNumbers(7)
  const some = (items: readonly string[], most: number) =>
    Array.from({ length: random(most + 1) }, () => items[random(items.length)]).join('')
  const texts = ['', ...letters, ...Array.from({ length: 150 }, () => some(letters, 4))]
  let compared = 0
  for (let round = 0; round < 12_000; round++) {
    const source = some(pieces, 6)
    let engine: RE2JS
    try {
      engine = RE2JS.compile(`^(?:${source})$`)
    } catch {
      continue
    }
    const mayMatch = literalsTest(source)
    if (mayMatch === undefined) continue
    compared++
    expect([source, texts.filter((text) => !mayMatch(text) && engine.test(text))]).toEqual([source, []])
  }
  expect(compared).toBeGreaterThan(1000)
})

test('an index by trigrams finds what testing each pattern finds, while patterns come and go', () => {
  const random = randomNumbers(11)
  const some = (items: readonly string[], most: number) =>
    Array.from({ length: 1 + random(most) }, () => items[random(items.length)]).join('')
  const index = new MatcherIndex<Matcher>()
  const all: Matcher[] = []
  let found = 0
  for (let round = 0; round < 3000; round++) {
    const source = some(['ask', 'ask', 'db-', 'ASK', '(?i)', '.*', '.*', '?', '*', '|', '(db-)', '(ask|b)', '[ab]'], 4)
    const matcher = tryMatcher(random(8) === 0 ? '!~' : '=~', 'a', source)
    if (matcher) index.add(matcher, [matcher], round)
    if (matcher) all.push(matcher)
    if (all.length > 60) for (const gone of all.splice(random(all.length), 1)) index.delete(gone)
    const labels = LabelSet.fromRecord({ a: some(['ask', 'as', 'Aſ\u212A', 'db-', 'b', 'İ'], 3) })
    const expected = all.filter((each) => each.matchesLabels(labels)).map(String)
    expect(index.matching(labels).map(String)).toEqual(expected)
    found += expected.length
  }
  expect(found).toBeGreaterThan(10_000)
})

test.each([
  ['(web|db)-7\\.ex.+:[0-9]+', 'db-7.example.org:9100', 'db-8.example.org:9100'],
  ['(?i)kafka-\\d+', '\u212Aafka-1', 'redis-1'],
  ['(api-[0-9]+|cache-.+)', 'cache-a', 'db-1'],
])('%s lets %s through, and rules out %s', (source, match, other) => {
  expect([match, other].map((text) => literalsTest(source)?.(text))).toEqual([true, false])
})
