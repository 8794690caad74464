import { describe, expect, test } from 'vitest'
import { deliveredAlert, deliveryOf, resolvedAt } from '../../../test/support/delivery.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { payloadBytes, payloadJson, payloadOf } from './payload.ts'

const firing = deliveredAlert({ alertname: 'A', n: '1', same: 'x' }, { annotations: { summary: 's', empty: '' } })
const resolved = deliveredAlert(
  { alertname: 'A', n: '2', same: 'x' },
  { endsAt: resolvedAt, annotations: { summary: 's' } },
)
const externalURL = 'http://am.example.org'

describe('the payload', () => {
  test.each([0, 1, 3])('of %i alerts has the same bytes whether or not they are written at once', (count) => {
    const odd = deliveredAlert({ alertname: '磁盘 <full> 🔥' }, { annotations: { summary: '\u2028"\\' } })
    const payload = payloadOf({ delivery: deliveryOf([odd, firing, resolved].slice(0, count)), externalURL })
    expect(payloadBytes(payload)).toEqual(Buffer.from(payloadJson(payload)))
  })

  test.each([
    ['firing', [firing], 'firing'],
    ['firing and resolved', [firing, resolved], 'firing'],
    ['resolved', [resolved], 'resolved'],
    ['nothing', [], 'resolved'],
  ] as const)('of %s', (_, alerts, status) => {
    const payload = payloadOf({ delivery: deliveryOf(alerts), externalURL })
    expect(payload.status).toBe(status)
    expect(payload.alerts.map((one) => one.status)).toEqual(
      alerts.map((alert) => (alert === firing ? 'firing' : 'resolved')),
    )
  })

  test.each([
    [0, 3, 0],
    [1, 1, 2],
    [3, 3, 0],
    [4, 3, 0],
  ])('with at most %i alerts', (maxAlerts, included, truncatedAlerts) => {
    const payload = payloadOf({ delivery: deliveryOf([resolved, firing, firing]), externalURL }, maxAlerts)
    expect(payload.alerts).toHaveLength(included)
    expect(payload.truncatedAlerts).toBe(truncatedAlerts)
    expect(payload.status).toBe('firing')
    expect(payload.commonLabels.get('n')).toBe(included === 1 ? '1' : '')
  })

  test('has the common labels and annotations; a missing one equals an empty one', () => {
    const payload = payloadOf({ delivery: deliveryOf([firing, resolved]), externalURL })
    expect(`${payload.commonLabels}`).toBe('{alertname="A", same="x"}')
    expect(`${payload.commonAnnotations}`).toBe('{empty="", summary="s"}')
  })

  test.each([
    ['team-X_1', 'team-X_1'],
    ['a.b*c (d)', 'a\\.b\\*c \\(d\\)'],
    ['^$[]{}|+?\\é', '\\^\\$\\[\\]\\{\\}\\|\\+\\?\\\\é'],
  ])('escapes the receiver %s like a regular expression', (receiver, expected) => {
    expect(payloadOf({ delivery: deliveryOf([firing], { receiver }), externalURL }).receiver).toBe(expected)
  })
})

test('the JSON of a payload', () => {
  const delivery = deliveryOf([firing, resolved], { routeLabels: LabelSet.fromRecord({ team: '<db>' }) })
  const text = payloadJson(payloadOf({ delivery, externalURL }, 1))
  expect(text).toBe(
    '{"receiver":"team","status":"firing","alerts":[{"status":"firing","labels":{"alertname":"A","n":"1","same":"x"},"annotations":{"empty":"","summary":"s"},"startsAt":"2026-01-05T12:00:00Z","endsAt":"0001-01-01T00:00:00Z","generatorURL":"","fingerprint":"' +
      firing.labels.fingerprint +
      '"}],"notification_reason":"first notification","groupLabels":{"alertname":"A"},"commonLabels":{"alertname":"A","n":"1","same":"x"},"commonAnnotations":{"empty":"","summary":"s"},"routeLabels":{"team":"\\u003cdb\\u003e"},"externalURL":"http://am.example.org","version":"4","groupKey":"{}:{alertname=\\"A\\"}","truncatedAlerts":1}\n',
  )
  expect(payloadJson(payloadOf({ delivery, externalURL }, 1))).toBe(text)
})
