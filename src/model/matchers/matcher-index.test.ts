import { expect, test } from 'vitest'
import { randomNumbers } from '../../../test/support/random.ts'
import { pick, randomLabels, randomMatchers } from '../../../test/support/random-labels.ts'
import { LabelSet } from '../labels/label-set.ts'
import { Matcher, matchAll } from './matcher.ts'
import { MatcherIndex } from './matcher-index.ts'
import { parseMatchers } from './matcher-parser.ts'

function indexOf(texts: readonly string[]): MatcherIndex<string> {
  const index = new MatcherIndex<string>()
  for (const [order, text] of texts.entries()) index.add(text, parseMatchers(text, 'fallback'), order)
  return index
}

test.each<[string, Record<string, string>, boolean]>([
  ['a="1"', { a: '1' }, true],
  ['a="1"', { a: '2' }, false],
  ['a="1"', {}, false],
  ['a=""', { b: '1' }, true],
  ['a=~"1|2"', { a: '2' }, true],
  ['a=~"1|2"', { a: '3' }, false],
  ['a=~"(?:1|2)"', { a: '3' }, false],
  ['a=~"1|"', {}, true],
  ['a=~"x\\\\.y"', { a: 'x.y' }, true],
  ['a=~"x\\\\.y"', { a: 'x-y' }, false],
  ['a=~"x.y"', { a: 'x-y' }, true],
  ['a!="1"', { a: '1' }, true],
  ['', { a: '1' }, true],
])('{%s} for %j: a candidate: %s', (matchers, labels, found) => {
  const candidates = indexOf([matchers]).candidates(LabelSet.fromRecord(labels))
  expect(candidates).toEqual(found ? [matchers] : [])
})

test('an item is indexed by its most selective matcher', () => {
  const hosts = Array.from({ length: 100 }, (_, i) => `job="node",host="${i}"`)
  const candidates = indexOf(hosts).candidates(LabelSet.fromRecord({ job: 'node', host: '7' }))
  // The first item is indexed by job, because the index was still empty when it was added. All others are indexed by
  // host.
  expect(candidates).toEqual([hosts[0], hosts[7]])
})

test('an item with a slow matcher is left out until the result of the matcher is known', () => {
  const texts = ['a="1",text=~"(x?){1000}"', 'a="2",text=~"(x?){1000}"', 'a="1",text=~"x+"']
  const index = indexOf(texts)
  const labels = LabelSet.fromRecord({ a: '1', text: 'x'.repeat(100) })
  expect(index.matching(labels)).toEqual([texts[2]])

  const slow = index.findSlowMatcher(labels)
  expect(slow?.toString()).toBe('text=~"(x?){1000}"')
  slow?.setResult(labels, true)
  expect(index.findSlowMatcher(labels)).toBeUndefined()
  expect(index.matching(labels)).toEqual([texts[0], texts[2]])

  for (const text of texts.slice(0, 2)) index.delete(text)
  expect(index.findSlowMatcher(labels)).toBeUndefined()
})

test('the matching candidates are all items that match, in order, after random additions and deletions', () => {
  const random = randomNumbers(1)
  const index = new MatcherIndex<number>()
  const present = new Map<number, readonly Matcher[]>()
  const matching = (labels: LabelSet) => (item: number) => matchAll(present.get(item) ?? [], labels)
  for (let step = 0; step < 3000; step++) {
    const item = random(200)
    if (present.delete(item)) {
      index.delete(item)
    } else {
      const matchers = randomMatchers(random)
      present.set(item, matchers)
      index.add(item, matchers, item)
    }
    const labels = randomLabels(random)
    const wanted = [...present.keys()].filter(matching(labels)).sort((a, b) => a - b)
    expect(index.candidates(labels).filter(matching(labels))).toEqual(wanted)
    expect(index.matching(labels)).toEqual(wanted)
  }
})

test('a deleted item is no candidate any more', () => {
  const index = indexOf(['a="1"', 'a="2"', 'b!="1"'])
  for (const text of ['a="1"', 'b!="1"', 'never was']) index.delete(text)
  expect(index.candidates(LabelSet.fromRecord({ a: '1' }))).toEqual([])
  expect(index.candidates(LabelSet.fromRecord({ a: '2' }))).toEqual(['a="2"'])
})

test('hundreds of matchers are matched in short steps, and once for each value of their labels', () => {
  let matches = 0
  const pattern = { matches: () => ++matches < 0 }
  const matchers = Array.from({ length: 500 }, (_, i) => new Matcher('!~', 'a', `x[${i}]+`, pattern))
  const index = new MatcherIndex<string>()
  index.add('long', matchers, 1)
  index.add('short', matchers.slice(0, 3), 2)
  const labelSets = Array.from({ length: 30 }, (_, i) => LabelSet.fromRecord({ a: `${i % 10}`, b: `${i}` }))
  expect(index.hasLongLists).toBe(true)
  let most = 0
  for (const _ of index.matchLongLists(labelSets)) {
    most = Math.max(most, matches)
    matches = 0
  }
  expect(most).toBe(500)
  matches = 0
  for (const labels of labelSets) expect(index.matching(labels)).toEqual(['long', 'short'])
  expect(matches).toBe(3 * labelSets.length)
  expect([...index.matchLongLists(labelSets)]).toEqual([])
  index.delete('long')
  expect(index.hasLongLists).toBe(false)
})

test.each([
  'cluster="prod",pod=~"service-N-.+"',
  'pod=~"service-N-.+",env="live",cluster="prod"',
  'cluster=~"prod|test",pod=~"(service-N-.+|job-N-.+)"',
  'cluster="prod",pod=~"^(?:service-(N|xN)-[a-z]+)$"',
])('of 1,000 items {%s}, few are candidates', (text) => {
  const texts = Array.from({ length: 1000 }, (_, i) => text.replaceAll('N', `${i}`))
  const labels = LabelSet.fromRecord({ cluster: 'prod', env: 'live', pod: 'service-777-abc' })
  const candidates = indexOf(texts).candidates(labels)
  expect(candidates).toContain(texts[777])
  expect(candidates.length).toBeLessThan(60)
})

test('finds what a plain search finds among items with shared equalities and patterns, while they come and go', () => {
  const random = randomNumbers(3)
  const shared = ['cluster="prod"', 'cluster="prod"', 'env="live"', 'cluster=~"prod|test"', 'env!="live"']
  const own = ['="web-N-a"', '=~"web-N-.+"', '=~"(web|db)-N-.*"', '=~"web-(N|1N|)-.|db-N.*"', '=~"(?i)DB-N-a"']
  own.push('=~"(web-N)?-a"', '=~"(web-N-a|.*b)"', '!~"web-N-.+"', '=~"^(?:(db|web(-N|-1))-.*)$"')
  const index = new MatcherIndex<number>()
  const present = new Map<number, readonly Matcher[]>()
  for (let step = 0; step < 2000; step++) {
    const item = random(400)
    if (present.delete(item)) {
      index.delete(item)
    } else {
      const texts = Array.from({ length: random(3) }, () => pick(shared, random))
      texts.splice(random(3), 0, `pod${pick(own, random).replaceAll('N', `${random(12)}`)}`)
      const matchers = parseMatchers(texts.join(), 'fallback')
      present.set(item, matchers)
      index.add(item, matchers, item)
    }
    const labels = LabelSet.fromRecord({
      cluster: pick(['prod', 'prod', 'test'], random),
      env: pick(['live', 'dev'], random),
      pod: `${pick([`web-${random(12)}`, `db-${random(12)}`, 'web-', ''], random)}-${pick(['a', 'b'], random)}`,
    })
    const matches = (each: number) => matchAll(present.get(each) ?? [], labels)
    const wanted = [...present.keys()].filter(matches).sort((a, b) => a - b)
    expect(index.candidates(labels).filter(matches)).toEqual(wanted)
    expect(index.matching(labels)).toEqual(wanted)
  }
})
