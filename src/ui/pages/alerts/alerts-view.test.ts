import { expect, test } from 'vitest'
import { parseUrlSearch } from '../../url-search.ts'
import { readAlertsView, writeAlertsView } from './alerts-view.ts'

const bare = {
  chips: [],
  search: '',
  receiver: '',
  states: ['active'],
  groupBy: ['alertname'],
  order: 'severity',
  open: [],
  columns: [],
  hidden: [],
  isCompact: false,
}

function viewOf(text: string) {
  const view = readAlertsView(parseUrlSearch(text))
  return { ...view, states: [...view.states], chips: view.chips.map((chip) => chip.text) }
}

test.each([
  ['', {}],
  // Parameters that Alertmanager's page also has.
  ['?silenced=false&inhibited=false&muted=false&active=true', {}],
  ['?silenced=true&inhibited=TRUE&active=false', { states: ['silenced', 'inhibited'] }],
  ['?filter={a="b",c=~"d"}', { chips: ['a="b"', 'c=~"d"'] }],
  ['?filter=%7Ba%3D%22b%22%7D&receiver=team%5C.a', { chips: ['a="b"'], receiver: 'team\\.a', groupBy: undefined }],
  ['?group=cluster,team&customGrouping=true', { groupBy: ['cluster', 'team'] }],
  ['?group=&customGrouping=true', { groupBy: [] }],
  // Parameters and values that Alertmanager's page does not have, or that are invalid.
  ['?order=oldest&open=1,2', { order: 'oldest', open: ['1', '2'] }],
  ['?order=nonsense&other=1', {}],
  ['?filter={a="b"}&filter={c', { chips: ['a="b"', '{c'] }],
  ['?filter=a=b&filter=a=b', { chips: ['a="b"', 'a="b"'] }],
])('%s', (text, expected) => {
  expect(viewOf(text)).toEqual({ ...bare, ...expected })
})

test.each([
  '',
  '?filter={a="b",c!~"d|e"}&receiver=x&silenced=true&active=false&group=a,b&customGrouping=true&order=name&open=1',
  '?columns=a,b&hidden=c&compact=true',
  '?search=a b&byRoute=true',
  '?receiver=x&group=alertname&customGrouping=true',
  '?filter={a="b"}&filter={c',
])('is written as it was read: %s', (text) => {
  const view = readAlertsView(parseUrlSearch(text))
  expect(Object.entries(writeAlertsView(view)).sort()).toEqual(Object.entries(parseUrlSearch(text)).sort())
})
