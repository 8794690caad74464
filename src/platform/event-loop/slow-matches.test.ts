import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { Matcher, matchAll, tryMatchAll } from '../../model/matchers/matcher.ts'
import { FairScheduler } from './fair-scheduler.ts'
import { createMatchTexts, type MatchTextsInput } from './match-texts.ts'
import { SlowMatches } from './slow-matches.ts'
import { RequestAborted } from './time-budget.ts'

/** Takes a thousand steps for each character. */
const slowExpression = '(a?){200}a{200}b*'
const slow = new Matcher('=~', 'text', slowExpression)

/** Label sets with long texts. Every second text matches `slowExpression`. */
function longTexts(count: number, length = 300): readonly LabelSet[] {
  return Array.from({ length: count }, (_, i) =>
    LabelSet.fromRecord({ number: String(i), text: 'a'.repeat(length) + (i % 2 === 0 ? 'b' : 'c') }),
  )
}

/** Runs the jobs of worker threads in this thread, one at a time, and records them. */
function startWorker(): { readonly jobs: MatchTextsInput[]; readonly matches: SlowMatches } {
  const jobs: MatchTextsInput[] = []
  const matchTexts = createMatchTexts()
  const matches = new SlowMatches(async (input) => {
    jobs.push(input)
    return matchTexts(input)
  })
  return { jobs, matches }
}

test('ordinary expressions and texts need no worker thread', () => {
  const { matches } = startWorker()
  const matchers = [
    new Matcher('=~', 'instance', 'node-[0-9]+\\.(eu|us)\\.example\\.com:9100'),
    new Matcher('!~', 'namespace', '(team-a|team-b|team-c)-(prod|staging).*'),
    new Matcher('=~', 'text', '.*x.*'),
  ]
  const labels = LabelSet.fromRecord({
    instance: 'node-17.eu.example.com:9100',
    namespace: 'kube-system',
    text: 'a long text '.repeat(10_000),
  })
  expect(matches.computeList(matchers, [labels])).toBeUndefined()
  expect(tryMatchAll(matchers, labels)).toBe(true)
})

test.each(['=~', '!~'] as const)('a worker thread computes slow matches of %s', async (type) => {
  const { jobs, matches } = startWorker()
  const matcher = new Matcher(type, 'text', slowExpression)
  const labelSets = longTexts(4)

  expect(labelSets.map((labels) => tryMatchAll([matcher], labels))).toEqual(Array(4).fill(matcher))
  await matches.computeList([matcher], labelSets)

  const wanted = type === '=~' ? [true, false, true, false] : [false, true, false, true]
  expect(labelSets.map((labels) => tryMatchAll([matcher], labels))).toEqual(wanted)
  expect(labelSets.map((labels) => matchAll([matcher], labels))).toEqual(wanted)
  expect(jobs.map(({ texts }) => texts)).toEqual([labelSets.map((labels) => labels.get('text'))])
  expect(matches.computeList([matcher], labelSets)).toBeUndefined()
})

test('only the alerts that the other matchers accept are matched', async () => {
  const { jobs, matches } = startWorker()
  const first = new Matcher('=', 'number', '2')
  const second = slow
  const third = new Matcher('=~', 'text', `${slowExpression}c?`)
  await matches.computeList([first, second, third], longTexts(5))
  expect(jobs.map(({ value, texts }) => [value, texts.length])).toEqual([
    [second.value, 1],
    [third.value, 1],
  ])
})

test('many expressions that are fast on their own can be slow together', () => {
  const { matches } = startWorker()
  const matchers = Array.from({ length: 100 }, (_, i) => new Matcher('!~', 'text', `[0-9]{${i + 1}}`))
  const labelSets = [LabelSet.fromRecord({ text: 'a'.repeat(100) })]
  expect(matches.computeList(matchers.slice(0, 5), labelSets)).toBeUndefined()
  expect(matches.computeList(matchers, labelSets)).toBeDefined()
})

test('callers take turns, and share results', async () => {
  const { jobs, matches } = startWorker()
  const others = new Matcher('=~', 'text', `${slowExpression}c`)
  const labelSets = longTexts(6, 20_000)
  await Promise.all([
    matches.computeList([slow], labelSets),
    matches.computeList([slow], labelSets),
    matches.computeList([others], labelSets),
  ])
  const order = jobs.map(({ value }) => (value === slow.value ? 'shared' : 'other'))
  expect(order.slice(0, 4).sort()).toEqual(['other', 'other', 'shared', 'shared'])
  expect(jobs.flatMap(({ texts }) => texts)).toHaveLength(2 * labelSets.length)
})

test('no more jobs start when no one needs the results any more', async () => {
  const { jobs, matches } = startWorker()
  const budget = new FairScheduler(new ManualClock()).startJob(() => jobs.length > 0)
  const matcher = new Matcher('=~', 'text', slowExpression)
  await expect(matches.computeList([matcher], longTexts(6, 20_000), budget)).rejects.toThrow(RequestAborted)
  expect(jobs).toHaveLength(1)
})

test('an expression that ends the worker thread matches nothing', async () => {
  const matches = new SlowMatches(() => Promise.reject(new Error('out of memory')))
  const matchers = (['=~', '!~'] as const).map((type) => new Matcher(type, 'text', slowExpression))
  const [labels] = longTexts(1) as [LabelSet]
  for (const matcher of matchers) await matches.computeList([matcher], [labels])
  expect(matchers.map((matcher) => tryMatchAll([matcher], labels))).toEqual([false, false])
})

test('a job is repeated if its worker thread dies', async () => {
  const matchTexts = createMatchTexts()
  let jobs = 0
  const matches = new SlowMatches(async (input) =>
    ++jobs === 1 ? Promise.reject(new Error('killed')) : matchTexts(input),
  )
  const matcher = new Matcher('=~', 'text', slowExpression)
  const [labels] = longTexts(1) as [LabelSet]
  await matches.computeList([matcher], [labels])
  expect(tryMatchAll([matcher], labels)).toBe(true)
})
