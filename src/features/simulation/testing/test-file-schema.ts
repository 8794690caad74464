// The schema of the files of `tocsin test`. Their format resembles that of Prometheus' `promtool test rules`.

import { validateMatchers } from '../../../alerting/silences/silence-rules.ts'
import { Location } from '../../../formats/go/time/location.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { matchAll } from '../../../model/matchers/matcher.ts'
import type { Override } from '../../../model/rota.ts'
import { formatDuration } from '../../../model/time/duration.ts'
import { type Duration, hour, type Instant } from '../../../model/time/instant.ts'
import { parseTimestamp, timestampOf } from '../../../model/time/timestamp.ts'
import { readTypedTime } from '../../../model/time/typed-time.ts'
import { type Field, type Infer, member, optional } from '../../../platform/schema/field.ts'
import { listOrEmpty, mapOf } from '../../../platform/schema/fields/collection-fields.ts'
import { matchers } from '../../../platform/schema/fields/label-fields.ts'
import { boolean, integer } from '../../../platform/schema/fields/number-fields.ts'
import { object } from '../../../platform/schema/fields/object.ts'
import { choice, duration, parsedText, relativePath, text } from '../../../platform/schema/fields/text-fields.ts'
import { type AlertContent, alertDump } from './alert-dump.ts'
import { nonEmpty, stated } from './stated-fields.ts'
import { textPattern } from './text-pattern.ts'

/** A Monday noon, when tests start by default. */
const defaultStart: Instant = Date.UTC(2026, 0, 5, 12)

const timestamp: Field<Instant> = parsedText({
  format: 'timestamp',
  zero: defaultStart,
  parse: parseTime,
  print: (value) => timestampOf(value).text,
  isZero: (value) => value === defaultStart,
  hint: 'Use a time such as 2026-03-02 08:00 Europe/Berlin. Without a zone, it is in UTC.',
})

function parseTime(source: string): Instant {
  // A test must not depend on the zone of the machine.
  const at = parseTimestamp(source)?.at ?? readTypedTime(source, { zone: Location.utc })
  if (at === undefined) throw new Error(`${JSON.stringify(source)} is not a time`)
  return at
}

const span = nonEmpty(duration, 'Use a duration above zero, or remove `for` to cover the rest of the test.')

const statuses = ['firing', 'resolved'] as const

const testAlert = object(
  'an alert',
  {
    at: member(
      stated(duration),
      'When it starts firing, counted from the start of the test. By default, at the start.',
    ),
    labels: member(mapOf(stated(text)), 'Its labels.'),
    annotations: member(mapOf(stated(text)), 'Its annotations.'),
    file: member(
      stated(alertDump),
      'Instead of labels and annotations: a file with a response of GET /api/v2/alerts, all of whose alerts fire.',
    ),
    until: member(stated(optional(duration)), 'When it resolves. By default, it fires until the test ends.'),
  },
  {
    finish(value, report) {
      if (value.file.length > 0 && value.labels.size + value.annotations.size > 0)
        report('file', 'the alerts of a file have their own labels and annotations', 'Remove labels and annotations.')
      if (value.file.length === 0 && [...value.labels.values()].every((each) => each === ''))
        report('file', 'an alert needs labels', 'Add labels, such as {alertname: DiskFull}.')
      if (value.until !== undefined && value.until <= value.at)
        report(
          'until',
          'the alert resolves before it fires',
          'Use a time after `at`. Both count from the start of the test.',
        )
      return value
    },
  },
)

const testSilence = object(
  'a silence',
  {
    at: member(stated(duration), 'When it starts. By default, at the start of the test.'),
    matchers: member(matchers, 'Matchers for the alerts that it silences.'),
    for: member(span, 'How long it lasts. By default, until the test ends.'),
  },
  {
    finish(value, report, context) {
      if (value.matchers.length === 0)
        report('matchers', 'a silence needs matchers', 'Add matchers, such as [\'team="db"\'].')
      else if ('refused' in validateMatchers({ matchers: value.matchers, mode: context.mode }))
        report(
          'matchers',
          'the server would refuse this silence',
          'Add a matcher that does not match the empty string.',
        )
      return value
    },
  },
)

const acknowledgement = object(
  'an acknowledgement',
  {
    at: member(
      stated(duration),
      'When someone acknowledges the alerts that fire then. By default, at the start of the test.',
    ),
    matchers: member(stated(matchers), 'Matchers for these alerts. By default, all are acknowledged.'),
    for: member(span, 'How long it lasts. By default, until the alerts resolve.'),
    created_by: member(text, 'Who acknowledges, as notifications say it. By default, `someone`.'),
    comment: member(text, 'The note of that person.'),
    group: member(
      stated(boolean),
      'Whether it also covers the alerts that join their groups, unless they are more severe. Needs `for`.',
    ),
  },
  {
    finish(value, report) {
      if (value.group && value.for === 0)
        report('group', 'the acknowledgement of a group needs an end', 'Add `for`, such as 1h.')
      return value
    },
  },
)

const override = object('an override', {
  at: member(stated(duration), 'When it begins. By default, at the start of the test.'),
  for: member(span, 'How long it lasts. By default, until the test ends.'),
  receiver: member(text, 'The member of a rota who is replaced.'),
  by: member(text, 'The member who is on call instead.'),
})

const receiverMembers = {
  receiver: member(
    nonEmpty(text),
    'The name of the receiver. That of a rota stands for whichever member is notified for it.',
  ),
  integration: member(
    nonEmpty(text),
    'The name of the integration, such as `pagerduty`, or `webhook 2` for only the second webhook.',
  ),
} as const

const outage = object(
  'an outage',
  {
    at: member(stated(duration), 'When it begins. By default, at the start of the test.'),
    for: member(span, 'How long it lasts. By default, until the test ends.'),
    ...receiverMembers,
    status: member(
      stated(integer()),
      'The HTTP status with which the service responds. Mails are retried if it is 500 or more.',
      { initial: 503 },
    ),
  },
  {
    finish(value, report) {
      if (value.status < 300 || value.status > 599)
        report('status', 'this is not the status of a failure', 'Use a status from 300 to 599.')
      return value
    },
  },
)

const reload = object(
  'a reload',
  {
    at: member(stated(duration), 'When the configuration is loaded.'),
    config_file: member(relativePath, 'The new configuration, relative to this file.'),
  },
  {
    finish(value, report) {
      if (value.configFile === '') report('config_file', 'a reload needs a configuration', 'Add config_file.')
      return value
    },
  },
)

const expectation = object(
  'a notification',
  {
    at: member(stated(optional(duration)), 'When it is sent, to the second.'),
    after: member(stated(optional(duration)), 'It is sent at this time or later.'),
    before: member(stated(optional(duration)), 'It is sent earlier than this.'),
    ...receiverMembers,
    escalated_from: member(nonEmpty(text), 'It is an escalation from this receiver.'),
    status: member(
      stated(choice(statuses, { what: 'status' })),
      '`resolved` if all alerts of the notification have resolved, or else `firing`.',
    ),
    alerts: member(
      nonEmpty(
        listOrEmpty(stated(text)),
        'List alert names, or remove the key. If nothing should be sent, use expect_none.',
      ),
      'The `alertname` of each of its alerts, in any order. In `expect_none`, none of these alerts is sent.',
    ),
    text: member(
      nonEmpty(mapOf(stated(textPattern))),
      'Fields of the message, such as `summary` or `attachments.0.title`, each with its text or with a /regular expression/.',
    ),
    contains: member(nonEmpty(listOrEmpty(nonEmpty(text))), 'Texts that all occur anywhere in the message.'),
  },
  {
    finish(value, report) {
      const { at, after, before } = value
      if (at !== undefined && (after ?? before) !== undefined)
        report('at', '`at` cannot be combined with `after` or `before`', 'Remove one of them.')
      if (before !== undefined && before <= (after ?? 0))
        report('before', 'this time range is empty', 'Use a time later than `after`.')
      return value
    },
  },
)

/** A notification as a test describes it. Absent values match every notification. */
export type Expectation = Infer<typeof expectation>

const configTest = object(
  'a test',
  {
    name: member(text, 'What the test shows.'),
    alerts: member(listOrEmpty(stated(testAlert)), 'The alerts that Prometheus sends.'),
    silences: member(listOrEmpty(stated(testSilence)), 'The silences that people create.'),
    acknowledgements: member(listOrEmpty(stated(acknowledgement)), 'The acknowledgements that people make.'),
    overrides: member(listOrEmpty(stated(override)), 'Times in which one member of a rota replaces another.'),
    outages: member(listOrEmpty(stated(outage)), 'Times in which receivers fail.'),
    reloads: member(listOrEmpty(stated(reload)), 'Other configurations that are loaded during the test.'),
    expect: member(listOrEmpty(stated(expectation)), 'Notifications that are sent.'),
    expect_none: member(stated(listOrEmpty(stated(expectation))), 'Notifications that are not sent.'),
    expect_nothing_else: member(stated(boolean), 'Whether `expect` lists all notifications.'),
    until: member(
      stated(optional(duration)),
      'When the test ends. By default, an hour after the last time in the test.',
    ),
  },
  {
    finish(value, report, context) {
      const { alerts, silences, acknowledgements, overrides, outages, reloads, expect, expectNone } = value
      if (alerts.length === 0) report('alerts', 'a test needs alerts', 'Add alerts.')
      const expectations = [...expect, ...expectNone]
      const last = latest([
        ...[...alerts, ...silences, ...acknowledgements, ...overrides, ...outages, ...reloads].map(({ at }) => at),
        ...expectations.map(({ at, after }) => at ?? after),
      ])
      const lastEnd = latest([
        ...alerts.map(({ until }) => until),
        ...[...silences, ...acknowledgements, ...overrides, ...outages].map((period) => period.at + period.for),
        ...expectations.map(({ before }) => before),
      ])
      const { until = Math.max(last, lastEnd) + hour } = value
      if (until < last)
        report('until', 'the test ends before its last event', `Use ${formatDuration(last)} or a later time.`)
      return { ...value, until, name: value.name || `the test in line ${context.lineOf(value)}` }
    },
    restore: (value) => value,
  },
)

/** A test: what happens, and the notifications that follow from it. All times count from its start. */
export type ConfigTest = Infer<typeof configTest>

function latest(times: readonly (Duration | undefined)[]): Duration {
  return times.reduce<Duration>((last, time = 0) => Math.max(last, time), 0)
}

/** Returns the alerts of a test one by one, including those in files. */
export function alertsOf({ alerts }: ConfigTest): readonly TestAlert[] {
  return alerts.flatMap(({ at, until, file, labels, annotations }) => {
    // The API drops labels without a value, too.
    const own = {
      labels: LabelSet.fromEntries(labels).filter((_, value) => value !== ''),
      annotations: LabelSet.fromEntries(annotations),
    }
    return (file.length > 0 ? file : [own]).map((content) => ({ ...content, at, until }))
  })
}

/** Returns an override of a test, with times that count from `start`. */
export function overrideOf({ at, for: span, receiver, by }: ConfigTest['overrides'][number], start: Instant): Override {
  const period = { startsAt: start + at, endsAt: span === 0 ? Date.UTC(9000, 0) : start + at + span }
  return { id: '', receiver, by, ...period, createdBy: 'test', createdAt: period.startsAt }
}

/** Returns the alerts that an acknowledgement of a test applies to. */
export function acknowledgedBy(
  { at, matchers }: ConfigTest['acknowledgements'][number],
  test: ConfigTest,
): readonly TestAlert[] {
  return alertsOf(test).filter(
    (alert) => alert.at <= at && at < (alert.until ?? Number.POSITIVE_INFINITY) && matchAll(matchers, alert.labels),
  )
}

/** An alert that fires from `at`, until `until` or the end of its test. */
export interface TestAlert extends AlertContent {
  readonly at: Duration
  readonly until: Duration | undefined
}

/** A file of tests for one configuration. */
export const testFile = object(
  'a test file',
  {
    config_file: member(relativePath, 'The configuration to test, relative to this file.'),
    overlay_file: member(
      relativePath,
      'The overlay of that configuration and of those of reloads, relative to this file.',
    ),
    start: member(stated(timestamp), 'When each test starts. By default, on a Monday at noon in UTC.'),
    tests: member(listOrEmpty(stated(configTest)), 'The tests, which are independent of each other.'),
  },
  {
    finish(value, report) {
      if (value.configFile === '') report('config_file', 'a test file needs a configuration', 'Add config_file.')
      if (value.tests.length === 0) report('tests', 'there are no tests', 'Add tests.')
      return value
    },
  },
)
