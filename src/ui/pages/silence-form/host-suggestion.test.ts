import { expect, test } from 'vitest'
import { readTypedMatchers } from '../../../model/matchers/typed-matchers.ts'
import { LabelVocabulary } from '../../filter/vocabulary.ts'
import { matcherInWords } from '../../silences/host-words.ts'
import { suggestHosts } from './host-suggestion.ts'

const instances = ['db-1.fra:9100', 'db-2', 'db-2:9100', 'ping-1', 'https://a.example/', 'a, b', 'up or down']
const vocabulary = new LabelVocabulary(() => instances.map((instance) => ({ instance, team: 'db', node: 'n-1' })))

test.each([
  ['instance=db-7', 'instance: db-7 (any domain or port)'],
  ['instance=db-7, db-8', 'instance: db-7, db-8 (any domain or port)'],
  ['instance=~db-7|db-8', 'instance: db-7, db-8 (any domain or port)'],
  ['instance=~db-7.fra', 'instance: db-7.fra (any port, domain optional)'],
  ['instance=db-7:9100', 'instance: db-7 (any port)'],
  ['instance=db-1', 'instance: db-1.fra (any port, domain optional)'],
  ['instance=db-2', 'instance: db-2 (any port)'],
  ['instance=10.0.1.5', 'instance: 10.0.1.5 (any port)'],
  ['instance=~db-8|db-7([.:].+)?', 'instance: db-7, db-8 (any domain or port)'],
  ['team=db, web', 'team="db" or "web"'],
  ['team=db or web', 'team="db" or "web"'],
  ['team=db 或 web', 'team="db" or "web"'],
  ['team=db, shop OR web', 'team="db" or "shop" or "web"'],
  ['instance=db-7 or db-8', 'instance: db-7, db-8 (any domain or port)'],
  ['instance=up or down', undefined],
  ['team=or', undefined],
  ['team=major order', undefined],
  ['instance=db-1.fra:9100', undefined],
  ['instance=ping-1', undefined],
  ['instance=a, b', undefined],
  ['instance=https://b.example/', undefined],
  ['instance=~db-.*', undefined],
  ['instance=~db-7([.:].+)?', undefined],
  ['instance!=db-7', undefined],
  ['instance=""', undefined],
  ['node=n-2', undefined],
  ['team=web', undefined],
])('for %s, the form suggests %s', (typed, words) => {
  const [matcher] = readTypedMatchers(typed)
  const suggestion = suggestHosts(matcher!, vocabulary.counts(matcher!.name))
  expect(suggestion && matcherInWords(suggestion)).toBe(words)
})
