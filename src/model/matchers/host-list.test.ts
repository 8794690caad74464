import { expect, test } from 'vitest'
import { randomNumbers } from '../../../test/support/random.ts'
import { LabelSet } from '../labels/label-set.ts'
import { exactValue, hostListMatcher, hostsFor, listOtherHosts, readHostList, splitValues } from './host-list.ts'
import { Matcher, tryMatchAll } from './matcher.ts'

const known = ['db-1.fra:9100', 'db-2:9100', 'db-3.fra:9100', 'db-3.ams:9100', 'WIN-1']
const matcherFor = (typed: readonly string[]) => hostListMatcher('instance', hostsFor(typed, known))
const pattern = (source: string, label = 'instance') => new Matcher('=~', label, source)

test.each([
  ['db-7', 'db-7([.:].+)?'],
  ['db-8, db-7', '(db-7|db-8)([.:].+)?'],
  ['db-1\r\ndb-9.fra:80\n', String.raw`(db-1|db-9)(\.fra)?(:[0-9]+)?`],
  ['db-3', String.raw`db-3(\.ams)?(:[0-9]+)?|db-3(\.fra)?(:[0-9]+)?`],
  ['db-2.fra', String.raw`db-2(\.fra)?(:[0-9]+)?`],
  ['win-1, db-2, 10.0.1.5, [::1]:80', String.raw`(10\.0\.1\.5|WIN-1|\[::1\]|db-2)(:[0-9]+)?`],
  ['db-7, https://a.example/, db 8', String.raw`db 8|https://a\.example/|db-7([.:].+)?`],
])('the hosts %j become %s', (typed, source) => {
  expect(matcherFor(splitValues(typed)).value).toBe(source)
})

test.each([
  ['db-9:.*', 'db-7([.:].+)?|db-9:.*'],
  [String.raw`db-9\.fra:.*`, String.raw`db-7([.:].+)?|db-9\.fra:.*`],
  [String.raw`db-1(\.fra|\.ams)?(:[0-9]+)?`, String.raw`db-1(\.ams)?(:[0-9]+)?|db-1(\.fra)?(:[0-9]+)?|db-7([.:].+)?`],
  ['db-1:9100|db-2:9100', 'db-1:9100|db-2:9100|db-7([.:].+)?'],
])('the hosts of the stored %s keep their suffixes when one is added', (stored, source) => {
  const hosts = [...readHostList(pattern(stored))!, ...hostsFor(['db-7'], known)]
  expect(hostListMatcher('instance', hosts).value).toBe(source)
})

test.each([
  pattern('db-.*'),
  pattern('db-[0-9]+(:[0-9]+)?'),
  pattern('db-1.fra(:[0-9]+)?'),
  pattern(String.raw`db-1(\.fra)?`),
  pattern('db-1(-old)?(:[0-9]+)?'),
  pattern('db-1([.:].+)?|web.*'),
  pattern('(:[0-9]+)?'),
  pattern('nginx:.*', 'image'),
  new Matcher('!~', 'instance', 'db-1([.:].+)?'),
  new Matcher('!=', 'instance', 'db-1'),
])('%s is no list of hosts', (matcher) => {
  expect(readHostList(matcher)).toBeUndefined()
})

test.each([
  ['db-1(:[0-9]+)?', 'db-7([.:].+)?', true],
  ['db-1([.:].+)?', String.raw`db-1\.fra:9100`, false],
  ['db-1([.:].+)?', 'web-.*', false],
])('%s and %s list other hosts: %s', (one, other, expected) => {
  expect(listOtherHosts(pattern(one), pattern(other))).toBe(expected)
})

test('any list reads back, and covers what its hosts cover one by one', () => {
  const random = randomNumbers(1)
  const oneOf = (choices: readonly string[]) => choices[random(choices.length)]!
  const name = () => `${oneOf(['db-', 'DB-', 'WIN-', 'a_b', ''])}${random(13)}`
  const host = () =>
    oneOf([name(), name(), `${name()}.fra`, `${name()}.ams.example`, `10.0.1.${random(13)}`, `[fd00::${random(4)}]`]) +
    oneOf(['', '', ':9100', ':80'])
  const other = () => oneOf(['https://a.example/?b=(c)', 'a|b', 'db 1', 'fd00::1', 'db-1:.*', '\\', '界'])
  const asSet = (hosts: readonly object[] = []) => new Set(hosts.map((each) => JSON.stringify(each)))
  for (let run = 0; run < 300; run++) {
    const typed = Array.from({ length: 1 + random(12) }, () => (random(8) === 0 ? other() : host()))
    const hosts = [...hostsFor(typed, known), ...(random(3) === 0 ? [exactValue(host())] : [])]
    const matcher = hostListMatcher('instance', hosts)
    expect(asSet(readHostList(matcher))).toEqual(asSet(hosts))
    const singles = hosts.map((each) => hostListMatcher('instance', [each]))
    const values = [...typed, ...typed.map((each) => `${each}0`), ...Array.from({ length: 20 }, host), '']
    expect(values.filter((value) => matcher.matches(value))).toEqual(
      values.filter((value) => singles.some((single) => single.matches(value))),
    )
  }
})

test.each(['dc.example', 'eu-west-1.compute.internal'])(
  '500 hosts in five domains below %s are matched in the main thread',
  (parent) => {
    const hosts = Array.from({ length: 500 }, (_, index) => `db-${index}.site${index % 5}.${parent}`)
    const { value } = matcherFor(hosts)
    const matchers = [Matcher.lazy('=~', 'instance', value)]
    const resultFor = (instance: string) => tryMatchAll(matchers, LabelSet.fromRecord({ instance }))
    expect(new Set(hosts.map((host) => resultFor(`${host}:9100`)))).toEqual(new Set([true]))
    expect([`db-1.site2.${parent}:9100`, 'db-500:9100', 'db-499'].map(resultFor)).toEqual([false, false, true])
  },
)
