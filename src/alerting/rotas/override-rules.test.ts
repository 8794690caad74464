import { expect, test } from 'vitest'
import { Location } from '../../formats/go/time/location.ts'
import type { Rota } from '../../model/rota.ts'
import { findCircle, findMismatch } from './override-rules.ts'

const rotaOf = (...receivers: string[]): Rota => ({
  location: Location.utc,
  position: 0,
  rotations: [{ from: 0, every: 1000, receivers }],
})
const rotas = new Map([
  ['db', rotaOf('db-day', 'db-night')],
  ['web', rotaOf('web-day', 'web-night')],
])

test.each([
  ['db-day', 'db-night', undefined],
  ['db-day', 'db-day', 'db-day cannot replace itself'],
  ['db-day', 'db-nigth', '"db-nigth" shares no rota with db-day at that time; did you mean db-night?'],
  ['db-day', 'web-day', expect.stringContaining('shares no rota')],
  ['db', 'db-day', expect.stringContaining('is a rota, and not one of its members')],
  ['lead', 'db-day', expect.stringContaining('is not a member of any rota')],
])('whether %s can be replaced by %s', (receiver, by, expected) => {
  expect(findMismatch({ receiver, by, startsAt: 0, endsAt: 1 }, rotas)?.problem).toEqual(expected)
})

test.each([
  ['b', 'a', 0, 5000, undefined],
  ['b', 'a', 5000, 9000, { from: 5000, problem: expect.stringMatching(/^"a" shares no rota with b at that time/) }],
  [
    'b',
    'a',
    4999,
    9000,
    { from: 5000, problem: expect.stringMatching(/^from 1970-01-01T00:00:05Z on, "a" shares no/) },
  ],
  ['a', 'b', 4999, 9000, undefined],
])(
  'if a leaves at 5000, whether %s can be replaced by %s from %i until %i',
  (receiver, by, startsAt, endsAt, expected) => {
    const [first] = rotaOf('a', 'b').rotations
    const rota: Rota = { ...rotaOf(), rotations: [first, { from: 5000, every: 1000, receivers: ['b', 'c'] }] }
    expect(findMismatch({ receiver, by, startsAt, endsAt }, new Map([['db', rota]]))).toEqual(expected)
  },
)

const override = (receiver: string, by: string, startsAt: number, endsAt: number) => ({
  id: receiver,
  receiver,
  by,
  startsAt,
  endsAt,
  createdBy: '',
  createdAt: 0,
})

test.each([
  ['a swap of two different times', [override('b', 'a', 2000, 3000)], undefined],
  ['a swap that overlaps', [override('b', 'a', 1500, 3000)], '00:00:01.5Z: a → b → a'],
  ['a longer chain', [override('b', 'c', 0, 3000), override('c', 'a', 0, 3000)], 'a → b → c → a'],
  [
    'a chain whose links are never there together',
    [override('b', 'c', 0, 1500), override('c', 'a', 1500, 3000)],
    undefined,
  ],
])('whether %s is a circle', (_, others, expected) => {
  expect(findCircle(override('a', 'b', 1000, 2000), others)).toEqual(expected && expect.stringContaining(expected))
})
