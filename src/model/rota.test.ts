import { describe, expect, test } from 'vitest'
import { Location } from '../formats/go/time/location.ts'
import { dutyAt, type Override, onCallAt, type Rota, type Rotation, shiftsFrom } from './rota.ts'
import { day, hour } from './time/instant.ts'

const utc = (text: string) => Date.parse(`${text}Z`)
const rotation = (from: string, receivers: string, every = 7 * day): Rotation => ({
  from: utc(from),
  every,
  receivers: [...receivers],
})
const rotaOf = (first: Rotation, ...later: Rotation[]): Rota => ({
  location: Location.parse('Europe/Berlin'),
  rotations: [first, ...later],
  position: 0,
})
const weekly = rotaOf(rotation('2027-01-04T09:00', 'abc'), rotation('2027-03-17T09:00', 'dba'))
const at = utc('2027-01-05T12:00')

/** Overrides such as `a>b`, which apply on the day of `at`. A later one in the list was created later. */
const overrides = (...pairs: string[]): Override[] =>
  pairs.map(([receiver = '', , by = ''], index) => ({
    id: `${index}`,
    receiver,
    by,
    startsAt: at - hour,
    endsAt: at + hour,
    createdBy: '',
    createdAt: index,
  }))

const shifts = (rota: Rota, from: string, count: number, given: Override[] = []) =>
  shiftsFrom(rota, given, utc(from))
    .take(count)
    .map(({ receiver, startsAt }) => `${new Date(startsAt).toISOString().slice(5, 16)} ${receiver}`)
    .toArray()

test.each([
  ['at the first handover', '2027-01-04T08:00', 'a'],
  ['just before it, where the first rotation counts backwards', '2027-01-04T07:59:59.999', 'c'],
  ['years before it', '2019-12-31T12:00', 'a'],
  ['after a full round', '2027-01-25T08:00', 'a'],
  ['just before the next rotation', '2027-03-17T07:59', 'b'],
  ['once that has begun, in the middle of a slot', '2027-03-17T08:00', 'd'],
])('who is on call %s', (_, time, expected) => {
  expect(onCallAt(weekly, [], utc(time)).receiver).toBe(expected)
})

describe('handovers follow the local clock', () => {
  test.each<[string, Rotation, string, string[]]>([
    ['in spring', rotation('2027-03-22T09:00', 'ab'), '2027-03-23T00:00', ['03-22T08:00 a', '03-29T07:00 b']],
    ['in autumn', rotation('2027-10-25T09:00', 'ab'), '2027-10-26T00:00', ['10-25T07:00 a', '11-01T08:00 b']],
    [
      'at a time that is skipped',
      rotation('2027-03-27T02:30', 'ab', day),
      '2027-03-27T12:00',
      ['03-27T01:30 a', '03-28T01:00 b', '03-29T00:30 a'],
    ],
    [
      'at a time that occurs twice',
      rotation('2027-10-30T02:30', 'ab', day),
      '2027-10-30T12:00',
      ['10-30T00:30 a', '10-31T00:30 b', '11-01T01:30 a'],
    ],
    [
      'with a slot that is skipped as a whole',
      rotation('2027-03-28T01:00', 'abc', hour),
      '2027-03-28T00:00',
      ['03-28T00:00 a', '03-28T01:00 c', '03-28T02:00 a'],
    ],
  ])('%s', (_, only, from, expected) => {
    expect(shifts(rotaOf(only), from, expected.length)).toEqual(expected)
  })
})

test.each<[string, string[], string]>([
  ['without overrides', [], 'abc'],
  ['if the first is replaced by the second', ['a>b'], 'bcc'],
  ['if the second is replaced by the first', ['b>a'], 'acc'],
  ['if the first is replaced by the last', ['a>c'], 'cbb'],
  ['if the replacement is replaced', ['a>b', 'b>c'], 'ccc'],
  ['with two overrides of one member', ['a>b', 'a>c'], 'cbb'],
  ['with a circle, which two instances can make at once', ['a>b', 'b>a'], 'bac'],
])('the first three lines %s', (_, pairs, expected) => {
  const lines = [0, 1, 2].map((position) => onCallAt({ ...weekly, position }, overrides(...pairs), at).receiver)
  expect(lines.join('')).toBe(expected)
})

test('slots of one member in a row are one shift, and the next in line is someone else', () => {
  const rota = rotaOf(rotation('2027-01-04T09:00', 'aab'))
  expect(shifts(rota, '2027-01-12T00:00', 2)).toEqual(['01-04T08:00 a', '01-18T08:00 b'])
  expect(onCallAt({ ...rota, position: 1 }, [], at).receiver).toBe('b')
})

test('an override splits a shift', () => {
  expect(shifts(weekly, '2027-01-05T00:00', 4, overrides('a>c'))).toEqual([
    '01-04T08:00 a',
    '01-05T11:00 c',
    '01-05T13:00 a',
    '01-11T08:00 b',
  ])
})

test('a member who replaces the one before is on duty without a break', () => {
  const early = overrides('a>b').map((each) => ({ ...each, endsAt: utc('2027-01-11T08:00') }))
  expect(dutyAt(weekly, early, at)).toMatchObject({ startsAt: at - hour, endsAt: utc('2027-01-18T08:00') })
})

test('the shift of a single member has no end', () => {
  expect(dutyAt(rotaOf(rotation('2027-01-04T09:00', 'a')), [], at).endsAt).toBe(Number.POSITIVE_INFINITY)
})
