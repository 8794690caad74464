// Sums up the notifications about the alerts of a group on the page, which may be in several groups of the routes. The
// function is pure.

import type { WireGroup, WireIntegrationResult } from '../../../../api/tocsin/schema.ts'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import { integrationLabel } from '../../../../model/integration-name.ts'
import type { DisplayGroup } from './grouping.ts'

export interface Failure {
  readonly receiver: string
  readonly integration: WireIntegrationResult
  readonly error: string
}

export interface Deliveries {
  /** One for each integration that fails. */
  readonly failures: readonly Failure[]
  /**
   * The receivers that know of all the active alerts for which they are responsible, and when the last of them was
   * notified.
   */
  readonly notified: readonly string[]
  readonly notifiedAt: string | undefined
  /** The other receivers that have integrations. */
  readonly waiting: readonly string[]
}

export function deliveriesOf({ sources }: Pick<DisplayGroup, 'sources'>): Deliveries {
  const [notified, waiting] = [new Set<string>(), new Set<string>()]
  const failures = new Map<string, Failure>()
  let notifiedAt: string | undefined
  for (const { group, entries } of sources) {
    const active = entries.filter(({ states }) => states.includes('active'))
    if (active.length === 0 || group.integrations.length === 0) continue
    const receiver = group.onCall ?? group.receiver
    for (const integration of group.integrations) {
      const { last } = integration
      const key = `${receiver} ${integrationLabel(integration)}`
      if (last !== undefined && last.result !== 'sent' && !failures.has(key))
        failures.set(key, { receiver, integration, error: last.error })
    }
    const sentAt = lastSentAt(group)
    const unsent = new Set(group.unsent)
    if (active.some(({ alert }) => unsent.has(alert.fingerprint))) waiting.add(receiver)
    else if (sentAt !== undefined && !active.some(({ alert }) => hasBegunSince(alert, sentAt))) {
      notified.add(receiver)
      if (sentAt > (notifiedAt ?? '')) notifiedAt = sentAt
    }
  }
  const informed = [...notified.difference(waiting)].sort()
  return {
    failures: [...failures.values()],
    notified: informed,
    notifiedAt: informed.length > 0 ? notifiedAt : undefined,
    waiting: [...waiting].sort(),
  }
}

/** A notification that was held counts from when its digest has left. Times in ISO format can be compared as texts. */
function lastSentAt({ integrations, nextNotification }: WireGroup): string | undefined {
  return integrations
    .flatMap(({ last }) => (last?.result === 'sent' ? (last.digestAt ?? last.at) : []))
    .filter((at) => nextNotification === undefined || at < nextNotification)
    .sort()
    .at(-1)
}

/** An alert that returns between two flushes is not sent, so the last notification can be about its earlier outage. */
function hasBegunSince({ startsAt, updatedAt }: WireAlert, time: string): boolean {
  return Date.parse(time) < Date.parse(startsAt) && Date.parse(startsAt) <= Date.parse(updatedAt)
}
