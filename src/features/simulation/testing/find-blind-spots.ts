// Finds claims that nothing is sent which hold only because they could not have failed. These mistakes show only after
// the test has run.

import type { EscalatingAlert } from '../../../alerting/escalation/escalating-group.ts'
import { alertNameLabel } from '../../../model/labels/label-set.ts'
import { formatDuration } from '../../../model/time/duration.ts'
import type { Duration } from '../../../model/time/instant.ts'
import type { Comparison, Difference } from './compare-notifications.ts'
import { findNearMisses } from './find-near-misses.ts'
import type { WaitingAlert } from './flush-log.ts'
import type { PlayedTest } from './play-test.ts'
import type { ConfigTest, Expectation } from './test-file-schema.ts'
import type { TestNotification } from './test-notification.ts'

/** Returns a difference for each such claim of `expect_none` and `expect_nothing_else`. */
export async function findBlindSpots(
  test: ConfigTest,
  { server, notifications, waiting, flushTimes, idleOutages }: PlayedTest,
  met: Comparison['met'],
): Promise<readonly Difference[]> {
  const sent = notifications.filter(({ attempt }) => attempt.error === undefined)
  const found: Difference[] = []
  for (const excluded of test.expectNone) {
    const alert = waiting.find((each) => couldMatchLater(excluded, each))
    const messages = [
      ...(alert === undefined ? [] : [`${endsTooEarly(test, alert)}, or limit this item with \`before\`.`]),
      ...findAwaitedStep(excluded, server.coordinator.escalator.alerts(), test),
      ...findMissedTime(
        excluded,
        sent.filter((each) => !met.has(each)),
        flushTimes,
      ),
      ...(await findNearMisses(excluded, sent)),
    ]
    found.push(...messages.map((message) => ({ message, place: excluded })))
  }
  for (const place of idleOutages)
    found.push({
      place,
      message:
        'this outage has no effect, because nothing is sent to its receiver while it lasts. Correct or remove it.',
    })
  // A test that lists notifications may well end between two flushes of a group.
  const alert = waiting.find(
    ({ status, isInGroupWait }) => status === 'firing' && (isInGroupWait || test.expect.length === 0),
  )
  if (test.expectNothingElse && alert !== undefined)
    found.push({ message: `${endsTooEarly(test, alert)}, so that expect_nothing_else covers it.` })
  return found
}

/** An item with `at` or `before` says itself how far it reaches, and is the way to test `group_wait`. */
function couldMatchLater({ at, before, status, receiver, alerts }: Expectation, alert: WaitingAlert): boolean {
  return (
    (at ?? before) === undefined &&
    (status || 'firing') === alert.status &&
    (alerts.length === 0 || alerts.includes(alert.labels.get(alertNameLabel))) &&
    // Without any flush, the test would pass wherever the alert is routed.
    (receiver === '' || receiver === alert.receiver || alert.areAllInGroupWait)
  )
}

/** An item about an escalation says nothing if the test ends while the alert still waits for it. */
function findAwaitedStep(
  excluded: Expectation,
  escalating: Iterable<EscalatingAlert>,
  { until }: ConfigTest,
): readonly string[] {
  const { at, before, status, receiver, escalatedFrom, alerts } = excluded
  if ((at ?? before) !== undefined || status === 'resolved' || receiver + escalatedFrom === '') return []
  for (const { alert, from, since, awaited } of escalating) {
    const step = awaited.find((each) => ['', each.receiver].includes(receiver) && ['', from].includes(escalatedFrom))
    if (
      since === undefined ||
      step === undefined ||
      (alerts.length > 0 && !alerts.includes(alert.labels.get(alertNameLabel)))
    )
      continue
    return [
      `the test ends at ${formatDuration(until)}, while ${alert.labels} is still waiting to escalate to ${step.receiver}. Give the test a later \`until\`, or limit this item with \`before\`.`,
    ]
  }
  return []
}

function endsTooEarly({ until }: ConfigTest, { labels, status, receiver }: WaitingAlert): string {
  return `the test ends at ${formatDuration(until)}, before the ${status} alert ${labels} is flushed for ${receiver}. Give the test a later \`until\``
}

/**
 * A single time at which no group is flushed excludes nothing. That matters if the notification is sent at another
 * time, and no item expects it.
 */
function findMissedTime(
  excluded: Expectation,
  unexpected: readonly TestNotification[],
  flushTimes: ReadonlySet<Duration>,
): readonly string[] {
  const { at } = excluded
  if (at === undefined || flushTimes.has(at) || excluded.text.size + excluded.contains.length > 0) return []
  const other = unexpected.find((each) => each.fits({ ...excluded, at: undefined }, 'any'))
  if (other === undefined) return []
  return [
    `no group is flushed at ${formatDuration(at)}, so this item excludes nothing, and this is sent: ${other}. Remove \`at\`, or add that notification to expect.`,
  ]
}
