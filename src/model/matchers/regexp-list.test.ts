import { RE2JS, RE2Set } from 're2js'
import { afterEach, expect, test, vi } from 'vitest'
import { randomNumbers } from '../../../test/support/random.ts'
import { LabelSet } from '../labels/label-set.ts'
import { Matcher, tryMatchAll } from './matcher.ts'
import { MatcherIndex } from './matcher-index.ts'
import { Regexp } from './regexp.ts'

afterEach(() => vi.restoreAllMocks())

const hosts = (count: number, first = 0) =>
  Array.from({ length: count }, (_, index) => `app-${first + index}.prod.example.org`)
const instance = (index: number) => LabelSet.fromRecord({ instance: `${hosts(1, index)}:9100` })

function attempt<T>(make: () => T): T | undefined {
  try {
    return make()
  } catch {
    return undefined
  }
}

test('a list is valid and matches exactly when the engine says so', () => {
  const random = randomNumbers(5)
  const some = (items: readonly string[], most: number) =>
    Array.from({ length: random(most + 1) }, () => items[random(items.length)]).join('')
  const usual = [...'aaKs1....', '\\.', ':', '\\d', '.*', 'a?', '[a-k]']
  const pieces = [
    ...usual,
    ...usual,
    ...usual,
    '+',
    '{2}',
    '{2,1}',
    '{01}',
    '[z-a]',
    '\\',
    '\\b',
    '^',
    '$',
    '(a|1)',
    '(:1)?',
  ]
  const texts = Array.from({ length: 120 }, () => some([...'aaaAkKs1.:\n\u212aſ😀'], 4))
  let matches = 0
  for (let round = 0; round < 2000; round++) {
    const names = Array.from({ length: 3 + random(2) }, () => some(pieces, 3)).join('|')
    const body = random(3) === 0 ? names : `${some(pieces, 1)}(${names})${some(pieces, 2)}`
    const source = some(['(?i)'], 1) + some(['^'], 1) + body + some(['$'], 1)
    const [own, engine] = [attempt(() => new Regexp(source)), attempt(() => RE2JS.compile(`^(?:${source})$`))]
    const expected = engine && texts.filter((text) => engine.test(text))
    expect([source, own && texts.filter((text) => own.matches(text))]).toEqual([source, expected])
    matches += expected?.length ?? 0
  }
  expect(matches).toBeGreaterThan(10_000)
})

test.each(['(LIST):9100', '^(?:LIST):.*$', '(LIST)(:\\d+)?', '(?i)(LIST):[0-9]{4}'])(
  '50 hosts in %s need no worker thread, and the engine at most once',
  (shape) => {
    const matcher = new Matcher('=~', 'instance', shape.replace('LIST', hosts(50).join('|')))
    const runs = vi.spyOn(RE2Set.prototype, 'match')
    const results = Array.from({ length: 100 }, (_, index) => tryMatchAll([matcher], instance(index)))
    expect(results).toEqual(results.map((_, index) => index < 50))
    expect(runs.mock.calls.length).toBeLessThan(2)
  },
)

test('a dot before the differing part matches an emoji', () => {
  expect(new Regexp('a.1|a.2|a.3').matches('a😀2')).toBe(true)
})

test('of 500 lists of five hosts, an alert is tested against a fraction', () => {
  const index = new MatcherIndex<number>({ indexesPatterns: true })
  for (let list = 0; list < 500; list++)
    index.add(list, [new Matcher('=~', 'instance', `${hosts(5, 5 * list).join(':9100|')}:9100`)], list)
  for (let host = 0; host < 2500; host += 7) {
    expect(index.matching(instance(host))).toEqual([Math.floor(host / 5)])
    expect(index.candidates(instance(host)).length).toBeLessThan(100)
  }
})
