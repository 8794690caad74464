import { expect, test } from 'vitest'
import { bulkIf } from '../../../../../test/support/bulk.ts'
import { clusterAlerts } from '../../../../../test/support/kubernetes/cluster-alerts.ts'
import { type Random, randomNumbers } from '../../../../../test/support/random.ts'
import type { Matcher } from '../../../../model/matchers/matcher.ts'
import { type Labels, labelOf, matchesAll } from '../../../filter/labels.ts'
import { divideAlerts } from './divide-alerts.ts'
import { exactMatchers } from './exact-matchers.ts'

const covered = (silences: readonly (readonly Matcher[])[], alerts: readonly Labels[]) =>
  alerts.filter((labels) => silences.some((matchers) => matchesAll(matchers, labels)))

/** Few names and values, so that alerts cross and contain each other. */
function randomAlerts(random: Random): readonly Labels[] {
  const values = ['a', 'a|b', '.', 'b\n"', ''].slice(random(3))
  const names = ['alertname', 'cluster', 'constructor', 'uid'].slice(random(3))
  const sets = Array.from({ length: 1 + random(25) }, () =>
    names.map((name) => [name, values[random(values.length)]]).filter(([, value]) => value !== ''),
  )
  return [
    ...new Map(
      sets.filter(({ length }) => length > 0).map((set) => [JSON.stringify(set), Object.fromEntries(set)]),
    ).values(),
  ]
}

/** Tries every division. */
function fewest(
  chosen: readonly Labels[],
  others: readonly Labels[],
  parts: readonly (readonly Labels[])[] = [],
): number {
  const names = [...new Set([...parts.flat(), ...others].flatMap(Object.keys))]
  const isPossible = (part: readonly Labels[]) =>
    [{}, ...others].every((other) =>
      names.some((name) => part.every((own) => labelOf(own, name) !== labelOf(other, name))),
    )
  if (!parts.every(isPossible)) return Number.POSITIVE_INFINITY
  const [next, ...rest] = chosen
  if (next === undefined) return parts.length
  const divisions = [[...parts, [next]], ...parts.map((part, index) => parts.with(index, [...part, next]))]
  return Math.min(...divisions.map((each) => fewest(rest, others, each)))
}

for (const seeds of [60, 600])
  test(
    `for ${seeds} selections from any alerts, the silences are valid and match exactly the selection, and divideAlerts needs the fewest`,
    bulkIf(seeds > 60),
    () => {
      for (let seed = 1; seed <= seeds; seed++) {
        const random = randomNumbers(seed)
        const alerts = seed % 30 === 0 ? clusterAlerts.map(({ labels }) => labels) : randomAlerts(random)
        const { chosen = [], others = [] } = Object.groupBy(alerts, () => (random(2) === 0 ? 'chosen' : 'others'))
        const silences = exactMatchers(chosen, others)
        expect(covered(silences, alerts), `seed ${seed}`).toEqual(chosen)
        expect(covered(silences, [{}]), `seed ${seed}`).toEqual([])
        if (chosen.length <= 7) expect(divideAlerts(chosen, others).length, `seed ${seed}`).toBe(fewest(chosen, others))
      }
    },
  )

test.each<[string, Labels[], Labels[], string[]]>([
  ['one alert has all its labels', [{ a: '1', b: '2' }], [{ c: '3' }], ['a="1",b="2"']],
  ['a uid stays', [{ pod: 'a', uid: '1' }], [{ pod: 'b', uid: '2' }], ['pod="a",uid="1"']],
  ['a uid that keeps an alert out stays', [{ pod: 'a', uid: '1' }], [{ pod: 'a', uid: '2' }], ['pod="a",uid="1"']],
  [
    'values of two labels are not combined',
    [
      { a: '1', b: '1' },
      { a: '2', b: '2' },
    ],
    [],
    ['a="1",b="1"', 'a="2",b="2"'],
  ],
  [
    'all combinations share a silence',
    ['1', '2'].flatMap((a) => [
      { a, b: '1' },
      { a, b: '2' },
    ]),
    [],
    ['a=~"1|2",b=~"1|2"'],
  ],
  ['values are listed', [{ a: 'x.y' }, { a: 'b' }], [], ['a=~"b|x\\\\.y"']],
  ['an alert with a further label is kept out', [{ a: '1' }], [{ a: '1', b: '2' }], ['a="1",b=""']],
])('%s', (_, chosen, others, expected) => {
  expect(exactMatchers(chosen, others).map(String)).toEqual(expected)
})

test('thousands of alerts need no list of thousands of values', () => {
  const ofTeam = (team: string) =>
    Array.from({ length: 5000 }, (_, index) => ({ alertname: 'Down', team, pod: `p${index}` }))
  expect(exactMatchers(ofTeam('db'), ofTeam('shop')).map(String)).toEqual(['alertname="Down",team="db"'])
})

test('the silence of any one alert matches no later alert that differs in the value of one label', () => {
  const real = clusterAlerts.map(({ labels }) => labels)
  const pairs = [...real.flatMap(Object.entries), ['id', 'qemu/104'], ['__alert_rule_uid__', 'x']]
  for (let seed = 1; seed <= 300; seed++) {
    const random = randomNumbers(seed)
    const mixed = Object.fromEntries(Array.from({ length: 1 + random(12) }, () => pairs[random(pairs.length)]!))
    const alert: Labels = [mixed, real[random(real.length)], randomAlerts(random)[0]][seed % 3] ?? mixed
    const later = Object.entries(alert).flatMap(([name, value]) =>
      [`${value}2`, value.slice(1), ''].map((other) => ({ ...alert, [name]: other })),
    )
    expect(covered(exactMatchers([alert], []), [alert, ...later]), `seed ${seed}`).toEqual([alert])
  }
})

test('the silences of ticked alerts match no later alert that mixes their values', () => {
  const all = Array.from({ length: 27 }, (_, n) => ({
    alertname: `${n % 3}`,
    id: `${Math.floor(n / 3) % 3}`,
    job: `${Math.floor(n / 9)}`,
  }))
  for (let seed = 1; seed <= 100; seed++) {
    const random = randomNumbers(seed)
    const chosen = all.filter(() => random(3) === 0)
    expect(covered(exactMatchers(chosen, []), all), `seed ${seed}`).toEqual(chosen)
  }
})

test('fifty pods with their uids share one silence, which lists both', () => {
  const pods = Array.from({ length: 50 }, (_, index) => ({ pod: `p${index}`, uid: `u${index}` }))
  expect(exactMatchers(pods, []).map((matchers) => matchers.map(({ onlyValues }) => onlyValues?.length))).toEqual([
    [50, 50],
  ])
})
