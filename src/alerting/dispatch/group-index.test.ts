import { expect, test } from 'vitest'
import { bareRoute } from '../../../test/support/api-fixture.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { Group } from './group.ts'
import { GroupIndex } from './group-index.ts'

const labels = LabelSet.fromRecord({ alertname: 'A' })
const key = '{}:{alertname="A"}'
const routeTo = (receiver: string) => ({ ...bareRoute, receiver })

/** A group on a route of its own, with the fields that the index reads. */
const groupWith = (fields: Partial<Group>) =>
  ({ route: routeTo('team'), labels, key, hasForeignKey: false, ...fields }) as Group

test('a group is found by the labels of any of its alerts, and only on its route', () => {
  const index = new GroupIndex()
  const group = groupWith({})
  index.add(group)
  expect(index.find(group.route, LabelSet.fromRecord({ alertname: 'A', instance: 'db-1' }))).toBe(group)
  expect(index.find(routeTo('other'), labels)).toBeUndefined()
})

test('the groups with one key are found while they come and go', () => {
  const index = new GroupIndex()
  const first = groupWith({})
  const second = groupWith({ route: routeTo('other') })
  index.add(first)
  expect(index.withKey(key)).toEqual([first])
  index.add(second)
  expect(index.withKey(key)).toEqual([first, second])
  index.delete(first)
  expect(index.withKey(key)).toEqual([second])
  index.delete(second)
  expect([index.withKey(key), index.size]).toEqual([[], 0])
})

const moved = { hasForeignKey: true }

test.each<[string, Partial<Group>[], string]>([
  ['is numbered if a moved group has kept it', [moved], `${key} (2)`],
  ['gets the first free number', [moved, { ...moved, key: `${key} (2)` }], `${key} (3)`],
  ['is shared with a moved group of another receiver', [{ ...moved, route: routeTo('other') }], key],
  ['is shared with the group of a route with the same matchers', [{}], key],
])('the key of a new group %s', (_, groups, expected) => {
  const index = new GroupIndex()
  for (const fields of groups) index.add(groupWith(fields))
  expect(index.unusedKeyFor(routeTo('team'), labels)).toBe(expected)
})
