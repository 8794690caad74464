// Runs a test of a configuration, and explains its failures.

import { alertNameLabel } from '../../../model/labels/label-set.ts'
import { formatDuration } from '../../../model/time/duration.ts'
import { type Comparison, compareNotifications, type Difference } from './compare-notifications.ts'
import { findBlindSpots } from './find-blind-spots.ts'
import { type PlayedTest, type PlayOptions, playTest } from './play-test.ts'
import { alertsOf, type ConfigTest } from './test-file-schema.ts'

/** How many failures of a test are explained, and how many alerts for each. */
const maxExplained = 5

export interface TestResult extends Pick<Comparison, 'met'>, Pick<PlayedTest, 'notifications' | 'stopped'> {
  readonly test: ConfigTest
  /** The line of the test file at which the test begins. */
  readonly line: number
  /** Empty if the test has passed. */
  readonly failures: readonly TestFailure[]
}

export interface TestFailure extends Omit<Difference, 'explain' | 'place'> {
  /** The line at which the expectation begins, or else the test. */
  readonly line: number
  /** Why the receivers were or were not notified, for each alert that the failure is about. */
  readonly explanations: readonly string[]
}

export interface RunOptions extends PlayOptions {
  /** Returns the line at which a part of the test begins. */
  readonly lineOf: (value: object) => number
}

/** Runs a test in virtual time. */
export async function runConfigTest(test: ConfigTest, options: RunOptions): Promise<TestResult> {
  const played = await playTest(test, test.until, options)
  const { notifications, stopped } = played
  const { differences, met }: Comparison =
    stopped === undefined
      ? await compareNotifications(test, notifications)
      : { differences: [{ message: stopped }], met: new Map() }
  const blindSpots = stopped === undefined ? await findBlindSpots(test, played, met) : []
  const found = [...differences, ...blindSpots]
  const failures: TestFailure[] = []
  for (const { explain, place, ...failure } of found.length > 0 ? found : await findIdleEvents(test, options)) {
    const explanations =
      explain === undefined || failures.length >= maxExplained ? [] : await explainAlerts(test, explain, options)
    failures.push({ ...failure, line: options.lineOf(failure.expectation ?? place ?? test), explanations })
  }
  return { test, line: options.lineOf(test), failures, notifications, stopped, met }
}

/**
 * A test that only says what is not sent must fail without its silences, or it shows nothing about them. One that
 * expects notifications may show that a silence does not apply. An acknowledgement never stops a first notification, so
 * there any `expect_none` counts.
 */
async function findIdleEvents(test: ConfigTest, options: PlayOptions): Promise<readonly Difference[]> {
  const isChecked = { silences: test.expect.length === 0, acknowledgements: test.expectNone.length > 0 }
  const found: Difference[] = []
  for (const kind of ['silences', 'acknowledgements'] as const) {
    const [place] = test[kind]
    if (place === undefined || !isChecked[kind]) continue
    const without = { ...test, [kind]: [] }
    const { notifications } = await playTest(without, test.until, { ...options, coverage: undefined })
    if ((await compareNotifications(without, notifications)).differences.length > 0) continue
    const one = kind === 'silences' ? 'a silence' : 'an acknowledgement'
    const message = `this test also passes without its ${kind}. Start ${one} before the notification it should prevent, give the test a later \`until\`, or remove the ${kind}.`
    found.push({ place, message })
  }
  return found
}

/** Plays the test again up to `at`, and explains why receivers are or are not notified of its alerts at that time. */
async function explainAlerts(
  test: ConfigTest,
  { at, names }: NonNullable<Difference['explain']>,
  options: PlayOptions,
): Promise<readonly string[]> {
  const { server } = await playTest(test, at, { ...options, coverage: undefined })
  const alerts = alertsOf(test).filter(
    (alert) => alert.at <= at && (names.length === 0 || names.includes(alert.labels.get(alertNameLabel))),
  )
  const latest = new Map(alerts.map((alert) => [alert.labels.fingerprint, alert]))
  return [...latest.values()].slice(0, maxExplained).map(({ labels, until }) => {
    const end = until !== undefined && until <= at ? `It resolved at ${formatDuration(until)}. ` : ''
    return `${labels} at ${formatDuration(at)}: ${end}${server.explain(labels)}`.trimEnd()
  })
}
