// A pager keeps one open incident for each key in an account. A request with that key pages no one, and a resolved one
// closes the incident for everyone. `closed.ts` checks that no incident stays open.

import { retryInterval } from '../../../src/model/longest-waits.ts'
import { teams } from '../scenario.ts'
import type { Message } from '../trace.ts'
import type { AllowanceName } from './allowances.ts'
import { routesOf, wayOf } from './answers.ts'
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

/** Returns why an alert that has fired all along may have dropped out of its incident. */
function whyDropped(alert: string, { isCut }: Message, views: readonly View[]): AllowanceName | undefined {
  if (views.some((view) => routesOf(view.setup, alert).some((route) => mayBeSuppressedOn(view, alert, route))))
    return 'dropped from its incident'
  if (isCut) return 'no room in the message'
  if (views.some(({ isPartitioned }) => isPartitioned)) return 'an instance decides alone'
  return new Set(views.map(({ setup }) => wayOf(setup, true))).size > 1 ? 'route removed' : undefined
}
