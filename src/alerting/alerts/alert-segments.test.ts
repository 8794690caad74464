import { expect, test } from 'vitest'
import { postedAt } from '../../../test/support/named-alerts.ts'
import { randomNumbers } from '../../../test/support/random.ts'
import { at } from '../../../test/support/times-of-day.ts'
import type { Alert } from '../../model/alert.ts'
import { withEnd } from '../../model/extension.ts'
import { LabelSetParser } from '../../model/labels/label-set-parser.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { alertSegments } from './alert-segments.ts'

const { encode, decode } = alertSegments()

/** Returns alerts in the format in which they are stored on disk. */
function encoded(alerts: readonly Alert[]): { readonly v: readonly (readonly unknown[])[] } {
  return JSON.parse(JSON.stringify(encode({ rows: alerts, patches: [], deleted: [] })))
}

/** Creates alerts like those of one request: label sets with the same names share one list of names. */
function alertsOf(
  ...given: readonly {
    readonly labels: Readonly<Record<string, string>>
    readonly annotations?: Readonly<Record<string, string>>
    readonly link?: string
  }[]
): readonly Alert[] {
  const parser = new LabelSetParser()
  return given.map(({ labels, annotations = {}, link = '' }, index) => ({
    labels: parser.parse(labels, 'drop') as Alert['labels'],
    annotations: parser.parse(annotations, 'keep') as Alert['annotations'],
    startsAt: timestampOf(1000),
    endsAt: timestampOf(2000 + (index % 3)),
    updatedAt: timestampOf(1500),
    generatorURL: link,
    timeout: index % 2 === 0,
  }))
}

test('a value that the previous alert has too is not repeated', () => {
  const link = 'http://prometheus.example/graph'
  const alerts = alertsOf(
    { labels: { alertname: 'Disk', n: '1' }, annotations: { help: 'Look.', summary: '' }, link },
    { labels: { alertname: 'Disk', n: '2' }, annotations: { help: 'Look.', summary: '' }, link },
    { labels: { alertname: 'Disk', job: 'node' }, link },
    { labels: { alertname: 'Disk', job: 'node', n: '' } },
  )
  const row = encoded(alerts)

  expect(row.v.map(([, labels, , annotations, , , , url]) => [labels, annotations, url])).toEqual([
    [['Disk', '1'], ['Look.', ''], link],
    [[0, '2'], [0, 0], 0],
    [['Disk', 'node'], [], 0],
    [[0, 0], [], ''],
  ])
  expect(decode(row)?.rows).toEqual(alerts)
})

test('random alerts are decoded as they were', () => {
  const random = randomNumbers(3)
  const some = (names: readonly string[]) =>
    Object.fromEntries(names.filter(() => random(3) > 0).map((name) => [name, `${random(3)}`]))
  for (let round = 0; round < 300; round++) {
    const alerts = alertsOf(
      ...Array.from({ length: random(12) }, () => ({
        labels: { alertname: `${random(2)}`, ...some(['a', 'b', 'c']) },
        annotations: { ...some(['c', 'd']), e: random(2) === 0 ? '' : 'e' },
        link: `http://prometheus.example/${random(2)}`,
      })),
    )
    expect(decode(encoded(alerts))?.rows).toEqual(alerts)
  }
})

test('a segment without omitted values is decoded', () => {
  const time = '2026-01-05T12:00:00Z'
  const stored = (n: string) => [0, ['Disk', n], 1, [], 0, 0, 0, '', 0]
  const segment = { n: [['alertname', 'n'], []], t: [time], v: [stored('1'), stored('1')], m: [], g: '' }
  expect(decode(segment)?.rows.map(({ labels }) => String(labels))).toEqual(Array(2).fill('{alertname="Disk", n="1"}'))
})

test('an omitted value is invalid in the first alert', () => {
  const [first, second] = encoded(alertsOf({ labels: { a: '1' } }, { labels: { a: '1' } })).v
  const row = encoded(alertsOf({ labels: { a: '1' } }, { labels: { a: '1' } }))
  expect(decode(row)?.rows).toHaveLength(2)
  expect(decode({ ...row, v: [second, first] })).toBeUndefined()
})

test('an extended alert keeps the end that its client has posted', () => {
  const alerts = [withEnd(postedAt('03:00'), at('03:17'), { resendDueAt: at('03:04') })]
  expect(decode(encoded(alerts))?.rows).toEqual(alerts)
})

test('alerts that were resent together share one entry and its times', () => {
  const patches = ['03:00', '03:00', '03:01'].map((time, n) => {
    const { labels, endsAt, updatedAt } = postedAt(time, { name: `DiskFull@db-${n}` })
    return { key: labels.fingerprint, fields: { endsAt, updatedAt } }
  })
  const stored = encode({ rows: [], patches, deleted: [] })
  expect(stored).toMatchObject({ m: { length: 2 }, t: { length: 4 } })
  expect(decode(stored)?.patches).toEqual(patches)
})

test('a resend without its times is refused', () => {
  expect(() => encode({ rows: [], patches: [{ key: 'a', fields: {} }], deleted: [] })).toThrow('needs both times')
})

const soundAlert: readonly unknown[] = [0, ['Disk'], 1, [], 0, 0, 0, '', 0, [1, 2, 0]]
const soundSegment = { n: [['alertname'], []], t: ['2026-01-05T12:00:00Z'], v: [soundAlert], m: [], g: '' }

test.each([
  ['an unreadable time', { t: ['noon'] }],
  ['an alert without labels', { v: [soundAlert.with(0, 1).with(1, [])] }],
  ['more values than names', { v: [soundAlert.with(1, ['Disk', 'db-1'])] }],
  ['unsorted names', { n: [['b', 'a'], []], v: [soundAlert.with(1, ['1', '2'])] }],
  ['a link that is no text', { v: [soundAlert.with(7, 7)] }],
  ['a timeout that is neither 0 nor 1', { v: [soundAlert.with(8, 2)] }],
  ['an extension without times', { v: [soundAlert.with(9, [])] }],
  ['a resend with an unknown time', { m: [[0, 7, '0123456789abcdef']] }],
])('a segment with %s is invalid', (_, damage) => {
  expect(decode(soundSegment)).toBeDefined()
  expect(decode({ ...soundSegment, ...damage })).toBeUndefined()
})
