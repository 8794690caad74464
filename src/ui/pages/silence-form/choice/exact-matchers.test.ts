import { expect, test } from 'vitest'
import { bulkIf } from '../../../../../test/support/bulk.ts'
import { clusterAlerts } from '../../../../../test/support/kubernetes/cluster-alerts.ts'
import { type Random, randomNumbers } from '../../../../../test/support/random.ts'
import type { Matcher } from '../../../../model/matchers/matcher.ts'
import { type Labels, labelOf, matchesAll } from '../../../filter/labels.ts'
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
    `for ${seeds} selections from any alerts, the silences are valid, match exactly the selection, and are as few as possible`,
    bulkIf(seeds > 60),
    () => {
      for (let seed = 1; seed <= seeds; seed++) {
        const random = randomNumbers(seed)
        const alerts = seed % 30 === 0 ? clusterAlerts.map(({ labels }) => labels) : randomAlerts(random)
        const { chosen = [], others = [] } = Object.groupBy(alerts, () => (random(2) === 0 ? 'chosen' : 'others'))
        const silences = exactMatchers(chosen, others)
        expect(covered(silences, alerts), `seed ${seed}`).toEqual(chosen)
        expect(covered(silences, [{}]), `seed ${seed}`).toEqual([])
        if (chosen.length <= 7) expect(silences.length, `seed ${seed}`).toBe(fewest(chosen, others))
      }
    },
  )

test.each<[string, Labels[], Labels[], string[]]>([
  ['one alert has all its labels', [{ a: '1', b: '2' }], [{ c: '3' }], ['a="1",b="2"']],
  ['a uid is left out', [{ pod: 'a', uid: '1' }], [{ pod: 'b', uid: '2' }], ['pod="a"']],
  ['a uid that keeps an alert out stays', [{ pod: 'a', uid: '1' }], [{ pod: 'a', uid: '2' }], ['pod="a",uid="1"']],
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
