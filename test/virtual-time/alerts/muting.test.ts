// Timelines of mute and active time intervals: nights, weekends, holidays, and changes to and from summer time.

import { describe, expect, test } from 'vitest'
import { bulk } from '../../support/bulk.ts'
import { runCommand } from '../../support/run-command.ts'
import { timeline } from '../../support/timeline/timeline.ts'
import {
  alert,
  config,
  defaultTimings,
  post,
  resolved,
  restart,
  silence,
  type YamlObject,
} from '../../support/timeline/timeline-words.ts'

const lasting = { startsAt: 'now', endsAt: '+30d' }

/** A configuration that routes all alerts to `b`, with these options. `when` is the time interval named `then`. */
function during(options: YamlObject, when: YamlObject): string {
  return config({
    route: { ...defaultTimings, routes: [{ receiver: 'b', matchers: ['alertname=~".+"'], ...options }] },
    time_intervals: [{ name: 'then', time_intervals: [when] }],
  })
}

const mutedThen = { mute_time_intervals: ['then'] }
const activeThen = { active_time_intervals: ['then'] }
const weekend = { weekdays: ['saturday', 'sunday'] }
const berlinOffice = {
  weekdays: ['monday:friday'],
  times: [{ start_time: '09:00', end_time: '17:00' }],
  location: 'Europe/Berlin',
}

describe('a muted weekend', () => {
  const text = during(mutedThen, weekend)

  test('suppresses repeats; the notification log has expired by Monday, so a first notification follows', async () => {
    await timeline(text, { start: '2026-01-09T20:00:00Z' })
      .at('0s', post(alert('A', lasting)))
      .until('2d5h')
      .sends('30s /b first notification: A', '2d4h30s /b first notification: A')
  })

  test('postpones notifications about new alerts until Monday', async () => {
    await timeline(text, { start: '2026-01-10T10:00:00Z' })
      .at('0s', post(alert('A', lasting)))
      .at('1d', post(alert('B', lasting)))
      .until('1d15h')
      .sends('1d14h30s /b first notification: A B')
  })

  test('suppresses alerts that fire and resolve in it', async () => {
    await timeline(text, { start: '2026-01-10T10:00:00Z' })
      .at('0s', post(alert('A', lasting)))
      .at('3h', post(resolved('A')))
      .until('3d')
      .sends()
  })

  test('suppresses the resolve of an alert that was sent on Friday', async () => {
    await timeline(text, { start: '2026-01-09T23:00:00Z' })
      .at('0s', post(alert('A', lasting)))
      .at('5h', post(resolved('A')))
      .until('3d')
      .sends('30s /b first notification: A')
  })

  test('is not inherited by the route below', async () => {
    const withChild = during({ ...mutedThen, routes: [{ receiver: 'c', matchers: ['severity="page"'] }] }, weekend)
    await timeline(withChild, { start: '2026-01-10T10:00:00Z' })
      .at('0s', post('A', alert('P', { labels: { severity: 'page' } })))
      .until('1h')
      .sends('30s /c first notification: P', '5m30s /c all alerts resolved: -P')
  })

  test('begins and ends by the clock of its location', async () => {
    // Saturday in Auckland begins on Friday at 11:00 in UTC.
    await timeline(during(mutedThen, { ...weekend, location: 'Pacific/Auckland' }), { start: '2026-01-09T10:59:00Z' })
      .at('0s', post(alert('A', lasting)))
      .at('2m', post(alert('B', lasting)))
      .until('2d6m')
      .sends('30s /b first notification: A', '2d5m30s /b first notification: A B')
  })
})

describe('an interval of the day', () => {
  test('includes its start and excludes its end', async () => {
    const text = during(mutedThen, { times: [{ start_time: '12:05', end_time: '12:10' }] })
    const onTheMinute = text.replaceAll('group_wait: 30s', 'group_wait: 0s').replaceAll('4h', '1m')
    await timeline(onTheMinute)
      .at('0s', post(alert('A', lasting)))
      .until('14m')
      .sends('0s /b first notification: A', '10m /b repeat interval elapsed: A')
  })

  test('may end at midnight, and holds again the next day', async () => {
    const text = during(activeThen, { times: [{ start_time: '23:00', end_time: '24:00' }] })
    await timeline(text, { start: '2026-01-05T22:50:00Z' })
      .at('0s', post(alert('A', lasting)))
      .until('2d')
      .sends('10m30s /b first notification: A', '1d10m30s /b first notification: A')
  })

  test('with several ranges matches in any of them', async () => {
    const text = during(activeThen, {
      times: [
        { start_time: '00:00', end_time: '06:00' },
        { start_time: '18:00', end_time: '24:00' },
      ],
    })
    await timeline(text, { start: '2026-01-05T07:00:00Z' })
      .at('0s', post(alert('A', lasting)))
      .until('12h')
      .sends('11h30s /b first notification: A')
  })
})

describe('office hours in Berlin', () => {
  const text = during(activeThen, berlinOffice)

  test('begin an hour earlier in UTC in summer time', async () => {
    // Summer time begins on Sunday, 29 March 2026.
    await timeline(text, { start: '2026-03-27T07:00:00Z' })
      .at('0s', post(alert('A', lasting)))
      .until('3d30m')
      .sends(
        '1h30s /b first notification: A',
        '5h5m30s /b repeat interval elapsed: A',
        '3d30s /b first notification: A',
      )
  })

  test('begin an hour later in UTC after summer time', async () => {
    // Summer time ends on Sunday, 25 October 2026.
    await timeline(text, { start: '2026-10-23T07:00:00Z' })
      .at('0s', post(alert('A', lasting)))
      .until('3d2h')
      .sends(
        '30s /b first notification: A',
        '4h5m30s /b repeat interval elapsed: A',
        '3d1h30s /b first notification: A',
      )
  })
})

describe('on the day when clocks change in Berlin', () => {
  const smallHours = { times: [{ start_time: '02:00', end_time: '03:00' }], location: 'Europe/Berlin' }

  test('an hour that is skipped does not match', async () => {
    await timeline(during(activeThen, smallHours), { start: '2026-03-28T12:00:00Z' })
      .at('0s', post(alert('A', lasting)))
      .until('1d13h')
      // Not at 02:00 on the 29th, which does not exist, but at 02:00 on the 30th: midnight in UTC.
      .sends('1d12h30s /b first notification: A')
  })

  test('an hour that occurs twice matches twice', async () => {
    const text = during(activeThen, smallHours).replaceAll('4h', '45m')
    await timeline(text, { start: '2026-10-24T23:30:00Z' })
      .at('0s', post(alert('A', lasting)))
      .until('4h')
      .sends(
        '30m30s /b first notification: A',
        '1h20m30s /b repeat interval elapsed: A',
        '2h10m30s /b repeat interval elapsed: A',
      )
  })
})

describe('days, months and years', () => {
  test.each([
    ['the last day of a February', '2026-02-27T12:00:00Z', '12h'],
    ['the last day of a February in a leap year', '2028-02-28T12:00:00Z', '12h'],
    ['the last day of a long month', '2026-01-30T12:00:00Z', '12h'],
  ])('%s is day -1', async (_, start, wait) => {
    await timeline(during(activeThen, { days_of_month: ['-1'] }), { start })
      .at('0s', post(alert('A', lasting)))
      .until('13h')
      .sends(`${wait}30s /b first notification: A`)
  })

  test('a freeze over Christmas ends with the year', async () => {
    const freeze = { months: ['december'], days_of_month: ['24:31'], years: ['2026'] }
    await timeline(during(mutedThen, freeze), { start: '2026-12-24T08:00:00Z' })
      .at('0s', post(alert('A', lasting)))
      .until('7d20h')
      .sends('7d16h30s /b first notification: A')
  })

  test('days of a month that it does not have do not match', bulk, async () => {
    // April has no 31st: the first one is that of May.
    await timeline(during(activeThen, { days_of_month: ['31'] }), { start: '2026-04-29T00:00:00Z' })
      .at('0s', post(alert('A', { startsAt: 'now', endsAt: '+60d' })))
      .until('32d1h')
      .sends('32d30s /b first notification: A')
  })
})

describe('with notify_resolved_when_muted, a receiver is notified', () => {
  const option = { notify_resolved_when_muted: true }
  const plain = config({ route: { ...defaultTimings, ...option } })
  const muted = during({ ...mutedThen, ...option }, weekend)

  test('that a silenced alert has resolved, if it was notified of the alert', async () => {
    await timeline(plain)
      .at('0s', post(alert('A', lasting)))
      .at('6m', silence('s', 'alertname=~"A|B"', { until: 'now+1d' }))
      .at('7m', post(resolved('A')))
      .at('20m', post(alert('B', lasting)))
      .at('40m', post(resolved('B')))
      .until('2d')
      .sends('30s /a first notification: A', '10m30s /a all alerts resolved: -A')
  })

  test('that an inhibited alert has resolved', async () => {
    const inhibited = config({
      route: { ...defaultTimings, ...option, group_by: ['alertname'] },
      inhibit_rules: [{ source_matchers: ['alertname="Source"'], target_matchers: ['alertname="A"'] }],
    })
    await timeline(inhibited)
      .at('0s', post(alert('A', lasting)))
      .at('6m', post(alert('Source', lasting)))
      .at('7m', post(resolved('A')))
      .until('1h')
      .sends('30s /a first notification: A', '6m30s /a first notification: Source', '10m30s /a all alerts resolved: -A')
  })

  test('on a muted weekend, when all of its alerts have resolved', async () => {
    await timeline(muted, { start: '2026-01-09T23:00:00Z' })
      .at('0s', post(alert('A', lasting), alert('B', lasting)))
      .at('5h', post(resolved('A')))
      .at('20h', restart())
      .at('1d', post(resolved('B')))
      .until('3d')
      .sends('30s /b first notification: A B', '1d30s /b all alerts resolved: -A -B')
  })

  test('with the next notification, if other alerts of the group are not silenced', async () => {
    await timeline(plain)
      .at('0s', post(alert('A', lasting), alert('B', lasting), alert('C', lasting)))
      .at('6m', silence('s', 'alertname=~"A|B"', { until: 'now+1d' }))
      .at('7m', post(resolved('A')))
      .until('1h')
      .sends('30s /a first notification: A B C', '10m30s /a some alerts resolved: -A C')
  })
})

test.each([mutedThen, activeThen])(
  'the advice for a discarding route with %j makes only that time quiet',
  async (key) => {
    const maintenance = { times: [{ start_time: '13:00', end_time: '14:00' }] }
    const withRoute = (route: YamlObject) =>
      config({
        route: { ...defaultTimings, group_by: ['alertname'], routes: [{ matchers: ['alertname=~".+"'], ...route }] },
        receivers: [{ name: 'null' }],
        time_intervals: [{ name: 'then', time_intervals: [maintenance] }],
      })
    const check = async (text: string) => Object.values(await runCommand(['check-config'], text)).join('')
    const advice = /Replace this route .* the quiet times in (\w+) and no/.exec(
      await check(withRoute({ receiver: 'null', ...key })),
    )
    const corrected = withRoute({
      receiver: 'b',
      [advice?.[1] ?? 'no advice']: ['then'],
      notify_resolved_when_muted: false,
    })
    expect(await check(corrected)).not.toContain('hint')
    await timeline(corrected)
      .at('10m', post(alert('Before', lasting)))
      .at('1h10m', post(alert('During', lasting)))
      .at('2h10m', post(alert('After', lasting)))
      .until('3h')
      .sends(
        '10m30s /b first notification: Before',
        '2h30s /b first notification: During',
        '2h10m30s /b first notification: After',
      )
  },
)
