// Finds the integrations that fail for a group on the page, which may be in several groups of the routes.

import type { WireIntegrationResult } from '../../../../api/tocsin/schema.ts'
import type { DisplayGroup } from './grouping.ts'

export interface Failure {
  readonly receiver: string
  readonly integration: WireIntegrationResult
  readonly error: string
}

/** Returns one failure for each receiver. Suppressed alerts are not sent, so their failures do not count. */
export function failuresOf({ sources }: Pick<DisplayGroup, 'sources'>): readonly Failure[] {
  const failures = new Map<string, Failure>()
  for (const { group, entries } of sources) {
    if (!entries.some(({ states }) => states.includes('active'))) continue
    const receiver = group.onCall ?? group.receiver
    for (const integration of group.integrations) {
      const { last } = integration
      if (last !== undefined && last.result !== 'sent' && !failures.has(receiver))
        failures.set(receiver, { receiver, integration, error: last.error })
    }
  }
  return [...failures.values()]
}
