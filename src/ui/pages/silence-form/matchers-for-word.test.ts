import { expect, test } from 'vitest'
import { correctMatcher } from '../../../model/matchers/correct-matcher.ts'
import { parseTypedStrictly } from '../../filter/chip.ts'
import { LabelVocabulary } from '../../filter/vocabulary.ts'
import { matchersForKnownWord, matchersForTypedWords } from './matchers-for-word.ts'

const firing = ['db-1.fra:9100', 'db-12.fra:9100', 'db-70.fra:9100', '10.0.1.5:9100', 'WIN-1']
const later = [
  'db-1',
  'db-1.fra:9187',
  'db-1.ams:9100',
  'db-1-old',
  'db-7.fra:80',
  '10.0.1.5',
  '10.0.1.50',
  'WIN-1:9182',
]
const vocabulary = new LabelVocabulary(() => firing.map((instance) => ({ alertname: 'down', instance, rack: 'r1' })))

test.each([
  ['db-1', ['db-1.fra:9100', 'db-1', 'db-1.fra:9187']],
  ['db-1.fra:9100', ['db-1.fra:9100', 'db-1', 'db-1.fra:9187']],
  ['win-1', ['WIN-1', 'WIN-1:9182']],
  ['10.0.1.5', ['10.0.1.5:9100', '10.0.1.5']],
  ['10', []],
  ['db', []],
  ['db-1 disk', []],
])('a search for %s offers %j', (word, expected) => {
  const offered = matchersForKnownWord(word, vocabulary)
  expect([...firing, ...later].filter((value) => offered.some((each) => each.matches(value)))).toEqual(expected)
})

test.each([
  ['db-7.fra:9100', 'instance="db-7.fra:9100"'],
  ['db-7', 'instance=~"db-7([.:].+)?"'],
  ['r2', 'rack="r2"'],
  ['cache-.*', 'instance=~"cache-.*"'],
  ['cache-*', 'instance=~"cache-.*"'],
])('the first guess for %s is %s, which is not called misspelled', (word, expected) => {
  const [first] = matchersForTypedWords(word, vocabulary)
  expect(String(first)).toBe(expected)
  expect(correctMatcher(first!, new Map([['instance', firing]]))).toBeUndefined()
})

test.each([
  ['db-7.fra:9100', [undefined]],
  ['Zeus rack=r1', [undefined, 'rack']],
  ['SQLPROD', [undefined]],
  ['DiskFull', ['alertname']],
  ['down', ['alertname']],
  ['alertname=db-7', ['alertname']],
  ['r1', ['rack']],
])('the labels of %s are %j', (typed, names) => {
  expect(parseTypedStrictly(typed, vocabulary).map(({ matcher }) => matcher?.name)).toEqual(names)
})

test('a host that is known with and without a port is asked about', () => {
  const both = new LabelVocabulary(() => [{ instance: 'db-1' }, { instance: 'db-1:9100' }])
  expect(parseTypedStrictly('db-1', both)).toMatchObject([{ error: 'The label is missing.' }])
  expect(matchersForTypedWords('db-1', both).join(' ')).toBe(
    'instance=~"db-1(:[0-9]+)?" instance="db-1" alertname="db-1"',
  )
})
