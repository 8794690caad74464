import { RE2JS, RE2Set } from 're2js'
import { afterEach, expect, test, vi } from 'vitest'
import { bulk } from '../../../test/support/bulk.ts'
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

test('a list is valid and matches exactly when the engine says so', bulk, () => {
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
    '(a)',
    '(a|K|)',
    '(a.)*',
    '(',
    ')',
    '|',
    '(?i)',
    '?',
    '[^a]',
    '\\W',
    '\\\\',
    '\\$',
    'ſ',
    '.+',
  ]
  const texts = Array.from({ length: 120 }, () => some([...'aaaAkKs1.:\n\u212aſ😀'], 4))
  let matches = 0
  for (let round = 0; round < 3000; round++) {
    const names = Array.from({ length: 3 + random(2) }, () => some(pieces, 3)).join('|')
    const body = random(3) === 0 ? names : `${some(pieces, 1)}(${names})${some(pieces, 2)}`
    const source = some(['(?i)'], 1) + some(['^'], 1) + body + some(['$'], 1)
    const own = attempt(() => new Regexp(source))
    const engine = attempt(() => RE2JS.compile(`^(?:${source})$`))
    const expected = engine && texts.filter((text) => engine.test(text))
    expect([source, own && texts.filter((text) => own.matches(text))]).toEqual([source, expected])
    matches += expected?.length ?? 0
  }
  expect(matches).toBeGreaterThan(10_000)
})

test.each([
  ['(LIST):9100', 'HOST'],
  ['^(?:LIST):.*$', 'HOST'],
  ['(LIST)(:\\d+)?', 'HOST'],
  ['(?i)(LIST):[0-9]{4}', 'HOST'],
  ['((LIST):(9100|9182|9187))', '(HOST)'],
  ['^((LIST):9100|(win-1|win-2):9182)$', 'HOST'],
  ['.*(LIST).*', 'HOST'],
  ['(?i).*\\b(LIST)\\b.*', 'HOST'],
  ['(https?://)?(LIST)(:.*)?', 'HOST'],
  ['LIST', '.*HOST.*'],
  ['LIST', '^HOST:9100$'],
  ['LIST', '(?i)HOST.*'],
  ['LIST', '.*HOST(:[0-9]+)?'],
  ['LIST|db-[0-9]+:.*|.*.köln.example.org:9100', 'HOST:9100'],
])('50 hosts in %s, each as %s, need no worker thread, and hardly the engine', (shape, each) => {
  const list = hosts(50).map((host) => each.replace('HOST', host))
  const source = shape.replace('LIST', list.join('|'))
  const runs = vi.spyOn(RE2Set.prototype, 'match')
  for (const matcher of [new Matcher('=~', 'instance', source), Matcher.lazy('!~', 'instance', source)]) {
    runs.mockClear()
    const results = Array.from({ length: 100 }, (_, index) => tryMatchAll([matcher], instance(index)))
    expect(results).toEqual(results.map((_, index) => (matcher.type === '=~' ? index < 50 : index >= 50)))
    // Once for what is before the hosts, and once for what is after them.
    expect(runs.mock.calls.length).toBeLessThanOrEqual(2)
  }
})

test.each([
  [':1', true],
  [':x', false],
])('a text that is full of names and ends in %s is left to a worker thread, and to the engine', (end, matches) => {
  const matcher = new Matcher('=~', 'instance', `.*(a|${hosts(50).join('|')})b*[:]\\d`)
  const text = 'a'.repeat(500) + end
  expect(tryMatchAll([matcher], LabelSet.fromRecord({ instance: text }))).toBe(matcher)
  const runs = vi.spyOn(RE2Set.prototype, 'match')
  expect(matcher.matches(text)).toBe(matches)
  expect(runs.mock.calls.length).toBeLessThan(10)
})

test('a dot before the differing part matches an emoji', () => {
  expect(new Regexp('a.1|a.2|a.3').matches('a😀2')).toBe(true)
})

test('of 500 lists of five hosts, an alert is tested against a fraction', () => {
  const index = new MatcherIndex<number>()
  for (let list = 0; list < 500; list++)
    index.add(list, [new Matcher('=~', 'instance', `${hosts(5, 5 * list).join(':9100|')}:9100`)], list)
  for (let host = 0; host < 2500; host += 7) {
    expect(index.matching(instance(host))).toEqual([Math.floor(host / 5)])
    expect(index.candidates(instance(host)).length).toBeLessThan(100)
  }
})

test.each(['(LIST):9100', '.*(LIST).*'])('500 and 2,000 hosts in %s need no worker thread', (shape) => {
  for (const count of [500, 2000]) {
    const matcher = Matcher.lazy('=~', 'instance', shape.replace('LIST', hosts(count).join('|')))
    expect([count - 1, count].map((index) => tryMatchAll([matcher], instance(index)))).toEqual([true, false])
  }
})
