// Finds mistakes in a test that its schema cannot find: unknown names, times out of order, and expectations that can never be met.

import type { Config } from '../../../alerting/config/config.ts'
import { integrationName } from '../../../model/integration-name.ts'
import { alertNameLabel, LabelSet } from '../../../model/labels/label-set.ts'
import { digestName } from '../../../model/notice.ts'
import { formatDuration } from '../../../model/time/duration.ts'
import type { Duration } from '../../../model/time/instant.ts'
import { nearestName } from '../../../platform/schema/nearest-name.ts'
import { alertsOf, type ConfigTest, type Expectation, type TestAlert } from './test-file-schema.ts'

/** The decoded object with the mistake, the key in it, what is wrong, and how to correct it. */
type Mistake = readonly [value: object, key: string | undefined, message: string, hint: string]

/**
 * Checks what happens in a test.
 * @param configs all configurations that the test loads
 */
export function* checkEvents({ alerts, outages, reloads }: ConfigTest, configs: readonly Config[]): Generator<Mistake> {
  for (const outage of outages) yield* checkReceiver(outage, configs)
  yield* checkOrder(reloads, 'reload')
  const written = alerts.filter(({ labels }) => labels.size > 0)
  for (const same of Map.groupBy(written, ({ labels }) => LabelSet.fromEntries(labels).fingerprint).values())
    yield* checkOrder(same, 'alert with the same labels')
}

/** Checks what a test expects. With a misspelled name, an item of `expect` would never be met, and one of `expect_none` would never fail. */
export function* checkExpectations(test: ConfigTest, configs: readonly Config[]): Generator<Mistake> {
  const { expect, expectNone, expectNothingElse } = test
  if (expect.length + expectNone.length === 0 && !expectNothingElse)
    yield [
      test,
      undefined,
      'this test expects nothing',
      'Add expect, expect_none or expect_nothing_else, or use --record.',
    ]
  const alerts = alertsOf(test)
  const names = new Set(alerts.map(({ labels }) => labels.get(alertNameLabel)))
  if (configs.some(({ receivers }) => receivers.some(({ rateLimit }) => rateLimit))) names.add(digestName)
  for (const expectation of [...expect, ...expectNone]) {
    yield* checkReceiver(expectation, configs)
    for (const name of expectation.alerts.filter((each) => !names.has(each)))
      yield [expectation, 'alerts', `this test has no alert ${JSON.stringify(name)}`, suggest(name, [...names])]
  }
  for (const expectation of expect) {
    yield* checkPossible(expectation, alerts)
    if (expectNone.some((excluded) => includes(excluded, expectation)))
      yield [expectation, undefined, 'expect_none excludes this notification', 'Remove one of the two.']
  }
  for (const same of Map.groupBy(expect, ({ receiver, integration }) => `${receiver}\0${integration}`).values())
    yield* checkOrder(same, 'notification to the same receiver')
}

function* checkReceiver(
  value: Pick<Expectation, 'receiver' | 'integration'>,
  configs: readonly Config[],
): Generator<Mistake> {
  const { receiver, integration } = value
  const all = configs.flatMap(({ receivers }) => receivers)
  const selected = all.filter(({ name }) => receiver === '' || name === receiver)
  if (selected.length === 0) {
    const names = all.map(({ name }) => name)
    yield [value, 'receiver', `there is no receiver ${JSON.stringify(receiver)}`, suggest(receiver, names)]
    return
  }
  const known = selected
    .flatMap(({ integrations }) => integrations)
    .map((entry) => (integration.includes('[') ? integrationName(entry) : entry.name))
  if (integration === '' || known.includes(integration)) return
  const message = `${receiver || 'the configuration'} has no integration ${JSON.stringify(integration)}`
  yield [value, 'integration', message, suggest(integration, known)]
}

function* checkPossible(expectation: Expectation, all: readonly TestAlert[]): Generator<Mistake> {
  const { at, before, status, alerts: names } = expectation
  const alerts = all.filter(({ labels }) => names.length === 0 || names.includes(labels.get(alertNameLabel)))
  const latest = at ?? before ?? Number.POSITIVE_INFINITY
  if (alerts.length === 0) return
  if (alerts.every((alert) => alert.at > latest))
    yield [
      expectation,
      'at',
      'none of its alerts has fired by this time',
      'All times count from the start of the test.',
    ]
  else if (status === 'resolved' && alerts.every(({ until }) => until === undefined || until > latest))
    yield [
      expectation,
      'status',
      'none of its alerts has resolved by then',
      'Give an alert an `until` before this notification.',
    ]
}

function* checkOrder(items: readonly { readonly at: Duration | undefined }[], what: string): Generator<Mistake> {
  let previous: Duration = 0
  for (const item of items) {
    const { at = previous } = item
    const message = `this is earlier than the previous ${what}, which is at ${formatDuration(previous)}`
    if (at < previous) yield [item, 'at', message, 'List them in order. All times count from the start of the test.']
    previous = at
  }
}

/** True if it is certain that every notification that meets `narrow` also meets `wide`. */
function includes(wide: Expectation, narrow: Expectation): boolean {
  return (
    (wide.after ?? wide.before) === undefined &&
    wide.text.size + wide.contains.length === 0 &&
    (wide.at === undefined || wide.at === narrow.at) &&
    (['receiver', 'integration', 'status'] as const).every((key) => wide[key] === '' || wide[key] === narrow[key]) &&
    wide.alerts.every((name) => narrow.alerts.includes(name))
  )
}

function suggest(name: string, known: readonly string[]): string {
  if (known.length === 0) return 'Remove this key.'
  const lowerCase = known.map((each) => each.toLowerCase())
  const nearest = nearestName(name, lowerCase)
  return nearest === undefined
    ? `Use one of: ${[...new Set(known)].join(', ')}.`
    : `Did you mean "${known[lowerCase.indexOf(nearest)]}"?`
}
