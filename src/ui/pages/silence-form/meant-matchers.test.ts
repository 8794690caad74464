import { expect, test } from 'vitest'
import { readTypedMatchers } from '../../../model/matchers/typed-matchers.ts'
import { LabelVocabulary } from '../../filter/vocabulary.ts'
import { findCorrections, findHostSuggestions } from './meant-matchers.ts'

const vocabulary = new LabelVocabulary(() => [
  { instance: 'db-1:9100', job: 'node', namespace: 'payments', severity: 'warning' },
  { instance: 'db-2:9100', job: 'node', namespace: 'payments', severity: 'critical' },
  { instance: 'db-1:9308', job: 'kafka', namespace: 'search', severity: 'info' },
  { alertname: 'KubeletDown', cluster: 'prod-eu', zone: 'west' },
])

function offersFor(text: string, isChosen = false) {
  const matchers = readTypedMatchers(text)
  const guesses = [findCorrections(matchers, vocabulary), findHostSuggestions(matchers, vocabulary, isChosen)]
  return guesses.flatMap((each) => [...each.values()].map(String))
}

test.each([
  ['instance!=db-2', 'instance!="db-2:9100"', 'instance!~"db-2(:[0-9]+)?"'],
  ['instance!~db-1|db-2', 'instance!~"db-1:9100|db-1:9308|db-2:9100"', 'instance!~"(db-1|db-2)(:[0-9]+)?"'],
  ['instance!=db-*', 'instance!~"db-.*"'],
  ['severity!=critical or warning', 'severity!~"critical|warning"'],
  ['severity!=critical, warning', 'severity!~"critical|warning"'],
  ['severity!=critical|warning', 'severity!~"critical|warning"'],
  ['severity!=critcal', 'severity!="critical"'],
  ['severity!=Critical', 'severity!="critical"'],
  ['severity!=criticall', 'severity!="critical"'],
  ['severity!=cirtical', 'severity!="critical"'],
  ['alertname!~KubeAPIDown|KubletDown', 'alertname!~"KubeAPIDown|KubeletDown"'],
  ['cluster!=prod', 'cluster!~"prod.*"'],
  ['cluster=prod-us', 'cluster="prod-eu"'],
  ['clustr!=prod-us', 'cluster!="prod-us"'],
  ['sevrity!=critical', 'severity!="critical"'],
  ['level!=critical', 'severity!="critical"'],
  ['jbo!=""', 'job!=""'],
  ['namespace=kafka', 'job="kafka"'],
])('for %s, the form offers %s, and then nothing more', (typed, ...offers) => {
  expect(offersFor(typed)).toEqual(offers)
  expect(offersFor(offers.at(-1) ?? '')).toEqual([])
})

test.each([
  'severity!=critical',
  'severity!~critical|warning',
  'instance!=db-2:9100',
  'instance!~db-2.*',
  'job!=""',
  'job!~.+',
  'namespace!=monitoring',
  'namespace!=kafka',
  'alertname!=KubeAPIDown',
  'alertname!~KubeAPIDown|Watchdog',
  'cluster!=prod-us',
  'cluster!=prod-eu2',
  'zone!=test',
  'severity!=critikal',
])('for %s, the form offers nothing', (typed) => {
  expect(offersFor(typed)).toEqual([])
})

test('a port that is excluded from chosen alerts is meant exactly', () => {
  expect(offersFor('instance!=db-1:9100')).toEqual(['instance!~"db-1(:[0-9]+)?"'])
  expect(offersFor('instance!=db-1:9100', true)).toEqual([])
})
