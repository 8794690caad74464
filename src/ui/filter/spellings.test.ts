// Each way to write a filter lists the same alerts as the API, and no slip in an operator leads to its opposite.

import { expect, test } from 'vitest'
import { randomNumbers } from '../../../test/support/random.ts'
import { pick } from '../../../test/support/random-labels.ts'
import { openVirtualTestbed } from '../../../test/support/timeline/timeline-virtual.ts'
import type { WireAlert } from '../../api/v2/schema.ts'
import { quoteMeta } from '../../formats/go/text/quote-meta.ts'
import { Matcher } from '../../model/matchers/matcher.ts'
import { queryEscape } from '../../platform/template/functions/escaping.ts'
import { readAlertsView, writeAlertsView } from '../pages/alerts/alerts-view.ts'
import { findCorrections, findHostSuggestions } from '../pages/silence-form/meant-matchers.ts'
import { formatUrlSearch, parseUrlSearch } from '../url-search.ts'
import { type Chip, chipOf, matchersOf, parseChips, parseTypedStrictly, parseWithSearch } from './chip.ts'
import { suggest } from './completion.ts'
import { matchesAll } from './labels.ts'
import { LabelVocabulary } from './vocabulary.ts'

const names = ['severity', 'team', 'k8s.pod', '5xx', '__name__', 'a b']
const values = [
  'db',
  'web-1:9100',
  'a b',
  '1.0+build',
  'x,y=z',
  '~ann',
  '!x',
  "it's",
  '"q"',
  'c:\\t',
  '50%',
  '{}',
  '磁盘',
]
const random = randomNumbers(1)
const alerts = Array.from({ length: 150 }, (_, n) => ({
  alertname: `A${n}`,
  ...Object.fromEntries(names.filter(() => random(4) > 0).map((name) => [name, pick(values, random)])),
}))

function drawMatcher() {
  const type = pick(['=', '!=', '=~', '!~'] as const, random)
  const value = pick(values, random)
  const pattern = pick([`${quoteMeta(value)}|db`, `${quoteMeta(value.slice(0, 1))}.+`], random)
  return new Matcher(type, pick(names, random), type.endsWith('~') ? pattern : value)
}

const fromLink = (search: string) => readAlertsView(parseUrlSearch(search)).chips

test('typed, through urlquery, and in the links of Alertmanager and of the page', async () => {
  await using server = await openVirtualTestbed({ config: 'route: { receiver: a }\nreceivers: [{ name: a }]' })
  await server.call({ method: 'POST', path: '/api/v2/alerts', body: alerts.map((labels) => ({ labels })) })
  const vocabulary = new LabelVocabulary(() => alerts)
  let listed = 0
  for (let run = 0; run < 200; run++) {
    const matchers = Array.from({ length: 1 + random(3) }, drawMatcher)
    const query = new URLSearchParams(matchers.map((each) => ['filter', String(each)]))
    const { body } = await server.call({ method: 'GET', path: `/api/v2/alerts?${query}` })
    const expected = (JSON.parse(body) as WireAlert[]).map(({ labels }) => labels.alertname).sort()
    listed += expected.length
    const loosely = matchers.map((each) => {
      const { name, type, value } = each
      if (!/^[a-z_.][\w.]*$/.test(name) || value.includes("'")) return String(each)
      return /^\w[\w:.+|\\-]*$/.test(value) ? name + type + value : `${name}${type}'${value}'`
    })
    const braces = `{${matchers.join(', ')}}`
    const ways: Record<string, readonly Chip[]> = {
      typed: parseWithSearch(loosely.join(' '), vocabulary).chips,
      'typed into a form': parseTypedStrictly(loosely.join(', '), vocabulary),
      urlquery: fromLink(`?filter=${queryEscape(braces)}`),
      'urlquery, without quotes': fromLink(`?filter=${queryEscape(loosely.join(', '))}`),
      Alertmanager: fromLink(`?filter=${encodeURIComponent(braces)}`),
      page: fromLink(formatUrlSearch(writeAlertsView({ ...readAlertsView({}), chips: matchers.map(chipOf) }))),
    }
    for (const [way, chips] of Object.entries(ways)) {
      const found = alerts.filter((labels) => matchesAll(matchersOf(chips), labels)).map(({ alertname }) => alertname)
      expect([matchersOf(chips).length, found.sort()], `${way}: ${braces}`).toEqual([matchers.length, expected])
    }
  }
  expect(listed).toBeGreaterThan(1000)
})

const known = new LabelVocabulary(() => [
  {
    alertname: 'DiskFull',
    severity: 'critical',
    instance: 'web-1:9100',
    namespace: 'payments',
    team: 'search and rescue',
  },
  { alertname: 'Lag', severity: 'warning', instance: 'db-1:9100', namespace: 'shop', team: 'db' },
])

/** All that the filter bar and the form make of a text, or offer for it. */
function readingsOf(text: string) {
  const chips = [...parseWithSearch(text, known).chips, ...parseTypedStrictly(text, known), ...parseChips(text)]
  const matchers = matchersOf(chips)
  const completions = suggest(text, known).flatMap((each) => (each.isComplete ? parseChips(each.text) : []))
  return [
    ...chips.flatMap((chip) => chip.matcher ?? chip.meant ?? []),
    ...findCorrections(matchers, known).values(),
    ...findHostSuggestions(matchers, known, false).values(),
    ...matchersOf(completions),
  ]
}

const signs = ['=', '!', '~', ' ']
const operators = [1, 2, 3, 4].flatMap((length) =>
  Array.from({ length: 4 ** length }, (_, n) => Array.from({ length }, (_, i) => signs[(n >> (2 * i)) & 3]).join('')),
)

test.each([
  ['severity', 'critical', 'critical'],
  ['severity', '"critical"', 'critical'],
  ['severity', 'critcal', 'critical'],
  ['instance', 'web.*', 'web-1:9100'],
  ['instance', 'web-1', 'web-1:9100'],
])('no slip of the operator between %s and %s gains or loses a negation', (name, typed, value) => {
  for (const operator of [...operators.filter((each) => /=/.test(each)), '<>']) {
    const readings = readingsOf(name + operator + typed).filter((each) => each.name === name)
    const wrong = readings.filter(({ type }) => type.startsWith('!') !== /!|<>/.test(operator))
    expect(wrong.map(String), `${name}${operator}${typed}, which is about ${value}`).toEqual([])
  }
})

test.each(['"!critical"', '"! critcal"', 'not critical', 'noncritical', '-critical', '"warning|!critical"'])(
  'severity=%s is not corrected to critical',
  (value) => {
    const matching = readingsOf(`severity=${value}`).filter(
      (each) => each.name === 'severity' && each.matches('critical'),
    )
    expect(matching.filter(({ type }) => !type.startsWith('!')).map(String)).toEqual([])
  },
)

test.each([
  ['severity=!critical', 'severity!="critical"'],
  ['severity = ! critical', 'severity!="critical"'],
  ['instance!=~web.*', 'instance!~"web.*"'],
  ['instance!~=web.*', 'instance!~"web.*"'],
  ['instance=~!web.*', 'instance!~"web.*"'],
  ['team=db instance~=web.*', 'team="db",instance=~"web.*"'],
])('%s is an error with the suggestion %s', (text, meant) => {
  for (const [chip] of [parseChips(text), parseWithSearch(text, known).chips, parseTypedStrictly(text, known)])
    expect(chip?.matcher === undefined && chip?.meant?.join()).toBe(meant)
})

test.each([
  ['namespace=payments critical', 'namespace="payments"', 'critical'],
  ['critical namespace=payments', 'namespace="payments"', 'critical'],
  ['namespace="payments" disk, full', 'namespace="payments"', 'disk full'],
  ['namespace=~pay.* "a = b" team=db', 'namespace=~"pay.*",team="db"', '"a = b"'],
  ['alertname!=High CPU load', 'alertname!="High CPU load"', ''],
  ['team!=db and friends', 'team!="db and friends"', ''],
  ['team=db and critical', 'team="db"', 'critical'],
  ['DiskFull namespace=payments', 'alertname="DiskFull",namespace="payments"', ''],
  ['team=search and rescue', 'team="search and rescue"', ''],
  ['"disk full"', '', '"disk full"'],
  ['{__name__="up", team="db"}', 'team="db"', ''],
])('the filter bar reads %s', (text, matchers, words) => {
  const read = parseWithSearch(text, known)
  expect([matchersOf(read.chips).join(), read.words]).toEqual([matchers, words])
})

test.each(['not severity=critical', 'team=db or namespace=shop'])('the filter bar refuses %s', (text) => {
  expect(parseWithSearch(text, known)).toMatchObject({ chips: [{ text, error: expect.any(String) }], words: '' })
})

test.each([
  ['?filter=a=b,c=d', ['a="b"', 'c="d"']],
  ["?filter={a='b',c=~'d'}", ['a="b"', 'c=~"d"']],
  ['?filter={a=%22b%22,+c=~%22d.+%22}', ['a="b"', 'c=~"d.+"']],
  ['?filter={a="b"', ['a="b"']],
  [`?filter={a=~"${'host|'.repeat(5000)}b"}`, [expect.stringMatching(/^a=~"host/)]],
  ['?filter=%7Balertname%3DHigh+CPU+load%2Cteam%3Ddb%7D', ['alertname="High CPU load"', 'team="db"']],
  ['?filter=critical', [undefined]],
  ['?filter=critical namespace=payments', [undefined]],
  ['?filter=namespace=payments critical', [undefined]],
])('a link is read, or has an error: $0', (search, expected) => {
  expect(fromLink(search).map(({ matcher }) => matcher?.toString())).toEqual(expected)
})
