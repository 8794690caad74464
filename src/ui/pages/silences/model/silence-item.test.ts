import { describe, expect, test } from 'vitest'
import type { WireSilence } from '../../../../api/v2/schema.ts'
import { alertsOf, findSilences, nextStateChange, type SilenceQuery, stateAt, toSilenceItem } from './silence-item.ts'
import { searchTerms } from './silence-search.ts'

const now = Date.parse('2026-11-21T12:00:00Z')

function silence(id: string, fields: Partial<WireSilence> = {}): WireSilence {
  return {
    id,
    status: { state: 'active' },
    updatedAt: '2026-11-21T11:00:00.000Z',
    startsAt: '2026-11-21T11:00:00.000Z',
    endsAt: '2026-11-21T13:00:00.000Z',
    createdBy: 'ann',
    comment: 'new disks',
    matchers: [{ name: 'team', value: 'data base', isRegex: false, isEqual: true }],
    ...fields,
  }
}

const all = [
  silence('a'),
  silence('b', { endsAt: '2026-11-21T12:30:00.000Z', createdBy: 'bob', updatedAt: '2026-11-21T11:30:00.000Z' }),
  silence('c', { startsAt: '2026-11-21T12:10:00.000Z', comment: 'Kernel' }),
  silence('d', { endsAt: '2026-11-21T12:00:00.000Z', annotations: { ticket: 'OPS-1' } }),
].map(toSilenceItem)

const query: SilenceQuery = {
  search: '',
  creator: '',
  state: 'active',
  order: 'ending',
  now,
  alerts: [{ labels: {}, status: { silencedBy: ['a'] } }] as never, // the function reads no other fields
}

describe('findSilences', () => {
  test.each<[string, Partial<SilenceQuery>, readonly string[]]>([
    ['active ones, and then planned ones', {}, ['b', 'a', 'c']],
    ['expired, from the instant of the end on', { state: 'expired' }, ['d']],
    ['newest change first', { order: 'newest' }, ['b', 'a', 'c']],
    ['most alerts first', { order: 'mutes' }, ['a', 'b', 'c']],
    ['by creator', { creator: 'bob' }, ['b']],
    ['a matcher with a space in its value', { search: 'team="data base"' }, ['b', 'a', 'c']],
    ['a word of the comment, in any case', { search: 'KERNEL' }, ['c']],
    ['an annotation', { search: 'ops-1', state: 'expired' }, ['d']],
    ['requires all terms', { search: 'disks nowhere' }, []],
  ])('%s', (_name, change, ids) => {
    expect(findSilences(all, { ...query, ...change }).items.map((item) => item.silence.id)).toEqual(ids)
  })

  test('counts the matching silences of each state', () => {
    expect(findSilences(all, query).counts).toEqual({ active: 3, expired: 1 })
    expect(findSilences(all, { ...query, creator: 'bob' }).counts).toEqual({ active: 1, expired: 0 })
  })
})

test.each([
  ['Dan Lee', ['long']],
  ['lee dan', ['long']],
  ['Dan L', ['long']],
  ['dan', ['short']],
])('with the creators dan and Dan Lee, %s finds %j', (search, ids) => {
  const items = [silence('short', { createdBy: 'dan' }), silence('long', { createdBy: 'Dan Lee' })].map(toSilenceItem)
  expect(findSilences(items, { ...query, search }).items.map((item) => item.silence.id)).toEqual(ids)
})

test.each([
  ['team==db', ['with']],
  ["team='db'", ['with']],
  ['team=!db', ['without']],
])('%s finds %j', (search, ids) => {
  const items = [true, false].map((isEqual) =>
    toSilenceItem(
      silence(isEqual ? 'with' : 'without', { matchers: [{ name: 'team', value: 'db', isRegex: false, isEqual }] }),
    ),
  )
  expect(findSilences(items, { ...query, search }).items.map((item) => item.silence.id)).toEqual(ids)
})

test('search terms', () => {
  expect(searchTerms(' a="b c"  Disk ')).toEqual(['a="b c"', 'Disk'])
})

test.each<[Partial<SilenceQuery>, readonly string[]]>([
  [{}, ['ann 2', 'bob 1']],
  [{ creator: 'bob' }, ['ann 2', 'bob 1']],
  [{ state: 'expired' }, ['ann 1']],
  [{ search: 'kernel' }, ['ann 1']],
])('with %o, a creator has the number of silences that choosing them lists', (change, expected) => {
  const { creators } = findSilences(all, { ...query, ...change })
  expect(creators.map(({ name, count }) => `${name} ${count}`)).toEqual(expected)
})

test('a silence for some receivers has the alerts that it matches', () => {
  const receiverMatchers = [[{ name: 'name', value: 'chat', isRegex: false, isEqual: true }]]
  const item = toSilenceItem(silence('a', { receiverMatchers }))
  const alerts = ['data base', 'web'].map((team) => ({ labels: { team }, status: { silencedBy: [] } })) as never
  expect(alertsOf(item, 'active', alerts)).toHaveLength(1)
  expect(alertsOf(item, 'expired', alerts)).toHaveLength(0)
})

test('the next change of state', () => {
  expect(nextStateChange(all, now)).toBe(Date.parse('2026-11-21T12:10:00Z'))
  expect(nextStateChange(all, Date.parse('2026-11-22T00:00:00Z'))).toBeUndefined()
  expect(stateAt({ startsAt: 1, endsAt: 2 }, 0)).toBe('pending')
})

test.each([
  ['db-1.example.org', ['list', 'pattern']],
  ['instance=db-1.example.org', ['list', 'pattern']],
  ['{instance="db-2.example.org"}', ['list', 'pattern']],
  ['db-9', ['pattern']],
  ['web-4.example.org', ['group']],
  ['job=db-9', []],
])('the search for %s finds the silences that cover it', (search, ids) => {
  const patterns = {
    list: 'db-1\\.example\\.org|db-2\\.example\\.org',
    pattern: 'db-.*',
    group: 'web-(2|4)\\.example\\.org:.*',
    any: '.+',
  }
  const items = Object.entries(patterns).map(([id, value]) =>
    toSilenceItem(
      silence(id, { matchers: [{ name: id === 'any' ? 'team' : 'instance', value, isRegex: true, isEqual: true }] }),
    ),
  )
  expect(findSilences(items, { ...query, search }).items.map((item) => item.silence.id)).toEqual(ids)
})

describe('a search for a value', () => {
  const on = (name: string, type: string, value: string) => ({
    name,
    value,
    isRegex: type.endsWith('~'),
    isEqual: type.startsWith('='),
  })
  const items = Object.entries<Partial<WireSilence>>({
    plain: { matchers: [on('instance', '=', 'db-4')] },
    port: { matchers: [on('instance', '=', 'DB-4.example.org:9100')] },
    url: { matchers: [on('target', '=', 'https://db-4.example.org/health')] },
    list: { matchers: [on('instance', '=~', '(db-3|db-4)(\\.example\\.org)?(:[0-9]+)?')] },
    written: { matchers: [on('instance', '=~', 'db-(2|4)\\..*')] },
    longer: { matchers: [on('instance', '=', 'db-40:9100')] },
    mention: { comment: 'moving data off db-4', createdBy: 'joanna' },
    negative: { matchers: [on('env', '=', 'test'), on('instance', '!=', 'db-4')] },
    excepted: { matchers: [on('host', '=~', 'app-.*'), on('host', '!~', 'app-1|app-2')] },
    '51c0ffdb-6a11': { matchers: [on('instance', '=', 'web-35')], comment: 'data is moving' },
  }).map(([id, fields]) => toSilenceItem(silence(id, fields)))
  const host = ['plain', 'port', 'url', 'list', 'written']

  test.each<[string, readonly string[], number]>([
    ['db-4', host, 2],
    ['"db-4"', host, 2],
    ['db-4.example.org', host, 0],
    ['instance=db-4', ['plain', 'port', 'list', 'written'], 1],
    ['db-40', ['longer'], 0],
    ['db-4 joanna', [], 1],
    ['b-4', [...host, 'longer', 'mention'], 0],
    ['db-6', [], 0],
    ['51c0', ['51c0ffdb-6a11'], 0],
    ['instance!="db-4"', ['negative'], 0],
    ['instance!=db-4', ['negative'], 0],
    ['instance="db-4', ['plain', 'port', 'list', 'written'], 1],
    ['ance="db-40', ['longer'], 0],
    ['db-(2|4)\\..*', ['written'], 0],
    ['app-1', [], 0],
    ['app-3', ['excepted'], 0],
    ['"moving data"', ['mention'], 0],
    ['“moving data”', ['mention'], 0],
    ['moving data', ['mention', '51c0ffdb-6a11'], 0],
  ])('%s', (search, ids, partialCount) => {
    const found = findSilences(items, { ...query, search })
    expect(found.items.map((item) => item.silence.id)).toEqual(ids)
    expect(found.partialCount).toBe(partialCount)
    expect(findSilences(items, { ...query, search, hasPartial: true }).items).toHaveLength(ids.length + partialCount)
  })

  test.each([
    ['ann.lee', ['mail']],
    ['ann.lee@example.org', ['mail']],
    ['ann', ['short', 'owned']],
    ['ann.kim', ['dotted']],
  ])('%s is not read as a host with a domain', (search, ids) => {
    const items = Object.entries<Partial<WireSilence>>({
      short: { createdBy: 'Ann' },
      mail: { createdBy: 'ann.lee@example.org' },
      dotted: { createdBy: 'ann.kim' },
      owned: { createdBy: 'bob', matchers: [on('owner', '=', 'ann')] },
    }).map(([id, fields]) => toSilenceItem(silence(id, fields)))
    expect(findSilences(items, { ...query, search }).items.map((item) => item.silence.id)).toEqual(ids)
  })

  test('a pasted word of any length finds nothing', () => {
    const alerts = [{ labels: { instance: 'web-3:9100' }, status: { silencedBy: [] } }] as never // no other field is read
    expect(findSilences(items, { ...query, search: 'x'.repeat(100_000), alerts }).items).toEqual([])
  })

  test('the host of an alert is whole even if it has no silence', () => {
    const alerts = [{ labels: { instance: 'web-3:9100' }, status: { silencedBy: [] } }] as never // no other field is read
    expect(findSilences(items, { ...query, search: 'web-3', alerts })).toMatchObject({ items: [], partialCount: 1 })
  })
})
