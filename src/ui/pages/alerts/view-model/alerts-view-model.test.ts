import { expect, test } from 'vitest'
import type { WireGroup, WireGroups } from '../../../../api/tocsin/schema.ts'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import { Matcher } from '../../../../model/matchers/matcher.ts'
import type { AlertSortOrder } from '../alerts-view.ts'
import { failuresOf } from './deliveries.ts'
import { countStates, filterByState, filterEntries, toEntries, uniqueAlerts } from './entries.ts'
import { groupAndSort } from './grouping.ts'
import { toRows } from './rows.ts'
import { inFreshOrder, keepOrder } from './stable-order.ts'

interface AlertSketch {
  readonly labels?: Readonly<Record<string, string>>
  /** Minutes. */
  readonly age?: number
  readonly silencedBy?: readonly string[]
  readonly inhibitedBy?: readonly string[]
}

function alertOf(
  name: string,
  { labels = {}, age = 0, silencedBy = [], inhibitedBy = [] }: AlertSketch = {},
): WireAlert {
  const at = new Date(Date.UTC(2026, 0, 1, 12) - age * 60_000).toISOString()
  return {
    fingerprint: name,
    labels: { n: name, ...labels },
    annotations: {},
    receivers: [],
    startsAt: at,
    updatedAt: at,
    endsAt: at,
    status: { state: 'active', silencedBy, inhibitedBy, mutedBy: [] },
  }
}

function groupOf(id: string, alerts: readonly string[], more: Partial<WireGroup> = {}): WireGroup {
  return {
    id,
    groupKey: id,
    routeId: '{}',
    receiver: 'team',
    labels: { alertname: id },
    routeLabels: {},
    mutedBy: [],
    nextFlush: '',
    counts: { active: 0, silenced: 0, inhibited: 0 },
    alerts,
    integrations: [],
    ...more,
  }
}

function entriesOf(alerts: readonly WireAlert[], groups: readonly WireGroup[]) {
  const data: WireGroups = { now: '', cursor: '', activeSilences: 0, groups, alerts, restored: [], acknowledged: [] }
  return toEntries(data, new WeakMap())
}

const critical = { severity: 'critical' }
const warning = { severity: 'warning' }

test('counts an alert in each of its states, but only once for several groups', () => {
  const groups = entriesOf(
    [alertOf('1'), alertOf('2', { silencedBy: ['s'], inhibitedBy: ['1'] }), alertOf('3')],
    [groupOf('A', ['1', '2']), groupOf('B', ['2', '3'], { mutedBy: ['night'] })],
  )
  expect(countStates(groups)).toEqual({ active: 1, silenced: 1, inhibited: 1, muted: 2 })
  const shown = filterByState(groups, new Set(['inhibited']))
  expect(shown.map(({ group, entries }) => [group.id, entries.length])).toEqual([
    ['A', 1],
    ['B', 1],
  ])
})

test('filters by matchers and by receiver', () => {
  const groups = entriesOf(
    [alertOf('1', { labels: critical }), alertOf('2', { labels: warning })],
    [groupOf('A', ['1', '2']), groupOf('B', ['1'], { receiver: 'other' })],
  )
  const filtered = filterEntries(groups, {
    matchers: [new Matcher('=', 'severity', 'critical')],
    receiver: 'te.m',
  })
  expect(filtered.map(({ group, entries }) => [group.id, entries.map(({ alert }) => alert.fingerprint)])).toEqual([
    ['A', ['1']],
  ])
})

const alerts = [
  alertOf('old critical', { labels: critical, age: 60 }),
  alertOf('young critical', { labels: critical, age: 1 }),
  alertOf('young warning', { labels: warning, age: 2 }),
  alertOf('old other', { labels: { severity: 'none' }, age: 90 }),
]
const mixed = [
  groupOf('C', ['old other']),
  groupOf('A', ['young warning', 'old critical']),
  groupOf('B', ['young critical']),
]

test.each<[AlertSortOrder, string[]]>([
  ['severity', ['B', 'young critical', 'A', 'old critical', 'young warning', 'C', 'old other']],
  ['newest', ['B', 'young critical', 'A', 'young warning', 'old critical', 'C', 'old other']],
  ['oldest', ['C', 'old other', 'A', 'old critical', 'young warning', 'B', 'young critical']],
  ['name', ['A', 'old critical', 'young warning', 'B', 'young critical', 'C', 'old other']],
])('sorts by %s', (order, expected) => {
  const shown = groupAndSort(entriesOf(alerts, mixed), { groupBy: undefined, order })
  expect(shown.flatMap(({ id, entries }) => [id, ...entries.map(({ alert }) => alert.fingerprint)])).toEqual(expected)
})

test('groups by labels: an alert of several groups is there once, and muted only when all of them are', () => {
  const groups = entriesOf(
    [alertOf('1', { labels: { team: 'a', dc: 'x' } }), alertOf('2', { labels: { team: 'a', dc: 'x' } }), alertOf('3')],
    [groupOf('A', ['1', '2', '3'], { mutedBy: ['night'] }), groupOf('B', ['1'], { receiver: 'other' })],
  )
  const shown = groupAndSort(groups, { groupBy: ['team'], order: 'severity' })
  expect(
    shown.map(({ title, entries, sources }) => [
      title.team,
      entries.map(({ alert, states }) => `${alert.fingerprint} ${states}`).sort(),
      [...new Set(sources.map(({ group }) => group.receiver))].sort(),
    ]),
  ).toEqual([
    ['a', ['1 active', '2 muted'], ['other', 'team']],
    ['', ['3 muted'], ['team']],
  ])
  expect(groupAndSort(groups, { groupBy: [], order: 'severity' })).toHaveLength(1)
})

test('a step has only the alerts of a group that have reached it', () => {
  const groups = entriesOf(
    [alertOf('1'), alertOf('2')],
    [groupOf('A', ['1', '2'], { furtherReceivers: { 2: ['lead'] } })],
  )
  expect(uniqueAlerts(filterEntries(groups, { matchers: [], receiver: 'lead' }))).toMatchObject([{ fingerprint: '2' }])
})

function arranged(...names: readonly string[]) {
  const all = names.map((name) => alertOf(name))
  return groupAndSort(
    entriesOf(all, [
      groupOf(
        'A',
        names.filter((n) => n < 'm'),
      ),
      groupOf(
        'B',
        names.filter((n) => n >= 'm'),
      ),
    ]),
    {
      groupBy: undefined,
      order: 'name',
    },
  ).filter(({ entries }) => entries.length > 0)
}

test('keeps the order: new alerts wait, and removed ones stay', () => {
  const order = keepOrder(arranged('b', 'c', 'x'), arranged('a', 'b', 'x', 'y'))
  expect(
    order.groups.map(({ entries }) =>
      entries.map(({ entry, isRemoved }) => entry.alert.fingerprint + (isRemoved ? ' removed' : '')),
    ),
  ).toEqual([['b', 'c removed'], ['x']])
  expect(order.added.map(({ alert }) => alert.fingerprint)).toEqual(['a', 'y'])
  expect(order.removed).toBe(1)
})

test('a new group, and a removed one', () => {
  const order = keepOrder(arranged('b'), arranged('x'))
  expect(order.groups.map(({ group, entries }) => [group.id, entries.map(({ isRemoved }) => isRemoved)])).toEqual([
    ['A', [true]],
  ])
  expect([order.added.length, order.removed]).toEqual([1, 1])
})

test('cuts off a long group, but not before an alert with open details', () => {
  const names = Array.from({ length: 40 }, (_, index) => `a${String(index).padStart(2, '0')}`)
  const order = inFreshOrder(arranged(...names))
  const countRows = (groups: string[], alerts: string[]) => {
    const rows = toRows(order, { groups: new Set(groups), alerts: new Set(alerts) })
    const last = rows.at(-1)
    return [rows.filter(({ kind }) => kind === 'alert').length, last?.kind === 'more' ? last.hidden : 0]
  }
  expect(countRows([], [])).toEqual([25, 15])
  expect(countRows([], ['a30'])).toEqual([31, 9])
  expect(countRows(['A'], [])).toEqual([40, 0])
})

test.each<AlertSortOrder>(['severity', 'newest'])('by %s, no cut hides all unanswered alerts', (order) => {
  const alerts = Array.from({ length: 20 }, (_, age) =>
    alertOf(`${age}`, { age, labels: age < 7 ? critical : warning }),
  )
  const names = alerts.map(({ fingerprint }) => fingerprint)
  const groups = [groupOf('A', names), groupOf('B', ['0'])]
  const data = { now: '', cursor: '', activeSilences: 0, groups, alerts, restored: [], acknowledged: names.slice(0, 7) }
  const arranged = groupAndSort(toEntries(data, new WeakMap()), { groupBy: undefined, order })
  const rows = toRows(inFreshOrder(arranged), { groups: new Set(), alerts: new Set() })
  const shown = rows.flatMap((row) => (row.kind === 'alert' ? row.line.entry.alert.fingerprint : []))
  expect(shown).toContain('7')
  expect(shown).toHaveLength(9)
})

const attempt = (result: 'sent' | 'failed', index = 0) => ({
  name: 'slack',
  index,
  last: { result, at: '', error: 'no' },
})

test.each<[string, Partial<WireGroup>, readonly string[]]>([
  ['it was sent', { integrations: [attempt('sent')] }, []],
  ['two integrations fail', { integrations: [attempt('failed'), attempt('failed', 1)] }, ['team']],
  ['the member of a rota fails', { integrations: [attempt('failed')], onCall: 'night' }, ['night']],
  ['it is muted', { integrations: [attempt('failed')], mutedBy: ['weekend'] }, []],
])('the failing receivers of a group if %s', (_, group, expected) => {
  const [shown] = groupAndSort(entriesOf([alertOf('1')], [groupOf('A', ['1'], group)]), {
    groupBy: undefined,
    order: 'severity',
  })
  expect(failuresOf(shown!).map(({ receiver }) => receiver)).toEqual(expected)
})

const toPager = groupOf('P', ['1'], { labels: { alertname: 'A' }, receiver: 'pager' })
const toChat = { ...toPager, id: 'C', receiver: 'chat' }
const cardsOf = (...groups: readonly WireGroup[]) =>
  groupAndSort(entriesOf([alertOf('1'), alertOf('2')], groups), { groupBy: undefined, order: 'name' })

test.each<[string, Partial<WireGroup>, string[]]>([
  ['nothing else', {}, ['chat pager']],
  ['their alerts', { alerts: ['1', '2'] }, ['chat', 'pager']],
  ['their labels', { labels: {} }, ['chat', 'pager']],
  ['being muted', { mutedBy: ['night'] }, ['chat', 'pager']],
  [
    'alerts that were not sent',
    { window: { more: 1, severities: { critical: 0, warning: 0, info: 0, other: 2 } } },
    ['chat', 'pager'],
  ],
])('groups that differ in their receivers and in %s', (_, difference, expected) => {
  expect(
    cardsOf(toPager, { ...toChat, ...difference }).map(({ routed }) =>
      [...new Set(routed.map(({ receiver }) => receiver))].join(' '),
    ),
  ).toEqual(expected)
})

test('an alert is not marked as removed because its group merges with another one', () => {
  const { groups } = keepOrder(cardsOf(toPager, { ...toChat, alerts: ['1', '2'] }), cardsOf(toPager, toChat))
  expect(groups.map(({ group, entries }) => [group.id, entries.map(({ isRemoved }) => isRemoved)])).toEqual([
    ['C', [false, true]],
    ['P', [false]],
  ])
})

test('a group whose alerts have gone counts none, and an alert in two groups is removed once', () => {
  const { groups, removed } = keepOrder(cardsOf(toPager, { ...toChat, alerts: ['1', '2'] }), [])
  expect(groups.map(({ group }) => group.counts.other)).toEqual([0, 0])
  expect(removed).toBe(2)
})

test.each([
  { sent: 10, more: 990, isExpanded: false, hidden: 990, available: 990 },
  { sent: 10, more: 5990, isExpanded: false, hidden: 5990, available: 1990 },
  { sent: 2000, more: 4000, isExpanded: true, hidden: 4000, available: 0 },
  { sent: 3000, more: 0, isExpanded: false, hidden: 2975, available: 2975 },
])('with $sent alerts sent and $more not, $available more can be shown', ({ sent, more, isExpanded, ...expected }) => {
  const names = Array.from({ length: sent }, (_, index) => `${index}`)
  const window = { more, severities: { critical: 0, warning: 0, info: 0, other: sent + more } }
  const entries = entriesOf(
    names.map((name) => alertOf(name)),
    [groupOf('A', names, { window })],
  )
  const order = inFreshOrder(groupAndSort(entries, { groupBy: undefined, order: 'name' }))
  expect(toRows(order, { groups: new Set(isExpanded ? ['A'] : []), alerts: new Set() }).at(-1)).toMatchObject(expected)
})
