// Sums up the notifications about the alerts of a group on the page, which may be in several groups of the routes. The function is pure.

import type { WireGroup, WireIntegrationResult } from '../../../../api/tocsin/schema.ts'
import type { DisplayGroup } from './grouping.ts'

export interface Failure {
  readonly receiver: string
  readonly integration: WireIntegrationResult
  readonly error: string
}

export interface Deliveries {
  readonly failures: readonly Failure[]
  /** The receivers that know of all the active alerts for which they are responsible, and when the last of them was notified. */
  readonly notified: readonly string[]
  readonly notifiedAt: string | undefined
  /** The other receivers that have integrations. */
  readonly waiting: readonly string[]
}

export function deliveriesOf({ sources }: Pick<DisplayGroup, 'sources'>): Deliveries {
  const [notified, waiting] = [new Set<string>(), new Set<string>()]
  const failures: Failure[] = []
  let notifiedAt: string | undefined
  for (const { group, entries } of sources) {
    const active = entries.filter(({ states }) => states.includes('active'))
    if (active.length === 0 || group.integrations.length === 0) continue
    const receiver = group.onCall ?? group.receiver
    for (const integration of group.integrations) {
      const { last } = integration
      if (last !== undefined && last.result !== 'sent') failures.push({ receiver, integration, error: last.error })
    }
    const sentAt = lastSentAt(group)
    // A notification with the next flush has an alert that has joined, or is no longer suppressed.
    const hasNews = group.nextNotification !== undefined && group.nextNotification <= group.nextFlush
    if (sentAt === undefined || hasNews || active.some(({ startsAt }) => startsAt > Date.parse(sentAt)))
      waiting.add(receiver)
    else {
      notified.add(receiver)
      if (sentAt > (notifiedAt ?? '')) notifiedAt = sentAt
    }
  }
  const informed = [...notified.difference(waiting)].sort()
  return {
    failures,
    notified: informed,
    notifiedAt: informed.length > 0 ? notifiedAt : undefined,
    waiting: [...waiting].sort(),
  }
}

/** A notification that waits in a digest has reached no one. Times in ISO format can be compared as texts. */
function lastSentAt({ integrations }: WireGroup): string | undefined {
  return integrations
    .flatMap(({ last }) =>
      last?.result === 'sent' && Date.parse(last.digestAt ?? last.at) <= Date.parse(last.at) ? last.at : [],
    )
    .sort()
    .at(-1)
}
