import { expect, test } from 'vitest'
import { randomNumbers } from '../../../test/support/random.ts'
import { LabelSet } from '../labels/label-set.ts'
import { formatMatchers, Matcher } from './matcher.ts'
import { matcherForValues } from './matcher-sets.ts'
import { matcherText, readTypedMatchers } from './typed-matchers.ts'

const read = (text: string) => readTypedMatchers(text).join(' ')

test.each([
  ['', ''],
  ['job=node, team=db', 'job="node" team="db"'],
  ['job=node team=db', 'job="node" team="db"'],
  ['job = node ; team != db,', 'job="node" team!="db"'],
  ['severity!=critical and team=storage', 'severity!="critical" team="storage"'],
  ['job="node" AND team=db, and env=~prod.*', 'job="node" team="db" env=~"prod.*"'],
  ['job=node && team=db&&env="prod"&& a=b', 'job="node" team="db" env="prod" a="b"'],
  ['DiskFull and job=node and\nteam=db\nand env=prod', 'alertname="DiskFull" job="node" team="db" env="prod"'],
  ['and severity=critical', 'severity="critical"'],
  [' AND  severity!=critical and team=db', 'severity!="critical" team="db"'],
  ['Android severity=critical', 'alertname="Android" severity="critical"'],
  ['team=search and rescue', 'team="search and rescue"'],
  ['team=search and rescue and job=node', 'team="search and rescue" job="node"'],
  ['country=AND', 'country="AND"'],
  ['country= AND band=a android=14 and=1', 'country="AND" band="a" android="14" and="1"'],
  ['team=thailand job="this and" command=a && b', 'team="thailand" job="this and" command="a && b"'],
  ['job="node, team=db"', 'job="node, team=db"'],
  ['job="node"team="db"', 'job="node" team="db"'],
  ["job='node' team=“db”", 'job="node" team="db"'],
  ['job==node', 'job="node"'],
  ['cluster=eu 1 team=db', 'cluster="eu 1" team="db"'],
  ['url=https://example.org/?a=b&c=d', 'url="https://example.org/?a=b&c=d"'],
  ['instance=~db-\\d{1,2} job!~"a\\.b"', 'instance=~"db-\\\\d{1,2}" job!~"a\\\\.b"'],
  ['job=', 'job=""'],
  ['DiskFull', 'alertname="DiskFull"'],
  ['Disk is full instance=db-1', 'alertname="Disk is full" instance="db-1"'],
  ['up{job="node"}', 'job="node"'],
  ['up{job="node"} == 0', 'job="node"'],
  ['device=<none>', 'device="<none>"'],
  ['DiskFull{job="node"}', 'alertname="DiskFull" job="node"'],
  ['ALERTS{alertname="Down", alertstate="firing"}  1', 'alertname="Down"'],
  ['labels={instance=db-1:9100, job=node}', 'instance="db-1:9100" job="node"'],
  ['map[__name__:up instance:db-1:9100 job:node]', 'instance="db-1:9100" job="node"'],
  ['Labels:\r\n - job = node\r\n - query = a=b, c=d\r\nAnnotations:\r\n - summary = x', 'job="node" query="a=b, c=d"'],
  ['job: node\nteam: "db"', 'job="node" team="db"'],
  ['job=node\nteam=db', 'job="node" team="db"'],
  ['{"labels": {"job": "node"}, "annotations": {}}', 'job="node"'],
])('%j', (text, expected) => {
  expect(read(text)).toBe(expected)
})

test.each([
  ['job=node team="db', /closing quote/],
  ['job=node team=~(', /regexp/],
  ['job="node" db', /expected a matcher/],
  ['=db', /expected a matcher/],
  ['team=!db', /=! is no operator/],
  [`a=${' '.repeat(30_000)}b`, /more than/],
])('is refused: $0', (text, message) => {
  expect(() => read(text)).toThrow(message)
})

type Pairs = readonly (readonly [string, string])[]
const joined = (format: (name: string, value: string) => string, separator: string) => (pairs: Pairs) =>
  pairs.map(([name, value]) => format(name, value)).join(separator)
const random = randomNumbers(1)
const textOf = (parts: readonly string[], most: number) =>
  Array.from({ length: 1 + random(most) }, () => parts[random(parts.length)]).join('')
const anyText = () => textOf([...'aZ9 ,;=!~{}"\'`“”\\\n\t:|.*é界🚨\u200b', ' or ', ' b='], 12)
/**
 * Without quotes, a value cannot have what looks like a further matcher, nor begin or end with a blank or a separator.
 */
const plainText = () =>
  `${textOf([...'aZ9/界'], 1)}${textOf([..."aZ9 ,:./()@%+'é界-"], 20)}${textOf([...'aZ9/)界'], 1)}`

test.each([
  ['a label set', anyText, (pairs: Pairs) => String(LabelSet.fromEntries(pairs))],
  ['matchers', anyText, (pairs: Pairs) => formatMatchers(pairs.map(([name, value]) => new Matcher('=', name, value)))],
  ['chips', anyText, joined((name, value) => String(new Matcher('=', name, value)), '\n')],
  ['JSON', anyText, (pairs: Pairs) => JSON.stringify({ labels: Object.fromEntries(pairs) }, undefined, 2)],
  ['a readable message', plainText, joined((name, value) => `${name}=${value}`, ', ')],
  ['the page of a link', plainText, joined((name, value) => `${name}=${value}`, ' ')],
  ['the default mail', plainText, joined((name, value) => `${name} = ${value}`, '\n')],
  [
    'the default text',
    plainText,
    (pairs: Pairs) => `Labels:\n${joined((name, value) => ` - ${name} = ${value}`, '\n')(pairs)}`,
  ],
])('labels that are printed as in %s are read back', (_form, values, print) => {
  for (let run = 0; run < 300; run++) {
    const labels = Object.fromEntries(
      Array.from({ length: 1 + random(5) }, () => [`l${textOf([...'aZ9_'], 8)}`, values()]),
    )
    const matchers = readTypedMatchers(print(Object.entries(labels)))
    expect(Object.fromEntries(matchers.map(({ name, type, value }) => [name, type === '=' && value]))).toEqual(labels)
  }
})

test('a list of values is shown without escapes, and read back', () => {
  const matcher = matcherForValues('=', 'instance', new Set(['a.example.org', 'b.example.org']))
  expect(matcherText(matcher)).toBe('instance="a.example.org" or "b.example.org"')
  expect(read(matcherText(matcher))).toBe(String(matcher))
})
