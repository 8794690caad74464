// A pager keeps one open incident for each key in an account. A request with that key pages no one, and a resolved one
// closes the incident for everyone. `closed.ts` checks that no incident stays open.

import { retryInterval } from '../../../src/model/longest-waits.ts'
import { teams } from '../scenario.ts'
import type { Message } from '../trace.ts'
import type { AllowanceName } from './allowances.ts'
import { chainOf, receiverOf, routesOf, wayOf } from './answers.ts'
import type { Evidence } from './evidence.ts'
import { mayBeSuppressedOn, type View } from './knowledge.ts'

export function* rightBooks(evidence: Evidence): Generator<string> {
  /** The last message of each open incident. */
  const open = new Map<string, Message>()
  for (const message of evidence.accepted) {
    const { incident, endpoint, person, isFiring } = message
    if (incident === undefined) continue
    const id = JSON.stringify([endpoint, evidence.trace.scenario.sharesAccounts || person, incident])
    const last = open.get(id)
    if (isFiring) open.set(id, message)
    else open.delete(id)
    if (last === undefined) continue
    if (isFiring && last.person !== person)
      yield `${evidence.describe(message)} pages no one, because ${evidence.describe(last)} has the same key`
    for (const alert of isFiring ? [] : last.firing) {
      const views = evidence.allDuring(last.at - retryInterval, message.at).filter(({ isUp }) => isUp)
      const hasFired = views.every((view) => view.firing.has(alert) || view.to <= last.at - 2 * evidence.lag)
      if (!(alert in teams) || message.resolved.includes(alert) || !hasFired) continue
      if (!evidence.allow(whyDropped(alert, message, views)))
        yield `${evidence.describe(message)} closes the incident in which ${alert} fires`
    }
  }
}

/** Returns the resolution that a page has overtaken, and that the service may therefore have handled last. */
export function lateEndOf({ troubled }: Evidence, page: Message): Message | undefined {
  return troubled.find(
    ({ endpoint, key, isFiring, isDigest, member, at, confirmedAt = 0 }) =>
      !isFiring &&
      !isDigest &&
      page.isFiring &&
      [endpoint, key, member].join() === [page.endpoint, page.key, page.member].join() &&
      at < page.at &&
      page.at < confirmedAt,
  )
}

/** A page that has overtaken a resolution is sent once more, if its alerts go on firing. */
export function* overtakingPagesAreRepeated(evidence: Evidence): Generator<string> {
  for (const page of evidence.accepted) {
    const from = lateEndOf(evidence, page)?.confirmedAt
    if (from === undefined) continue
    const to = Math.max(from, page.confirmedAt ?? from) + evidence.lag
    const isDue = (view: View) =>
      view.isUp &&
      page.firing.some(
        (alert) =>
          view.firing.has(alert) && !routesOf(view.setup, alert).some((route) => mayBeSuppressedOn(view, alert, route)),
      )
    const isRepeat = ({ endpoint, key, at }: Message) => endpoint === page.endpoint && key === page.key && at >= from
    const isHeld = chainOf(evidence.setupAt(from, page.member), receiverOf(page.endpoint))[0]?.limit !== undefined
    const isRepeated = evidence.trace.messages.some((each) => isRepeat(each) && each.at <= to)
    if (!isRepeated && !isHeld && evidence.viewsDuring(page.member, page.at, to).every(isDue))
      yield `${evidence.describe(page)} has overtaken a resolution, and is not sent again by ${evidence.time(to)}`
  }
}

/** Returns why an alert that has fired all along may have dropped out of its incident. */
function whyDropped(alert: string, { isCut }: Message, views: readonly View[]): AllowanceName | undefined {
  if (views.some((view) => routesOf(view.setup, alert).some((route) => mayBeSuppressedOn(view, alert, route))))
    return 'dropped from its incident'
  if (isCut) return 'no room in the message'
  if (views.some(({ isPartitioned }) => isPartitioned)) return 'an instance decides alone'
  return new Set(views.map(({ setup }) => wayOf(setup, true))).size > 1 ? 'route removed' : undefined
}
