import { expect, test } from 'vitest'
import { deliveredAlert } from '../../../test/support/delivery.ts'
import { minute } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { brokenInvariant, findingOf, type ObservedAlert, planEvaluation } from './plan-evaluation.ts'
import type { Progress } from './progress.ts'
import { noWait, type Wait } from './wait.ts'

const alert = deliveredAlert({ alertname: 'A' })
/** A time in minutes after the start of the alert. */
const at = (minutes: number) => alert.startsAt.at + minutes * minute
const context = { now: at(20), maxGap: 5 * minute }
const waitOf = (since?: number, pausedAt?: number): Wait => ({
  since: since && at(since),
  pausedAt: pausedAt && at(pausedAt),
})
const progressOf = (since?: number, pausedAt?: number): Progress => ({
  ...waitOf(since, pausedAt),
  createdAt: at(1),
  alertStartsAt: at(0),
  reached: [],
})
const observed = (known: Progress | undefined, more: Partial<ObservedAlert> = {}): ObservedAlert => ({
  alert,
  known,
  wasWaiting: known?.since !== undefined,
  isSuppressed: false,
  answer: undefined,
  flushedAt: undefined,
  ...more,
})
const acknowledged = { answer: 'acknowledgement' } as const

test('an acknowledgement that ran out earlier dates the notification to its end, but the wait begins now', () => {
  const late = observed({ ...progressOf(), ...acknowledged }, { expiredAt: at(19) })
  const { alerts, wait } = planEvaluation(noWait, [late], context)
  expect(alerts[0]?.progress).toMatchObject({ since: at(20), renotify: { at: at(19) } })
  expect(wait.since).toBe(at(20))
})

test.each([
  ['no wait begins before the first flush', waitOf(), [observed(undefined)], waitOf()],
  ['the first flush begins the wait', waitOf(), [observed(undefined, { flushedAt: at(20) })], waitOf(20)],
  ["the group's wait goes on with another alert", waitOf(1), [observed(progressOf(15))], waitOf(1)],
  ['a suppression pauses the wait', waitOf(1), [observed(progressOf(1), { isSuppressed: true })], waitOf(1, 20)],
  [
    "a resolution pauses the wait from the alert's end",
    waitOf(1),
    [observed(progressOf(1), { alert: { ...alert, endsAt: timestampOf(at(18)) } })],
    waitOf(1, 18),
  ],
  ['a short gap is left out of the wait', waitOf(1, 17), [observed(progressOf(1, 17))], waitOf(4)],
  ['a long gap restarts the wait', waitOf(1, 15), [observed(progressOf(1, 15))], waitOf(20)],
  ['an answer stops the wait', waitOf(1), [observed(progressOf(1), acknowledged)], waitOf()],
  [
    'an answer leaves the wait of another alert',
    waitOf(1),
    [observed(progressOf(1), acknowledged), observed(progressOf(12))],
    waitOf(12),
  ],
  ['the end of an answer restarts the wait', waitOf(), [observed({ ...progressOf(), ...acknowledged })], waitOf(20)],
])('%s', (_, before, alerts, expected) => {
  const wait = { ...noWait, ...before }
  const plan = planEvaluation(wait, alerts, context)
  expect({ since: plan.wait.since, pausedAt: plan.wait.pausedAt }).toEqual(expected)
  expect(brokenInvariant(plan)).toBeUndefined()
  const sliced = alerts.reduce(
    (earlier, each) => planEvaluation(wait, [each], context, earlier),
    planEvaluation(wait, [], context),
  )
  expect(sliced.wait).toEqual(plan.wait)
})

const sound = planEvaluation(noWait, [observed(progressOf(1))], context)

test.each([
  [{ hasUnanswered: false }, /wait of a group runs only/],
  [{ alerts: sound.alerts.map((each) => ({ ...each, isUnanswered: false })) }, /wait of an alert runs only/],
  [{ wait: { ...sound.wait, since: at(2) } }, /at least as long/],
])('a broken invariant is named: $1', (fault, expected) => {
  expect(brokenInvariant({ ...sound, ...fault })).toMatch(expected)
})

const inhibited = { isSuppressed: true, isInhibited: () => true }

test.each([
  ['goes on waiting', observed(progressOf(1)), false, 'nothing new'],
  ['is inhibited', observed(progressOf(1), inhibited), false, 'inhibited'],
  ['is inhibited and acknowledged', observed(progressOf(1), { ...inhibited, ...acknowledged }), false, 'nothing new'],
  ['was inhibited for a minute', observed(progressOf(1, 19)), true, 'nothing new'],
  ['was inhibited for long', observed(progressOf(1, 5)), true, 'inhibition ended'],
  ['was muted for long', observed(progressOf(1, 5)), false, 'new wait'],
  ['is no longer acknowledged', observed({ ...progressOf(), ...acknowledged }), false, 'new wait'],
])('the finding for an alert that %s', (_, seen, wasInhibited, finding) => {
  const { alerts } = planEvaluation(noWait, [seen], context)
  expect(alerts.map((planned) => findingOf(planned, { before: seen.known, wasInhibited }))).toEqual([finding])
})
