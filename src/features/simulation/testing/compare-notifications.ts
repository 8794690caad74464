// Compares the notifications of a test with its expectations.

import { formatDuration } from '../../../model/time/duration.ts'
import type { Duration } from '../../../model/time/instant.ts'
import { type Exclusion, exclusionOf } from './exclusion.ts'
import type { ConfigTest, Expectation } from './test-file-schema.ts'
import type { TestNotification } from './test-notification.ts'

/** Something that a test did not expect. */
export interface Difference {
  /** The expectation that is not met. Absent if the difference concerns the whole test. */
  readonly expectation?: Expectation
  /** The part of the test to point at if that is itself a mistake. */
  readonly place?: object
  readonly message: string
  /** The time at which an explanation helps, and the names of the alerts to explain. No names mean all alerts. */
  readonly explain?: { readonly at: Duration; readonly names: readonly string[] }
}

export interface Comparison {
  readonly differences: readonly Difference[]
  /** The item of `expect` that each notification meets. */
  readonly met: ReadonlyMap<TestNotification, Expectation>
}

/** Finds all differences. A mistake in a template is one, too, whatever the test expects. */
export async function compareNotifications(
  test: ConfigTest,
  notifications: readonly TestNotification[],
): Promise<Comparison> {
  const sent = notifications.filter(({ attempt }) => attempt.error === undefined)
  const candidates = new Map<Expectation, readonly TestNotification[]>()
  for (const expectation of test.expect) candidates.set(expectation, await findMatches(expectation, sent, 'all'))
  const met = assign(candidates)
  const remaining = sent.filter((notification) => !met.has(notification))
  const differences: Difference[] = notifications
    .filter(({ attempt }) => attempt.configError !== undefined)
    .map((notification) => {
      const outcome = notification.attempt.error === undefined ? 'is sent only after a repair' : 'cannot be composed'
      return { message: `${outcome}: ${notification}` }
    })
  for (const expectation of new Set(test.expect).difference(new Set(met.values())))
    differences.push(await describeMissing(expectation, remaining, test))
  for (const expectation of test.expectNone) {
    const found = await findMatches(expectation, sent, exclusionOf(expectation, test.expect))
    differences.push(...describeUnexpected(found, 'sent, but not expected').map((each) => ({ ...each, expectation })))
  }
  if (test.expectNothingElse) differences.push(...describeUnexpected(remaining, 'sent, but not in expect'))
  return { differences, met }
}

async function findMatches(
  expectation: Expectation,
  sent: readonly TestNotification[],
  listed: 'all' | Exclusion,
): Promise<readonly TestNotification[]> {
  const found: TestNotification[] = []
  for (const notification of sent) {
    if (notification.fits(expectation, listed) && (await notification.textDifferences(expectation)).length === 0)
      found.push(notification)
  }
  return found
}

/**
 * Gives as many expectations as possible a notification of their own (a maximum bipartite matching, by augmenting
 * paths). Otherwise, a vague expectation could take the only notification that meets a precise one.
 */
function assign(candidates: ReadonlyMap<Expectation, readonly TestNotification[]>): Comparison['met'] {
  const met = new Map<TestNotification, Expectation>()
  const place = (expectation: Expectation, tried: Set<Expectation>): boolean => {
    if (tried.has(expectation)) return false
    tried.add(expectation)
    const own = candidates.get(expectation) ?? []
    const found = own.find((each) => !met.has(each)) ?? own.find((each) => place(met.get(each) ?? expectation, tried))
    if (found !== undefined) met.set(found, expectation)
    return found !== undefined
  }
  for (const expectation of candidates.keys()) place(expectation, new Set())
  return met
}

async function describeMissing(
  expectation: Expectation,
  remaining: readonly TestNotification[],
  { alerts }: ConfigTest,
): Promise<Difference> {
  const similar = remaining.find((notification) => notification.fits(expectation, 'all'))
  if (similar !== undefined) {
    const differences = await similar.textDifferences(expectation)
    return {
      expectation,
      message: `sent with another text: ${describeExpectation(expectation)}: ${differences.join('; ')}`,
    }
  }
  const at = expectation.at ?? expectation.after ?? Math.max(...alerts.map((alert) => alert.at))
  return {
    expectation,
    message: `not sent: ${describeExpectation(expectation)}`,
    explain: { at, names: expectation.alerts },
  }
}

function describeUnexpected([first, ...others]: readonly TestNotification[], what: string): readonly Difference[] {
  if (first === undefined) return []
  return [{ message: `${what}: ${first}${others.length === 0 ? '' : `, and ${others.length} more`}`, explain: first }]
}

/** Describes an expectation in a line: `at 30s, to pager, firing`. */
export function describeExpectation({
  receiver,
  integration,
  escalatedFrom,
  status,
  alerts,
  text,
  contains,
  ...times
}: Expectation): string {
  const parts = [
    ...(['at', 'after', 'before'] as const).map((key) =>
      times[key] === undefined ? '' : `${key} ${formatDuration(times[key])}`,
    ),
    receiver && `to ${receiver}`,
    integration && `by ${integration}`,
    escalatedFrom && `escalated from ${escalatedFrom}`,
    status,
    alerts.join(' '),
    ...[...text].map(([path, { source }]) => `with ${path} ${JSON.stringify(source)}`),
    ...contains.map((part) => `containing ${JSON.stringify(part)}`),
  ]
  return parts.filter((part) => part !== '').join(', ') || 'any notification'
}
