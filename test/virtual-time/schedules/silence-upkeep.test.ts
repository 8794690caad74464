// Timelines of idle silences, of `silence_events`, and of `renotify`.
// @module-tag bulk

import { expect, test } from 'vitest'
import {
  editFirst,
  historyTexts,
  play,
  type Steps,
  schedule,
  sent,
  silencesIn,
} from '../../support/timeline/schedule-timeline.ts'
import { spanOf } from '../../support/timeline/timeline-case.ts'
import {
  alert,
  config,
  crash,
  crashAndSetClock,
  defaultTimings,
  expire,
  post,
  receiver,
  reload,
  resolved,
  restart,
  setClock,
  silence,
  webhook,
} from '../../support/timeline/timeline-words.ts'

const configWith = (sections: object) => ({
  config: config({ route: defaultTimings, receivers: [webhook('log')], ...sections }),
})
const firing = alert('A', { startsAt: 'now', endsAt: '+60d' })
const fire = post(firing)
const forAnHour = silence('s', 'alertname="A"')
const extend = silence('s', 'alertname="A"', { from: '+0s', until: '+2h' })
const annotate = (annotations: Record<string, string>) => editFirst({ annotations })
const onceAtNoon = { cron: '0 12 5 1 *' }

const idle = { silence_defaults: { expire_when_idle: '10m' } }

test.each<[string, object, Steps, string]>([
  ['has no limit', {}, { '0s': [forAnHour] }, '1h'],
  ['never matches', idle, { '0s': [forAnHour, post('B')] }, '11m'],
  ['has its own limit', {}, { '5m': [forAnHour, annotate({ tocsin_expire_when_idle: '20m' })] }, '26m'],
  ['opts out', idle, { '0s': [forAnHour, annotate({ tocsin_expire_when_idle: '0' })] }, '1h'],
  ['always matches', idle, { '0s': [forAnHour, fire] }, '1h'],
  ['matches by a regular expression', idle, { '0s': [silence('s', 'alertname=~"[A-C]+x?"'), fire] }, '1h'],
  ['matches until the alert resolves', idle, { '0s': [forAnHour, fire], '20m': [post(resolved('A'))] }, '30m'],
  ['matches until the alert times out', idle, { '0s': [forAnHour, post('A')] }, '15m'],
  ['matches between two checks', idle, { '0s': [forAnHour], '8m10s': [fire], '8m20s': [post(resolved('A'))] }, '19m'],
  ['is pending at first', idle, { '0s': [silence('s', 'a="b"', { from: '+30m' })] }, '40m'],
  ['is edited', idle, { '0s': [forAnHour], '8m': [extend] }, '19m'],
  ['outlives a crash', {}, { '0s': [forAnHour, annotate({ tocsin_expire_when_idle: '10m' })], '8m': [crash()] }, '19m'],
  ['sees the clock jump', idle, { '0s': [forAnHour], '2m': [setClock(1200)] }, '33m'],
  ['gets a limit by a reload', {}, { '0s': [forAnHour], '20m': [reload(configWith(idle).config)] }, '31m'],
  ['belongs to a schedule', idle, { '0s': [schedule(onceAtNoon)] }, '1h'],
  [
    'has a limit from its schedule',
    {},
    { '0s': [schedule({ ...onceAtNoon, annotations: { tocsin_expire_when_idle: '5m' } })] },
    '6m',
  ],
])('the end of a silence that %s', async (_, sections, steps, expected) => {
  await using testbed = await play({ ...steps, '70m': [] }, configWith(sections))
  const ends = (await silencesIn(testbed)).map(({ endsAt }) => spanOf((Date.parse(endsAt) - testbed.start) / 1000))
  expect(ends).toEqual([expected])
})

const reminders = { events: ['expiring'] }
const shortly = { ...reminders, remind_before: '20s' }

// biome-ignore format: a table
test.each<[string, object, Steps, string]>([
  ['a whole life', {}, { '0s': [forAnHour] }, '0s Created, 45m Expiring, 1h Expired'],
  ['an early end', {}, { '0s': [forAnHour], '10m10s': [expire('s')] }, '0s Created, 10m10s Expired'],
  ['an extension', {}, { '0s': [forAnHour], '50m': [extend] }, '0s Created, 45m Expiring, 50m Changed, 1h45m Expiring, 2h Expired'],
  ['crashes', {}, { '0s': [forAnHour], '50m': [crash()], '65m': [crash()] }, '0s Created, 45m Expiring, 1h Expired'],
  ['an end while the server is down', {}, { '0s': [forAnHour], '10m': [crashAndSetClock(3600)] }, '0s Created, 11m Expired'],
  ['a silence that would match its notices', { events: ['created'] }, { '0s': [silence('s', 'alertname=~".+"')] }, '0s Created'],
  ['a short silence', reminders, { '0s': [silence('s', 'a="b"', { until: '+10m' })] }, ''],
  ['remind_before', { ...reminders, remind_before: '30m' }, { '0s': [forAnHour] }, '30m Expiring'],
  ['the annotation', reminders, { '0s': [forAnHour, annotate({ tocsin_remind_before: '5m' })] }, '55m Expiring'],
  ['a reminder between two checks', shortly, { '0s': [forAnHour] }, '59m40s Expiring'],
  ['an annotation of some seconds', reminders, { '0s': [forAnHour, annotate({ tocsin_remind_before: '20s' })] }, '59m40s Expiring'],
  ['a silence between two checks', shortly, { '10s': [silence('s', 'a="b"', { until: '+45s' })] }, '25s Expiring'],
  ['a restart just before the reminder', shortly, { '0s': [forAnHour], '59m30s': [crash()] }, '59m40s Expiring'],
  ['a restart just after the reminder', shortly, { '0s': [forAnHour], '59m45s': [crash()] }, '59m40s Expiring'],
  ['a reload just before the reminder', { events: ['changed'] }, { '0s': [forAnHour], '59m30s': [reload(configWith({ silence_events: [{ receiver: 'log', ...shortly }] }).config)] }, '59m40s Expiring'],
  ['an extension just before the reminder', shortly, { '0s': [forAnHour], '59m30s': [extend] }, '1h59m40s Expiring'],
  ['an end just before the reminder', shortly, { '0s': [forAnHour], '59m30s': [expire('s')] }, ''],
  ['no reminder', reminders, { '0s': [forAnHour, annotate({ tocsin_remind_before: '0' })] }, ''],
  ['a new comment after the reminder', reminders, { '0s': [forAnHour], '50m': [editFirst({ comment: 'c' })] }, '45m Expiring'],
  ['its creator', { ...reminders, matchers: ['created_by="timeline"'] }, { '0s': [forAnHour] }, '45m Expiring'],
  ['a forged creator', { matchers: ['created_by="ada"'] }, { '0s': [silence('s', 'created_by="ada"')] }, ''],
  ['its team', { ...reminders, matchers: ['team="db"'] }, { '0s': [forAnHour, silence('t', 'team="db"')] }, '45m Expiring'],
  ['a schedule', {}, { '0s': [schedule(onceAtNoon)] }, '0s Created, 1h Expired'],
  ['no schedules', { matchers: ['schedule_id=""'] }, { '0s': [schedule(onceAtNoon)] }, ''],
  ['a receiver that fails once', reminders, { '0s': [receiver('/log', { answers: 500, times: 1 }), forAnHour] }, '45m Expiring, 45m0.5s Expiring'],
])('silence_events for %s', async (_, entry, steps, expected) => {
  await using testbed = await play({ ...steps, '130m': [] }, configWith({ silence_events: [{ receiver: 'log', ...entry }] }))
  expect(sent(testbed).map((line) => line.replace(/\/log.*?Silence([A-Za-z]+).*/, '$1')).join(', ')).toBe(expected)
})

test('notice, history and metrics say that a silence was idle', async () => {
  const sections = { ...idle, silence_events: [{ receiver: 'log' }] }
  await using testbed = await play({ '0s': [forAnHour], '20m': [] }, { ...configWith(sections), hasHistory: true })
  const why = 'expired, because no alert had matched it for 10m'
  expect(JSON.stringify(testbed.received())).toContain(why)
  expect(await historyTexts(testbed)).toContain(`A silence created by timeline ${why}: s`)
  expect((await testbed.call({ method: 'GET', path: '/metrics' })).body).toContain(
    'auto_expired_total{reason="idle"} 1',
  )
})

test.each([
  [{}, 'needs a receiver'],
  [null, 'empty entry'],
  [{ receiver: 'logs' }, 'there is no receiver "logs"'],
  [{ receiver: 'log', events: ['ended'] }, '"ended" is not a silence event'],
])('refuses the entry %j of silence_events', async (entry, message) => {
  await expect(play({}, configWith({ silence_events: [entry] }))).rejects.toThrow(message)
})

const options = { tocsin_renotify: 'true', tocsin_remind_before: '5m', tocsin_expire_when_idle: '1h' }
const otherMatchers = { matchers: [{ name: 'alertname', value: 'B', isRegex: false }] }

test.each<[string, object, object | undefined]>([
  ['extends it without annotations', { annotations: undefined, endsAt: '2026-01-05T15:00:00Z' }, options],
  ['sends null for them', { annotations: null }, options],
  ['replaces it without annotations', { annotations: undefined, ...otherMatchers }, options],
  ['sends other annotations', { annotations: { a: 'b' } }, { a: 'b' }],
  ['sends an empty object', { annotations: {} }, undefined],
  ['replaces it with an empty object', { annotations: {}, ...otherMatchers }, undefined],
])('the options of a silence after a client %s', async (_, edit, expected) => {
  const steps = { '0s': [forAnHour, annotate({ ...options, ticket: '1' })], '1m': [editFirst(edit)] }
  await using testbed = await play(steps, configWith({}))
  const active = (await silencesIn(testbed)).filter(({ status }) => status.state === 'active')
  expect(active.map(({ annotations }) => annotations)).toEqual([expected])
})

const renotify = { silence_defaults: { renotify: true } }
const again = (time: string) => [`${time} /a silence ended: A`]

test.each<[string, object, Steps, readonly string[]]>([
  ['is off by default', {}, { '10m': [forAnHour] }, []],
  ['sends once', renotify, { '10m': [forAnHour] }, again('1h10m30s')],
  ['by annotation', {}, { '10m': [forAnHour, annotate({ tocsin_renotify: 'true' })] }, again('1h10m30s')],
  ['is off by annotation', renotify, { '10m': [forAnHour, annotate({ tocsin_renotify: 'false' })] }, []],
  ['after an early end', renotify, { '10m': [forAnHour], '20m': [expire('s')] }, again('20m30s')],
  [
    'waits for the last silence',
    renotify,
    { '10m': [forAnHour], '20m': [silence('t', 'alertname=~"[A-C]+"')] },
    again('1h20m30s'),
  ],
  ['ignores other alerts', renotify, { '10m': [silence('s', 'alertname="B"')] }, []],
  [
    'ignores a silence that never began',
    renotify,
    { '10m': [silence('s', 'alertname="A"', { from: '+1h' }), expire('s')] },
    [],
  ],
  [
    'ignores a resolved alert',
    renotify,
    { '10m': [forAnHour], '20m': [post(resolved('A'))] },
    ['20m30s /a all alerts resolved: -A'],
  ],
  [
    'across restarts',
    renotify,
    { '10m': [forAnHour], '70m10s': [crash(), fire], '80m': [restart(), fire] },
    again('1h10m30s'),
  ],
  [
    'after an occurrence',
    {},
    { '10m': [schedule({ ...onceAtNoon, annotations: { tocsin_renotify: 'true' } })] },
    again('1h30s'),
  ],
])('renotify %s', async (_, sections, steps, expected) => {
  await using testbed = await play({ '0s': [fire], ...steps, '3h': [] }, configWith(sections))
  expect(sent(testbed)).toEqual(['30s /a first notification: A', ...expected])
})
