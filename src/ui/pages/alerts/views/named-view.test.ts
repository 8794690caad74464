import { expect, test } from 'vitest'
import { parseUrlSearch } from '../../../url-search.ts'
import { readAlertsView, writeAlertsView } from '../alerts-view.ts'
import { findCurrentView, toAlertsView, toNamedView } from './named-view.ts'

test.each([
  ['', {}],
  ['?filter={a="b",c=~"d"}', { matchers: ['a="b"', 'c=~"d"'] }],
  [
    '?receiver=x&silenced=true&order=newest',
    { receiver: 'x', states: ['active', 'silenced'], order: 'newest', groupBy: undefined },
  ],
  // As in a views file, a view without `groupBy` has the groups of the routes.
  ['?byRoute=true', { groupBy: undefined }],
  ['?search=disk full', { search: 'disk full' }],
  ['?active=false', { states: [] }],
  ['?group=a,b&customGrouping=true', { groupBy: ['a', 'b'] }],
  ['?columns=a,b&hidden=c&compact=true', { columns: ['a', 'b'], hidden: ['c'], density: 'compact' }],
  ['?group=&customGrouping=true', { groupBy: [] }],
])('%s', (search, expected) => {
  const view = readAlertsView(parseUrlSearch(search))
  const named = toNamedView('Mine', view)
  expect(named).toEqual({ name: 'Mine', matchers: [], groupBy: ['alertname'], ...expected })
  expect(writeAlertsView(toAlertsView(named))).toEqual(writeAlertsView(view))
  expect(findCurrentView([{ name: 'Other', matchers: ['x="y"'] }, named], { ...view, open: ['1'] })).toBe(named)
})
