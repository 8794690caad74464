import { expect, test } from 'vitest'
import { historyKinds } from '../../../../features/history/schema.ts'
import { parseUrlSearch } from '../../../url-search.ts'
import {
  type HistoryView,
  historyParameters,
  readHistoryView,
  relaxationsOf,
  writeHistoryView,
} from './history-view.ts'

const now = Date.parse('2026-11-21T14:00:00Z')

// The parameters in the URL of the page, and those of the request that the page sends.
test.each<[string, string]>([
  ['', ''],
  ['?filter={a="b",c!="d e"}', 'filter=a="b"&filter=c!="d e"'],
  ['?search=disk+full&receiver=team.db', 'text=disk full&receiver=team.db'],
  [
    '?show=failures',
    'kind=attempt unanswered&kind=attempt failed&kind=notification failed&kind=config refused&kind=history incomplete&kind=alerts refused',
  ],
  ['?fingerprint=6bc9f93b02613edd', 'fingerprint=6bc9f93b02613edd'],
  ['?group_key={}:{a="b"}', 'group_key={}:{a="b"}'],
  ['?range=hour', 'from=2026-11-21T13:00:00.000Z'],
  ['?range=week', 'from=2026-11-14T14:00:00.000Z'],
  ['?from=2026-11-01T00:00:00Z&to=2026-11-02T00:00:00Z', 'from=2026-11-01T00:00:00Z&to=2026-11-02T00:00:59.999Z'],
  ['?to=2026-11-02T00:00:00Z', 'to=2026-11-02T00:00:59.999Z'],
  // The page shows an erroneous matcher, but cannot search for it.
  ['?filter=a=b=&filter=c="d"', 'filter=a="b="&filter=c="d"'],
  ['?filter={a', ''],
  ['?show=nonsense&range=exact&from=yesterday', ''],
])('%s', (url, request) => {
  const view = { ...readHistoryView(parseUrlSearch(url)), hasUnchanged: true }
  expect(decodeURIComponent(historyParameters(view, now).toString().replaceAll('+', ' '))).toBe(request)
  expect(readHistoryView(writeHistoryView(view))).toEqual(view)
})

test('groups, and flushes at which nothing had changed, are left out until someone asks for them', () => {
  const kindsOf = (url: string) => historyParameters(readHistoryView(parseUrlSearch(url)), now).getAll('kind')
  const unchanged = 'notification unnecessary'
  expect([...kindsOf(''), unchanged, 'group opened', 'group closed'].sort()).toEqual(historyKinds.toSorted())
  expect(kindsOf('?unchanged=true')).toEqual([])
  expect(kindsOf('?show=notifications')).not.toContain(unchanged)
  expect(kindsOf('?show=notifications&unchanged=true')).toContain(unchanged)
})

test.each([
  ['', 'true'],
  ['?show=notifications', 'true'],
  ['?show=failures', null],
])('the view "%s" asks why alerts were never sent: %s', (url, unsent) => {
  expect(historyParameters(readHistoryView(parseUrlSearch(url)), now).get('unsent')).toBe(unsent)
})

test('defaults are not written', () => {
  expect(writeHistoryView(readHistoryView({}))).toEqual({})
})

test('each condition can be removed', () => {
  const url =
    '?filter={a="b",c="d"}&search=disk&fingerprint=1&group_key=2&receiver=db&show=alerts&from=2026-11-01T00:00:00Z'
  let view: HistoryView = readHistoryView(parseUrlSearch(url))
  expect(relaxationsOf(view).map(({ text }) => text)).toEqual([
    'Search without a="b"',
    'Search without c="d"',
    'Search without “disk”',
    'Search all alerts',
    'Search all groups',
    'Search all receivers',
    'Search everything, not only alerts',
    'Search all time',
  ])
  while (relaxationsOf(view).length > 0) view = { ...view, ...relaxationsOf(view)[0]?.change }
  expect(view).toEqual({ ...readHistoryView({}), hasUnchanged: true })
})

test('from 09:51 to 09:51 is that minute', () => {
  const parameters = historyParameters(
    readHistoryView({ from: ['2026-11-21T09:51:00Z'], to: ['2026-11-21T09:51:00Z'] }),
    0,
  )
  expect([parameters.get('from'), parameters.get('to')]).toEqual(['2026-11-21T09:51:00Z', '2026-11-21T09:51:59.999Z'])
})
