// Finds mistakes in a test that its schema cannot find: unknown names, times out of order, events without an effect,
// and expectations that can never be met or can never fail.

import type { Config } from '../../../alerting/config/config.ts'
import { findCircle, findMismatch } from '../../../alerting/rotas/override-rules.ts'
import { walkRoutes } from '../../../alerting/routing/route.ts'
import { integrationLabel, integrationName } from '../../../model/integration-name.ts'
import { alertNameLabel, LabelSet } from '../../../model/labels/label-set.ts'
import { matchAll } from '../../../model/matchers/matcher.ts'
import { nearestName } from '../../../model/nearest-name.ts'
import { digestName } from '../../../model/notice.ts'
import { membersOf, type Override } from '../../../model/rota.ts'
import { formatDuration } from '../../../model/time/duration.ts'
import type { Duration, Instant } from '../../../model/time/instant.ts'
import { covers, exclusionOf, hasExcludedAlerts } from './exclusion.ts'
import {
  acknowledgedBy,
  alertsOf,
  type ConfigTest,
  type Expectation,
  overrideOf,
  type TestAlert,
} from './test-file-schema.ts'

/** The decoded object with the mistake, the key in it, what is wrong, and how to correct it. */
export type Mistake = readonly [value: object, key: string | undefined, message: string, hint: string]

const countsFromStart = 'All times count from the start of the test.'

/**
 * Checks what happens in a test.
 * @param configs all configurations that the test loads
 */
export function* checkEvents(test: ConfigTest, configs: readonly Config[], start: Instant): Generator<Mistake> {
  const { alerts, silences, outages, reloads } = test
  const first = alerts.reduce((earliest, { at }) => Math.min(earliest, at), Number.POSITIVE_INFINITY)
  for (const outage of outages) {
    yield* checkReceiver(outage, configs)
    yield* checkNotifiable(outage, configs)
    if (outage.for > 0 && outage.at + outage.for <= first)
      yield [outage, 'for', 'this outage ends before the first alert fires', countsFromStart]
  }
  for (const period of [...silences, ...outages].filter(({ at }) => at === test.until))
    yield [period, 'at', 'this begins when the test ends', 'Give the test a later `until`.']
  for (const each of test.acknowledgements.filter((each) => acknowledgedBy(each, test).length === 0))
    yield [
      each,
      undefined,
      'no matching alert is firing at the time of this acknowledgement',
      `Correct its matchers or its \`at\`. ${countsFromStart}`,
    ]
  yield* checkOverrides(test, configs, start)
  yield* checkOrder(reloads, 'reload')
  const written = alerts.filter(({ labels }) => labels.size > 0)
  for (const same of Map.groupBy(written, ({ labels }) => LabelSet.fromEntries(labels).fingerprint).values())
    yield* checkOrder(same, 'alert with the same labels')
}

/**
 * Checks what a test expects. With a misspelled name, an item of `expect` would never be met, and one of `expect_none`
 * would never fail.
 */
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
    yield* checkEscalation(expectation, configs)
    yield* checkPossible(expectation, alerts, test.until)
    for (const name of expectation.alerts.filter((each) => !names.has(each)))
      yield [expectation, 'alerts', `this test has no alert ${JSON.stringify(name)}`, suggest(name, [...names])]
  }
  for (const excluded of expectNone) {
    yield* checkNotifiable(excluded, configs)
    yield* checkReach(excluded, test)
  }
  for (const silence of test.silences) yield* checkSilence(silence, test)
  for (const expectation of expect) {
    if (expectNone.some((excluded) => excludes(excluded, expectation, expect)))
      yield [expectation, undefined, 'expect_none excludes this notification', 'Remove one of the two.']
  }
  for (const same of Map.groupBy(expect, ({ receiver, integration }) => `${receiver}\0${integration}`).values())
    yield* checkOrder(same, 'notification to the same receiver')
}

/** The server refuses these overrides, too. */
function* checkOverrides(
  { overrides, reloads }: ConfigTest,
  configs: readonly Config[],
  start: Instant,
): Generator<Mistake> {
  const earlier: Override[] = []
  for (const each of overrides.toSorted((one, other) => one.at - other.at)) {
    const { rotas = new Map() } = configs[reloads.filter(({ at }) => at <= each.at).length] ?? {}
    const override = overrideOf(each, start)
    const problem =
      findMismatch(override, rotas)?.problem ?? (findCircle(override, earlier) && 'the overrides form a circle')
    if (problem) yield [each, undefined, problem, 'Set receiver and by to two members of the same rota.']
    earlier.push(override)
  }
}

function* checkReceiver(
  value: Pick<Expectation, 'receiver' | 'integration'>,
  configs: readonly Config[],
): Generator<Mistake> {
  const { receiver, integration } = value
  const all = configs.flatMap(({ receivers }) => receivers)
  const named = namesBehind(receiver, configs)
  const selected = all.filter(({ name }) => receiver === '' || named.includes(name))
  if (selected.length === 0) {
    const names = all.map(({ name }) => name)
    yield [value, 'receiver', `there is no receiver ${JSON.stringify(receiver)}`, suggest(receiver, names)]
    return
  }
  const known = selected
    .flatMap(({ integrations }) => integrations)
    .map((entry) => (integration.includes('[') ? integrationName(entry) : integrationLabel(entry)))
  if (integration === '' || known.includes(integration)) return
  const message = `${receiver || 'the configuration'} has no integration ${JSON.stringify(integration)}`
  yield [value, 'integration', message, suggest(integration, known)]
}

/** Returns a receiver's name, and for a rota those of its members. */
function namesBehind(receiver: string, configs: readonly Config[]): readonly string[] {
  return [receiver, ...configs.flatMap(({ rotas }) => rotas.get(receiver) ?? []).flatMap(membersOf)]
}

function* checkEscalation(expectation: Expectation, configs: readonly Config[]): Generator<Mistake> {
  const { escalatedFrom } = expectation
  if (escalatedFrom === '') return
  const routes = configs.flatMap(({ route }) => [...walkRoutes(route)]).filter(({ escalate }) => escalate.length > 0)
  const known = routes.map(({ receiver }) => receiver)
  if (!known.includes(escalatedFrom))
    yield [
      expectation,
      'escalated_from',
      `no route escalates from ${JSON.stringify(escalatedFrom)}`,
      suggest(escalatedFrom, known),
    ]
}

function* checkNotifiable(value: Pick<Expectation, 'receiver'>, configs: readonly Config[]): Generator<Mistake> {
  const named = configs
    .flatMap(({ receivers }) => receivers)
    .filter(({ name }) => namesBehind(value.receiver, configs).includes(name))
  if (named.length === 0 || named.some(({ integrations }) => integrations.length > 0)) return
  const message = `${value.receiver} has no integrations, so nothing is ever sent to it`
  yield [value, 'receiver', message, 'Use a receiver with integrations.']
}

/** An item of `expect_none` must not claim anything about a time that the test does not reach. */
function* checkReach(excluded: Expectation, { until }: ConfigTest): Generator<Mistake> {
  const { after, before = 0 } = excluded
  const message = `the test ends at ${formatDuration(until)}, so the time after that is not checked`
  if (before > until || after === until)
    yield [excluded, before > until ? 'before' : 'after', message, 'Give the test a later `until`.']
}

/**
 * A test that expects notifications may show that a silence does not apply, so there only a misspelled label is a
 * mistake.
 */
function* checkSilence(silence: ConfigTest['silences'][number], test: ConfigTest): Generator<Mistake> {
  const alerts = alertsOf(test)
  const matching = alerts.filter(({ labels }) => matchAll(silence.matchers, labels))
  if (matching.length > 0) {
    if (test.expect.length === 0 && matching.every(({ at }) => silence.for > 0 && at >= silence.at + silence.for))
      yield [silence, 'for', 'this silence ends before its alerts fire', countsFromStart]
    return
  }
  const known = [...new Set(alerts.flatMap(({ labels }) => [...labels.entries()].map(([name]) => name)))]
  const misspelled = silence.matchers.find(
    ({ name }) => !known.includes(name) && nearestName(name, known) !== undefined,
  )
  if (misspelled !== undefined) {
    const { name } = misspelled
    yield [silence, 'matchers', `no alert in this test has the label ${JSON.stringify(name)}`, suggest(name, known)]
  } else if (test.expect.length === 0)
    yield [silence, 'matchers', 'this silence matches no alert in the test', 'Correct its matchers, or remove it.']
}

function* checkPossible(expectation: Expectation, all: readonly TestAlert[], end: Duration): Generator<Mistake> {
  const { at, before, status, alerts: names } = expectation
  const alerts = all.filter(({ labels }) => names.length === 0 || names.includes(labels.get(alertNameLabel)))
  const latest = at ?? (before === undefined ? end : before - 1)
  if (alerts.length === 0) return
  if (alerts.every((alert) => alert.at > latest))
    yield [
      expectation,
      at === undefined ? 'before' : 'at',
      'none of its alerts has fired by this time',
      countsFromStart,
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
    if (at < previous) yield [item, 'at', message, `List them in order. ${countsFromStart}`]
    previous = at
  }
}

/** True if it is certain that every notification that meets `narrow` also meets `wide`, an item of `expect_none`. */
function excludes(wide: Expectation, narrow: Expectation, expect: readonly Expectation[]): boolean {
  return covers(wide, narrow) && hasExcludedAlerts(narrow.alerts, wide, exclusionOf(wide, expect))
}

function suggest(name: string, known: readonly string[]): string {
  if (known.length === 0) return 'Remove this key.'
  const lowerCase = known.map((each) => each.toLowerCase())
  const nearest = nearestName(name, lowerCase)
  return nearest === undefined
    ? `Use one of: ${[...new Set(known)].join(', ')}.`
    : `Did you mean "${known[lowerCase.indexOf(nearest)]}"?`
}
