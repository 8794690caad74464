// What escalations add to the explanation of an alert.

import type { EscalatingAlert } from '../../alerting/escalation/escalating-group.ts'
import type { GroupWaits } from '../../alerting/escalation/group-waits.ts'
import type { ComingSteps } from '../../alerting/escalation/step-times.ts'
import { type Step, stepsOf } from '../../alerting/escalation/steps.ts'
import { resumedSince } from '../../alerting/escalation/wait.ts'
import { forecastSteps, type StepForecast, type StepPage } from '../../alerting/explain/forecast-steps.ts'
import { matchRoutes, type Route } from '../../alerting/routing/route.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { isResolvedAt } from '../../model/alert.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { formatDuration } from '../../model/time/duration.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Chunked } from '../../platform/event-loop/chunked.ts'
import type { Services } from '../feature.ts'

type Needs = Pick<Services, 'alerts' | 'coordinator' | 'clock'>

/** How many pages to steps the explanation of a later time lists. */
const maxPages = 10

/**
 * The rows have the steps with their times. These sentences say what no row can: that the wait has not begun, is
 * stopped, or may change. For a later time, they also list whom the steps page until then.
 */
export function* explainEscalation(labels: LabelSet, at: Instant, needs: Needs): Chunked<readonly string[]> {
  const { alerts, coordinator, clock } = needs
  const alert = alerts.find(labels.fingerprint)
  if (alert !== undefined && isResolvedAt(alert, clock.now())) return []
  const isLater = at > clock.now()
  const forecasts = isLater ? yield* forecastsOf(labels, at, needs) : new Map<Route, StepForecast>()
  const sentencesOf = (route: Route): readonly string[] => {
    const steps = stepsOf(route, coordinator.current)
    const group = coordinator.escalator.groupsOf(labels).find((each) => each.group.route === route)
    const state = alert && group?.forecastOf(alert)
    const forecast = forecasts.get(route)
    if (steps.length === 0) return []
    if (group && state?.since !== undefined)
      return [
        ...caveats(state, group.waits, { isListed: !!forecast?.pages.length }),
        ...stoppedText(route, forecast?.stoppedBefore),
      ]
    if (forecast && (state || forecast.pages.length > 0)) return stoppedText(route, forecast.stoppedBefore)
    if (state === undefined) {
      const since = group && resumedSince(group.waits.wait, clock.now(), route.groupInterval)
      return [beforeWaitText(steps, route, since && clock.now() - since)]
    }
    const isAnswered = group?.waits.progressOf(state.alert)?.answer !== undefined
    return isLater ? [] : stoppedText(route, isAnswered ? steps : state.awaited)
  }
  const routes = matchRoutes(coordinator.config.route, labels)
  // The shifts that are off duty would all say the same.
  const active = routes.filter((route) => coordinator.current.mutedBy(route, at).length === 0)
  return [
    ...pagesText([...forecasts.values()], at, needs),
    ...(active.some(({ escalate }) => escalate.length > 0) ? active : routes).flatMap(sentencesOf),
  ]
}

function* forecastsOf(labels: LabelSet, until: Instant, needs: Needs): Chunked<ReadonlyMap<Route, StepForecast>> {
  const { coordinator, clock } = needs
  const forecasts = new Map<Route, StepForecast>()
  for (const group of coordinator.current.dispatcher.groupsOf(labels)) {
    const alert = group.get(labels.fingerprint)
    // No one knows when an alert that waits for its resend goes on.
    if (alert === undefined || coordinator.unconfirmed.waitsUntil(alert, clock.now()) > clock.now()) continue
    const forecast = yield* forecastSteps(group, alert, { until, maxPages }, coordinator.flushContext)
    if (forecast !== undefined) forecasts.set(group.route, forecast)
  }
  return forecasts
}

function pagesText(forecasts: readonly StepForecast[], at: Instant, { coordinator }: Needs): readonly string[] {
  const incompleteFrom = Math.min(...forecasts.map((each) => each.incompleteFrom ?? Number.POSITIVE_INFINITY))
  const sorted = forecasts.flatMap(({ pages }) => pages).sort((one, other) => one.at - other.at)
  // Two routes may lead to one step at the same time.
  const byText = new Map(sorted.filter((page) => page.at < incompleteFrom).map((page) => [pageText(page), page]))
  const shown = [...byText].slice(0, maxPages)
  const limited = coordinator.config.receivers.filter(
    ({ name, rateLimit }) => rateLimit && shown.some(([, { receiver }]) => receiver === name),
  )
  const sentences: string[] = []
  const [last, ...others] = shown.map(([text]) => `to ${text}`).reverse()
  if (last !== undefined)
    sentences.push(
      `By ${isoTime(at)}, it escalates ${[...others.reverse(), others.length > 0 ? `and ${last}` : last].join(', ')}.`,
    )
  if (byText.size > maxPages) sentences.push('More steps follow.')
  else if (incompleteFrom <= at) sentences.push(`More steps may follow from ${isoTime(incompleteFrom)} on.`)
  return [...sentences, ...limited.map(({ name }) => `The rate limit of ${name} may delay its page.`)]
}

function pageText({ step, receiver, at }: StepPage): string {
  return `${receiver === step.receiver ? receiver : `${receiver} for ${step.receiver}`} at ${isoTime(at)}`
}

/** @param steps those that follow once the alert is unanswered again */
function stoppedText({ receiver }: Route, steps: readonly Step[] = []): readonly string[] {
  if (steps.length === 0) return []
  return [
    `Its escalation from ${receiver} is stopped. Once it is neither acknowledged nor suppressed, it escalates ${listed(steps.map(waitText))} at the latest.`,
  ]
}

/** @param waited how long the alert's group has been unanswered. Undefined if it is not, or does not exist. */
function beforeWaitText(steps: readonly Step[], { receiver }: Route, waited: Duration | undefined): string {
  const own = `${listed(steps.map(waitText))}, counting from when ${receiver} is first due to be notified`
  if (waited === undefined) return `Unless acknowledged, it escalates ${own}.`
  const passed = steps.filter(({ after }) => after <= waited).map((step) => step.receiver)
  const state =
    passed.length > 0 ? `has already escalated ${listed(passed)}` : `already waits for ${receiver} to answer`
  return `Its group ${state}. Unless acknowledged, it escalates along with that group, possibly at once. At the latest, it escalates ${own}.`
}

/** @param options.isListed whether another sentence lists the coming steps, and so says how the escalation goes on */
function caveats(
  state: EscalatingAlert & ComingSteps,
  waits: GroupWaits,
  { isListed }: { readonly isListed: boolean },
): readonly string[] {
  const { alert, from, coming, offDutyAt, silencedAt } = state
  const { timed = [], cut = [] } = Object.groupBy(coming, ({ at }) => (at === undefined ? 'cut' : 'timed'))
  const sentences: string[] = []
  if (timed.length > 0 && waits.unanswered.size > 1 && waits.progressOf(alert)?.since !== waits.wait.since)
    sentences.push(
      `Its group has waited longer at ${from}, so a response to another alert in the group may delay the steps.`,
    )
  const missed = listed(cut.map(({ receiver }) => receiver))
  const stops = (cause: string, afterwards: string): string =>
    `${cause}, before it escalates ${missed}.${isListed ? '' : ` ${afterwards}`}`
  if (silencedAt !== undefined)
    sentences.push(
      stops(
        `A planned silence begins at ${isoTime(silencedAt)}`,
        'The escalation goes on after the silence, if the alert still fires. Its own wait then starts from zero.',
      ),
    )
  if (offDutyAt !== undefined)
    sentences.push(
      stops(
        `The route to ${from} goes off duty at ${isoTime(offDutyAt)}`,
        'A route that takes over then starts its own steps.',
      ),
    )
  return sentences
}

function waitText({ receiver, after }: Step): string {
  return `${receiver} after ${formatDuration(after)}`
}

function listed(targets: readonly string[]): string {
  return `to ${targets.join(', and to ')}`
}
